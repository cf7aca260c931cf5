/** The pages of docs/. Its README is their index. */

import { type Markup, markup } from "../text/escape.ts";
import { renderSitePage } from "./layout.ts";
import { type Article, renderArticle } from "./markdown.ts";
import { type Site, toFileName } from "./site-model.ts";

export interface DocsPage extends Article {
  /** The path from the site's root. */
  readonly file: string;
  readonly isManual: boolean;
}

/** Renders each article's Markdown. Links to files that the site lacks become plain text. */
export function parseDocs({ articles }: Pick<Site, "articles">): readonly DocsPage[] {
  const paths = new Set(articles.map(({ name }) => resolvePath(name)));
  const resolveLink = (from: string, target: string): string | undefined => {
    const [, path, anchor = ""] = /^([\w./-]+?)(?:\.md|\/)?(#.*)?$/.exec(target) ?? [];
    if (path === undefined) return /^(https:|#)/.test(target) ? target : undefined;
    return paths.has(resolvePath(path, from)) ? toPageName(path) + anchor : undefined;
  };
  return articles.map(({ name, text, isManual }) => ({
    isManual,
    file: getDocsFileName(name),
    ...renderArticle(text, (target) => resolveLink(name, target)),
  }));
}

/** Returns the path from the root of the package, which is also the root of the site. */
const resolvePath = (path: string, fromArticle = ""): string =>
  new URL(path, `file:///docs/${fromArticle}`).pathname.slice(1);

export const getDocsFileName = (article: string): string => toPageName(resolvePath(article));

const toPageName = (path: string): string =>
  path.replace(/[^/]+$/, (name) => toFileName(name === "README" ? "index" : name));

export const renderDocsPage = (site: Site, page: DocsPage): string =>
  renderSitePage(
    site,
    { title: page.title, current: "docs", root: "../".repeat(page.file.split("/").length - 1) },
    markup`<div class="docs"><article>${page.content}</article>${renderContents(page)}</div>`,
  );

function renderContents({ sections }: DocsPage): Markup | false {
  const links = sections
    .filter(({ level }) => level === 2)
    .map(({ heading, anchor }) => markup`<li><a href="#${anchor}">${heading}</a></li>`);
  return (
    links.length > 1 &&
    markup`<nav class="contents" aria-label="On this page"><p><b>On this page</b></p><ul>${links}</ul></nav>`
  );
}

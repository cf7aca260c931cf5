/** The pages of docs/, and their index. */

import { type Markup, markup } from "../escape.ts";
import { renderSitePage } from "./layout.ts";
import { type Article, renderArticle } from "./markdown.ts";
import { type Site, toFileName } from "./site-model.ts";

export interface DocsPage extends Article {
  /** The path from the site's root. */
  readonly file: string;
}

/** Renders each article's Markdown. Links to files that the site lacks become plain text. */
export function parseDocs({ articles, readme }: Site): readonly DocsPage[] {
  const names = new Set(articles.map(({ name }) => name));
  const linkTo = (target: string): string | undefined => {
    const [, name = "", anchor = ""] = /^(?:docs\/)?([\w-]+)\.md(#.*)?$/.exec(target) ?? [];
    if (names.has(name)) return toFileName(name) + anchor;
    return /^(https:|#)/.test(target) ? target : undefined;
  };
  const parse = (name: string, text: string): DocsPage => ({
    file: `docs/${toFileName(name)}`,
    ...renderArticle(text, linkTo),
  });
  const pages = articles.map(({ name, text }) => parse(name, text));
  const [, tables = ""] = /^## Documentation\n(.*?)(?=^## |$(?!\n))/ms.exec(readme) ?? [];
  const unlisted = articles.flatMap(({ name }, index) =>
    tables.includes(`(docs/${name}.md`) ? [] : [`- [${pages[index]!.title}](${name}.md)`],
  );
  const others = unlisted.length === 0 ? "" : `## Other pages\n\n${unlisted.join("\n")}`;
  return [...pages, parse("index", `# Documentation\n${tables}\n\n${others}`)];
}

export const renderDocsPage = (site: Site, page: DocsPage): string =>
  renderSitePage(
    site,
    { title: page.title, current: "docs", root: "../" },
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

/** A documentation page rendered as HTML. Raw HTML in the Markdown source is escaped. */

import MarkdownIt from "markdown-it";
import { type Markup, trusted } from "../text/escape.ts";

/** A heading and the plain text up to the next heading. */
interface ArticleSection {
  readonly heading: string;
  /** 1 for the page's title. */
  readonly level: number;
  readonly anchor: string;
  readonly text: string;
}

export interface Article {
  readonly title: string;
  readonly content: Markup;
  readonly sections: readonly ArticleSection[];
}

const markdownParser = new MarkdownIt();
// The manual's charts are embedded as SVG images. The link resolver filters the targets of links.
const { validateLink } = markdownParser;
markdownParser.validateLink = (url) => url.startsWith("data:image/svg+xml;") || validateLink(url);

type Token = ReturnType<typeof markdownParser.parse>[number];
type LinkResolver = (target: string) => string | undefined;

/**
 * Renders a Markdown page, with an anchor for each heading.
 *
 * @param linkTo resolves a link target, or returns undefined to render only the link's text
 */
export function renderArticle(text: string, linkTo: LinkResolver): Article {
  const tokens = markdownParser.parse(text, {});
  for (const token of tokens) resolveLinks(token, linkTo);
  const starts = tokens.flatMap(({ type }, index) => (type === "heading_open" ? [index] : []));
  const seen = new Map<string, number>();
  const sections = starts.map((start, index): ArticleSection => {
    const heading = getPlainText(tokens[start + 1]!);
    // A repeated heading gets a number, as it does on GitHub.
    const base = toAnchor(heading);
    const count = seen.get(base) ?? 0;
    seen.set(base, count + 1);
    const anchor = count === 0 ? base : `${base}-${count}`;
    tokens[start]!.attrSet("id", anchor);
    const body = tokens.slice(start + 2, starts[index + 1]).map(getPlainText);
    const level = Number(tokens[start]!.tag.slice(1));
    return { heading, level, anchor, text: body.join(" ").replaceAll(/\s+/g, " ").trim() };
  });
  const html = markdownParser.renderer.render(tokens, markdownParser.options, {});
  const title = sections.find(({ level }) => level === 1)?.heading ?? "";
  return { title, content: trusted(makeScrollable(html)), sections };
}

export const listLinkTargets = (text: string): readonly string[] =>
  markdownParser
    .parse(text, {})
    .flatMap(({ children }) => children ?? [])
    .flatMap((span) => (span.type === "link_open" ? String(span.attrGet("href")) : []));

function resolveLinks({ children }: Token, linkTo: LinkResolver): void {
  let isLink = false;
  for (const span of children ?? []) {
    if (span.type === "link_open") {
      const target = linkTo(String(span.attrGet("href")));
      isLink = target !== undefined;
      if (target !== undefined) span.attrSet("href", target);
    }
    if (!isLink && span.type.startsWith("link_")) span.hidden = true;
  }
}

const getPlainText = ({ type, children, content }: Token): string =>
  type === "softbreak" ? " " : (children?.map(getPlainText).join("") ?? content);

/**
 * Makes tables and code blocks scroll horizontally, also by keyboard, because they can be wider
 * than a phone screen.
 */
const makeScrollable = (html: string): string =>
  html
    .replaceAll("<table>", '<div class="wide" tabindex="0"><table>')
    .replaceAll("</table>", "</table></div>")
    .replaceAll("<pre>", '<pre class="wide" tabindex="0">');

/**
 * Converts a heading to its anchor. For example, "Latency and throttling" becomes
 * #latency-and-throttling.
 */
export const toAnchor = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

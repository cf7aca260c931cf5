/** A documentation page rendered as HTML. Raw HTML in the Markdown source is escaped. */

import MarkdownIt from "markdown-it";
import { type Markup, trusted } from "../escape.ts";

export interface Article {
  readonly title: string;
  readonly content: Markup;
}

const markdownParser = new MarkdownIt();

/**
 * Renders a Markdown page, with an anchor for each heading.
 *
 * @param linkTo resolves a link target, or returns undefined to render only the link's text
 */
export function renderArticle(
  text: string,
  linkTo: (target: string) => string | undefined,
): Article {
  const tokens = markdownParser.parse(text, {});
  let title = "";
  for (const [index, token] of tokens.entries()) {
    if (token.type === "heading_open") {
      const headingText = (tokens[index + 1]?.children ?? [])
        .map(({ content }) => content)
        .join("");
      if (token.tag === "h1") title ||= headingText;
      token.attrSet("id", toAnchor(headingText));
    }
    let isLink = false;
    for (const span of token.children ?? []) {
      if (span.type === "link_open") {
        const target = linkTo(String(span.attrGet("href")));
        isLink = target !== undefined;
        if (target !== undefined) span.attrSet("href", target);
      }
      if (!isLink && span.type.startsWith("link_")) span.hidden = true;
    }
  }
  const html = markdownParser.renderer.render(tokens, markdownParser.options, {});
  return { title, content: trusted(makeScrollable(html)) };
}

/**
 * Makes tables and code blocks scroll horizontally, because they can be wider than a phone screen.
 */
const makeScrollable = (html: string): string =>
  html
    .replaceAll("<table>", '<div class="wide"><table>')
    .replaceAll("</table>", "</table></div>")
    .replaceAll("<pre>", '<pre class="wide">');

/**
 * Converts a heading to its anchor. For example, "Latency and throttling" becomes
 * #latency-and-throttling.
 */
const toAnchor = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

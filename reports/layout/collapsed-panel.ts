import { type Markup, type MarkupPart, markup } from "../text/escape.ts";

/** Renders a panel whose content is always in the DOM. */
export const renderDisclosure = (
  id: string,
  title: string,
  question: string,
  content: MarkupPart,
  { isOpen = false } = {},
): Markup =>
  markup`<details class="panel" id="${id}"${isOpen && markup` open`}><summary><h2>${title}</h2><span>${question}</span></summary>
${content}</details>
`;

/**
 * Renders a panel that is drawn when the reader opens it (see `browser/panels.ts`). A browser keeps
 * the content of `<noscript>` as plain text if scripts are enabled, and renders it otherwise, so one
 * copy serves both. The content must not contain another `<noscript>`.
 */
export const renderCollapsedPanel = (
  id: string,
  title: string,
  question: string,
  content: readonly MarkupPart[],
): Markup => renderDisclosure(id, title, question, markup`<noscript>${content}</noscript>`);

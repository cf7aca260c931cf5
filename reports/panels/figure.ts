import { type Markup, type MarkupPart, markup } from "../text/escape.ts";

/** Renders a section with a heading and the question that its content answers. */
export const renderPanel = (
  id: string,
  title: string,
  question: string,
  content: readonly MarkupPart[],
): Markup =>
  markup`<section id="${id}"><h2>${title}</h2><p class="lede">${question}</p>
${content}</section>
`;

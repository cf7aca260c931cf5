/** The frame of the README's still pictures: standalone SVG files that follow the color scheme. */

import { type Font, wrapText } from "../drawing/text-fit.ts";
import { pictureFileStyle } from "../style/sheets.generated.ts";
import { type Markup, type MarkupPart, markup, trusted } from "../text/escape.ts";

/** With its margins, a picture is about as wide as a README on GitHub, so text keeps its size. */
export const pictureWidth = 880;
const margin = 20;

interface Picture {
  readonly title: string;
  readonly altText: string;
  readonly style: string;
  /** The bottom of `body`, which starts below the title at `pictureTop`. */
  readonly bottom: number;
  readonly body: MarkupPart;
}

export const pictureTop = 44;

/** The picture has its own background, so it is legible even if the page has the other scheme. */
export function renderPictureFile({ title, altText, style, bottom, body }: Picture): string {
  const [width, height] = [pictureWidth + 2 * margin, bottom + margin];
  return markup`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="${-margin} 0 ${width} ${height}" role="img"><title>${title}</title><desc>${altText}</desc>
<style>${trusted(pictureFileStyle + style)}</style>
<rect x="${0.5 - margin}" y="0.5" width="${width - 1}" height="${height - 1}" rx="6" fill="var(--paper)" stroke="var(--hair)"/><text class="title" y="34">${title}</text>
${body}</svg>
`.markup;
}

export const lineHeight = 18;

/** Draws text that is wrapped at newlines, and at spaces to fit `width`. `y` is the top of its first line. */
export function drawParagraph(
  text: string,
  { x = 0, y, width = pictureWidth, style = "" }: ParagraphBox,
): { readonly body: Markup; readonly bottom: number } {
  const font: Font = { size: 13, ...(style.includes("strong") && { style: "bold" }) };
  const lines = text.split("\n").flatMap((line) => wrapText(line, width, font));
  return {
    body: markup`${lines.map((line, row) => markup`<text class="${style}" x="${x}" y="${y + 13 + row * lineHeight}">${line}</text>`)}`,
    bottom: y + lines.length * lineHeight,
  };
}

interface ParagraphBox {
  readonly x?: number;
  readonly y: number;
  readonly width?: number;
  /** CSS classes. */
  readonly style?: string;
}

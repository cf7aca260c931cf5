/**
 * Estimates text width without a browser, using an average character width that errs on the wide
 * side.
 */

/** The width of `text` in chart units, at font size 11 in the page's sans-serif font. */
export const estimateTextWidth = (text: string): number => text.length * 6.1;

/**
 * Truncates `text` with an ellipsis to fit `width`. Returns an empty string if not even three
 * characters fit.
 */
export function fitText(text: string, width: number, characterWidth = 6.1): string {
  const letters = [...text];
  const maxLength = Math.floor(width / characterWidth);
  if (letters.length <= maxLength) return text;
  return maxLength < 4 ? "" : `${letters.slice(0, maxLength - 1).join("")}…`;
}

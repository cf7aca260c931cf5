/**
 * Characters that move a terminal's cursor, change its colors or reorder its text: C0 and C1
 * controls, delete, line and paragraph separators, and bidirectional formatting characters.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what it looks for.
const unprintable = /[\u0000-\u001f\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;

/**
 * Returns `text` on one line without control characters, so that a key or file name cannot
 * manipulate the terminal. Special spaces become ordinary ones, so that copying and searching work
 * as expected.
 */
export const printable = (text: string): string =>
  text.replaceAll(/[\r\n\t]+|[\u00a0\u2009\u202f]/g, " ").replaceAll(unprintable, "");

/**
 * Formats JSON that is safe to print, by escaping the control characters that `JSON.stringify`
 * leaves in.
 */
export const printableJson = (value: unknown, indent?: number): string =>
  JSON.stringify(value, undefined, indent).replaceAll(
    /[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** Removes the credentials from URLs in the text, and keeps their hosts. */
export const withoutPasswords = (text: string): string =>
  text.replaceAll(/([a-z]:\/\/)[^\s"'`]*@/gi, "$1…@");

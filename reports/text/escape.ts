/**
 * Escapes text for HTML and SVG. Keys, values, process names and errors come from workloads and may
 * contain markup, so all text must reach the page through these functions.
 */

/** Text that is safe to insert as markup, created by `markup` or `trusted`. */
export interface Markup {
  readonly markup: string;
}

/**
 * A value that can be interpolated into a template. `undefined` and `false` render as nothing, and
 * arrays are concatenated.
 */
export type MarkupPart = Markup | string | number | undefined | false | readonly MarkupPart[];

const entities: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/**
 * Escapes text for use between tags or inside a quoted attribute. Control characters become a
 * visible replacement character.
 */
export function escapeMarkup(text: string): string {
  return (
    text
      .replace(/[&<>"']/g, (character) => entities[character] ?? "")
      // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what must not pass.
      .replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f-\u009f\ud800-\udfff]/gu, "\ufffd")
  );
}

/**
 * Serializes a value as JSON that cannot close its enclosing script element and parses back to the
 * same value.
 */
export function escapeScript(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Marks our own markup, such as the style sheet, as safe. Never use it for data from a run. */
export const trusted = (text: string): Markup => ({ markup: text });

/**
 * A template tag that escapes strings and treats numbers as coordinates. Coordinates are rounded to
 * 0.1, which keeps charts small and hides floating-point differences between machines. Format
 * numbers meant for readers first (`number-text.ts`).
 */
export function markup(strings: TemplateStringsArray, ...parts: readonly MarkupPart[]): Markup {
  let text = strings[0] ?? "";
  for (let index = 0; index < parts.length; index++) {
    text += render(parts[index]) + (strings[index + 1] ?? "");
  }
  return { markup: text };
}

export function join(parts: readonly MarkupPart[], separator = ""): Markup {
  return { markup: parts.map(render).join(separator) };
}

/** Rounds a coordinate to 0.1. Adding 0 turns -0 into 0. */
export const round = (coordinate: number): number => Math.round(coordinate * 10) / 10 + 0;

function render(part: MarkupPart): string {
  if (part === undefined || part === false) return "";
  if (typeof part === "string") return escapeMarkup(part);
  if (typeof part === "number") return String(round(part));
  return "markup" in part ? part.markup : part.map(render).join("");
}

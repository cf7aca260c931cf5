/** The changes that scripts/write-bundles.js makes to esbuild's output. */

import { tokenizer, tokTypes } from "acorn";

/**
 * Makes three changes, none of which moves a line:
 *
 * - `import(x)` becomes `__importModule(x)`, because code from a V8 code cache cannot import.
 * - `{ ...a, b }` becomes `{ ...{}, ...a, b }`. On Node.js 20, the first form can give each object
 *   its own hidden class, which slows the copy and every later read. `Object.assign` would also
 *   avoid that, but it evaluates `b` before it copies `a`, and it mishandles a `__proto__` key.
 * - Other characters than ASCII are escaped, also in regular expressions and tagged templates, so
 *   that V8 stores the source with one byte per character.
 *
 * @param {string} code
 */
export function rewriteBundle(code) {
  const edits = listEdits(code).sort((one, other) => one.start - other.start);
  const parts = edits.map(({ start, text }, i) => code.slice(edits[i - 1]?.end ?? 0, start) + text);
  return escapeNonAscii(parts.join("") + code.slice(edits.at(-1)?.end ?? 0));
}

const { backQuote, braceL, braceR, bracketL, bracketR, dollarBraceL, parenL, parenR } = tokTypes;
const { _import, comma, dot, ellipsis, invalidTemplate, questionDot, template } = tokTypes;

/** @typedef {import("acorn").Token} Token */

/**
 * Reads only the tokens, which takes a quarter of the time of parsing.
 *
 * @param {string} code
 */
function listEdits(code) {
  /** @type {Map<number, [end: number, text: string]>} */
  const edits = new Map();
  /**
   * The open brackets and templates, each with the token before it and its leading spread.
   *
   * @type {{ before: Token | undefined, spread: number | undefined }[]}
   */
  const open = [];
  /** @type {Token | undefined} */
  let previous;
  /** @type {Token | undefined} */
  let callee;
  const read = (/** @type {Token | undefined} */ token) =>
    code.slice(token?.start, token?.end ?? 0);
  for (const token of tokenizer(code, { ecmaVersion: "latest" })) {
    const { type, start, end } = token;
    const [group, last] = [open.at(-1), previous?.type];
    if (type === parenR || type === braceR || type === bracketR) callee = open.pop()?.before;
    else if (type === backQuote && (last === template || last === invalidTemplate)) open.pop();
    else if ([parenL, braceL, bracketL, dollarBraceL, backQuote].includes(type)) {
      open.push({ before: previous, spread: undefined });
      // `import(x) {` defines a method.
      if (type === braceL && last === parenR && callee?.type === _import)
        edits.delete(callee.start);
    } else if (type === _import && code[end] === "(" && last !== dot && last !== questionDot)
      edits.set(start, [end, "__importModule"]);
    else if (type === ellipsis && last === braceL && group) group.spread = start;
    // In a pattern, `...rest` is always last.
    else if (type === comma && group?.spread !== undefined)
      edits.set(group.spread, [group.spread, "...{},"]);
    else if (type === template && read(group?.before) === "raw") {
      const text = read(token);
      if (escapeNonAscii(text) !== text) throw new Error(`escaping would change ${text}`);
    }
    previous = token;
  }
  if (open.length > 0) throw new Error("the brackets of the bundle's tokens do not match");
  return [...edits].map(([start, [end, text]]) => ({ start, end, text }));
}

const escapeNonAscii = (/** @type {string} */ text) =>
  text.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

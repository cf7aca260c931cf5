/** The changes that scripts/write-bundles.js makes to esbuild's output. */

import { tokenizer, tokTypes } from "acorn";

/**
 * Makes two changes, neither of which moves a line:
 *
 * - `import(x)` becomes `__importModule(x)`, because code from a V8 code cache cannot import.
 * - Other characters than ASCII are escaped, also in regular expressions and tagged templates, so
 *   that V8 stores the source with one byte per character.
 *
 * @param {string} code
 */
export function rewriteBundle(code) {
  const imports = listDynamicImports(code);
  const parts = imports.map(
    ({ start }, i) => `${code.slice(imports[i - 1]?.end ?? 0, start)}__importModule`,
  );
  return escapeNonAscii(parts.join("") + code.slice(imports.at(-1)?.end ?? 0));
}

const { backQuote, braceL, braceR, bracketL, bracketR, dollarBraceL, parenL, parenR } = tokTypes;
const { _import, dot, invalidTemplate, questionDot, template } = tokTypes;

/** @typedef {import("acorn").Token} Token */

/**
 * Reads only the tokens, which takes a quarter of the time of parsing.
 *
 * @param {string} code
 */
function listDynamicImports(code) {
  /** @type {Set<Token>} */
  const imports = new Set();
  /** @type {(Token | undefined)[]} The token before each open bracket or template. */
  const open = [];
  /** @type {Token | undefined} */
  let previous;
  /** @type {Token | undefined} */
  let callee;
  const read = (/** @type {Token | undefined} */ token) =>
    code.slice(token?.start, token?.end ?? 0);
  for (const token of tokenizer(code, { ecmaVersion: "latest" })) {
    const { type, end } = token;
    const last = previous?.type;
    if (type === parenR || type === braceR || type === bracketR) callee = open.pop();
    else if (type === backQuote && (last === template || last === invalidTemplate)) open.pop();
    else if ([parenL, braceL, bracketL, dollarBraceL, backQuote].includes(type)) {
      open.push(previous);
      // `import(x) {` defines a method.
      if (type === braceL && last === parenR && callee?.type === _import) imports.delete(callee);
    } else if (type === _import && code[end] === "(" && last !== dot && last !== questionDot)
      imports.add(token);
    else if (type === template && read(open.at(-1)) === "raw") {
      const text = read(token);
      if (escapeNonAscii(text) !== text) throw new Error(`escaping would change ${text}`);
    }
    previous = token;
  }
  if (open.length > 0) throw new Error("the brackets of the bundle's tokens do not match");
  return [...imports];
}

const escapeNonAscii = (/** @type {string} */ text) =>
  text.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/** The changes that scripts/write-bundles.js makes to esbuild's output. */

import { Parser } from "acorn";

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
  /** @type {[start: number, end: number, text: string][]} */
  const edits = [];
  /** @param {any} node */
  const inspect = (node) => {
    if (node.type === "ImportExpression") {
      edits.push([node.start, node.start + "import".length, "__importModule"]);
    } else if (node.type === "ObjectExpression" && node.properties.length > 1) {
      const [{ type, start }] = node.properties;
      if (type === "SpreadElement") edits.push([start, start, "...{},"]);
    } else if (node.type === "TaggedTemplateExpression" && node.tag.property?.name === "raw") {
      const text = code.slice(node.start, node.end);
      if (escapeNonAscii(text) !== text) throw new Error(`escaping would change ${text}`);
    }
  };
  forEachNode(code, inspect);
  edits.sort(([one], [other]) => one - other);
  const parts = edits.map(([start, , text], i) => code.slice(edits[i - 1]?.[1] ?? 0, start) + text);
  return escapeNonAscii(parts.join("") + code.slice(edits.at(-1)?.[1] ?? 0));
}

/**
 * Reports each node as soon as it is parsed, and keeps no tree. For a bundle, retaining and walking
 * the tree costs as much as parsing.
 *
 * @param {string} code
 * @param {(node: any) => void} inspect
 */
function forEachNode(code, inspect) {
  const Streaming = Parser.extend(
    (/** @type {any} */ Base) =>
      /** @type {any} */ (
        class extends Base {
          /** @param {any} node @param {string} type */
          finishNode(node, type) {
            inspect(super.finishNode(node, type));
            if (type === "BlockStatement") node.body = [];
            return node;
          }
        }
      ),
  );
  Streaming.parse(code, { ecmaVersion: "latest" });
}

const escapeNonAscii = (/** @type {string} */ text) =>
  text.replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );

/**
 * Replaces `aws/table-files/hcl-parser.ts` in a browser. The library's JavaScript interface needs Node.js, so
 * this calls its WebAssembly module directly.
 */

/** @typedef {(name: string, text: string, done: (error: string | null, json: string) => void) => void} ParserMethod */

/** @type {Record<string, ParserMethod>} */
const methods = {};

/** @param {string} base64 the library's `main.wasm.gz`, or an empty string if it is not needed */
export async function loadHclParser(base64) {
  if (base64 === "" || "parse" in methods) return;
  const compressed = Buffer.from(base64, "base64");
  // This script defines the global class `Go`.
  await import("@cdktn/hcl2json/wasm/wasm_exec.js");
  const { Go, WebAssembly } = /** @type {any} */ (globalThis);
  const stream = new Blob([compressed]).stream().pipeThrough(new DecompressionStream("gzip"));
  const go = new Go();
  const bytes = await new Response(stream).arrayBuffer();
  const { instance } = await WebAssembly.instantiate(bytes, go.importObject);
  Object.assign(globalThis, { global: globalThis, __parse_terraform_config_wasm__: methods });
  void go.run(instance);
}

/**
 * The module calls back before the method returns.
 *
 * @param {string} method
 * @param {string} name
 * @param {string} text
 */
function callParser(method, name, text) {
  /** @type {{ error: string | null, json: string }} */
  let reply = { error: "the HCL parser did not respond", json: "" };
  methods[method]?.(name, text, (error, json) => {
    reply = { error, json };
  });
  if (reply.error) throw new Error(reply.error);
  return JSON.parse(reply.json);
}

/** @type {import("../../scenarios/inputs/tables/hcl/hcl-expression.ts").HclParser} */
export const hclParser = {
  parseFile: (name, text) => callParser("parse", name, text),
  parseExpression(text) {
    const parsed = callParser("getExpressionAst", "expression", text);
    if (parsed === null) throw new Error("the expression is empty");
    return parsed;
  },
};

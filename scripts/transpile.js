import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { tokenizer } from "acorn";
import { transform } from "esbuild";
import { compiledFastCheckAva } from "./paths.js";

/**
 * Converts one TypeScript module to JavaScript that imports the compiled copies of other modules.
 *
 * @param {string} text
 * @param {URL} source
 * @returns {Promise<string>}
 */
export async function transpile(text, source) {
  const { code, map } = await transform(text, {
    loader: "ts",
    sourcefile: source.href,
    sourcemap: true,
    sourcesContent: false,
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    define: {
      "import.meta.url": JSON.stringify(source.href),
      "import.meta.filename": JSON.stringify(fileURLToPath(source)),
      "import.meta.dirname": JSON.stringify(dirname(fileURLToPath(source))),
    },
  });
  const mapUrl = `data:application/json;base64,${Buffer.from(map).toString("base64")}`;
  return `${rewriteImports(code, source)}//# sourceMappingURL=${mapUrl}\n`;
}

/**
 * Works on tokens, because many tests have import statements inside strings.
 *
 * @param {string} code
 * @param {URL} source
 */
function rewriteImports(code, source) {
  const tokens = [...tokenizer(code, { ecmaVersion: "latest", sourceType: "module" })];
  const words = tokens.map(({ start, end }) => code.slice(start, end));
  let rewritten = "";
  let copied = 0;
  let footer = "";
  for (const [index, { type, start, end }] of tokens.entries()) {
    const [before, after] = [words[index - 1], words[index + 1]];
    let replacement;
    if (type.label === "string" && (before === "from" || before === "import")) {
      replacement = JSON.stringify(rewriteSpecifier(code.slice(start + 1, end - 1), source));
    } else if (type.label === "import" && after === "(" && before !== ".") {
      // The same length as "import", so the columns of the source map stay correct.
      replacement = "__load";
      footer =
        `import { importCompiled as __import } from "${new URL("import-compiled.js", import.meta.url)}";\n` +
        `function __load(specifier) { return __import(specifier, "${source}"); }\n`;
    } else continue;
    rewritten += code.slice(copied, start) + replacement;
    copied = end;
  }
  return rewritten + code.slice(copied) + footer;
}

/**
 * @param {string} specifier
 * @param {URL} source
 */
function rewriteSpecifier(specifier, source) {
  if (specifier === "ava") return new URL("declare-tests.js", import.meta.url).href;
  if (specifier === "@fast-check/ava") return compiledFastCheckAva.href;
  if (!specifier.startsWith(".")) return specifier;
  return specifier.endsWith(".ts")
    ? specifier.replace(/ts$/, "js")
    : new URL(specifier, source).href;
}

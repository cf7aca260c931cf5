/**
 * Usage: node scripts/bundle-pages.js
 *
 * Minifies the scripts in reports/browser/ and the style sheets in reports/style/ into two modules.
 * Pages embed them as text, and their content security policy allows each script by its hash.
 */

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { root } from "./paths.js";

const scripts = [
  "report",
  "player",
  "plain-page",
  "list",
  "search",
  "sweep",
  "study",
  "playground",
  "playground-editor",
  "plan-tab",
  "overview",
];
const styleFolder = "reports/style";

/**
 * Returns the license of each bundled package as a comment.
 *
 * @param {import("esbuild").Metafile} metafile
 */
function formatLicenses({ outputs }) {
  const packages = Object.values(outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .flatMap(([path]) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []);
  const notices = [...new Set(packages)].map((path) => {
    const file = readdirSync(new URL(path, root)).find((name) => /^license/i.test(name));
    // An HTML parser removes carriage returns, which would change the script's hash.
    const license = readFileSync(new URL(`${path}/${file}`, root), "utf8").replaceAll("\r", "");
    return `/*! ${path.split("node_modules/").at(-1)}\n${license}*/\n`;
  });
  return notices.join("");
}

/**
 * Observable Plot imports every color scheme of D3, but our charts have their own colors.
 *
 * @type {import("esbuild").Plugin}
 */
const omitColorSchemes = {
  name: "omit-color-schemes",
  setup: (bundler) =>
    bundler.onLoad({ filter: /d3-scale-chromatic\.mjs$/ }, async ({ path }) => {
      const names = Object.keys(await import(pathToFileURL(path).href));
      const contents = `function reject() { throw new Error("color schemes are not part of this page"); }
export { ${names.map((name) => `reject as ${name}`).join(", ")} };`;
      return { contents };
    }),
};

/** @typedef {{ text: string, metafile: import("esbuild").Metafile }} Bundle */

/**
 * @param {string} path
 * @param {import("esbuild").BuildOptions} [options]
 * @returns {Promise<Bundle>}
 */
async function bundle(path, options) {
  const { build } = await import("esbuild");
  const { outputFiles, metafile } = await build({
    ...options,
    absWorkingDir: fileURLToPath(root),
    entryPoints: [path],
    bundle: true,
    minify: true,
    metafile: true,
    write: false,
  });
  return { text: outputFiles.map((file) => file.text).join(""), metafile };
}

const toCamelCase = (/** @type {string} */ name) =>
  name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());

/** @param {string} name */
async function declareScript(name) {
  const { shortenNames } = await import("./shorten-names.js");
  const { text: code, metafile } = await bundle(`reports/browser/${name}.ts`, {
    alias: { "d3-geo": "./scripts/browser-modules/d3-geo.js" },
    plugins: [omitColorSchemes],
    format: "iife",
    target: "es2022",
  });
  const text = formatLicenses(metafile) + (await shortenNames(code));
  const digest = `sha256-${createHash("sha256").update(text).digest("base64")}`;
  const value = JSON.stringify({ text, digest });
  return { text: `export const ${toCamelCase(name)}Script = ${value};\n`, metafile };
}

/** @param {string} name */
async function declareStyleSheet(name) {
  const { text, metafile } = await bundle(`${styleFolder}/${name}.css`);
  const value = JSON.stringify(text.trim());
  return { text: `export const ${toCamelCase(name)}Style: string = ${value};\n`, metafile };
}

/**
 * The last line of a generated file lists its sources.
 *
 * @param {URL} target
 * @param {readonly string[]} entries
 */
function isUpToDate(target, entries) {
  const generated = statSync(target, { throwIfNoEntry: false });
  const sources = generated && /\n\/\/ Sources: (.*)\n$/.exec(readFileSync(target, "utf8"))?.[1];
  if (!generated || !sources || !entries.every((name) => sources.includes(`/${name}.`)))
    return false;
  return sources.split(" ").every((path) => {
    const source = statSync(new URL(path, root), { throwIfNoEntry: false });
    return source !== undefined && source.ctimeMs < generated.ctimeMs;
  });
}

/**
 * @param {string} path
 * @param {readonly string[]} entries
 * @param {(entry: string) => Promise<Bundle>} declare
 */
async function writeModule(path, entries, declare) {
  const target = new URL(path, root);
  if (isUpToDate(target, entries)) return;
  const declarations = await Promise.all(entries.map(declare));
  const inputs = declarations
    .flatMap(({ metafile }) => Object.keys(metafile.inputs))
    .filter((input) => !input.includes("node_modules/"));
  const sources = [...new Set(["scripts/bundle-pages.js", "package-lock.json", ...inputs])].sort();
  const body = declarations.map(({ text }) => text).join("");
  writeFileSync(
    target,
    `// Generated by scripts/bundle-pages.js. Do not edit.\n${body}// Sources: ${sources.join(" ")}\n`,
  );
}

export async function bundlePages() {
  const sheets = readdirSync(new URL(styleFolder, root))
    .filter((name) => name.endsWith(".css"))
    .map((name) => name.slice(0, -".css".length));
  await Promise.all([
    writeModule("reports/layout/page-scripts.generated.ts", scripts, declareScript),
    writeModule(`${styleFolder}/sheets.generated.ts`, sheets, declareStyleSheet),
  ]);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await bundlePages();

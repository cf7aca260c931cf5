/**
 * Usage: node scripts/write-bundles.js
 *
 * Writes dist/bundles/, because Node.js loads a few large files much faster than a thousand small
 * ones. The CLI, its workers, `quorate`, `quorate/tools` and the released import paths all use the
 * "main" bundle, so a user's scenario shares one copy of each module with the CLI. `serve` loads no
 * user code and has a smaller bundle of its own. `quorate/aws` is not bundled.
 */

import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { build, transform } from "esbuild";
import { root } from "./paths.js";
import { writeStubs } from "./write-stubs.js";

const dist = new URL("dist/", root);
const libraries = ["api/index.ts", "api/tools.ts"];

/** The modules that the CLI loads by URL (cli/module-url.ts). */
const loadedByUrl = [
  "cli/commands/sweep/worker.ts",
  ...readdirSync(new URL("scenarios/", root), { recursive: true, encoding: "utf8" })
    .map((file) => `scenarios/${file.replaceAll(sep, "/")}`)
    .filter((file) =>
      /^scenarios\/(catalog\/[a-z-]+\/[a-z0-9-]+|systems\/[^/]+\/bugs)\.ts$/.test(file),
    ),
];

/** All files of a bundle are in one folder, such as "api.index" for api/index.ts. */
const toEntryName = (/** @type {string} */ source) => source.slice(0, -3).replaceAll("/", ".");

const bundledModuleUrl = `
const dist = new URL("../../", import.meta.url).href;
const names = ${JSON.stringify(Object.fromEntries(loadedByUrl.map((source) => [source.replace(/ts$/, "js"), toEntryName(source)])))};
export function toLoadableUrl(url) {
  const name = url.href.startsWith(dist) ? names[url.href.slice(dist.length)] : undefined;
  return name === undefined ? url.href : new URL(name + ".js", import.meta.url).href;
}`;

/** @type {import("esbuild").Plugin} */
const keepLocations = {
  name: "keep-locations",
  setup(bundler) {
    bundler.onLoad({ filter: /\.ts$/, namespace: "file" }, async ({ path }) => {
      const source = relative(fileURLToPath(root), path).replaceAll(sep, "/");
      if (source === "cli/module-url.ts") return { contents: bundledModuleUrl };
      const text = readFileSync(path, "utf8");
      if (!text.includes("import.meta.url")) return undefined;
      // A module finds files relative to its compiled location, which the bundle must not change.
      const location = JSON.stringify(`../../${source.replace(/ts$/, "js")}`);
      const define = { "import.meta.url": "moduleUrl" };
      const { code } = await transform(text, { loader: "ts", define });
      return { contents: `const moduleUrl = new URL(${location}, import.meta.url).href;\n${code}` };
    });
  },
};

/** @type {import("esbuild").Plugin} */
const omitOtherCommands = {
  name: "omit-other-commands",
  setup(bundler) {
    const filter = /^\.\/(commands\/[a-z]+\/[a-z]+|describe-scenarios)\.ts$/;
    bundler.onResolve({ filter }, ({ path, kind }) =>
      kind === "dynamic-import" && !path.includes("/serve/") ? { external: true } : undefined,
    );
  },
};

/**
 * @param {string} name
 * @param {readonly string[]} sources
 * @param {import("esbuild").Plugin[]} plugins
 */
const writeBundle = (name, sources, plugins) =>
  build({
    absWorkingDir: fileURLToPath(root),
    entryPoints: sources.map((source) => ({ in: source, out: toEntryName(source) })),
    outdir: `dist/bundles/${name}`,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    packages: "external",
    // Names are kept, so that stack traces stay readable.
    minifyWhitespace: true,
    lineLimit: 200,
    plugins: [...plugins, keepLocations],
  });

/**
 * The released names, in one entry point per top-level folder. An entry point for each released
 * path would split the bundle into as many files.
 *
 * @type {Map<string, string[]>}
 */
const releasedExports = new Map();
let aliases = 0;

/**
 * @param {string} source
 * @param {string} name
 * @returns {[source: string, name: string]} where the bundle exports that name
 */
function exportFromBundle(source, name) {
  if (loadedByUrl.includes(source)) return [`bundles/main/${toEntryName(source)}.ts`, name];
  const entry = `released/${source.split("/")[0]}.ts`;
  aliases += 1;
  const lines = releasedExports.get(entry) ?? [];
  lines.push(`export { ${name} as name${aliases} } from "./${source}";`);
  releasedExports.set(entry, lines);
  return [`bundles/main/${toEntryName(entry)}.ts`, `name${aliases}`];
}

/** @type {import("esbuild").Plugin} */
const releasedEntries = {
  name: "released-entries",
  setup(bundler) {
    const namespace = "released";
    bundler.onResolve({ filter: /^released\// }, ({ path }) => ({ path, namespace }));
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: releasedExports.get(path)?.join("\n") ?? "",
      resolveDir: fileURLToPath(root),
    }));
  },
};

rmSync(new URL("bundles/", dist), { recursive: true, force: true });
writeStubs(dist, exportFromBundle);
await Promise.all([
  writeBundle(
    "main",
    ["cli/program.ts", ...libraries, ...loadedByUrl, ...releasedExports.keys()],
    [releasedEntries],
  ),
  writeBundle("serve", ["cli/program.ts"], [omitOtherCommands]),
]);
for (const source of libraries) {
  const facade = `export * from "../bundles/main/${toEntryName(source)}.js";\n`;
  writeFileSync(new URL(source.replace(/ts$/, "js"), dist), facade);
}

/**
 * Usage: node scripts/write-npmignore.js
 *
 * Leaves out of the package the compiled files that nothing loads, because the bundles have their
 * code. They stay in dist/, since tsc is incremental and would not write them again.
 */

import { execFile } from "node:child_process";
import { globSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";
import manifest from "../package.json" with { type: "json" };
import { listCatalogSources, root } from "./paths.js";

const checkout = fileURLToPath(root);
const dist = join(checkout, "dist");
const files = readdirSync(dist, { recursive: true, encoding: "utf8" })
  .filter((path) => /\.(js|d\.ts)$/.test(path))
  .map((path) => join(dist, path));
const modules = new Map(
  files.filter((path) => path.endsWith(".js")).map((path) => [path, readFileSync(path, "utf8")]),
);

/** Matches "./NAME.js" outside an import, and NAME followed by the module's own extension. */
const siblingName = /(?<!from |import[ (])"\.\/([\w-]+)\.js"|`([\w-]+)\$\{extname/g;

/** A module locates a file beside it, such as the entry point of a thread, by its own URL. */
const loadedByPath = [...modules]
  .filter(([, code]) => code.includes("import.meta.url"))
  .flatMap(([path, code]) =>
    [...code.matchAll(siblingName)].map((match) =>
      join(dirname(path), `${match[1] ?? match[2]}.js`),
    ),
  )
  .filter((path) => modules.has(path));

const exported = globSync(
  Object.values(manifest.exports).flatMap((target) =>
    typeof target === "string" ? [target] : Object.values(target),
  ),
  { cwd: checkout },
)
  .filter((path) => /\.c?js$/.test(path))
  .map((path) => join(checkout, path));

/**
 * The executable imports the program and its commands only if there is no bundle.
 *
 * @type {import("esbuild").Plugin}
 */
const omitUnbundledProgram = {
  name: "omit-unbundled-program",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^\.\/(program\.js$|commands\/)/ }, ({ kind, resolveDir }) =>
      kind === "dynamic-import" && resolveDir === join(dist, "cli")
        ? { external: true }
        : undefined,
    ),
};

async function listImportedModules() {
  const { metafile } = await build({
    absWorkingDir: dist,
    stdin: {
      contents: [
        ...exported,
        join(checkout, manifest.bin.quorate),
        join(dist, "bundles/worker.js"),
        ...loadedByPath,
      ]
        .map((path) => `import ${JSON.stringify(path)};`)
        .join("\n"),
      resolveDir: dist,
    },
    bundle: true,
    format: "esm",
    platform: "node",
    packages: "external",
    external: ["*.cjs"],
    plugins: [omitUnbundledProgram],
    metafile: true,
    write: false,
  });
  return Object.keys(metafile.inputs).map((path) => join(dist, path));
}

/** esbuild does not follow the imports of types. */
async function listImportedDeclarations() {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [
      join(checkout, "node_modules/typescript/bin/tsc"),
      ...["--ignoreConfig", "--listFilesOnly", "--noLib", "--module", "nodenext"],
      ...exported.map((path) => relative(dist, path).replace(/\.(c?)js$/, ".d.$1ts")),
    ],
    { cwd: dist },
  );
  return stdout.split(/\r?\n/).map((path) => resolve(dist, path));
}

const used = new Set([
  ...(await Promise.all([listImportedModules(), listImportedDeclarations()])).flat(),
  // The CLI lists and hashes these files, but loads their code from its bundle.
  ...listCatalogSources().map((source) => join(dist, source.replace(/ts$/, "js"))),
  // cli/commands/sweep/coverage.ts reads the names of the coverage marks from these files.
  ...modules
    .keys()
    .filter((path) => path.startsWith(join(dist, "sim")) && modules.get(path)?.includes(".mark(")),
]);

// Each folder has its own list, because npm compares every file with every rule above it.
for (const [folder, paths] of Map.groupBy(files, dirname)) {
  if (folder === dist) continue;
  const rules = paths.filter((path) => !used.has(path)).map((path) => `/${basename(path)}\n`);
  writeFileSync(join(folder, ".npmignore"), rules.join(""));
}
// scripts/check-build.js takes this file as the sign that all lists are complete.
writeFileSync(join(dist, ".npmignore"), "/.tsbuildinfo\n");

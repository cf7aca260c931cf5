/**
 * Usage: node scripts/bundle-commands.js
 *
 * Bundles the compiled CLI into dist/bundles/, once for each command in cli/bundled-commands.ts.
 * Node.js loads a few large files much faster than hundreds of small ones.
 */

import { readFileSync, rmSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { root } from "./paths.js";

const dist = fileURLToPath(new URL("dist/", root));
/** @type {{ bundledCommands: readonly string[] }} */
const { bundledCommands } = await import(new URL("dist/cli/bundled-commands.js", root).href);

/**
 * @param {string} command
 * @returns {import("esbuild").Plugin}
 */
const keepOnly = (command) => ({
  name: "keep-only-one-command",
  setup(bundler) {
    bundler.onResolve({ filter: /^\.\/commands\/[a-z]+\// }, ({ path, importer }) =>
      importer.endsWith("commands.js") && !path.startsWith(`./commands/${command}/`)
        ? { path: posix.join("../../cli", path), external: true }
        : undefined,
    );
    // Only a command line that starts with a scenario name needs the catalog.
    bundler.onResolve({ filter: /\/describe-scenarios\.js$/ }, () => ({
      path: "../../cli/catalog/describe-scenarios.js",
      external: true,
    }));
    // A module finds files relative to its own location, which the bundle must not change.
    bundler.onLoad({ filter: /\.js$/ }, ({ path }) => {
      if (!path.startsWith(dist)) return undefined;
      const location = JSON.stringify(`../../${relative(dist, path).replaceAll(sep, "/")}`);
      const url = `new URL(${location}, import.meta.url).href`;
      return { contents: readFileSync(path, "utf8").replaceAll("import.meta.url", url) };
    });
  },
});

rmSync(`${dist}bundles`, { recursive: true, force: true });
for (const command of bundledCommands) {
  await build({
    entryPoints: [`${dist}cli/program.js`],
    outdir: `${dist}bundles/${command}`,
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "node",
    packages: "external",
    minifyWhitespace: true,
    lineLimit: 200,
    plugins: [keepOnly(command)],
  });
}

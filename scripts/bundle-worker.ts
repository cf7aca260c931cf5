import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import { browserModules } from "./browser-modules/plugin.ts";
import { root } from "./paths.js";

/** Bundles a module, whose imports are relative to the repository, for a browser's worker. */
export async function bundleWorker(contents: string, plugins: Plugin[] = []): Promise<string> {
  const { outputFiles } = await build({
    ...browserModules,
    plugins: [...plugins, ...(browserModules.plugins ?? [])],
    stdin: { contents, resolveDir: fileURLToPath(root), loader: "js" },
    bundle: true,
    minify: true,
    // Escapes would double the size of the tables of text encodings.
    charset: "utf8",
    format: "iife",
    platform: "browser",
    target: "es2022",
    write: false,
  });
  return outputFiles[0]!.text;
}

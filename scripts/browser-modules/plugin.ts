/** The esbuild options that let the command line's readers run in a browser. */

import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { BuildOptions, Plugin } from "esbuild";

const toPath = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

const replacements: readonly (readonly [imported: RegExp, file: string])[] = [
  [/^node:fs$/, "../../cli/commands/site/plan-tab/memory-files.ts"],
  [/^node:(?:buffer|crypto|module)$/, "node.js"],
  [/\/hcl-parser\.ts$/, "hcl-parser.js"],
  [/\/scratch-file\.ts$/, "scratch-file.js"],
  [/\/check-mode\/checked\.ts$/, "checked.js"],
];

const plugin: Plugin = {
  name: "browser-modules",
  setup(build) {
    build.onResolve({ filter: /^node:(?:child_process|fs|path|process|util)$/ }, ({ importer }) =>
      /[\\/]commander[\\/]/.test(importer) ? { path: toPath("commander-host.js") } : undefined,
    );
    for (const [filter, file] of replacements) {
      build.onResolve({ filter }, () => ({ path: toPath(file) }));
    }
    // Our modules are imported only for their exports, so unused ones can be dropped.
    build.onResolve({ filter: /^\..*\.ts$/ }, ({ path, resolveDir }) => ({
      path: resolve(resolveDir, path),
      sideEffects: false,
    }));
    // Only terminal output uses this library, so the bundle drops it.
    build.onResolve({ filter: /^cli-table3$/ }, () => ({ external: true, sideEffects: false }));
  },
};

export const browserModules: BuildOptions = {
  plugins: [plugin],
  alias: { "node:path": "pathe", "node:events": "events" },
  inject: [toPath("globals.js")],
  define: { "import.meta.url": '""' },
};

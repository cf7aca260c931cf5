/** The esbuild options that let the command line's readers run in a browser. */

import { fileURLToPath } from "node:url";
import type { BuildOptions, Plugin } from "esbuild";

const toPath = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

const replacements: readonly (readonly [imported: RegExp, file: string])[] = [
  [/^node:fs$/, "../../cli/commands/site/plan-tab/memory-files.ts"],
  [/^node:(?:buffer|child_process|crypto|module|process)$/, "node.js"],
  [/\/hcl-parser\.ts$/, "hcl-parser.js"],
  [/\/scratch-file\.ts$/, "scratch-file.js"],
  [/\/check-mode\/checked\.ts$/, "checked.js"],
  [/^\.\/(?:dbcs-data|sbcs-data-generated)$/, "encodings.js"],
];

const plugin: Plugin = {
  name: "browser-modules",
  setup(build) {
    for (const [filter, file] of replacements) {
      build.onResolve({ filter }, () => ({ path: toPath(file) }));
    }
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

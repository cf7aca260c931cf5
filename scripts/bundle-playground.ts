import { readFileSync } from "node:fs";
import type { Plugin } from "esbuild";
import { bundleWorker } from "./bundle-worker.ts";
import { listScenarioSources, toScenarioName } from "./paths.js";
import { shortenNames } from "./shorten-names.js";

/** A link carries the text of a catalog file. The worker needs it only to apply its controls. */
const omitScenarioText: Plugin = {
  name: "omit-scenario-text",
  setup(bundler) {
    bundler.onLoad({ filter: /catalog.*\.generated\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(
        /^export const text(?!.*\\ncontrols:).*$/m,
        'const text = "";',
      ),
      loader: "ts",
    }));
  },
};

/** See reports/browser/playground-download.ts. */
const omitReportScript: Plugin = {
  name: "omit-report-script",
  setup(bundler) {
    bundler.onLoad({ filter: /page-scripts\.generated\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(
        /^export const reportScript = (.*);$/m,
        (_, script) =>
          `export const reportScript = ${JSON.stringify({ ...JSON.parse(script), text: "" })};`,
      ),
      loader: "ts",
    }));
  },
};

/** The same module adds the playground's own style sheet to those pages. */
const omitStyleSheet: Plugin = {
  name: "omit-style-sheet",
  setup(bundler) {
    bundler.onLoad({ filter: /layout.html-page\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(/(?<=<style>).*(?=<\/style>)/, ""),
      loader: "ts",
    }));
  },
};

/** The sentences in the schema are for editors and for the command line's corrections. */
const omitSchemaText: Plugin = {
  name: "omit-schema-text",
  setup(bundler) {
    bundler.onLoad({ filter: /scenario-file.schema.(\w+-)?schema\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replaceAll(/(?<=[ (])"[A-Z][^"\n]* [^"\n]*\."/g, '""'),
      loader: "ts",
    }));
  },
};

/** The simulator with every scenario, as one script for a browser's worker. */
export async function bundlePlayground(): Promise<string> {
  const imports = listScenarioSources().map(
    (source) => `"${toScenarioName(source)}": () => import("./${source}")`,
  );
  const contents = `import { serve } from "./cli/commands/site/playground/worker.ts";
import { loadHclParser } from "./scripts/browser-modules/hcl-parser.js";
const scenarios = { ${imports.join(", ")} };
serve(self, scenarios, loadHclParser);`;
  const plugins = [omitScenarioText, omitReportScript, omitStyleSheet, omitSchemaText];
  // Inlined functions are shorter, but compress worse.
  const compress = { passes: 1, inline: 0, reduce_funcs: false } as const;
  return shortenNames(await bundleWorker(contents, plugins), compress);
}

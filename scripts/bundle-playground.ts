import { readFileSync } from "node:fs";
import type { Plugin } from "esbuild";
import { parse } from "yaml";
import { canOpenInLab } from "../cli/commands/site/playground/lab-file.ts";
import { asObject, isObject } from "../scenarios/inputs/parsing.ts";
import { copyScenarioFile, rewriteScenarioFile } from "../scenarios/scenario-file/copy.ts";
import { bundleWorker } from "./bundle-worker.ts";
import { listScenarioSources, root, toScenarioName } from "./paths.js";
import { shortenNames } from "./shorten-names.js";

/** The playground loads the module of a catalog file only to run it unchanged. */
const omitScenarioText: Plugin = {
  name: "omit-scenario-text",
  setup(bundler) {
    bundler.onLoad({ filter: /catalog.*\.generated\.ts$/ }, ({ path }) => ({
      contents: readFileSync(path, "utf8").replace(/^export const text.*$/m, 'const text = "";'),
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

/** The lab's copy of a file has no bounds or expected failures, so it never shows their reasons. */
function omitReasons(text: string): string {
  const omit = (value: unknown, path: readonly string[]): unknown => {
    if (Array.isArray(value)) return value.map((each) => omit(each, path));
    if (isObject(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, each]) => [key, omit(each, [...path, key])]),
      );
    return /\bexpect\.(violated\.|.*\b(because|source)$)/.test(path.join(".")) ? "omitted" : value;
  };
  const data = asObject(omit(parse(text), []));
  const shortened = rewriteScenarioFile(text, data);
  return copyScenarioFile(shortened) === copyScenarioFile(text) ? shortened : text;
}

/** See `Catalog` in cli/commands/site/playground/lab-catalog.ts. */
export async function formatCatalogEntry(source: string): Promise<string> {
  const { text, default: scenario } = await import(new URL(source, root).href);
  const entry =
    text !== undefined && canOpenInLab(text)
      ? JSON.stringify({ question: scenario.question, text: omitReasons(text) })
      : `{ load: () => import("./${source}") }`;
  return `"${toScenarioName(source)}": ${entry}`;
}

/** The simulator with every scenario, as one script for a browser's worker. */
export async function bundlePlayground(): Promise<string> {
  const entries = await Promise.all(listScenarioSources().map(formatCatalogEntry));
  const contents = `import { serve } from "./cli/commands/site/playground/worker.ts";
import { loadHclParser } from "./scripts/browser-modules/hcl-parser.js";
const scenarios = { ${entries.join(", ")} };
serve(self, scenarios, loadHclParser);`;
  const plugins = [omitScenarioText, omitReportScript, omitStyleSheet, omitSchemaText];
  // Inlined functions are shorter, but compress worse.
  const compress = { passes: 1, inline: 0, reduce_funcs: false } as const;
  return shortenNames(await bundleWorker(contents, plugins), compress);
}

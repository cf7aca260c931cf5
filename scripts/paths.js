/** Locates the TypeScript sources and their compiled copies in dist-test/. */

import { readdirSync } from "node:fs";

export const root = new URL("../", import.meta.url);
export const output = new URL("dist-test/", root);
/** This package declares tests too, so its import of "ava" is redirected like ours. */
export const compiledFastCheckAva = new URL("fast-check-ava.js", output);
/** The folder of the packed and installed package. Only .ci/run provides one. */
export const installedPackage = process.env.TEST_PACKAGE;
export const sourceFolders = [
  "sim",
  "scenarios",
  "properties",
  "reports",
  "aws",
  "api",
  "cli",
  "bench",
  "scripts",
];

/**
 * @param {string} url
 * @returns {string} the URL of the compiled copy, or `url` itself if it is not one of our sources
 */
export function toCompiledUrl(url) {
  if (!url.startsWith(root.href) || !url.endsWith(".ts")) return url;
  const path = url.slice(root.href.length, -".ts".length);
  return sourceFolders.includes(path.slice(0, path.indexOf("/"))) ? `${output}${path}.js` : url;
}

/** Lists the built-in scenarios' modules, such as "scenarios/catalog/cost/billing.ts". */
export const listScenarioSources = () =>
  readdirSync(new URL("scenarios/catalog/", root), { recursive: true, encoding: "utf8" })
    .map((file) => `scenarios/catalog/${file.replaceAll("\\", "/")}`)
    .filter((file) => /^scenarios\/catalog\/[a-z-]+\/[a-z0-9-]+(\.generated)?\.ts$/.test(file))
    .sort();

/** Lists the modules that the CLI finds by reading their folders, and then imports by URL. */
export const listCatalogSources = () => [
  ...listScenarioSources(),
  // The CLI imports these too, because only a module's exports show that it is no scenario.
  ...readdirSync(new URL("scenarios/catalog/", root))
    .filter((file) => /^[a-z0-9-]+\.ts$/.test(file))
    .map((file) => `scenarios/catalog/${file}`),
  ...readdirSync(new URL("scenarios/bugs/", root)).map(
    (system) => `scenarios/bugs/${system}/catalog.ts`,
  ),
];

/** @param {string} source the path of a scenario's module or file */
export const toScenarioName = (source) => source.replace(/^.*\/|\..*$/g, "");

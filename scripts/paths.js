/** Locates the sources, and the working files of the tests in dist-test/. */

import { readdirSync } from "node:fs";

export const root = new URL("../", import.meta.url);
export const output = new URL("dist-test/", root);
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

/** @returns {string[]} every TypeScript file, relative to the repository root */
export const listSources = () =>
  sourceFolders
    .flatMap((folder) =>
      readdirSync(new URL(folder, root), { recursive: true, encoding: "utf8" })
        .filter((name) => name.endsWith(".ts"))
        .map((name) => `${folder}/${name.replaceAll("\\", "/")}`),
    )
    .sort();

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

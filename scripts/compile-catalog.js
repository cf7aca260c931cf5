/**
 * Writes a module into scenarios/catalog/generated/ for each YAML file of the catalog. A scenario's
 * module imports only its own systems, so it can export the scenario without waiting.
 */

import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { root, toScenarioName } from "./paths.js";

const folder = new URL("scenarios/catalog/", root);

const databaseList = "scenarios/systems/registry/databases.ts";

/** @type {import("esbuild").Plugin} */
const omitDynamicImports = {
  name: "omit-dynamic-imports",
  setup: (bundler) =>
    bundler.onResolve({ filter: /./ }, ({ kind }) =>
      kind === "dynamic-import" ? { external: true } : undefined,
    ),
};

/**
 * Compiles the list on its own, because this script runs before the build.
 *
 * @returns {Promise<readonly { name: string, aliases?: object }[]>}
 */
async function loadDatabases() {
  const { outputFiles } = await (await import("esbuild")).build({
    entryPoints: [fileURLToPath(new URL(databaseList, root))],
    bundle: true,
    format: "esm",
    plugins: [omitDynamicImports],
    write: false,
  });
  const code = encodeURIComponent(outputFiles.map(({ text }) => text).join(""));
  return (await import(`data:text/javascript,${code}`)).listedSystems;
}

/**
 * @param {string} path
 * @param {string} text
 * @param {any} data
 * @param {Awaited<ReturnType<typeof loadDatabases>>} databases
 */
function formatScenarioModule(path, text, data, databases) {
  const names = [
    data.systems,
    [data.cases, data.demonstration?.compared].flat().map((it) => it?.system),
  ]
    .flat()
    .flatMap((entry) => (entry?.system ?? entry)?.split(":")[0] ?? []);
  const systems = databases
    .filter(({ name, aliases = {} }) => names.some((each) => each === name || each in aliases))
    .map(({ name }) => name);
  const usesReader = names.includes("dynamodb") || text.includes("drain-node");
  const modules = `{ ${systems.join(", ")} }${usesReader ? ", reader" : ""}`;
  return [
    ...(usesReader
      ? ['import * as reader from "../../scenario-file/deployment/dynamodb.ts";']
      : []),
    ...systems.map((system) => `import { ${system} } from "../../systems/${system}.ts";`),
    'import { readCatalogFile } from "../catalog-file.ts";',
    `export const text: string = ${JSON.stringify(text.replace(/\n+catalog:.*/s, "\n"))};`,
    `export default readCatalogFile("${toScenarioName(path)}", text, ${JSON.stringify(data)}, ${modules});`,
  ].join("\n");
}

/** @param {URL} url */
const getChangeTime = (url) => statSync(url, { throwIfNoEntry: false })?.ctimeMs ?? 0;

export async function compileCatalog() {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) =>
    path.replaceAll("\\", "/"),
  );
  const sources = paths.filter((each) => each.endsWith(".yaml"));
  const targets = sources.map((path) => `generated/${toScenarioName(path)}.generated.ts`);
  for (const path of paths.filter((each) => each.endsWith(".generated.ts")))
    if (!targets.includes(path)) rmSync(new URL(path, folder));
  mkdirSync(new URL("generated/", folder), { recursive: true });
  const ownTime = getChangeTime(new URL(import.meta.url));
  let databases;
  for (const [index, path] of sources.entries()) {
    const [source, target] = [new URL(path, folder), new URL(targets[index] ?? "", folder)];
    if (getChangeTime(target) > Math.max(getChangeTime(source), ownTime)) continue;
    const text = readFileSync(source, "utf8");
    const data = (await import("yaml")).parse(text);
    const code = formatScenarioModule(path, text, data, (databases ??= await loadDatabases()));
    writeFileSync(target, `// Generated from ${path}. Do not edit.\n${code}\n`);
  }
}

import { readdirSync } from "node:fs";
import { basename } from "node:path";

const catalog = new URL("../../catalog/", import.meta.url);

/** The file of every built-in scenario, by name. */
export const scenarioFiles: ReadonlyMap<string, URL> = new Map(
  readdirSync(catalog, { recursive: true, encoding: "utf8" })
    .filter((path) => /^[a-z-]+[/\\][a-z0-9-]+(\.generated)?\.ts$/.test(path))
    .map((path) => [basename(path).split(".")[0]!, new URL(path, catalog)]),
);

export const scenarioNames: readonly string[] = [...scenarioFiles.keys()].sort((one, other) =>
  one < other ? -1 : 1,
);

import { existsSync } from "node:fs";
import { join } from "node:path";
import { inFileNames } from "../../catalog/user-scenario/path.ts";
import { addressOf, foldersIn, jsonFile } from "./folders.ts";

/**
 * Reports of runs of these scenarios in a store: their addresses, seen from the folder `from`, by the
 * fingerprints of the runs.
 */
export function storedReports(
  store: string,
  scenarios: readonly string[],
  from: string,
): ReadonlyMap<string, string> {
  const found = scenarios.flatMap((scenario) => {
    const folder = join(store, inFileNames(scenario));
    return foldersIn(folder).flatMap((name) => {
      const run = jsonFile(join(folder, name, "config.json"));
      const report = join(folder, name, "report.html");
      if (typeof run?.fingerprint !== "string" || !existsSync(report)) return [];
      return [[run.fingerprint, addressOf(from, report)] as const];
    });
  });
  return new Map(found);
}

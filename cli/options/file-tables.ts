/** Applies `--parameter` to the table files that scenario files refer to. */

import { dirname, resolve } from "node:path";
import { getFileVariation } from "../../scenarios/engine/overrides/variants.ts";
import type { ParameterValues } from "../../scenarios/inputs/tables/parameters.ts";
import { loadDataFile } from "../catalog/user-scenario/load-data-file.ts";
import { filePath, isDataFile } from "../catalog/user-scenario/path.ts";
import { UsageError } from "../process/usage-error.ts";
import { readParameterizedTable } from "../tables/read-table.ts";
import type { FileTable } from "../tables/stored-table.ts";
import { reduceParameters } from "../tables/used-parameters.ts";
import { describeMissingTable, parseAssignments } from "./parameter-flag.ts";
import { parseChanges } from "./settings.ts";
import { parseVaryFlags, type VaryFlags } from "./vary.ts";

type Flags = VaryFlags & { readonly workload?: string };

/**
 * @param names the command's scenarios
 * @param hasTableFlag whether the command has the option `--table`
 * @throws UsageError if no table file declares one of the parameters
 */
export async function readFileTables(
  directory: string,
  names: readonly string[],
  assignments: readonly string[],
  flags: Flags,
  hasTableFlag: boolean,
): Promise<readonly FileTable[]> {
  const given = parseAssignments(assignments);
  const tables = [];
  for (const scenario of new Set(names.filter(isDataFile).map(filePath))) {
    for (const [from, table] of await readTables(directory, scenario, given, flags))
      tables.push({ scenario, from, ...table });
  }
  const sources = tables.flatMap(({ source }) => source ?? []);
  const declaring = tables.filter(({ source }) => source !== undefined);
  if (declaring.length === 0) throw new UsageError(describeMissingTable(hasTableFlag));
  for (const name of Object.keys(given)) {
    const errors = declaring.map(({ unknown }) => unknown.get(name));
    if (!errors.includes(undefined)) throw new UsageError([...new Set(errors)].join("; "));
  }
  // A workload file has the real names, which a stand-in for a secret would not match.
  const view = flags.workload === undefined ? "masked" : "real-names";
  const used = Object.entries(reduceParameters(given, sources, view));
  return tables.map(({ scenario, from, described, unknown, source }) => {
    const own = used.filter(([name]) => source !== undefined && !unknown.has(name));
    return {
      scenario,
      from,
      ...(own.length > 0 && { parameters: Object.fromEntries(own) }),
      described,
    };
  });
}

/** The paths whose values can name a table file. */
const tablePath = /(?:^|\.)(?:table(?:\.file)?|cases(?:\.[^.]+)?)$/;

/** Returns the tables by reference, including those that only a varied value names. */
async function readTables(directory: string, path: string, given: ParameterValues, flags: Flags) {
  const folder = dirname(resolve(directory, path));
  const tables = new Map<string, ReturnType<typeof readParameterizedTable>>();
  function readTable(reference: string) {
    if (!tables.has(reference))
      tables.set(reference, readParameterizedTable(folder, reference, given));
    return tables.get(reference)!.described;
  }
  const load = (changes: ParameterValues) =>
    loadDataFile(directory, path, undefined, { changes, readTable });
  const changes = parseChanges(flags.set);
  const { file } = await load(changes);
  const vary = { ...getFileVariation(file, changes), ...parseVaryFlags(flags.vary) };
  for (const [name, values] of Object.entries(vary)) {
    for (const value of tablePath.test(name) ? values : [])
      await load({ ...changes, [name]: value });
  }
  return tables;
}

import { type Command, Option } from "commander";
import {
  allOptions,
  type FlagName,
  optionsByPath,
  toFlagName,
  type WorkloadFlagValues,
} from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { RunFile } from "../../formats/run-types.ts";
import { UsageError } from "../../process/usage-error.ts";
import { readUserTable } from "../../tables/read-table.ts";
import type { Io } from "../../terminal/io.ts";
import {
  type ParameterFlag,
  parameterOption,
  parseParameters,
  readWorkloadFlags,
} from "../parameter-flag.ts";
import { type Changes, parseChanges } from "../settings.ts";

export type LoadFlags = { readonly table?: string } & ParameterFlag & {
    readonly [Name in FlagName]?: string | true;
  };

export function withLoadFlags(command: Command): Command {
  command.optionsGroup("Table and workload options (override the scenario):");
  command.option(
    "--table <file>",
    "your table: describe-table output, CloudFormation, serverless.yml or Terraform",
  );
  command.addOption(parameterOption());
  for (const [name, { value, summary, suitsMetrics }] of Object.entries(allOptions)) {
    const flag = value === undefined ? toFlagName(name) : `${toFlagName(name)} <${value}>`;
    // A preset has no length of its own, so `readWorkloadFile` decides about that flag.
    const conflicting = suitsMetrics || name === "length" ? ["claims"] : ["claims", "workload"];
    if (/^(?:onDemand|max)/.test(name)) conflicting.push("wcu", "rcu");
    const option = new Option(flag, summary).conflicts(conflicting);
    // Commander accepts `short` as a second name, and the help shows only `flag`.
    if (name === "length") Object.assign(option, { short: "--length", attributeName: () => name });
    command.addOption(option);
  }
  return command;
}

/** Reads the table file and the workload flags. Anything that was not specified is absent. */
export function readTableAndWorkload(
  io: Io,
  flags: LoadFlags & { readonly workload?: string | undefined; readonly set?: readonly string[] },
): Pick<RunFile, "table" | "fileTables" | "load"> {
  const parameters = parseParameters(flags);
  const workload = readWorkloadFlags(flags);
  for (const path of Object.keys(parseChanges(flags.set))) {
    const flag = findOverridingFlag(path, { ...workload, table: flags.table });
    if (flag) throw new UsageError(`${flag} overrides ${path}: expected only one of them`);
  }
  const { fileTables } = flags;
  if (flags.table === undefined) return { ...(fileTables && { fileTables }), ...workload };
  // A workload file has the real names, which a stand-in for a secret would not match.
  const needsRealNames = flags.workload !== undefined;
  return {
    table:
      flags.userTable ??
      readUserTable(io, flags.table, { parameters, ...workload }, needsRealNames),
    ...workload,
  };
}

/** Returns the flag that replaces the value at this path, in the file and in each of its cases. */
export function findOverridingFlag(
  path: string,
  {
    load = {},
    table,
  }: { readonly load?: WorkloadFlagValues | undefined; readonly table?: unknown },
): string | undefined {
  const own = path
    .replace(/^cases\.\d+\./, "")
    .split(".")
    .slice(0, 2)
    .join(".");
  if (own === "table.file") return table === undefined ? undefined : "--table";
  const option = optionsByPath.get(own);
  return option && option in load ? toFlagName(option) : undefined;
}

/** Leaves out the changes that the flags replace, so that one command can have both. */
export const omitOverridden = (changes: Changes, load: WorkloadFlagValues | undefined): Changes =>
  Object.fromEntries(Object.entries(changes).filter(([it]) => !findOverridingFlag(it, { load })));

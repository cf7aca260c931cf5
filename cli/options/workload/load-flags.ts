import { type Command, Option } from "commander";
import {
  allOptions,
  type FlagName,
  toFlagName,
  workloadFlagNames,
} from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { RunFile } from "../../run-store/run-file.ts";
import { readUserTable } from "../../tables/read-table.ts";
import type { Io } from "../../terminal/io.ts";
import { type ParameterFlag, parameterOption, parseParameters } from "../parameter-flag.ts";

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
  flags: LoadFlags & { readonly workload?: string | undefined },
): Pick<RunFile, "table" | "fileTables" | "load"> {
  const parameters = parseParameters(flags);
  const workload = readWorkloadFlags(flags);
  const { fileTables } = flags;
  if (flags.table === undefined) return { ...(fileTables && { fileTables }), ...workload };
  // A workload file has the real names, which a stand-in for a secret would not match.
  const needsRealNames = flags.workload !== undefined;
  return {
    table: readUserTable(io, flags.table, { parameters, ...workload }, needsRealNames),
    ...workload,
  };
}

function readWorkloadFlags(flags: LoadFlags): Pick<RunFile, "load"> {
  const specified = workloadFlagNames.flatMap((name) => {
    const text = flags[name];
    if (text === undefined) return [];
    return [[name, text === true ? "" : text] as const];
  });
  return specified.length === 0 ? {} : { load: Object.fromEntries(specified) };
}

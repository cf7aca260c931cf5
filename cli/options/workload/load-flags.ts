import { type Command, Option } from "commander";
import {
  toFlagName,
  type WorkloadFlagValues,
  workloadFlagNames,
} from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { Io } from "../../io.ts";
import { readTable } from "../../reading/read-table.ts";
import type { RunFile } from "../../run-store/run-file.ts";

/** The table and workload flags, as parsed by Commander. */
export interface LoadFlags {
  readonly table?: string;
  readonly onDemand?: true;
  readonly wcu?: string;
  readonly rcu?: string;
  readonly updateTable?: string;
  readonly allRegions?: true;
  readonly indexWcu?: string;
  readonly indexRcu?: string;
  readonly indexWarmWcu?: string;
  readonly indexWarmRcu?: string;
  readonly indexCoverage?: string;
  readonly tableClass?: string;
  readonly start?: string;
  readonly index?: string;
  readonly projection?: string;
  readonly shards?: string;
  readonly maxWcu?: string;
  readonly maxRcu?: string;
  readonly warmWcu?: string;
  readonly warmRcu?: string;
  readonly stored?: string;
  readonly function?: string;
  readonly rate?: string;
  readonly requests?: string;
  readonly writes?: string;
  readonly itemBytes?: string;
  readonly keys?: string;
  readonly items?: string;
  readonly sortKeys?: string;
  readonly attributes?: string;
  readonly condition?: string;
  readonly sets?: string;
  readonly oldItem?: true;
  readonly batch?: string;
  readonly filter?: string;
  readonly segments?: string;
  readonly reads?: string;
  readonly clients?: string;
  readonly length?: string;
}

const flagDefinitions: readonly (readonly [flags: string, meaning: string])[] = [
  ["--wcu <n>", "provisioned mode with this many WCU; a range such as 1..25 enables auto scaling"],
  ["--rcu <n>", "provisioned mode with this many RCU; a range such as 1..25 enables auto scaling"],
  ["--on-demand", "on-demand mode without a maximum throughput, overriding the table file"],
  [
    "--update-table <changes>",
    "change capacity during the run: 5min:on-demand, or 5min:100 for 100 WCU and RCU",
  ],
  ["--all-regions", "send requests from every Region of a global table, not only the first"],
  ["--index-wcu <n>", "provisioned WCU of each GSI, or of named ones: by-day=100,by-state=1..25"],
  ["--index-rcu <n>", "provisioned RCU of each GSI, or of named ones: by-day=100,by-state=1..25"],
  ["--index-warm-wcu <n>", "warm throughput of each GSI, in write units per second"],
  ["--index-warm-rcu <n>", "warm throughput of each GSI, in read units per second"],
  ["--index-coverage <share>", "the fraction of items that are in each index, such as 0.1"],
  ["--projection <what>", "the projection of every index: all or keys-only"],
  ["--max-wcu <n>", "on-demand mode; throttle above n write units per second"],
  ["--max-rcu <n>", "on-demand mode; throttle above n read units per second"],
  ["--warm-wcu <n>", "warm throughput, in write units per second"],
  ["--warm-rcu <n>", "warm throughput, in read units per second"],
  ["--stored <size>", "the initial size of the table, such as 25GB"],
  ["--table-class <class>", "the table class: standard or standard-ia"],
  [
    "--start <state>",
    "new (minimum capacity, no burst capacity) or in-service (already scaled to the first rate)",
  ],
  [
    "--function <mapping>",
    "attach a Lambda function to the stream, such as batch=100,window=5s,parallel=10",
  ],
  ["--rate <rate>", "the request rate: 5000/s, a ramp 0..4000/s, or phases 0/s:5min,80/s:1min"],
  [
    "--requests <kinds>",
    "the request mix, such as get=7,put=3, query, put-if-absent or transact-put",
  ],
  ["--writes <share>", "the fraction of requests that are writes, such as 0.3"],
  ["--item-bytes <size>", "the item size, such as 900B or 2KB"],
  [
    "--keys <keys>",
    "the key count and distribution: 100k, zipf:0.99:1e6, hot:0.9:1000 (90 % to one key)",
  ],
  ["--items <n>", "the number of the workload's items that exist at the start"],
  ["--shards <n>", "split each partition key into n shards"],
  [
    "--sort-keys <n>",
    "the number of sort keys per partition key; time or random generates new ones",
  ],
  [
    "--attributes <list>",
    "the number of distinct values of each indexed attribute, such as state=3",
  ],
  [
    "--condition <attributes>",
    "make writes conditional on these attributes each having one particular value",
  ],
  ["--sets <attributes>", "other attributes that add-one requests set"],
  ["--old-item", "return the item when a condition fails, and use it for the next attempt"],
  ["--batch <n>", "send n items per request, like BatchWriteItem and BatchGetItem"],
  ["--index <name>", "send queries and scans to this index"],
  ["--filter <attribute>", "filter queries and scans on one value of this attribute"],
  ["--segments <n>", "the number of parallel scan segments"],
  ["--reads <consistency>", "the read consistency: strong or eventual"],
  ["--clients <n>", "the number of clients that share the workload"],
  ["--length <time>", "the duration of the workload in simulated time, such as 10min"],
];

/**
 * True for flags that can be combined with CloudWatch metrics, which give request volume but not
 * keys, item sizes or table settings.
 */
const isAllowedWithMetrics = (flags: string): boolean =>
  /^--(?:keys|item-bytes|(?:max-|warm-|index-|index-warm-)?[wr]cu|index-coverage|projection|on-demand|update-table|stored|table-class|start)\b/.test(
    flags,
  );

/** Adds the table and workload flags to a command, under their own heading. */
export function withLoadFlags(command: Command): Command {
  command.optionsGroup("Table and workload options (override the scenario):");
  command.option(
    "--table <file>",
    "your table: describe-table output, CloudFormation, serverless.yml or Terraform",
  );
  for (const [flags, description] of flagDefinitions) {
    const conflicting = isAllowedWithMetrics(flags) ? ["claims"] : ["claims", "workload"];
    if (/^--(?:on-demand|max-)/.test(flags)) conflicting.push("wcu", "rcu");
    command.addOption(new Option(flags, description).conflicts(conflicting));
  }
  return command;
}

/** Reads the table file and the workload flags. Anything that was not specified is absent. */
export const readTableAndWorkload = (
  io: Io,
  flags: LoadFlags,
): Pick<RunFile, "table" | "load"> => ({
  ...(flags.table === undefined
    ? {}
    : { table: { from: flags.table, described: readTable(io, flags.table) } }),
  ...readWorkloadFlags(flags),
});

export function readWorkloadFlags(flags: LoadFlags): Pick<RunFile, "load"> {
  const specified = workloadFlagNames.flatMap((name) => {
    const text = flags[name];
    if (text === undefined) return [];
    return [[name, text === true ? "" : text] as const];
  });
  return specified.length === 0 ? {} : { load: Object.fromEntries(specified) };
}

/** Converts workload flags back to command-line arguments. */
export const formatWorkloadArgs = (load: WorkloadFlagValues = {}): readonly string[] =>
  Object.entries(load).flatMap(([name, text]) =>
    text === "" ? [toFlagName(name)] : [toFlagName(name), text],
  );

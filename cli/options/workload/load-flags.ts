import { type Command, Option } from "commander";
import { flagOf, type LoadTexts, loadNames } from "../../../scenarios/inputs/workload/told-load.ts";
import type { Io } from "../../io.ts";
import { readTable } from "../../reading/read-table.ts";
import type { RunFile } from "../../run-store/run-file.ts";

/** The flags that tell a load, as commander hands them over. */
export interface LoadFlags {
  readonly table?: string;
  readonly onDemand?: true;
  readonly wcu?: string;
  readonly rcu?: string;
  readonly updateTable?: string;
  readonly allRegions?: true;
  readonly indexWcu?: string;
  readonly indexRcu?: string;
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

const told: readonly (readonly [flags: string, meaning: string])[] = [
  ["--wcu <n>", "provisioned, with so many write units a second; 1..25: auto scaling between them"],
  ["--rcu <n>", "the same of read units"],
  ["--on-demand", "on demand, whatever the file says"],
  [
    "--update-table <changes>",
    "changes while the load goes on: 5min:on-demand, or 5min:100 units a second",
  ],
  ["--all-regions", "clients in every Region of a global table, not in the first alone"],
  ["--index-wcu <n>", "write units a second of each global index"],
  ["--index-rcu <n>", "the same of read units"],
  ["--projection <what>", "what indexes hold beside keys: all, or keys-only"],
  ["--max-wcu <n>", "on demand, and refused above so many write units a second"],
  ["--max-rcu <n>", "the same of read units"],
  ["--warm-wcu <n>", "warm throughput: write units a second that it takes at once"],
  ["--warm-rcu <n>", "the same of read units"],
  ["--stored <size>", "what the table holds when the load begins, such as 25GB"],
  ["--function <mapping>", "a Lambda function reads the stream: batch=100,window=5s,parallel=10"],
  ["--rate <rate>", "requests a second: 5000/s, a ramp 0..4000/s, or parts 0/s:5min,80/s:1min"],
  [
    "--requests <kinds>",
    "what they ask for: get=7,put=3, query, put-if-absent, transact-put and others",
  ],
  ["--writes <share>", "the share of requests that write, such as 0.3"],
  ["--item-bytes <size>", "size of an item, such as 900B or 2KB"],
  ["--keys <keys>", "how many: 100k, zipf:0.99:1e6, hot:0.9:1000 (90 % go to one key)"],
  ["--items <n>", "how many of these items the table has when the load begins"],
  ["--shards <n>", "spread each partition key over so many"],
  ["--sort-keys <n>", "how many each partition key has; time or random: new ones"],
  ["--attributes <list>", "how many values attributes of indexes have, such as state=3"],
  ["--condition <attributes>", "writes go through where these have one value of theirs"],
  ["--sets <attributes>", "add-one sets these, too"],
  ["--old-item", "a failed condition is answered with the item, and the next try goes by it"],
  ["--batch <n>", "so many items at once, as BatchWriteItem and BatchGetItem do"],
  ["--filter <attribute>", "queries and scans want one value of this attribute"],
  ["--segments <n>", "a scan reads so many parts of the table at a time"],
  ["--reads <consistency>", "strong or eventual"],
  ["--clients <n>", "how many clients share the load"],
  ["--length <time>", "how long the load lasts, in virtual time, such as 10min"],
];

/** Metrics say how much was asked for, and not of which keys, nor how large they are. */
const isOfMetrics = (flags: string): boolean =>
  /^--(?:keys|item-bytes|(?:max-|warm-|index-)?[wr]cu|projection|on-demand|update-table|stored)\b/.test(
    flags,
  );

/** Adds the flags that tell a load, under a heading of their own. */
export function withLoadFlags(made: Command): Command {
  made.optionsGroup("Table and load, in place of the scenario's own:");
  made.option(
    "--table <file>",
    "a table of yours: what describe-table prints, a template or a plan",
  );
  for (const [flags, meaning] of told) {
    const others = isOfMetrics(flags) ? ["claims"] : ["claims", "workload"];
    if (/^--(?:on-demand|max-)/.test(flags)) others.push("wcu", "rcu");
    made.addOption(new Option(flags, meaning).conflicts(others));
  }
  return made;
}

/** The table and the load that were asked for; what was not is absent. */
export const tableAndLoad = (io: Io, flags: LoadFlags): Pick<RunFile, "table" | "load"> => ({
  ...(flags.table === undefined
    ? {}
    : { table: { from: flags.table, described: readTable(io, flags.table) } }),
  ...loadIn(flags),
});

export function loadIn(flags: LoadFlags): Pick<RunFile, "load"> {
  const typed = loadNames.flatMap((name) => {
    const text = flags[name];
    if (text === undefined) return [];
    return [[name, text === true ? "" : text] as const];
  });
  return typed.length === 0 ? {} : { load: Object.fromEntries(typed) };
}

/** The same as words of a command line. */
export const loadWords = (load: LoadTexts = {}): readonly string[] =>
  Object.entries(load).flatMap(([name, text]) =>
    text === "" ? [flagOf(name)] : [flagOf(name), text],
  );

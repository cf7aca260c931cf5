/**
 * Runs a scenario file on real MongoDB or Patroni clusters and on the model, and prints both results.
 * Needs Linux and root. Usage: npm run measure:servers -- --help
 */

import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import Table from "cli-table3";
import { Command, InvalidArgumentError } from "commander";
import { parse } from "yaml";
import { exitCode } from "../cli/process/exit-code.ts";
import { formatFile } from "../cli/test/file-fuzzer/file-data.test-helper.ts";
import { generateServerFile } from "../cli/test/file-fuzzer/server-files.test-helper.ts";
import { didYouMean } from "../sim/parts/text/nearest.ts";
import {
  comparisonHeadings,
  formatComparison,
  listDisagreements,
  modelSeeds,
  simulateTrial,
} from "./real-servers/comparison.ts";
import { configurations, expandShorthand, type FaultEntry } from "./real-servers/configurations.ts";
import { runJob, toServerPath } from "./real-servers/job.ts";
import { recordMeasurement, type TrialResult } from "./real-servers/measurements.ts";
import { planTrials } from "./real-servers/plan.ts";
import { findPrograms } from "./requirements.js";

interface Flags {
  readonly fault?: readonly string[];
  readonly generate?: readonly number[];
  readonly trials: number;
  readonly jobs: number;
  readonly record?: true;
  readonly output?: string;
  readonly logs?: string;
}

function parseCount(text: string): number {
  if (/^[1-9]\d?$/.test(text)) return Number(text);
  throw new InvalidArgumentError("expected a whole number from 1 to 99");
}

function parseSeeds(text: string): readonly number[] {
  if (/^\d{1,9}(,\d{1,9})*$/.test(text)) return text.split(",").map(Number);
  throw new InvalidArgumentError("expected whole numbers, such as 1,2,3");
}

const clusterNames = Object.keys(configurations);
const recordedFile = "../scenarios/validation/real-servers/measurements.json";
const command: Command = new Command("npm run measure:servers --")
  .description("Runs scenario files on real servers, in network namespaces, and on the model.")
  .argument("[inputs...]", `scenario files, or the clusters ${clusterNames.join(", ")}`)
  .option(
    "--fault <entry>",
    "for a cluster, such as '{ kill: primary, for: 40s }'; repeatable",
    (text, earlier: string[] = []) => [...earlier, text],
  )
  .option("--generate <seeds>", "also run a generated file for each of these seeds", parseSeeds)
  .option("--trials <count>", "trials of each case, each on a new cluster", parseCount, 3)
  .option("--jobs <count>", "trials at the same time", parseCount, 3)
  .option("--record", "add the trials of files to the measurements that the tests use")
  .option("--output <file>", "add the trials to this file instead")
  .option("--logs <folder>", "keep the logs of the servers and the client")
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : exitCode.usage))
  .parse();
const flags = command.opts<Flags>();

/** Returns each case with the fields that identify its row among the measurements. */
async function loadFile(name: string, text: string) {
  if (flags.fault) throw new RangeError("--fault is for a cluster, because a file has its own");
  const { file, scenario, plans } = await planTrials(text);
  return plans.map((plan, index) => {
    const key = { file, caseIndex: index };
    return { label: `${name}: ${plan.name}`, key, scenario, index, plan };
  });
}

async function loadCases(input: string | number) {
  if (typeof input === "number") {
    const text = formatFile(generateServerFile(input));
    console.log(`# seed ${input}\n${text}`);
    return loadFile(`seed ${input}`, text);
  }
  const configuration = configurations[input];
  if (configuration === undefined) {
    if (!existsSync(input))
      throw new RangeError(`no such file or cluster${didYouMean(input, clusterNames)}`);
    return loadFile(input, readFileSync(input, "utf8"));
  }
  const { faults, ...cluster } = configuration;
  const entries = flags.fault?.map((text): FaultEntry => parse(text)) ?? faults;
  return Promise.all(
    entries.map(async (fault) => {
      const key = { ...cluster, fault };
      const { scenario, plans } = await planTrials(JSON.stringify(expandShorthand(key)));
      return {
        label: `${input} ${JSON.stringify(fault)}`,
        key,
        scenario,
        index: 0,
        plan: plans[0]!,
      };
    }),
  );
}

const inputs = [...command.args, ...(flags.generate ?? [])];
const loaded = await Promise.all(
  (inputs.length > 0 ? inputs : clusterNames).map((input) =>
    loadCases(input).catch((error: Error) => command.error(`${input}: ${error.message}`)),
  ),
);
const cases = loaded.flat().map((each) => ({ ...each, trials: [] as TrialResult[] }));

if (process.getuid?.() !== 0) command.error("creating network namespaces needs Linux and root");
process.env.PATH = toServerPath(process.env.PATH);
const programs = { mongodb: ["mongod"], postgres: ["patroni", "postgres", "etcd", "setpriv"] };
const needed = new Set([
  "bash",
  "ip",
  "nft",
  ...cases.flatMap(({ plan }) => programs[plan.system]),
]);
const missing = [...needed].filter((program) => findPrograms(program).length === 0);
if (missing.length > 0) {
  command.error(
    `not on the PATH: ${missing.join(", ")}. Install Debian's iproute2, nftables, patroni, ` +
      "python3-etcd, postgresql and etcd-server, and conda-forge's mongodb.",
  );
}

const interruption = new AbortController();
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
  process.on(signal, () => interruption.abort());
// A closed pipe must not end the process before it has removed the namespaces.
for (const stream of [process.stdout, process.stderr])
  stream.on("error", () => interruption.abort());

async function measure({ label, key, plan, trials }: (typeof cases)[number]): Promise<void> {
  const options = { logs: flags.logs && resolve(flags.logs), signal: interruption.signal };
  const { versions, trial } = await runJob(plan, options);
  trials.push(trial);
  const { outageSeconds, sent, failed, lost, hasNewPrimary } = trial;
  const writes = `${failed} of ${sent} writes failed, ${lost} lost`;
  console.log(
    `${label}: outage ${outageSeconds} s, ${writes}, ${hasNewPrimary ? "new" : "same"} primary`,
  );
  if (flags.output === undefined && !flags.record && "file" in key) return;
  const path = flags.output ?? fileURLToPath(new URL(recordedFile, import.meta.url));
  recordMeasurement(path, { ...key, versions, trials: [trial] });
}

const queue = Array.from({ length: flags.trials }, () => cases).flat();
await Promise.all(
  Array.from({ length: flags.jobs }, async () => {
    for (let next = queue.shift(); next && !interruption.signal.aborted; next = queue.shift()) {
      await measure(next).catch((error: Error) => {
        console.error(
          `${next.label}: ${interruption.signal.aborted ? "interrupted" : error.message}`,
        );
        process.exitCode = 1;
      });
    }
  }),
);

const table = new Table({
  head: ["Case", ...comparisonHeadings, "Differs in"],
  style: { head: [], border: [] },
});
for (const { label, scenario, index, trials } of cases.filter((each) => each.trials.length > 0)) {
  const model = modelSeeds.map((seed) => simulateTrial(scenario, index, seed));
  table.push([
    label,
    ...formatComparison(trials, model),
    listDisagreements(trials, model).join(", ") || "nothing",
  ]);
}
if (table.length > 0) console.log(table.toString());

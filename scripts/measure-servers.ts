/**
 * Runs a scenario file on real Cassandra, MongoDB or Patroni clusters and on the model, and prints
 * both results. Needs Linux and root. Usage: npm run measure:servers -- --help
 */

import { existsSync, readFileSync } from "node:fs";
import { basename, extname, resolve } from "node:path";
import Table from "cli-table3";
import { Command, InvalidArgumentError } from "commander";
import { parse } from "yaml";
import { exitCode } from "../cli/process/exit-code.ts";
import { formatFile } from "../cli/test/file-fuzzer/file-data.test-helper.ts";
import { generateServerFile } from "../cli/test/file-fuzzer/server-files.test-helper.ts";
import { didYouMean } from "../sim/parts/text/nearest.ts";
import { installCassandra } from "./real-servers/cassandra/install.ts";
import {
  chooseTolerances,
  formatMedian,
  formatRange,
  listDisagreements,
  simulateTrials,
} from "./real-servers/comparison.ts";
import { configurations, expandShorthand, type FaultEntry } from "./real-servers/configurations.ts";
import { type FileCase, readFileCases } from "./real-servers/file-cases.ts";
import { Job, toServerPath } from "./real-servers/job.ts";
import {
  availabilityPath,
  failoverPath,
  isSameCase,
  type MeasurementKey,
  readMeasurements,
  recordMeasurement,
} from "./real-servers/measurements.ts";
import { findSystem, planTrial, type TrialPlan } from "./real-servers/plan.ts";
import type { Summary } from "./real-servers/summary.ts";
import { findPrograms } from "./requirements.js";

interface Flags {
  readonly fault?: readonly string[];
  readonly generate?: readonly number[];
  readonly trials: number;
  readonly jobs?: number;
  readonly case?: readonly string[];
  readonly offline?: true;
  readonly replace?: true;
  readonly allMetrics?: true;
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

const append = (text: string, earlier: readonly string[] = []) => [...earlier, text];

const clusterNames = Object.keys(configurations);
const command: Command = new Command("npm run measure:servers --")
  .description("Runs scenario files on real servers, in network namespaces, and on the model.")
  .argument(
    "[inputs...]",
    `scenario files, names of recorded files, or the clusters ${clusterNames.join(", ")}`,
  )
  .option(
    "--fault <entry>",
    "for a cluster, such as '{ kill: primary, for: 40s }'; repeatable",
    append,
  )
  .option("--generate <seeds>", "also run a generated file for each of these seeds", parseSeeds)
  .option("--case <name>", "run only these cases, such as ONE or 'bridge: ONE'; repeatable", append)
  .option("--offline", "run only the model, and compare it with the recorded trials, if any")
  .option("--all-metrics", "also print the metrics that are not compared")
  .option("--trials <count>", "trials of each case", parseCount, 3)
  .option("--jobs <count>", "trials at the same time (default: 3, or 1 with Cassandra)", parseCount)
  .option("--record", "add the trials of files to the measurements that the tests use")
  .option("--output <file>", "use this file of measurements instead")
  .option("--replace", "remove the earlier trials of each case that is recorded")
  .option("--logs <folder>", "keep the logs of the servers and the client")
  .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : exitCode.usage))
  .parse();
const flags = command.opts<Flags>();

interface MeasuredCase {
  readonly label: string;
  readonly key: MeasurementKey & { readonly name?: string };
  readonly fileCase: FileCase;
  readonly trials: Summary[];
}

async function loadFile(name: string, text: string): Promise<MeasuredCase[]> {
  if (flags.fault) throw new RangeError("--fault is for a cluster, because a file has its own");
  return (await readFileCases(text)).map((fileCase) => {
    const key = { name, file: fileCase.file, caseIndex: fileCase.caseIndex };
    return { label: `${name}: ${fileCase.name}`, key, fileCase, trials: [] };
  });
}

function readInput(input: string): string {
  if (existsSync(input)) return readFileSync(input, "utf8");
  const rows = [availabilityPath, failoverPath].flatMap(readMeasurements);
  const row = rows.find(({ name }) => name === input);
  if (row !== undefined && "file" in row) return JSON.stringify(row.file);
  const names = [...clusterNames, ...new Set(rows.flatMap(({ name }) => name ?? []))];
  throw new RangeError(`no such file or cluster${didYouMean(input, names)}`);
}

async function loadCases(input: string | number): Promise<MeasuredCase[]> {
  if (typeof input === "number") {
    const text = formatFile(await generateServerFile(input));
    console.log(`# seed ${input}\n${text}`);
    return loadFile(`seed ${input}`, text);
  }
  const configuration = configurations[input];
  if (configuration === undefined)
    return loadFile(basename(input, extname(input)), readInput(input));
  const { faults, ...cluster } = configuration;
  const entries = flags.fault?.map((text): FaultEntry => parse(text)) ?? faults;
  return Promise.all(
    entries.map(async (fault) => {
      const key = { ...cluster, fault };
      const [fileCase] = await readFileCases(JSON.stringify(expandShorthand(key)));
      return { label: `${input} ${JSON.stringify(fault)}`, key, fileCase: fileCase!, trials: [] };
    }),
  );
}

const getPath = ({ isFailover }: FileCase): string =>
  flags.output ?? (isFailover ? failoverPath : availabilityPath);

function planCase({ label, fileCase }: MeasuredCase): TrialPlan {
  try {
    return { ...planTrial(fileCase), name: label };
  } catch (error) {
    return command.error(`${label}: ${(error as Error).message}`);
  }
}

function checkRequirements(systems: readonly TrialPlan["system"][]): void {
  if (process.getuid?.() !== 0) command.error("creating network namespaces needs Linux and root");
  const programs = {
    cassandra: ["java", "javac", "mvn"],
    mongodb: ["mongod"],
    postgres: ["patroni", "postgres", "etcd", "setpriv"],
  };
  const needed = new Set(["bash", "ip", "nft", ...systems.flatMap((system) => programs[system])]);
  const missing = [...needed].filter((program) => findPrograms(program).length === 0);
  if (missing.length === 0) return;
  command.error(
    `not on the PATH: ${missing.join(", ")}. Install Debian's iproute2 and nftables. ` +
      "Cassandra needs openjdk-17-jdk-headless and maven, Patroni needs patroni, python3-etcd, " +
      "postgresql and etcd-server, and MongoDB needs conda-forge's mongodb.",
  );
}

async function measure(job: Job, next: MeasuredCase & { plan: TrialPlan }): Promise<void> {
  const { label, key, fileCase, plan, trials } = next;
  const { versions, trial } = await job.run(plan);
  trials.push(trial);
  const { outageSeconds, sent, failed, lost, staleReads } = trial;
  const detail = fileCase.isFailover
    ? `${lost} lost, outage ${outageSeconds} s`
    : `${staleReads} stale reads`;
  console.log(`${label}: ${failed} of ${sent} requests failed, ${detail}`);
  if (flags.output === undefined && !flags.record && "file" in key) return;
  const replaces = flags.replace && trials.length === 1;
  recordMeasurement(getPath(fileCase), { ...key, versions, trials: [trial] }, replaces);
}

/** Skips the systems without real servers. If no other is left, planning rejects them instead. */
function selectMeasurable(cases: readonly MeasuredCase[]): readonly MeasuredCase[] {
  const measurable = cases.filter(({ fileCase }) => findSystem(fileCase) !== undefined);
  if (measurable.length === 0) return cases;
  for (const { label } of cases.filter((each) => !measurable.includes(each)))
    console.log(`${label}: skipped, because the script has no real servers for this system`);
  return measurable;
}

async function measureAll(cases: readonly MeasuredCase[]): Promise<void> {
  const planned = cases.map((each) => ({ ...each, plan: planCase(each) }));
  const systems = planned.map(({ plan }) => plan.system);
  process.env.PATH = toServerPath(process.env.PATH);
  checkRequirements(systems);
  if (systems.includes("cassandra")) installCassandra();
  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(name, () => interruption.abort());
  // A closed pipe must not end the process before it has removed the namespaces.
  for (const stream of [process.stdout, process.stderr])
    stream.on("error", () => interruption.abort());
  const queue = Array.from({ length: flags.trials }, () => planned).flat();
  const runJob = async () => {
    const job = new Job({ logs: flags.logs && resolve(flags.logs), signal });
    while (queue.length > 0 && !signal.aborted) {
      const reusing = queue.findIndex(({ plan }) => job.hasClusterFor(plan));
      const next = queue.splice(Math.max(0, reusing), 1)[0]!;
      await measure(job, next).catch((error: Error) => {
        console.error(`${next.label}: ${signal.aborted ? "interrupted" : error.message}`);
        process.exitCode = 1;
      });
    }
    await job.close();
  };
  const length = flags.jobs ?? (systems.includes("cassandra") ? 1 : 3);
  await Promise.all(Array.from({ length }, runJob));
}

/** Returns true if the case has real trials, and the model agrees with them. */
function printComparison({ label, fileCase, trials }: MeasuredCase): boolean {
  const model = simulateTrials(fileCase);
  const isPrediction = trials.length === 0;
  const tolerances = chooseTolerances(fileCase, isPrediction ? model : trials);
  const differences = listDisagreements(trials, model, tolerances);
  const table = new Table({
    head: ["Metric", "Real", "Simulated median and range"],
    style: { head: [], border: [], compact: true },
  });
  for (const metric of Object.keys(flags.allMetrics ? model[0]! : tolerances))
    table.push([metric, formatRange(trials, metric), formatMedian(model, metric)]);
  const result = differences.length === 0 ? "agrees" : `differs in ${differences.join(", ")}`;
  console.log(`${label}: ${isPrediction ? "prediction without real trials" : result}\n${table}`);
  return !isPrediction && differences.length === 0;
}

const inputs = [...command.args, ...(flags.generate ?? [])];
const loaded = await Promise.all(
  (inputs.length > 0 ? inputs : clusterNames).map((input) =>
    loadCases(input).catch((error: Error) => command.error(`${input}: ${error.message}`)),
  ),
);
const isNamed = ({ label, fileCase }: MeasuredCase, name: string) =>
  [label, fileCase.name].includes(name);
const cases = loaded
  .flat()
  .filter((each) => flags.case?.some((name) => isNamed(each, name)) ?? true);
for (const name of flags.case ?? [])
  if (!cases.some((each) => isNamed(each, name))) command.error(`no case is named "${name}"`);

if (flags.offline) {
  for (const { key, fileCase, trials } of cases) {
    const row = readMeasurements(getPath(fileCase)).find((each) => isSameCase(each, key));
    trials.push(...(row?.trials ?? []));
  }
} else await measureAll(selectMeasurable(cases));

const measured = cases.filter(({ trials }) => trials.length > 0);
const agreeing = (flags.offline ? cases : measured).filter(printComparison);
if (measured.length > 0)
  console.log(`Within the tolerance: ${agreeing.length} of ${measured.length}`);

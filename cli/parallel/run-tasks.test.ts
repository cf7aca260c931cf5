import { deepStrictEqual } from "node:assert";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { MessageChannel, receiveMessageOnPort } from "node:worker_threads";
import test, { type ExecutionContext } from "ava";
import { loadAllScenarios } from "../catalog/catalog-files.ts";
import { readComparison } from "../commands/compare/request.ts";
import { compareWithSeed } from "../commands/compare/tasks.ts";
import { planClaims } from "../commands/run/claim-evaluation.ts";
import { listClaimTasks } from "../commands/run/claim-tasks.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { readClaimIds } from "../options/claim-ids.ts";
import type { Io } from "../terminal/io.ts";
import perform from "../worker.ts";
import type { ThreadPool } from "./pool.ts";
import { runTasks } from "./run-tasks.ts";
import { claimTask, type TaskList } from "./task-list.ts";

const fixtures = new URL("../test/fixtures/", import.meta.url);
const catalog = new URL("../../scenarios/catalog/", import.meta.url);

const createSiteInput = (folder: string, names: readonly string[]) => ({
  folder,
  seed: 1,
  hasPlayground: false,
  pages: names.map((name) => ({
    scenario: name,
    names: [name],
    isComparison: false,
    isEmbedded: false,
  })),
});

test("short tasks start no thread by default", async (t) => {
  let now = 0;
  const io = memoryIo({ directory: ".", now: () => new Date(now) });
  const run = (index: number): number => {
    now += 100;
    return index;
  };
  // A function cannot be sent to a worker thread, so starting one would fail.
  const tasks = { kind: "site", input: run, count: 20, run } as const;
  const results: number[] = [];
  for await (const each of runTasks(io, { jobs: 8, isAutomatic: true }, tasks)) results.push(each);
  t.deepEqual(results, [...Array(20).keys()]);
});

/** Counts the workers that a free main thread starts for tasks that take this long each. */
async function countAssignments(count: number, taskMs: number): Promise<number> {
  let [now, assignments] = [0, 0];
  const io = memoryIo({ directory: ".", now: () => new Date(now) });
  const assign: ThreadPool["assign"] = async (assignment) => {
    assignments += 1;
    for (let index = claimTask(assignment); index !== undefined; index = claimTask(assignment)) {
      now += taskMs;
      // Only a timer wakes the main thread during a task.
      await setTimeout(count === 2 ? 600 : 5);
      assignment.port.postMessage({ index, result: index });
    }
  };
  const tasks = { kind: "site", input: undefined, count, run: () => -1 } as const;
  const parallelism = { jobs: 4, isAutomatic: true };
  const results = await Array.fromAsync(runTasks(io, parallelism, tasks, { assign } as ThreadPool));
  deepStrictEqual(results, [...Array(count).keys()]);
  return assignments;
}

test("a single worker gets help only if enough work remains, also during its first task [slow]", async (t) => {
  t.is(await countAssignments(20, 100), 1);
  t.is(await countAssignments(20, 3_000), 4);
  t.is(await countAssignments(2, 60_000), 2);
});

test("the main thread yields a worker's result during a cooperative task of its own [slow]", async (t) => {
  const io = {
    ...memoryIo({ directory: ".", scenarios: fixtures }),
    receivesSignals: true as const,
  };
  const interruption = new AbortController();
  const started: number[] = [];
  const tasks: TaskList<unknown> = {
    kind: "site",
    input: createSiteInput(createTestCli(t).directory, ["all-well", "all-well"]),
    count: 2,
    estimates: [1, 2],
    startsInOrder: true,
    isUnordered: true,
    canAbandon: true,
    isCooperative: true,
    interruption: interruption.signal,
    run: (index) => new Promise(() => started.push(index)),
  };
  let count = 0;
  for await (const _ of runTasks(io, { jobs: 2, isAutomatic: false }, tasks)) {
    count += 1;
    interruption.abort();
  }
  t.deepEqual({ started, count }, { started: [0], count: 1 });
});

/** Performs all tasks as a worker thread does, with a copy of the input, and returns the reports. */
async function performAsWorker(io: Io, { kind, input, count }: Omit<TaskList<unknown>, "run">) {
  const { port1, port2: port } = new MessageChannel();
  await perform({
    ...{ kind, input: structuredClone(input), count, port, next: new BigInt64Array(1) },
    ...{ scenarios: io.scenarios.href, directory: io.directory },
  });
  return Array.from({ length: count }, () => receiveMessageOnPort(port1)?.message);
}

const toReports = (results: readonly unknown[]) =>
  results.map((result, index) => ({ index, result }));

test("a worker reports a failed task without a result, and continues [slow]", async (t) => {
  const io = memoryIo({ directory: createTestCli(t).directory });
  const input = createSiteInput(io.directory, ["missing", "absent"]);
  const reports = await performAsWorker(io, { kind: "site", input, count: 2 });
  t.deepEqual(reports, [{ index: 0 }, { index: 1 }]);
});

test("a worker evaluates claims as the main thread does [slow]", async (t) => {
  const io = memoryIo({ directory: ".", scenarios: fixtures });
  const flags = { seeds: "2..3", maxEvents: "500", report: true, color: false };
  const plans = planClaims(io, readClaimIds(["W2,F3"]), await loadAllScenarios(io), flags);
  const tasks = listClaimTasks(io, plans);
  const results = Array.from({ length: tasks.count }, (_, index) => tasks.run(index));
  t.true(results.length >= 4);
  t.deepEqual(await performAsWorker(io, tasks), toReports(results));
});

test("a worker compares systems as the main thread does [slow]", async (t) => {
  const io = memoryIo({ directory: "." });
  const flags = { systems: "dynamo,cassandra:ONE", length: "1s", faults: "random" };
  const request = await readComparison(io, "leader-crash", {
    ...flags,
    report: false,
    color: false,
  });
  const { input } = request;
  const own = compareWithSeed(request, 7);
  const sweep = { input, orders: [{ scenario: input.name, seed: 7 }] };
  const [line] = await performAsWorker(io, { kind: "seeds", input: sweep, count: 1 });
  t.like(line, {
    result: {
      comparison: {
        ...own,
        systems: own.systems.map(({ result, ...each }) => ({ ...each, course: [] })),
      },
    },
  });
});

test("long tasks move to a worker, and the main thread repeats one that failed [slow]", async (t) => {
  const { directory } = createTestCli(t);
  let now = 0;
  const io = memoryIo({ directory, scenarios: fixtures, now: () => new Date(now) });
  const input = createSiteInput(directory, ["main", "main", "missing", "all-well"]);
  const run = async (index: number): Promise<object> => {
    now += 10_000;
    if (index === 2) throw new RangeError("task 2 failed");
    const isWaiting = () => index === 1 && !readdirSync(directory).includes("all-well.html");
    for (let tries = 0; tries < 1_200 && isWaiting(); tries += 1) await setTimeout(50);
    return { index };
  };
  const results: object[] = [];
  const tasks = { kind: "site", input, count: 4, run } as const;
  await t.throwsAsync(
    async () => {
      for await (const each of runTasks(io, { jobs: 2, isAutomatic: true }, tasks))
        results.push(each);
    },
    { instanceOf: RangeError },
  );
  t.deepEqual(results, [{ index: 0 }, { index: 1 }]);
  t.deepEqual(readdirSync(directory), ["all-well.html"]);
});

test("an invalid --jobs is rejected", async (t) => {
  const { type } = createTestCli(t);
  for (const [command, message] of [
    ["compare all-well --jobs 0", /invalid --jobs "0"/],
    ["site all-well --out pages --jobs many", /invalid --jobs "many"/],
    ["run all-well --jobs 1.5", /invalid --jobs "1.5"/],
    ["validate --jobs 0", /invalid --jobs "0"/],
    ["bugs --jobs 0", /invalid --jobs "0"/],
  ] as const) {
    const { code, err } = await type(...command.split(" "));
    t.is(code, 254);
    t.regex(err, message);
  }
});

/** Returns a command's exit code, output and files. */
async function runCommand(t: ExecutionContext, command: string) {
  const scenarios = command.startsWith("compare") ? catalog : fixtures;
  const { type, directory } = createTestCli(t).with({ scenarios });
  const { code, out, err } = await type(...command.split(" "));
  const files = readdirSync(directory, { recursive: true, encoding: "utf8" })
    // The record of a sweep's files has the hash of timing.json.
    .filter((name) => !/(timing|\.quorate-sweep)\.json$/.test(name))
    .filter((name) => statSync(join(directory, name)).isFile())
    .map((name) => [name, readFileSync(join(directory, name), "utf8")]);
  return { code, out, err, files: Object.fromEntries(files) };
}

for (const command of [
  "compare leader-crash --systems dynamodb,dynamo,cassandra --length 2s --out out",
  "compare leader-crash --systems dynamo --length 2s --seeds 3..6 --json",
  "site all-well goes-wrong two-cases --out out",
  "run --claims W2,F3 --seed 1 --json --out out",
  "run two-cases --seeds 1..6 --json",
  "validate --tables cassandra --json",
  "bugs --bug ack-before-quorum --bug read-without-lease --no-swarm --no-explore --json",
  "run all-well --seeds 1..3 --workload preset:ycsb-a --scale 0.01 --json",
  "run all-well --system mongodb:majority+local --set readPreference=secondary --seeds 1..3 --workload preset:ycsb-a --scale 0.01 --json",
]) {
  test.serial(`${command} gives the same output with one job and with two [slow]`, async (t) => {
    const one = await runCommand(t, `${command} --jobs 1`);
    t.is(one.code, 0, one.err);
    t.deepEqual(await runCommand(t, `${command} --jobs 2`), one);
  });
}

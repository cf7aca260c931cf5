import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import test, { type ExecutionContext } from "ava";
import { timesThatOf } from "../../../properties/checks/figures/figures.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { planRun, runScenario } from "../../../scenarios/engine/run.ts";
import { holds } from "../../../scenarios/engine/scenario.ts";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { dynamodb } from "../../../scenarios/systems/dynamodb.ts";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import twoCases from "../../test/fixtures/two-cases.ts";
import { withCases } from "../../test/fixtures/world.test-helper.ts";
import { listCaseTasks, loadCaseRunner } from "./case-tasks.ts";

const options = { seed: 1, mode: "fast", record: false } as const;
const parameters = { scenario: "two-cases", seed: 1, changes: {}, mode: "fast" } as const;

/** The sentence is written when the cases are combined. */
const omitSentence = (each: CaseRecording) => ({
  ...each,
  result: { ...each.result, sentence: "" },
});

test("a case that is simulated first releases its thread until the earlier case is measured", async (t) => {
  const same = timesThatOf("first", "acknowledged", { atLeast: 1 }, "It is the same.", "a test");
  const scenario = withCases(
    "ratio",
    { name: "first", system: dynamodb(), expect: [] },
    { name: "second", system: dynamodb(), expect: [holds(same)] },
  );
  const { run } = listCaseTasks(parameters, planRun(scenario, options), options);
  let isReleased = false;
  const second = run(1, { release: () => (isReleased = true) });
  await setImmediate();
  t.true(isReleased);
  const runs = [await run(0), await second];
  const expected = runScenario(scenario, options).recording;
  t.is(expected.result.verdict, "holds");
  t.deepEqual(
    runs.map(({ recording }) => recording),
    expected.cases.map(omitSentence),
  );
});

test("a worker runs a case only if it loads the same scenario", async (t) => {
  const io = memoryIo({
    directory: ".",
    scenarios: new URL("../../test/fixtures/", import.meta.url),
  });
  const load = (scenario: typeof twoCases) => {
    const { input } = listCaseTasks(parameters, planRun(scenario, options), options);
    return loadCaseRunner(io, structuredClone(input) as never);
  };
  const { recording } = await (await load(twoCases))(0);
  t.deepEqual(recording, omitSentence(runScenario(twoCases, options).recording.cases[0]!));
  const runEdited = await load({ ...twoCases, cases: twoCases.cases.toReversed() });
  await t.throwsAsync(async () => runEdited(0), { message: /different scenario/ });
});

/**
 * A scenario of three cases. With two jobs, the main thread stays in its first case until a worker
 * has checked another, because it would otherwise finish them all before the worker has loaded.
 */
const createScenarioText = (statement = ""): string => `
import { existsSync, writeFileSync, writeSync } from "node:fs";
import { threadId } from "node:worker_threads";
import { dynamodb, holds, openLoop, poisson, region, scenario, seconds, uniformKeys } from "quorate";

const isWorker: boolean = threadId > 0;
const waits = process.argv.join(" ").includes("--jobs 2");
const marker = new URL("worker-ran", import.meta.url);
const about = { statement: "It is made up.", source: "a test" };
const compare = (name: string) => holds({
  kind: "figure", name: "compares", ...about,
  check(_metrics, earlier) {
    if (isWorker) writeFileSync(marker, "");
    while (waits && !existsSync(marker)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
    ${statement}
    const reason = [...earlier].map(([other, { metrics }]) => other + metrics.acknowledged);
    return { verdict: "holds", checked: 1, reason: name + " follows " + reason };
  },
});

export default scenario({
  name: "mine",
  topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })), ...region },
  workload: openLoop({ arrivals: poisson({ perSecond: 50 }), writes: 0.5, reads: "strong", keys: uniformKeys({ keys: 5 }) }),
  faults: [],
  duration: seconds(1),
  cases: ["one", "two", "three"].map((name) => ({ name, system: dynamodb(), expect: [compare(name)] })),
});
`;

function startCli(t: ExecutionContext, directory: string, line: string) {
  t.timeout(300_000);
  const words = [...cliArguments, ...line.split(" ")];
  const child = spawn(process.execPath, words, { cwd: directory });
  t.teardown(() => child.kill("SIGKILL"));
  const printed = { out: "", err: "" };
  child.stdout.on("data", (text) => (printed.out += text));
  child.stderr.on("data", (text) => (printed.err += text));
  const ended = once(child, "close").then(([code, signal]) => ({ code, signal, ...printed }));
  return { child, printed, ended };
}

/** Reads and removes the output folder. */
function takeFiles(directory: string): Readonly<Record<string, string>> {
  const folder = join(directory, "out");
  const files = readdirSync(folder).map((name) => [
    name,
    readFileSync(join(folder, name), "latin1"),
  ]);
  rmSync(folder, { recursive: true });
  return Object.fromEntries(files);
}

test("a user's TypeScript scenario gives the same output and files on two threads [slow]", async (t) => {
  const { directory } = consumer(t);
  const run = async (jobs: number) => {
    writeFileSync(join(directory, "mine.ts"), createScenarioText());
    const line = `run ./mine.ts --seed 1 --set leaderLease=3s --out out --json --jobs ${jobs}`;
    return { ...(await startCli(t, directory, line).ended), files: takeFiles(directory) };
  };
  const one = await run(1);
  t.is(one.code, 0, one.err);
  t.regex(one.out, /three follows one\d+,two\d+/);
  t.deepEqual(await run(2), one);
});

test("the first failing case gives the same error on two threads, and later ones are abandoned [slow]", async (t) => {
  const { directory } = consumer(t);
  const fails =
    'if (name === "two") throw new TypeError("a bug"); if (name === "three" && isWorker) for (;;);';
  const run = (jobs: number) => {
    writeFileSync(join(directory, "mine.ts"), createScenarioText(fails));
    return startCli(t, directory, `run ./mine.ts --seed 1 --no-report --jobs ${jobs}`).ended;
  };
  const one = await run(1);
  t.regex(one.err, /mine\.ts:\d+: TypeError: a bug/);
  t.deepEqual(await run(2), one);
});

test("Ctrl-C ends a run whose threads are all busy, and leaves no folder [slow]", async (t) => {
  const { directory } = consumer(t);
  const loops = 'if (isWorker) writeSync(1, "looping"); for (;;);';
  writeFileSync(join(directory, "mine.ts"), createScenarioText(loops));
  const { child, printed, ended } = startCli(t, directory, "run ./mine.ts --out out --jobs 2");
  child.stdout.on("data", () => printed.out.includes("looping") && child.kill("SIGINT"));
  t.like(await ended, { signal: "SIGINT" });
  t.false(readdirSync(directory).includes("out"));
});

const catalog = new URL("../../../scenarios/catalog/", import.meta.url);

for (const line of [
  "index-back-pressure --bill",
  "money-moves-once --faults random",
  "mine.yaml --set client.timeout=2s",
  "my-table --rate 200/s --length 2s",
]) {
  test(`run ${line} gives the same output and files with three jobs [slow]`, async (t) => {
    const { type, directory } = createTestCli(t).with({ scenarios: catalog });
    const file = "systems: [dynamodb, cassandra, mongodb, postgres]\nduration: 20s\n";
    writeFileSync(join(directory, "mine.yaml"), file);
    const run = async (jobs: number) => ({
      ...(await type(...`run ${line} --seed 1 --out out --jobs ${jobs}`.split(" "))),
      files: takeFiles(directory),
    });
    const one = await run(1);
    t.regex(one.out, /\nverdict: /, one.err);
    t.deepEqual(await run(3), one);
  });
}

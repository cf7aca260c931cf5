import test from "ava";
import { SleepDetector } from "../../../aws/http/client-sleeps.ts";
import { RunTiming, type Timing, type TimingPlan } from "./run-timing.ts";

const today = Date.UTC(2027, 0, 2);
const yesterday = Date.UTC(2027, 0, 1);

/** A call, as its operation and the real pause before it. */
type Step = readonly [operation: string, idleMs: number];
const read = (idleMs: number): readonly Step[] => [
  ["PutItem", 0],
  ["GetItem", idleMs],
];

/** Runs one seed of a program that makes the calls of `runs[n]` in its nth run. */
function createSearch(plan: Partial<TimingPlan> = {}, dependsOnDate = false, hasOverlap = false) {
  const defaults = { givenStart: undefined, sleeps: new Map(), seeds: { first: 1, last: 1 } };
  const timing = new RunTiming({ ...defaults, ...plan }, () => new Date(today + 999));
  const runSeed = async (seed: number, runs: readonly (readonly Step[])[], fails = false) => {
    const starts: number[] = [];
    const run = await timing.run(seed, async (options: Timing) => {
      const detector = new SleepDetector(options);
      for (const [index, step] of runs[starts.length]!.entries())
        detector.recordIdleTime(index + 1, ...step);
      starts.push(options.start);
      const failure = fails ? { error: "failed" } : undefined;
      const served = {
        calls: [],
        appliedFaults: [],
        hasOverlap,
        blockedHosts: [],
      };
      return { ...served, ...detector.report, start: options.start, dependsOnDate, failure };
    });
    return { sleeps: Object.fromEntries(run.sleeps), starts };
  };
  return { timing, runSeed };
}

const once = [today];
const twice = [today, today];

for (const [title, runs, sleeps, starts] of [
  ["a short pause is ignored", [read(90)], {}, once],
  ["a pause that happens only once is ignored", [read(900), read(3)], {}, twice],
  ["a sleep has its shorter length", [read(1_730), read(1_499)], { 2: 1_500 }, twice],
  ["a sleep of 100 ms counts", [read(104), read(400)], { 2: 100 }, twice],
] as const) {
  test(title, async (t) => {
    t.deepEqual(await createSearch().runSeed(0, runs), { sleeps, starts });
  });
}

test("later seeds run once, with the known sleeps and without the noise", async (t) => {
  const { runSeed } = createSearch();
  await runSeed(0, [read(500), read(500)]);
  t.deepEqual(await runSeed(1, [read(800)]), { sleeps: { 2: 500 }, starts: once });
  const shifted: readonly Step[] = [["Scan", 0], ...read(510)];
  t.deepEqual(await runSeed(2, [shifted]), { sleeps: { 3: 500 }, starts: once });
});

test("a sleep that only a faulty run makes counts before that run is reported", async (t) => {
  const { runSeed, timing } = createSearch();
  await runSeed(0, [read(0)]);
  t.deepEqual(await runSeed(1, [read(700), read(700)], true), {
    sleeps: { 2: 700 },
    starts: twice,
  });
  t.deepEqual([...timing.sleeps], [[2, 700]]);
});

test("--sleep applies with its own length, whether or not the program pauses", async (t) => {
  const { runSeed } = createSearch({ sleeps: new Map([[2, 2_000]]) });
  t.deepEqual(await runSeed(0, [read(0)]), { sleeps: { 2: 2_000 }, starts: once });
  t.deepEqual(await runSeed(1, [read(5_000)]), { sleeps: { 2: 2_000 }, starts: once });
});

test("a replay on a slower machine has no further sleeps, and says so", async (t) => {
  const { runSeed, timing } = createSearch({ givenStart: yesterday, seeds: { first: 0, last: 0 } });
  t.deepEqual(await runSeed(0, [read(200)], true), { sleeps: {}, starts: [yesterday] });
  t.regex(timing.warnings.join(), /did not simulate a pause of 200ms before request 2/);
});

test("a replay on a slower machine aims its faults at the same run without faults", async (t) => {
  const replay = { givenStart: yesterday };
  t.deepEqual((await createSearch(replay).runSeed(0, [read(200), read(200)])).sleeps, {});
  // A fault can change the number of the request that follows a sleep.
  const shifted = createSearch({ ...replay, sleeps: new Map([[3, 200]]) });
  t.deepEqual((await shifted.runSeed(0, [read(200), read(200)])).sleeps, { 2: 200 });
});

test("a replay does not blame the run without faults for a sleep that it ignored", async (t) => {
  const { runSeed } = createSearch({ givenStart: yesterday });
  t.deepEqual((await runSeed(0, [read(200), read(200)], true)).sleeps, { 2: 200 });
});

test("a replay lists the sleeps that the failed run did not reach", async (t) => {
  const { runSeed, timing } = createSearch();
  await runSeed(0, [read(200), read(200)]);
  await runSeed(1, [[["PutItem", 0]]], true);
  t.deepEqual([...timing.replaySleeps], [[2, 200]]);
});

test("a pause that happens only once is ignored while a failure is shrunk", async (t) => {
  const { runSeed } = createSearch();
  await runSeed(0, [[["PutItem", 0]]], true);
  t.deepEqual(await runSeed(0, [read(900), read(3)], true), { sleeps: {}, starts: twice });
});

test("a program that depends on the date can start in the future, but not in the past", async (t) => {
  const runs = [read(0), read(0)];
  const past = createSearch({ givenStart: yesterday }, true);
  t.deepEqual((await past.runSeed(0, runs)).starts, [yesterday, today]);
  t.deepEqual((await past.runSeed(1, runs)).starts, once);
  t.regex(past.timing.warnings.join(), /machine's time instead of --start/);
  const givenStart = Date.UTC(2030, 0);
  t.deepEqual((await createSearch({ givenStart }, true).runSeed(0, runs)).starts, [givenStart]);
});

test("a concurrent suite whose pauses never match runs twice, and its replay once", async (t) => {
  const runs = ["Scan", "Query", "GetItem", "PutItem"].map((name): Step[] => [[name, 200]]);
  t.is((await createSearch().runSeed(0, runs, true)).starts.length, 4);
  const { runSeed } = createSearch({}, false, true);
  t.deepEqual((await runSeed(0, runs, true)).starts, twice);
  t.deepEqual((await runSeed(0, [read(300)], true)).starts, once);
});

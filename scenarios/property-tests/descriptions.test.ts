import { inspect } from "node:util";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { within } from "../../properties/checks/figures/figures.ts";
import { outageAtMost } from "../../properties/checks/histories/outage-at-most.ts";
import { defineHistoryCheck } from "../../properties/contracts/property.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { holds } from "../engine/scenario.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { InputError } from "../inputs/parsing.ts";
import { buildScenario } from "../scenario-file/build-scenario.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { fillInDuration } from "./duration.ts";
import { everyScenarioHolds } from "./fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "./generated-options.ts";

const base = { systems: "dynamodb-partition:strong", workload: { rate: "20/s", keys: 3 } };
const millis = (min: number, max: number) => fc.integer({ min, max }).map((n) => `${n}ms`);
const findFile = ({ message }: Error) => /^# Save as .*?^seed: .*?$/ms.exec(message)![0];

const check =
  (drawn: fc.Arbitrary<object>, options: GeneratedOptions = {}) =>
  () =>
    everyScenarioHolds(
      drawn.map((keys) => ({ ...base, ...keys })),
      { runs: 4, ...options },
    );

const checkOne = (keys: object, options?: GeneratedOptions) =>
  check(fc.constant(keys), { runs: 1, ...options });

/** Returns the printed file, after checking that it repeats the broken run. */
async function findCounterexample(t: ExecutionContext, property: () => void) {
  const error = t.throws(property, { instanceOf: CheckFailure });
  const { fingerprint } = error.result;
  t.like(simulate(await parseScenario(findFile(error))), { verdict: "broken", fingerprint });
  return parse(findFile(error));
}

test("short and overlapping faults are ordinary samples [slow]", (t) => {
  const fault = fc.record({
    isolate: fc.constantFrom("leader", "follower"),
    at: millis(0, 2_000),
    for: millis(0, 2_000),
  });
  const keys = { systems: "dynamodb:strong", duration: "5s", expect: { holds: "linearizable" } };
  t.notThrows(
    check(
      fc.array(fault, { maxLength: 3 }).map((faults) => ({ ...keys, faults })),
      { runs: 20 },
    ),
  );
});

test("a fault that never takes effect fails the property, also beside others and empty timelines [slow]", (t) => {
  const crash = { at: "100ms", crash: "storage-a", for: "800ms" };
  const drawn = (keys = {}) =>
    fc
      .constantFrom([], [crash, { ...crash, at: "200ms", for: "100ms" }])
      .map((faults) => ({ faults, duration: "4s", expect: { holds: "linearizable" }, ...keys }));
  t.throws(check(drawn()), { message: /^None of 4 runs tested the faults: .* already down/ });
  t.notThrows(check(drawn({ requireFaultEffects: false })));
});

test("a fault that never takes effect is found after a drawn array, and among other kinds [slow]", (t) => {
  const keys = { duration: "3s", expect: { holds: "linearizable" } };
  const crash = { at: "100ms", crash: "storage-a", for: "800ms" };
  const pauses = fc.constantFrom([], [{ at: "0s", pause: "storage-b", for: "50ms" }]);
  const late = { ...crash, at: "200ms", for: "100ms" };
  t.throws(check(pauses.map((first) => ({ ...keys, faults: [...first, crash, late] }))), {
    message: /tested the faults: .* already down/,
  });
  const drawKinds = (...shares: number[]) =>
    fc
      .constantFrom(crash, ...shares.map((share) => ({ at: "0s", "packet-loss": share })))
      .map((fault) => ({ ...keys, faults: [fault] }));
  t.throws(check(drawKinds(0)), { message: /^None of \d+ runs tested the fault packet-loss/ });
  for (const seed of [1, 2, 3]) t.notThrows(check(drawKinds(0, 0.2), { runs: 2, seed }));
});

test("a latency without a value is drawn again if only other requests failed", (t) => {
  const drawn = fc.constantFrom(1, 0.5).map((writes) => ({
    workload: { rate: "20/s", keys: 3, writes },
    duration: "3s",
    faults: writes === 1 ? [{ at: "1s", crash: ["storage-a", "storage-b"] }] : [],
    expect: { metrics: { readLatencyP99: { max: "1s" } } },
  }));
  t.notThrows(check(drawn));
});

test("a false limit shrinks to a broken run, and its path replays it [slow]", async (t) => {
  const drawn = millis(1, 3_000).map((length) => ({
    duration: "6s",
    faults: [{ pause: "leader", at: "0ms", for: length }],
    expect: { maxOutage: "500ms" },
  }));
  const { faults } = await findCounterexample(t, check(drawn, { runs: 20 }));
  t.regex(faults[0].for, /^[5-9]\d\dms$/);
  const { message } = t.throws(check(drawn, { runs: 20 }));
  t.throws(check(drawn, { path: /path: "(.*)"/.exec(message)![1]! }), { message });
});

test("an outage at the end of the workload is decided with the same ends of faults [slow]", async (t) => {
  const late = (maxOutage: string) => ({
    ...base,
    duration: "2s",
    faults: [{ at: "1500ms", crash: "leader" }],
    expect: { maxOutage },
  });
  t.is(simulate(buildScenario(late("1s"))).verdict, "unknown");
  const drawn = fc.constantFrom({ ...late("1s"), faults: [] }, late("1s"));
  for (const scenarios of [drawn, drawn.map((each) => buildScenario(each))]) {
    const file = await findCounterexample(t, () => everyScenarioHolds(scenarios));
    t.is(file.duration, "12s");
    t.deepEqual(file.faults, late("1s").faults);
  }
  t.notThrows(checkOne(late("5s")));
  await findCounterexample(t, checkOne({ ...late(""), expect: { writesResumeWithin: "1s" } }));
  await findCounterexample(
    t,
    checkOne({ ...late("1s"), cases: [{ name: "calm", faults: [] }, { name: "crash" }] }),
  );
});

test("only the unfinished limit is taken from the longer run", (t) => {
  const expect = { maxOutage: "5s", metrics: { requests: { max: 100 } } };
  t.notThrows(checkOne({ duration: "2s", faults: [{ at: "1500ms", crash: "leader" }], expect }));
});

test("a lag at the end of the workload is decided [slow]", async (t) => {
  const lag = (max: string) =>
    checkOne({
      systems: "dynamodb:strong",
      table: { indexes: [{ partitionKey: "state" }] },
      workload: { rate: "20/s", requests: "put", items: 0 },
      duration: "2s",
      faults: [{ at: "1500ms", crash: "index-leaders", for: "500ms" }],
      expect: { metrics: { indexLagMax: { max } } },
    });
  t.notThrows(lag("10s"));
  await findCounterexample(t, lag("1.2s"));
});

test("a filled-in duration does not end a permanent outage [slow]", async (t) => {
  for (const at of ["0s", "1s"]) {
    const faults = [{ at, crash: ["storage-a", "storage-b"] }];
    const file = await findCounterexample(t, checkOne({ faults, expect: { maxOutage: "25s" } }));
    t.deepEqual(file.faults, faults);
  }
});

test("a given duration does not end a permanent outage", async (t) => {
  const faults = [{ at: "3s", crash: ["storage-a", "storage-b"] }];
  const keys = { faults, duration: "6s", expect: { maxOutage: "10s" } };
  t.deepEqual((await findCounterexample(t, checkOne(keys))).faults, faults);
});

test("an open outage of a scenario in code is undecided, however many other runs pass [slow]", (t) => {
  const limits = [outageAtMost(seconds(10)), within("longestOutage", { atMost: 10_000 }, "", "")];
  for (const limit of limits) {
    const drawn = fc
      .constantFrom([], [{ at: "3s", crash: ["storage-a", "storage-b"] }])
      .map((faults) => {
        const built = buildScenario({ ...base, faults, duration: "6s" });
        return { ...built, cases: [{ ...built.cases[0]!, expect: [holds(limit)] }] };
      });
    t.throws(() => everyScenarioHolds(drawn, { runs: 4 }), { message: /may hide a failure/ });
  }
});

test("a limit that stays undecided fails, however many other runs pass [slow]", (t) => {
  const expect = { metrics: { writeLatencyP99: { max: "1min" } } };
  for (const at of ["0s", "1s"]) {
    const drawn = fc
      .constantFrom([], [{ at, crash: ["storage-a", "storage-b"] }])
      .map((faults) => ({ faults, expect }));
    const error = t.throws(check(drawn), { message: /^No run failed, but \d of 4 runs may hide/ });
    t.is(parse(findFile(error)).faults.length, 1);
  }
});

test("a missed minimum of events is not drawn again", (t) => {
  const drawn = fc.constantFrom("leader", "follower").map((crash) => ({
    faults: [{ at: "1s", crash }],
    expect: { events: { "election-won": 2 } },
  }));
  t.throws(check(drawn), { message: /may hide a failure.*reached 1 time/ });
});

test("runs with nothing to examine are drawn again, unless nearly all of a system are [slow]", (t) => {
  const mix = (writes: number, systems = base.systems) => ({
    systems,
    workload: { keys: 1, writes },
    duration: "500ms",
    expect: { holds: "linearizable" },
  });
  t.notThrows(check(fc.constantFrom(mix(1), mix(0.5))));
  t.notThrows(
    check(
      fc.constantFrom(0, 0.5).map((writes) => ({ ...mix(writes), expect: { maxOutage: "1s" } })),
    ),
  );
  t.throws(checkOne(mix(1)), {
    message: /^9 of 9 draws had nothing to examine.*add such requests/,
  });
  t.throws(check(fc.constantFrom(mix(1, "mongodb"), mix(0.5))), {
    message: /of one system had nothing.*\(mongodb/,
  });
});

test("an expected violation must occur in some run", (t) => {
  t.throws(checkOne({ duration: "1s", expect: { violated: "linearizable" } }), {
    message: /expected to fail in one of 1 run/,
  });
});

test("an invalid draw is shrunk, and printed with its seed", (t) => {
  const drawn = millis(1, 9_000).map((length) => ({
    duration: "1s",
    faults: [{ at: "0s", pause: "follower", for: length }],
  }));
  const error = t.throws(check(drawn, { seed: 3 }), {
    instanceOf: InputError,
    message: /leave out the duration\nreplay: .*seed: 3, path/,
  });
  t.regex(parse(findFile(error)).faults[0].for, /^1[0-2]\d\dms$/);
  t.throws(checkOne({ seeds: 5 }), { message: /^seeds: a draw is one run/ });
  t.throws(checkOne({ duration: millis(1, 2) }), {
    message: /duration is a function or an arbitrary/,
  });
  t.throws(() => everyScenarioHolds(base as never), { message: /got no arbitrary/ });
  t.throws(checkOne({}, { runs: 0 }), { message: /^invalid runs 0/ });
});

test("an arbitrary that throws keeps the seed, and the failure that was being shrunk", async (t) => {
  const build = (rate: number) =>
    buildScenario({
      ...base,
      workload: { rate: rate || "none" },
      duration: "1s",
      expect: { metrics: { requests: { max: 1 } } },
    });
  t.throws(() => everyScenarioHolds(fc.constant(0).map(build)), {
    message: /rate.*\nreplay: .*seed: 1/,
  });
  await findCounterexample(t, () => everyScenarioHolds(fc.noBias(fc.nat(100)).map(build)));
});

test("a check of the caller's own is required", (t) => {
  const withCheck = (verdict: "holds" | "broken", checked: number) => {
    const own = defineHistoryCheck({
      name: "own",
      statement: "",
      source: "",
      check: () => ({ verdict, checked, reason: "why" }),
    });
    return checkOne({ duration: "500ms" }, { checks: [own] });
  };
  t.notThrows(withCheck("holds", 1));
  t.throws(withCheck("broken", 1), { message: /^own fails.*without your checks/s });
  t.throws(withCheck("holds", 0), { message: /nothing to examine/ });
});

test("errors keep their fields, but do not print them", async (t) => {
  const failure = t.throws(checkOne({ duration: "1s", settings: { bug: "ack-before-quorum" } }), {
    instanceOf: CheckFailure,
  });
  t.like(JSON.parse(JSON.stringify(failure)), {
    name: "CheckFailure",
    seed: failure.seed,
    result: { verdict: "broken" },
  });
  t.like(simulate(failure.shrunk), { verdict: "broken", seed: failure.seed });
  const typo = await t.throwsAsync(parseScenario("systems: dynamodb\nworkloda: {}\n"));
  t.like(typo, { path: ["workloda"] });
  for (const error of [failure, typo]) {
    t.deepEqual(Object.keys(error), []);
    t.true(inspect(error).split("\n").length <= 15, inspect(error));
  }
});

test("a duration is filled in only where nothing else gives the length", (t) => {
  const fill = (keys: object) => fillInDuration({ ...base, ...keys });
  const faults = [{ at: "1.5s", crash: "leader", for: "2s" }];
  t.is(fill({ faults }).duration, "14s");
  t.is(fill({}).duration, "10s");
  t.is(fill({ faults, settings: { leaderLease: "10s" } }).duration, "34s");
  for (const workload of [{ length: "5s" }, { rate: "5/s:2s,10/s:3s" }])
    t.is(fill({ faults, workload }).duration, undefined);
  t.like(
    fill({
      cases: [
        { name: "a", faults },
        { name: "b", duration: "1s" },
      ],
    }),
    { cases: [{ duration: "14s" }, { duration: "1s" }] },
  );
});

test("a failure says why the system does not guarantee the property", (t) => {
  const faults = [{ at: "0s", isolate: "a" }];
  t.throws(
    checkOne({
      systems: "cassandra:ONE",
      faults,
      duration: "5s",
      expect: { holds: "no-stale-reads" },
    }),
    { message: /^The system does not guarantee this: .*ONE/m },
  );
});

test("an error that only the assembly of a draw finds names its key, as in buildScenario", (t) => {
  for (const keys of [
    { faults: [{ at: "100ms", crash: "storage-x-1" }] },
    { faults: [{ at: "100ms", crash: "index-leader" }] },
    { faults: [{ at: "100ms", crash: "index-leader", disabled: true }] },
    { systems: "dynamo", faults: [{ at: "100ms", "step-down": "storage-a-1" }] },
  ]) {
    const description = { ...base, duration: "1s", ...keys };
    const { message } = t.throws(() => buildScenario(description as never));
    t.regex(message, /^faults\.0/);
    t.true(t.throws(check(fc.constant(description))).message.includes(message), message);
  }
});

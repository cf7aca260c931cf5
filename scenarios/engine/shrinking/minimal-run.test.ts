import test from "ava";
import { buildScenario, simulate } from "../../../api/index.ts";
import { runScenario } from "../run.ts";
import { AllowanceExceeded, EventAllowance } from "./event-allowance.ts";
import { findMinimalRun } from "./minimal-run.ts";
import { briefPartition } from "./short-cut.test-helper.ts";
import { shrink } from "./shrink.ts";

const changes = { bug: "ack-before-quorum", leaderHeartbeatInterval: "300ms" };
const soon = { ...briefPartition, cases: briefPartition.cases.slice(0, 1) };
const { result } = runScenario(soon, {
  seed: 3,
  settings: changes,
  mode: "fast",
  record: false,
}).recording;

test("a failure is explained by its minimal run, its conflicting operations and its cause [slow]", (t) => {
  const why = findMinimalRun(soon, result, { changes, budget: 300_000 })!;
  t.is(why.property, "linearizable", "what clients saw comes first");
  t.true(why.isLeast && why.requests.length < 4 && why.before.operations > 50);
  t.is(why.faults.length, 1);
  t.deepEqual(why.settings, [
    { text: "bug=ack-before-quorum", isNecessary: true },
    { text: "leaderHeartbeatInterval=300ms", isNecessary: false },
  ]);
  const requests = new Set<number>(why.operations.map(({ request }) => request));
  t.true(why.shows.length > 1 && why.shows.every((request) => requests.has(request)));
  t.is(why.cause, "bug");
  t.deepEqual(
    findMinimalRun(soon, result, { changes, budget: 300_000 }),
    why,
    "the same every time",
  );
});

test("shrinking is skipped if reaching the failure would exceed the budget", (t) => {
  let runs = 0;
  const budget = 0;
  t.is(findMinimalRun(soon, result, { changes, budget, onTrial: () => runs++ }), undefined);
  t.is(runs, 0);
});

const crash = {
  systems: "dynamodb",
  workload: { rate: "20/s", writes: "100%" },
  faults: [{ at: "1s", crash: "leader" }],
  duration: "5s",
};

function explain(description: object) {
  const scenario = buildScenario({ ...crash, ...description } as never);
  const broken = simulate(scenario);
  let runs = 0;
  const why = findMinimalRun(scenario, broken, {
    changes: {},
    budget: 200_000,
    onTrial: () => runs++,
  });
  return { verdict: broken.verdict, why, runs };
}

test("a limit that a fault breaks has a minimal run, with the fault as its cause [slow]", (t) => {
  for (const expect of [{ maxOutage: "1s" }, { metrics: { requestsServed: { min: "99%" } } }]) {
    const { why } = explain({ expect });
    t.like(why, { cause: "timeline", isLeast: true, before: { operations: 93, faults: 1 } });
    t.deepEqual([why!.requests.length, why!.faults.length], [1, 1]);
  }
});

test("a limit that is also missed without the faults is not blamed on them [slow]", (t) => {
  // The second limit holds for a few requests without the fault, but not for all of them.
  const throttled = { table: { wcu: 5 }, settings: { burstSeconds: 0 } };
  for (const description of [
    { expect: { metrics: { requests: { min: 1_000 } } } },
    { ...throttled, expect: { metrics: { requestsServed: { min: "99%" } } } },
  ])
    t.like(explain(description), { verdict: "broken", why: undefined });
});

test("a limit that is missed in a run without faults costs no trials", (t) => {
  const expect = { metrics: { writeLatencyP99: { max: "1µs" } } };
  t.deepEqual(explain({ faults: [], duration: "1s", expect }), {
    verdict: "broken",
    why: undefined,
    runs: 0,
  });
});

test("a failed check is explained instead of a missed limit [slow]", (t) => {
  const workload = { rate: "20/s", writes: "100%", readBack: { after: "0ms" } };
  const expect = { maxOutage: "1s", holds: "no-stale-reads" };
  const { why } = explain({ systems: "dynamodb:eventual", workload, expect });
  t.regex(why!.property, /stale/);
});

test("an allowance bounds the events of every run, including those that ignore the budget [slow]", (t) => {
  const scenario = buildScenario({ ...crash, expect: { maxOutage: "1s" } } as never);
  const { name: property, at } = simulate(scenario).cases[0]!.properties.find(
    ({ verdict }) => verdict === "broken",
  )!;
  const allowance = new EventAllowance(13_000);
  const target = { scenario, chosen: scenario.cases[0]!, property, seed: 1, changes: {} };
  t.throws(() => shrink({ ...target, includesLimits: true, allowance }, at!, 1e9), {
    instanceOf: AllowanceExceeded,
  });
  t.true(allowance.remaining > -1_000, `${allowance.remaining} events`);
});

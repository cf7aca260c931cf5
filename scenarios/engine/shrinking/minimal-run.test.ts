import test from "ava";
import { buildScenario, simulate } from "../../../api/index.ts";
import { runScenario } from "../run.ts";
import { findMinimalRun } from "./minimal-run.ts";
import { briefPartition } from "./short-cut.test-helper.ts";

const changes = { bug: "ack-before-quorum", leaderHeartbeatInterval: "300ms" };
const soon = { ...briefPartition, cases: briefPartition.cases.slice(0, 1) };
const { result } = runScenario(soon, {
  seed: 3,
  settings: changes,
  mode: "fast",
  record: false,
}).recording;

test("a failure is explained by the timeline of its minimal run, and the settings that it needs [slow]", (t) => {
  const why = findMinimalRun(soon, result, { changes, budget: 300_000 })!;
  t.is(why.property, "linearizable", "what clients saw comes first");
  t.true(why.isLeast && why.requests.length < 4 && why.before.operations > 50);
  t.is(why.faults.length, 1);
  t.deepEqual(why.settings, [
    { text: "bug=ack-before-quorum", isNecessary: true },
    { text: "leaderHeartbeatInterval=300ms", isNecessary: false },
  ]);
  const kinds = why.timeline!.map(({ kind }) => kind);
  t.true(kinds.includes("fault") && kinds.includes("evidence") && kinds.includes("failure"));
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

test("a broken limit costs no trials [slow]", (t) => {
  for (const expect of [{ maxOutage: "1s" }, { metrics: { requestsServed: { min: "99%" } } }])
    t.deepEqual(explain({ expect }), { verdict: "broken", why: undefined, runs: 0 });
});

test("a failed check is explained instead of a missed limit [slow]", (t) => {
  const workload = { rate: "20/s", writes: "100%", readBack: { after: "0ms" } };
  const expect = { maxOutage: "1s", holds: "no-stale-reads" };
  const { why } = explain({ systems: "dynamodb:eventual", workload, expect });
  t.regex(why!.property, /stale/);
});

import test from "ava";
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

test("a failure is explained by its minimal run, its conflicting operations and the closest passing run [slow]", (t) => {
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
  const { without, same, broken, passing } = why.nearestPass!;
  t.true([...why.faults, "bug=ack-before-quorum"].includes(without));
  t.true(same > 0);
  t.notDeepEqual(broken, passing);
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

test("a failed metric check is not shrunk, because it always fails with fewer requests", (t) => {
  const [first] = result.cases;
  const properties = first!.properties.map((each) => ({ ...each, kind: "figure" as const }));
  const figures = { ...result, cases: [{ ...first!, properties }] };
  let runs = 0;
  t.is(
    findMinimalRun(soon, figures, { changes, budget: 300_000, onTrial: () => runs++ }),
    undefined,
  );
  t.is(runs, 0);
});

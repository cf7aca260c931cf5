import test from "ava";
import { runScenario } from "../run.ts";
import { leastRun } from "./least-run.ts";
import { shortCut } from "./short-cut.test-helper.ts";

const changes = { bug: "ack-before-quorum", heartbeat: "300ms" };
const soon = { ...shortCut, cases: shortCut.cases.slice(0, 1) };
const { result } = runScenario(soon, { seed: 3, changes, mode: "fast", record: false }).recording;

test("a failure is told by what it takes, what contradicts what, and the nearest run that passes [long]", (t) => {
  const why = leastRun(soon, result, { changes, budget: 300_000 })!;
  t.is(why.property, "linearizable", "what clients saw comes first");
  t.true(why.isLeast && why.requests.length < 4 && why.before.operations > 50);
  t.is(why.faults.length, 1);
  t.deepEqual(why.settings, [
    { text: "bug=ack-before-quorum", isNecessary: true },
    { text: "heartbeat=300ms", isNecessary: false },
  ]);
  const requests = new Set<number>(why.operations.map(({ request }) => request));
  t.true(why.shows.length > 1 && why.shows.every((request) => requests.has(request)));
  const { without, same, broken, passing } = why.nearestPass!;
  t.true([...why.faults, "bug=ack-before-quorum"].includes(without));
  t.true(same > 0);
  t.notDeepEqual(broken, passing);
  t.deepEqual(leastRun(soon, result, { changes, budget: 300_000 }), why, "the same every time");
});

test("a run that takes longer to break than all trials may take is not begun", (t) => {
  let runs = 0;
  const budget = 0;
  t.is(leastRun(soon, result, { changes, budget, onTrial: () => runs++ }), undefined);
  t.is(runs, 0);
});

test("a figure that missed its mark is not looked into: with fewer requests it always does", (t) => {
  const [first] = result.cases;
  const properties = first!.properties.map((each) => ({ ...each, kind: "figure" as const }));
  const figures = { ...result, cases: [{ ...first!, properties }] };
  let runs = 0;
  t.is(leastRun(soon, figures, { changes, budget: 300_000, onTrial: () => runs++ }), undefined);
  t.is(runs, 0);
});

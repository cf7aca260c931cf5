import test from "ava";
import type { ComparedSystem } from "../../properties/results/comparison.ts";
import { groupByCap } from "./cap-groups.ts";

function findGroup(sides: readonly (boolean | undefined)[], verdict: string, absence?: string) {
  const facts = {
    sides: sides.map((isAvailable) => ({ isAvailable })),
    linearizability: { verdict },
    writes: { losses: [] },
  };
  const system = { name: "db", result: { facts, measures: {}, properties: [] } };
  const rows = [{ name: "db", cells: [], absence }];
  const scorecard = { subject: "Database", columns: [], rows, notes: [] };
  return groupByCap(scorecard, [system as unknown as ComparedSystem]).rows[0]!.group?.name;
}

test("a group claims only what the run decided", (t) => {
  t.is(findGroup([true, true], "holds"), "Gave up nothing in this run");
  t.is(findGroup([true, false], "unknown"), "Gave up availability; consistency unknown");
  t.is(findGroup([true, true], "unknown"), "Stayed available; consistency unknown");
  t.is(findGroup([true, undefined], "broken"), "Gave up consistency; availability unknown");
  t.is(findGroup([true, undefined], "holds"), "Stayed consistent; availability unknown");
  t.is(findGroup([true, undefined], "unknown"), "Availability and consistency unknown");
});

test("a run that stopped early is not classified", (t) => {
  t.is(findGroup([true, false], "holds", "Stopped early"), "No result");
});

test("a comparison without a network partition has no groups", (t) => {
  t.is(findGroup([], "holds"), undefined);
});

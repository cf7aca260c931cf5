import test from "ava";
import type { Verdict } from "../results/verdict.ts";
import { DrawnTotals, listDrawnValues } from "./drawn-values.ts";
import { ExpectationMargins, findClosestLimit, measureMargin } from "./expectation-margins.ts";

const margins: readonly [measure: object, limit: object, Verdict, number, number][] = [
  [{ value: 3 }, { atMost: 4 }, "holds", 1, 0.25],
  [{ value: 2, lower: 2, upper: 3 }, { atMost: 4 }, "holds", 1, 0.25],
  [{ value: 5, lower: 5, upper: null }, { atMost: 4 }, "broken", -1, -0.25],
  [{ value: 5, lower: 5, upper: null }, { atLeast: 4 }, "holds", 1, 0.25],
  [{ value: 3 }, { atLeast: 2, atMost: 8 }, "holds", 1, 0.5],
  [{ value: 0.875, unit: "share" }, { atLeast: 0.75 }, "holds", 0.125, 0.5],
  [{ value: 0 }, { atMost: 0 }, "holds", 0, 1],
  [{ value: 2 }, { atMost: 0 }, "broken", -2, -2],
];

test("a margin is the distance from the bound that decides", (t) => {
  for (const [measure, limit, verdict, margin, relativeMargin] of margins)
    t.deepEqual(
      measureMargin({ measure: { value: 0, unit: "count", ...measure }, ...limit }, verdict),
      { margin, relativeMargin },
      JSON.stringify([measure, limit]),
    );
});

test("the closest limit is the one with the smallest share to spare", (t) => {
  const totals = new ExpectationMargins();
  const sample = (subject: string, value: number, atMost: number) => ({
    ...{ group: "", subject, verdict: "holds" as const, expectsFailure: false, isGuaranteed: true },
    isBuiltIn: false,
    compared: { measure: { value, unit: "count" }, atMost },
  });
  for (const [id, value] of [700, 900, 800].entries())
    totals.add(id, [sample("small", 1, 2), sample("large", value, 1_000)]);
  const { subject, runs } = findClosestLimit(totals.summarize())!;
  t.deepEqual([subject, runs.map(({ id }) => id)], ["large", [0, 2, 1]]);
});

test("drawn values become ranges, lists or constants", (t) => {
  const totals = new DrawnTotals();
  for (let draw = 1; draw <= 9; draw += 1) {
    const faults = draw > 3 ? [] : [{ at: "1s", crash: draw > 1 ? "leader" : "follower" }];
    const workload = { rate: `${draw}0/s` };
    totals.add(listDrawnValues({ systems: ["a", "b"], workload, faults }));
  }
  t.deepEqual(
    totals
      .summarize()
      .map(({ path, runs, values, isConstant }) => [path, runs, values, isConstant]),
    [
      ["systems", 9, "[a, b]", true],
      ["workload.rate", 9, "10/s to 90/s, median 50/s", false],
      ["number of faults", 9, "0 (6 times), 1 (3 times)", false],
      ["faults.crash", 3, "leader (2 times), follower (once)", false],
      ["faults.at", 3, "1s (3 times)", false],
    ],
  );
});

const listRows = (...draws: object[]) => {
  const totals = new DrawnTotals();
  for (const each of draws) totals.add(listDrawnValues(each));
  return totals.summarize().map(({ path, values, isConstant }) => [path, values, isConstant]);
};

test("a list entry that every draw has is not pooled with the drawn ones", (t) => {
  const crash = { at: "9s", crash: "leader" };
  const pause = (at: string) => ({ at, pause: "follower" });
  t.deepEqual(listRows({ faults: [crash, pause("1s")] }, { faults: [pause("2s"), crash, crash] }), [
    ["number of faults", "2, 3", false],
    ["faults", "{ at: 9s, crash: leader }", true],
    ["faults.pause", "follower", true],
    ["faults.crash", "leader", false],
    ["faults.at", "1s, 2s, 9s", false],
  ]);
});

test("the list entries of an only draw stay whole and in order", (t) => {
  const faults = [
    { at: "2s", for: "1s" },
    { at: "1s", for: "3s" },
  ];
  t.deepEqual(listRows({ faults }), [
    ["faults.0", "{ at: 2s, for: 1s }", false],
    ["faults.1", "{ at: 1s, for: 3s }", false],
  ]);
});

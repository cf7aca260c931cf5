import { testRule } from "../metrics/rule-table.test-helper.ts";
import { classifyCap, isAvailableOnAllSides, isConsistent, withCapLabel } from "./cap.ts";
import {
  fromFacts,
  linearizability,
  linearizable,
  losing,
  queries,
  side,
  stale,
} from "./cases.test-helper.ts";

const withSides = (...states: (boolean | undefined)[]) => ({
  sides: states.map((isAvailable) =>
    side("half", "a", isAvailable === undefined ? {} : { isAvailable }),
  ),
});

testRule(
  "availability needs evidence from every side, and one side refutes it",
  fromFacts(isAvailableOnAllSides),
  [
    [{}, undefined],
    [withSides(true), true],
    [withSides(true, true), true],
    [withSides(true, undefined), undefined],
    [withSides(true, false), false],
    [withSides(undefined, false), false],
  ],
);

testRule(
  "stale reads and lost writes refute consistency, but updates that clients overwrote do not",
  fromFacts(isConsistent),
  [
    [{}, undefined],
    [linearizability("unknown"), undefined],
    [linearizability("broken"), false],
    [linearizable, true],
    [{ ...linearizable, ...stale(0) }, true],
    [{ ...linearizable, ...stale(0.01) }, false],
    [{ ...linearizable, queries: [queries("index")] }, true],
    [{ ...linearizable, queries: [queries("index"), queries("table", { stale: 1 })] }, false],
    [{ ...linearizable, ...losing({ "lost-updates": 2 }) }, true],
    [{ ...linearizable, ...losing({ "lost-updates": 2, "conditional-conflicts": 1 }) }, false],
    [losing({ missing: 1 }), false],
  ],
);

testRule(
  "a run is CP or AP only if it decided both properties and gave one up",
  fromFacts(classifyCap),
  [
    [
      { ...withSides(true, false), ...linearizable },
      { text: "CP", detail: "gave up availability" },
    ],
    [
      { ...withSides(true, true), ...stale(0.1) },
      { text: "AP", detail: "gave up consistency" },
    ],
    [
      { ...withSides(true, false), ...stale(0.1) },
      { text: "neither", detail: "gave up both availability and consistency" },
    ],
    [{ ...withSides(true, true), ...linearizable }, undefined],
    [withSides(true, false), undefined],
    [linearizable, undefined],
  ],
);

testRule("the label follows the name of a case", withCapLabel, [
  ["A", { text: "CP" }, "A (CP)"],
  ["A", { text: "neither" }, "A (neither CP nor AP)"],
  ["A", undefined, "A"],
]);

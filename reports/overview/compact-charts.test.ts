import test from "ava";
import { get, noLeader, put, throttled } from "../../properties/metrics/attempts.test-helper.ts";
import { normalize, testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import { side, span, violated } from "../../properties/outcome/cases.test-helper.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { createSampleStatus } from "../test/sample/sample-statuses.ts";
import { chartBuilders } from "./compact-charts.ts";
import {
  createInput,
  demand,
  divided,
  type RecordedCase,
  resource,
} from "./recordings.test-helper.ts";

const build = (picture: keyof typeof chartBuilders, cases: RecordedCase[]) =>
  chartBuilders[picture]!(createInput(cases));
const reading = (read: object, write = {}) => ({ operations: [put(0, 1, write), get(0, 1, read)] });

testRule(
  "a chart has only the rows that explain the answer",
  (picture: keyof typeof chartBuilders, cases: RecordedCase[]) =>
    build(picture, cases).map(({ rows }) =>
      rows.map(({ label, height }) => `${label} ${height}`).join(", "),
    ),
  [
    [
      "availability",
      [{ operations: [], postures: [createSampleStatus("n1", 0, 1, "leader", 1)] }, {}],
      [],
    ],
    ["availability", [reading({}, noLeader)], ["Writes 84"]],
    [
      "availability",
      [reading({}), reading(noLeader)],
      ["Writes 56, Reads 56", "Writes 56, Reads 56"],
    ],
    ["loss", [reading(throttled)], ["Writes 56, Reads 56"]],
    ["partition", [{}, divided], []],
    ["partition", [{ ...divided, ...reading({}) }], []],
    [
      "partition",
      [divided, {}],
      ["Minority side: writes 44, Majority side: writes 44", "Writes 40"],
    ],
    ["throttling", [{}, demand(resource([]))], []],
  ],
);

test("a side's row has its share, and leaves its outage to the scorecard", (t) => {
  const sides = [side("majority", "a"), side("minority", "b", { writes: { sent: 4, served: 1 } })];
  t.like(normalize(build("partition", [{ ...divided, sketch: { sides } }])[0]!.rows), [
    { note: "25 % served", brackets: undefined },
    { note: "100 % served" },
  ]);
});

test("the five replicas that changed most keep their order, without ballots", (t) => {
  const postures = [2, 1, 3, 4, 5, 6].flatMap((changes, node) =>
    Array.from({ length: changes }, (_, at) =>
      createSampleStatus(`n${node}`, at, at + 1, "follower", 1),
    ),
  );
  const joining = Array(9).fill(createSampleStatus("n6", 0, 1, "recovering", 0));
  const lanes = build("availability", [{ postures: [...postures, ...joining] }])[0]!.rows.slice(1);
  t.deepEqual(
    lanes.map(({ label }) => label),
    ["n0", "n2", "n3", "n4", "n5"],
  );
  t.like(lanes[0], { height: 16, intervals: [{ label: "follower" }] });
});

test("the cases share the longest time axis and the highest rate", (t) => {
  // Each of 20 bins lasts 500 ms, so three requests in one bin are 6 per second.
  const shared = { span: span(0, 10), rows: [{ kind: "series", max: 6 }] };
  t.like(
    build("availability", [{ loadEnds: 4e6 }, { operations: [put(0, 1), put(1, 2), put(2, 3)] }]),
    [shared, shared],
  );
});

testRule(
  "a violation is marked only if the scenario does not expect it",
  (verdict: Verdict) =>
    build("availability", [
      {
        turningPoints: [{ at: 1e6, text: "split" }],
        sketch: { checks: [violated("loss", { at: 2e6 })], result: { verdict } },
      },
    ])[0]!.markers!.map(({ at }) => at),
  [
    ["holds", [1e6]],
    ["broken", [2e6, 1e6]],
  ],
);
const lags = (["replica", "stream"] as const).map((kind) => ({
  kind,
  count: 1,
  p50: 5,
  p99: 5,
  max: 5,
  samples: [5],
}));

testRule(
  "a row is at most 130 pixels high",
  (picture: keyof typeof chartBuilders, own: RecordedCase) =>
    build(picture, [own])[0]!.rows[0]!.height,
  [
    ["lag", { lags: lags.slice(1) }, 130],
    ["lag", { lags }, 105],
    ["throttling", demand(resource([])), 130],
  ],
);

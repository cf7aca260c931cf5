import { testRule } from "../metrics/rule-table.test-helper.ts";
import type {
  CauseTest,
  Harm,
  Incident,
  IncidentKind,
  IncidentScope,
} from "../results/incident.ts";
import { fault, incident } from "./cases.test-helper.ts";
import { describeCauseTest, describeFaults } from "./cause-text.ts";

const faults = [
  fault("crash", 1),
  { ...fault("cut", 2), label: "partition" },
  fault("pause", 3),
  fault("pause", 4, "b"),
  fault("pause", 4, "c"),
];
const harm = (size: number, rest: Partial<Harm> = {}): Harm => ({
  size,
  isElsewhere: false,
  ...rest,
});

testRule(
  "without a rerun, an incident only occurs during its faults",
  (kind: IncidentKind, cause: Incident["cause"]) =>
    describeFaults(incident(kind, { cause }), faults),
  [
    ["lag", {}, undefined],
    ["lag", { fault: 0 }, "during the crash"],
    [
      "lag",
      { fault: 1, otherFaults: [2, 3] },
      "during the partition, the pause at 3 s and the pause of b at 4 s",
    ],
    ["lag", { fault: 0, otherFaults: [1, 2, 3] }, "during 4 faults"],
    [
      "lag",
      { fault: 0, isAlsoOutsideFaults: true },
      "during the crash, but some of this preceded any fault",
    ],
    ["loss", { fault: 0, isAlsoOutsideFaults: true }, "during the crash"],
    [
      "lag",
      { fault: 0, test: { relation: "joint", faults: [0, 3], without: [] } },
      "a crash hit a, and a pause hit b",
    ],
  ],
);

testRule(
  "each relation states what its reruns showed",
  (relation: CauseTest["relation"], indexes: number[], without: Harm[], alone: Harm[]) =>
    describeCauseTest(
      incident("loss", { cause: { test: { relation, faults: indexes, without, alone } } }),
      faults,
    ),
  [
    ["single", [0], [harm(0)], [], "without the crash: no writes lost"],
    ["none", [], [harm(4)], [], "even without faults: 4 writes lost"],
    [
      "joint",
      [0, 1],
      [harm(0), harm(1)],
      [],
      "2 faults caused the loss together; without the crash: no writes lost; without the partition: 1 write lost",
    ],
    [
      "joint",
      [0, 1],
      [harm(0), harm(1, { isLowerBound: true })],
      [],
      "without the crash: no writes lost; without the partition: at least 1 write lost",
    ],
    ["redundant", [0, 1], [harm(0)], [], "without the crash and the partition: no writes lost"],
    [
      "redundant",
      [0, 1],
      [harm(0)],
      [harm(5), harm(6)],
      "with only the crash: 5 writes lost; with only the partition: 6 writes lost; without them: no writes lost",
    ],
    [
      "partial",
      [0],
      [harm(1)],
      [harm(0)],
      "the crash caused the loss only together with other faults; without the crash: 1 write lost",
    ],
    ["partial", [0], [harm(1)], [harm(2)], /^with only the crash: 2 writes lost;/],
    [
      "partial",
      [0],
      [harm(1)],
      [harm(0, { isElsewhere: true })],
      /^with only the crash: no writes lost at that time;/,
    ],
  ],
);

testRule(
  "the harm of a rerun is worded like its incident",
  (kind: IncidentKind, scope: IncidentScope, own: Harm) =>
    describeCauseTest(
      incident(kind, { scope, cause: { test: { relation: "none", faults: [], without: [own] } } }),
      faults,
    )!.split(": ")[1],
  [
    ["loss", { loss: "undone-deletes" }, harm(2), "2 deletes undone"],
    ["violation", {}, harm(1), "the same violation"],
    ["violation", {}, harm(0), "no such violation"],
    ["outage", {}, harm(2e6, { isLowerBound: true }), "an outage of at least 2 s"],
    ["outage", {}, harm(2e6, { isTotal: true }), "outages of 2 s in total"],
    ["outage", { access: "read" }, harm(0), "no read outage"],
    ["outage", { access: "write", places: ["a"] }, harm(0), "no write outage there"],
    ["throttling", {}, harm(1), "1 request throttled at least once"],
    ["throttling", {}, harm(0), "no requests throttled"],
    ["failures", { failure: "aborted" }, harm(3), "3 requests aborted"],
    ["lag", {}, harm(2e6), "a lag of up to 2 s"],
    ["lag", {}, harm(2e6, { isLowerBound: true }), "a lag of at least 2 s"],
    ["lag", {}, harm(0), "no long lag"],
    ["stale-reads", {}, harm(3), "3 stale reads"],
    ["stale-reads", { source: "index" }, harm(0), "no stale index reads"],
  ],
);

import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { OutageFacts } from "../results/incident.ts";
import type { SideFacts } from "../results/table-facts.ts";
import {
  createUnservedColumn,
  describeOutageCell,
  formatOutageCell,
  listOutageColumns,
  locateSides,
} from "./availability-cells.ts";
import { createCase, fromCase, fromCases, side, span, writes, zones } from "./cases.test-helper.ts";

const outage = span(2, 5);
const noneSeen = { tone: "good", text: "None seen" };

testRule(
  "an outage's cell has its bounds and its scope",
  (rest: Partial<OutageFacts>) => formatOutageCell({ ...outage, ...rest }).text,
  [
    [{}, "3 s"],
    [{ maxLength: 9e6 }, "3 s to 9 s"],
    [{ isUnfinished: true }, "Unfinished after 3 s"],
    [{ hasRolledBackWrites: true, places: zones("a") }, "3 s with rollback in zone a"],
    [{ isPartial: true }, "3 s for some keys"],
    [{ partitions: { affected: 1, total: 2 } }, "3 s for some keys"],
    [{ series: { count: 4, total: 8e6 } }, "3 s (longest of 4)"],
  ],
);

testRule(
  "a case's cell shows its longest outage, or what the requests cannot rule out",
  fromCase(describeOutageCell),
  [
    [{}, noneSeen],
    [writes({ acknowledged: 0 }), undefined],
    [{ possibleOutage: 249_999 }, noneSeen],
    [
      { possibleOutage: 250_000 },
      {
        tone: "unknown",
        text: "None seen",
        explanation: "the requests do not rule out an outage of up to 250 ms",
      },
    ],
    [
      { endsInOutage: true },
      like({ explanation: "the requests do not rule out an outage at the end of the workload" }),
    ],
    [{ outage }, { tone: "degraded", text: "3 s" }],
    [
      { outage, endsInOutage: true },
      like({
        text: "3 s, and one unfinished",
        explanation: "writes unavailable for 3 s",
      }),
    ],
    [
      { outage: { ...outage, isUnfinished: true }, endsInOutage: true },
      like({ text: "Unfinished after 3 s" }),
    ],
    [{ outage, minorityOutage: span(1, 9) }, like({ text: "8 s on the minority side" })],
    [{ outage, minorityOutage: span(1, 2) }, like({ text: "3 s" })],
    [{ minorityOutage: { ...outage, places: zones("b") } }, like({ text: "3 s in zone b" })],
    [
      { outage, localOutage: { ...span(1, 7), places: zones("c") } },
      like({ text: "6 s in zone c" }),
    ],
  ],
);

const sides = [side("minority", "b", { outage }), side("majority", "a")];
const byPosition = ["Write outage, majority side", "Write outage, minority side"];

testRule(
  "sides are named by position only if every divided case had a majority",
  fromCases((cases) => listOutageColumns(cases).map(({ heading }) => heading)),
  [
    [[{}], ["Write outage"]],
    [[{ sides }], byPosition],
    [[{ sides, outage }], byPosition],
    [[{ sides, outage: span(8, 9) }], ["Write outage", ...byPosition]],
    [
      [{ sides }, {}],
      ["Write outage", ...byPosition],
    ],
    [
      [{ sides }, { sides: [side("half", "a")] }],
      ["Write outage in zone a", "Write outage in zone b"],
    ],
    [[{ sides: [...sides, side("outside", "c")] }], ["Write outage in zone c", ...byPosition]],
  ],
);

testRule(
  "the overall column is empty for a case whose sides show its outage",
  fromCases((cases) =>
    cases.map((each) => listOutageColumns(cases).map(({ describe }) => describe(each)?.text)),
  ),
  [
    [
      [{ sides, outage }, { outage: span(1, 8) }],
      [
        [undefined, "None seen", "3 s"],
        ["7 s", undefined, undefined],
      ],
    ],
  ],
);

const createMajorities = (all: Partial<SideFacts>[]) =>
  createCase({ sides: all.map((each) => side("majority", "a", each)) });
const idle = { sent: 0, served: 0 };

testRule(
  "a side's cell has its longest outage, and names zones only if they are a part of it",
  (all: Partial<SideFacts>[]) => {
    const result = createMajorities(all);
    return listOutageColumns([result])[0]!.describe(result);
  },
  [
    [[{ writes: idle }], undefined],
    [[{ writes: idle }, { writes: { sent: 1, served: 1 } }], noneSeen],
    [[{}, { possibleOutage: 1e6 }], like({ tone: "unknown" })],
    [[{ possibleOutage: null }], like({ tone: "unknown" })],
    [[{ outage }, { outage: span(10, 14) }], like({ text: "4 s" })],
    [[{ outage: { ...outage, places: zones("a") } }], like({ text: "3 s" })],
    [
      [{ places: zones("a", "b"), outage: { ...outage, places: zones("a") } }],
      like({ text: "3 s in zone a" }),
    ],
  ],
);

const partlyServed = { writes: { sent: 40, served: 30 } };

testRule(
  "the unserved share covers the chosen requests of a side",
  (access: "reads" | "writes" | undefined, own: Partial<SideFacts>) => {
    const { heading, describe } = createUnservedColumn(" in zone a", access);
    return [heading, describe(createMajorities([own]))];
  },
  [
    [
      "writes",
      partlyServed,
      [
        "Writes not served in zone a",
        { tone: "degraded", text: "25 %", detail: "of 40 while partitioned" },
      ],
    ],
    [
      "reads",
      partlyServed,
      [
        "Reads not served in zone a",
        { tone: "good", text: "None", detail: "of 60 while partitioned" },
      ],
    ],
    [
      undefined,
      partlyServed,
      [
        "Not served while partitioned in zone a",
        { text: "10 %", detail: "of 100 while partitioned" },
      ],
    ],
    ["reads", { reads: idle }, ["Reads not served in zone a", undefined]],
  ],
);

testRule("the majority is located only if all cases agree", fromCases(locateSides), [
  [[{}], []],
  [[{ sides }, { sides }], ["The majority side was zone a."]],
  [[{ sides }, { sides: [side("majority", "c")] }], []],
]);

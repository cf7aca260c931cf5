import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import {
  createCase,
  failing,
  failure,
  lag,
  losing,
  predicted,
  queries,
  requests,
  type Sketch,
  stale,
  violated,
  writes,
} from "../outcome/cases.test-helper.ts";
import { StudyCollector } from "./collector.ts";
import { sampleCase } from "./sample.ts";
import { CellCounts } from "./study-cells.ts";
import { listColumns } from "./study-scorecard.ts";

function summarize(column: string, sketches: Sketch[]) {
  const cells = new CellCounts();
  for (const sample of sketches.map((each) => sampleCase(createCase({ ...requests(), ...each }))))
    cells.add(sample.cells!.find(({ key }) => key === column)!, sample);
  return cells.summarize()[0]!;
}

const counts = [6, 36, 9];

testRule(
  "the median and the worst consistency follow the number of anomalies",
  (sketches: Sketch[]) => {
    const { median, worst } = summarize("consistency", sketches);
    return [median, worst].map(({ text }) => /\d+/.exec(text)![0]).join();
  },
  [
    [counts.map((appliedTwice) => writes({ appliedTwice })), "9,36"],
    [counts.map((count) => ({ ...writes({ appliedTwice: count }), ...stale(1 / count) })), "9,36"],
    [
      counts.map((count) => ({
        checks: [
          violated("consistency", { count, violation: { noun: "read", predicate: "torn" } }),
        ],
      })),
      "9,36",
    ],
    [counts.map((siblingReads) => ({ metrics: { siblingReads } })), "9,36"],
    [counts.map((count) => stale(count / 100)), "9,36"],
  ],
);

const conflicts = { ...stale(0), metrics: { siblingReads: 500 } };
const staleQueries = { queries: [queries("index", { stale: 25, outdated: 25 })] };
const stating = (text: string) => like({ text });

testRule(
  "the worst cell has the gravest kind of finding, however large a milder one is",
  (column: string, sketches: Sketch[]) => summarize(column, sketches).worst,
  [
    ["consistency", [stale(0.014), conflicts], like({ brief: "1.4 % stale" })],
    ["consistency", [staleQueries, conflicts], stating("50 % of index reads stale")],
    ["consistency", [stale(0.014), staleQueries], stating("1.4 % of reads stale")],
    [
      "consistency",
      [{ checks: [violated("staleness", predicted)] }, conflicts],
      stating("Staleness violated"),
    ],
    [
      "consistency",
      [{ checks: [violated("consistency")] }, { ...stale(0.5), checks: [violated("staleness")] }],
      stating("Consistency violated"),
    ],
    [
      "lost",
      [losing({ missing: 10 }), losing({ unread: 90, missing: 3 })],
      stating("10 writes lost"),
    ],
    [
      "requestsFailed",
      [failing(failure("throttled", 200)), failing(failure("failed", 10)), {}],
      stating("20 % throttled; some failed in other runs"),
    ],
    [
      "requestsFailed",
      [failing(failure("failed", 200)), failing(failure("failed", 10))],
      stating("20 % failed"),
    ],
    [
      "longestWait",
      [requests({ longestWait: 9e3 }), { metrics: { transactionDurationMax: 900 } }],
      stating("900 ms for a transaction"),
    ],
    [
      "longestWait",
      [requests({ longestWait: 4e6 }), requests({ longestWait: 1e6, isDelayedByFault: true })],
      { text: "4 s", tone: "degraded" },
    ],
    [
      "lag",
      [{ lags: [lag("region", 3e6)] }, { lags: [lag("stream", 2e6, { pending: 1 })] }],
      like({ tone: "degraded" }),
    ],
  ],
);

testRule(
  "the column of a metric replaces that of lost writes only if it counts every loss",
  (sketch: Sketch) => {
    const collector = new StudyCollector();
    const cases = [sampleCase(createCase({ ...sketch, metrics: { lostUpdates: 0 } }))];
    collector.add({ scenario: "file", values: {}, seed: 1, cases });
    const columns = listColumns(collector.finish(), ["lostUpdates"]);
    return columns.some(({ heading }) => heading === "Lost writes");
  },
  [
    [losing({ "lost-updates": 3 }), false],
    [losing({ "rolled-back": 3 }), true],
  ],
);

import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { LagFacts } from "../results/table-facts.ts";
import {
  columnMetrics,
  findStandardColumn,
  isColumnName,
  isLongestLag,
  listStandardColumns,
  namedColumns,
} from "./case-cells.ts";
import {
  check,
  createCase,
  failing,
  failure,
  fromCase,
  fromCases,
  lag,
  limit,
  linearizable,
  losing,
  overload,
  queries,
  requests,
  type Sketch,
  saturated,
  side,
  span,
  stale,
  writes,
} from "./cases.test-helper.ts";

const cellOf = (column: string) => fromCase(namedColumns.get(column)!.describe);
const mixed = failing(failure("throttled", 50), failure("aborted", 30), failure("failed", 20));

testRule("the served share accounts for every failure", cellOf("requestsServed"), [
  [{ requests: undefined }, undefined],
  [{}, { tone: "good", text: "100 %", detail: "of 1,000" }],
  [
    mixed,
    { tone: "degraded", text: "90 %", detail: "of 1,000; 5 % throttled; 3 % aborted; 2 % failed" },
  ],
  [failing(failure("failed", 20)), like({ detail: "of 1,000; 2 % failed" })],
]);

testRule("every unserved request is in the cell, under its own word", cellOf("requestsFailed"), [
  [
    failing(failure("throttled", 50)),
    { tone: "degraded", text: "5 % throttled", detail: "of 1,000" },
  ],
  [mixed, like({ text: "5 % throttled, 3 % aborted, 2 % failed" })],
  [failing(failure("failed", 20)), { tone: "degraded", text: "2 % failed", detail: "of 1,000" }],
  [failing(failure("aborted", 30)), like({ text: "3 % aborted" })],
  [
    { ...saturated, readOutage: span(1, 3) },
    { tone: "degraded", text: "None", detail: "of 1,000; reads unavailable for 2 s; a saturated" },
  ],
]);

testRule("a wait degrades a case from 5 s, or if a fault caused it", cellOf("longestWait"), [
  [{ requests: undefined }, undefined],
  [requests({ longestWait: 4e6 }), { text: "4 s" }],
  [requests({ longestWait: 5e6 }), { tone: "degraded", text: "5 s" }],
  [requests({ longestWait: 1e6, isDelayedByFault: true }), { tone: "degraded", text: "1 s" }],
  [
    { ...requests({ longestWait: 5e3 }), metrics: { transactionDurationMax: 900 } },
    { text: "900 ms for a transaction" },
  ],
]);

const unguaranteed = { notGuaranteed: { freshness: "r is 1", durability: "w is 1" } };

testRule("only guaranteed consistency looks good", cellOf("consistency"), [
  [{}, undefined],
  [linearizable, { tone: "good", text: "Linearizable", brief: "linearizable" }],
  [
    { ...stale(0), checks: [check("linearizable")], metrics: { strongReadAttemptsServed: 1 } },
    like({ brief: "no stale reads" }),
  ],
  [
    { ...stale(0), ...unguaranteed },
    {
      text: "No stale reads seen",
      detail: "not guaranteed",
      explanation: "not guaranteed, because r is 1",
    },
  ],
  [
    { ...stale(0.2), ...unguaranteed },
    {
      tone: "degraded",
      text: "20 % of reads stale",
      brief: "20 % stale",
      detail: "not guaranteed",
      explanation: "r is 1",
    },
  ],
]);

testRule("a loss is abbreviated only if it is one exact count of lost data", cellOf("lost"), [
  [{}, { tone: "good", text: "None", detail: "of 400 writes" }],
  [unguaranteed, like({ tone: undefined, text: "None seen" })],
  [writes({ checked: 0 }), undefined],
  [losing({ missing: 3 }), { tone: "bad", text: "3 writes lost", brief: "3" }],
  [losing({ missing: 3, overwritten: 2 }), like({ brief: undefined })],
  [losing({ unread: 3 }), like({ tone: "degraded", brief: undefined })],
  [
    writes({ losses: [{ kind: "missing", count: 3, isLowerBound: true }] }),
    like({ brief: undefined }),
  ],
]);

testRule("the lag cell shows the longest measured lag", cellOf("lag"), [
  [{ lags: [lag("index", 3e6, { count: 0 })] }, undefined],
  [
    { lags: [lag("index", 2e6), lag("region", 3e6), lag("stream", 1e6)] },
    { text: "3 s", detail: "to eu" },
  ],
  [
    { lags: [lag("stream", 3e6, { pending: 1 })] },
    { tone: "degraded", text: "At least 3 s", detail: "stream" },
  ],
  [
    { lags: [lag("index", 2e6, { isLowerBound: true, assumedBy: ["delay"] })] },
    { text: "At least 2 s", detail: "GSI byDate, with an assumed delay" },
  ],
]);

const indexLag = { lags: [lag("index", 2e6)] };

testRule(
  "the lag column stands for a metric only if it shows it for every case",
  (metric: string, cases: Sketch[]) => isLongestLag(metric, cases.map(createCase)),
  [
    ["indexLagMax", [indexLag, {}], true],
    ["indexLagMax", [indexLag, { lags: [lag("region", 1e6)] }], false],
    ["indexLagMax", [{ metrics: { indexLagMax: 1 } }], false],
    ["retries", [{}], false],
  ],
);

testRule("the throttling cell also foresees throttling", cellOf("throttling"), [
  [{}, undefined],
  [{ requests: undefined }, undefined],
  [{ metrics: { writeUnits: 1 } }, { tone: "good", text: "None" }],
  [requests({ throttledAttempts: 1 }), { tone: "degraded", text: "1 attempt, then served" }],
  [
    {
      ...requests({ throttledAttempts: 9, failures: [failure("throttled", 1)] }),
      throttling: [limit()],
    },
    { tone: "degraded", text: "0.1 %", detail: "at a partition's limit" },
  ],
  [{ overloads: [overload] }, undefined],
  [
    { overloads: [{ ...overload, throttlesAt: 0 }] },
    { tone: "degraded", text: "Not yet", detail: "orders needs 30 WCU and sustains 20" },
  ],
  [
    { failsCapacity: "later" },
    { tone: "degraded", text: "Not yet", detail: "the table cannot sustain this load" },
  ],
  [{ failsCapacity: "later", failsOnlyConsumer: true }, undefined],
]);

testRule("stale queries are summed over their sources", cellOf("staleQueries"), [
  [{}, undefined],
  [{ queries: [queries("index")] }, { text: "0 of 50" }],
  [
    { queries: [queries("index", { stale: 2 }), queries("table", { stale: 3 })] },
    { tone: "degraded", text: "5 of 100" },
  ],
  [{ queries: [queries("index", { stale: 2, unchecked: 1 })] }, like({ text: "At least 2 of 50" })],
]);

testRule("a metric belongs to the column of the same harm", findStandardColumn, [
  ["requestsServed", "requestsFailed"],
  ["throttledShare", "throttling"],
  ["staleReads", "consistency"],
  ["lostUpdates", "lost"],
  ["indexLagMax", "lag"],
  ["minorityWritesServed", "notServed"],
  ["retries", undefined],
]);

testRule("a column's own name is not that of a metric", isColumnName, [
  ["consistency", true],
  ["lost", false],
  ["carts", false],
]);

testRule(
  "the default columns are those with something to show",
  fromCases((cases) =>
    listStandardColumns(cases)
      .map(({ heading }) => heading)
      .join("; "),
  ),
  [
    [[{ metrics: { writeUnits: 1 } }], "Not served; Write outage; Lost writes"],
    [
      [requests({ throttledAttempts: 1, longestWait: 1 }), { ...linearizable, ...indexLag }],
      "Not served; Requests throttled; Longest wait; Write outage; Consistency; Lost writes; Longest lag",
    ],
    [
      [{ sides: [side("half", "a")] }],
      "Not served; Write outage in zone a; Lost writes; Not served while partitioned in zone a",
    ],
  ],
);

const divided = {
  sides: [
    side("majority", "a", { writes: { sent: 10, served: 9 } }),
    side("minority", "b", { writes: { sent: 10, served: 2 } }),
  ],
};

testRule(
  "a column without a metric of its name stands for the metric of the same harm",
  (name: string) => [
    namedColumns.get(name)!.describe(
      createCase({
        ...divided,
        ...requests({ ...mixed.requests, throttledAttempts: 1, total: 500 }),
      }),
    )!.text,
    columnMetrics.get(name),
  ],
  [
    ["majorityWritesNotServed", ["10 %", "majorityWritesServed"]],
    ["minorityWritesNotServed", ["80 %", "minorityWritesServed"]],
    ["requestsFailed", ["10 % throttled, 6 % aborted, 4 % failed", "requestsServed"]],
    ["throttling", ["10 %", "throttledShare"]],
  ],
);

testRule(
  "each kind of lag has its own metric",
  (kind: LagFacts["kind"]) =>
    ["indexLagMax", "replicationLagMax", "streamLagMax"].filter((name) =>
      isLongestLag(name, [createCase({ lags: [lag(kind, 1)] })]),
    ),
  [
    ["region", ["replicationLagMax"]],
    ["stream", ["streamLagMax"]],
  ],
);

const few = {
  ...requests({
    total: 58,
    failures: [failure("throttled", 5), failure("failed", 2)],
    throttledAttempts: 5,
  }),
  smallSamples: { requestsServed: 58, staleReads: 58 },
};
const sideOf = (sent: number) => ({
  sides: [side("minority", "b", { writes: { sent, served: 0 } })],
  smallSamples: {},
});

testRule(
  "a share of fewer than 100 requests is a count",
  (column: string, sketch: Sketch) => cellOf(column)(sketch),
  [
    ["requestsFailed", few, like({ text: "5 of 58 throttled, 2 of 58 failed", detail: "" })],
    ["requestsServed", few, like({ text: "51 of 58" })],
    ["throttling", few, like({ text: "5 of 58" })],
    [
      "consistency",
      { ...few, ...stale(34 / 58) },
      like({ text: "34 of 58 reads stale", brief: "34 of 58 stale" }),
    ],
    [
      "consistency",
      { ...few, queries: [queries("index", { stale: 4 })] },
      like({ text: "4 of 50 index reads missed an item" }),
    ],
    [
      "minorityWritesNotServed",
      sideOf(99),
      like({ text: "99 of 99", detail: "while partitioned" }),
    ],
    ["minorityWritesNotServed", sideOf(100), like({ text: "100 %" })],
  ],
);

import { testRule } from "../metrics/rule-table.test-helper.ts";
import { describeCaseOutcome, describeEarlyStop, examineCase } from "./case-outcome.ts";
import {
  allowed,
  burst,
  check,
  failing,
  failure,
  fromCase,
  incident,
  lag,
  limit,
  linearizability,
  linearizable,
  losing,
  overload,
  predicted,
  queries,
  requests,
  type Sketch,
  saturated,
  side,
  span,
  stale,
  stop,
  violated,
  writes,
} from "./cases.test-helper.ts";

const label = fromCase((result) => {
  const { tone, label, cause } = describeCaseOutcome(result);
  return `${tone}: ${label}${cause ? ` (${cause})` : ""}`;
});
const outage = span(2, 5);
const unavailable = "degraded: Writes unavailable for 3 s";
const lagging = { lags: [lag("index", 12e6)] };
const contention = {
  ...failing(failure("aborted", 20)),
  checks: [check("transactions-serializable")],
};
const luckyContention = {
  ...contention,
  checks: [check("transactions-serializable", { notGuaranteed: "it uses snapshots" })],
};

testRule("the label states the most serious finding", label, [
  [{ ...losing({ missing: 2 }), checks: [violated("consistency"), stop] }, "bad: 2 writes lost"],
  [{ checks: [violated("consistency"), stop] }, "bad: Consistency violated"],
  [{ checks: [violated("other"), stop] }, "bad: Run stopped early, after a check had failed"],
  [{ checks: [violated("other", predicted), stop] }, "unknown: Run stopped early, result unknown"],
  [
    { checks: [check("assertions", { verdict: "broken" })] },
    "bad: Run stopped by a failed assertion",
  ],
  [{ outage, checks: [violated("other", allowed)] }, "bad: Other violated"],
  [{ outage, checks: [violated("other", predicted)] }, unavailable],
  [
    { ...failing(failure("failed", 20)), checks: [violated("other", predicted)] },
    "bad: Other violated",
  ],
  [{ outage, missedFaults: 2 }, "unknown: The run ended before 2 timeline entries began"],
  [{ outage, checks: [violated("staleness", predicted)] }, "degraded: Staleness violated"],
  [{ outage, ...stale(0.1), hasUnknownCapacity: true }, unavailable],
  [
    { outage, ...failing(failure("throttled", 20)), throttling: [limit()] },
    `${unavailable}, 2 % of requests throttled (at a partition's limit)`,
  ],
  [contention, "degraded: Serializable, 2 % of requests aborted"],
  [luckyContention, "degraded: 2 % of requests aborted"],
  [{ outage, checks: contention.checks }, unavailable],
]);

testRule("an overload is the label unless the run already shows its harm", label, [
  [{ outage, failsCapacity: "later" }, "degraded: The table cannot sustain this load"],
  [{ outage, failsCapacity: "now" }, unavailable],
  [
    { failsCapacity: "now", failsOnlyConsumer: true },
    "degraded: The stream consumer cannot sustain this load",
  ],
  [{ failsCapacity: "later", checks: [violated("availability")] }, "bad: Availability violated"],
  [{ outage, overloads: [overload] }, "degraded: Cannot last: orders needs 30 WCU and sustains 20"],
  [
    { overloads: [overload], ...failing(failure("throttled", 20)) },
    "degraded: 2 % of requests throttled",
  ],
  [{ hasUnknownCapacity: true }, "unknown: Whether this load can be sustained is unknown"],
]);

const discarded = { metrics: { streamRecordsDiscarded: 1 } };

testRule(
  "an available case ranks writes, lag, stale reads and stream records in that order",
  label,
  [
    [
      { ...losing({ unread: 2 }), ...lagging },
      "degraded: Available, but 2 writes missed by the final reads",
    ],
    [{ ...lagging, ...stale(0.1) }, "degraded: Available, but GSI byDate lagged by up to 12 s"],
    [{ ...stale(0.1), ...discarded }, "degraded: Available, but 10 % of reads stale"],
    [discarded, "degraded: 1 stream record discarded"],
    [
      { ...stale(0.1), sides: [side("region", "a")] },
      "degraded: Every Region stayed writable, but 10 % of reads stale",
    ],
    [{ ...stale(0.1), requests: undefined }, "degraded: 10 % of reads stale"],
    [{ bursts: [burst] }, /but the load relied on burst capacity \(about 150 WCU/],
  ],
);

const missed: Sketch = {
  result: { verdict: "broken" },
  checks: [
    check("met"),
    check("control", { kind: "figure", ...predicted }),
    check("lag", {
      kind: "figure",
      verdict: "broken",
      metric: "indexLagMax",
      limit: { subject: "lag", measured: "9 ms", range: "at most 5 ms" },
    }),
  ],
};

testRule("a healthy case claims only what was checked", label, [
  [missed, "degraded: Lag: 9 ms, but must be at most 5 ms"],
  [
    { ...missed, lags: [lag("index", 9e3, { assumedBy: ["delay"] })] },
    /9 ms with an assumed delay, but/,
  ],
  [
    { metrics: { writeLatencyBeforeFaultsP99: 2, writeLatencyDuringFaultsP99: 30 } },
    /^degraded: Available, but faults raised p99/,
  ],
  [{ ineffectiveFaults: 1 }, "unknown: 1 fault had no effect"],
  [{ metrics: { indexLagMax: 900 } }, "good: Available, index lag up to 900 ms"],
  [linearizability("holds", "r is 1"), "good: Available, no violation seen"],
  [stale(0), "good: Available, no stale reads"],
  [
    { ...stale(0), checks: [check("linearizable")], metrics: { strongReadAttemptsServed: 1 } },
    "good: Available, no stale reads",
  ],
  [linearizable, "good: Available and consistent"],
  [writes({ checked: 1 }), "good: Available, 1 of 400 writes checked and intact"],
  [writes({ checked: 0 }), "good: Available"],
]);

const intact = "no acknowledged writes lost";

testRule(
  "the detail has the aspects that the label omits",
  fromCase((result) => describeCaseOutcome(result).detail),
  [
    [requests({ total: 30 }), undefined],
    [requests({ total: 29 }), "only 29 requests"],
    [linearizability("holds", "r is 1"), "not guaranteed, because r is 1"],
    [{ outage, ...linearizable, ...requests({ total: 29 }) }, `linearizable, ${intact}`],
    [{ outage, ...writes({ checked: 0 }) }, undefined],
    [{ outage, ...writes({ checked: 1 }) }, "1 of 400 writes checked and intact"],
    [contention, intact],
    [luckyContention, `no violation seen, ${intact}`],
    [{ outage, checks: contention.checks }, `serializable, ${intact}`],
    [
      { outage, ...failing(failure("failed", 20)), ...lagging, ...stale(0.1) },
      `GSI byDate lagged by up to 12 s, 10 % of reads stale, ${intact}`,
    ],
    [{ outage, ...discarded }, "1 stream record discarded"],
    [losing({ missing: 4, overwritten: 3, unread: 2 }), "2 writes missed by the final reads"],
    [losing({ missing: 4, unread: 2 }), "2 writes missed by the final reads"],
    [losing({ missing: 3, conflicts: 2 }), undefined],
    [
      { ...losing({ missing: 3 }), ...stale(0.1), checks: [violated("consistency")] },
      "consistency violated",
    ],
    [{ missedFaults: 1 }, undefined],
    [{ missedFaults: 1, ...losing({ missing: 3 }) }, "the run ended before 1 timeline entry began"],
    [{ ...stale(0.1), checks: [stop] }, undefined],
    [
      {
        outage,
        incidents: [
          incident("outage", {
            outage,
            cause: {
              test: { relation: "none", faults: [], without: [{ size: 2e6, isElsewhere: false }] },
            },
          }),
        ],
      },
      `${intact}; even without faults: an outage of 2 s`,
    ],
  ],
);

const lostUpdate = violated("consistency", {
  anomaly: { name: "lost-update", commonName: "lost update" },
});

testRule(
  "each problem is listed once, and the bad ones come first",
  fromCase((result) => examineCase(result).problems.map(({ text }) => text)),
  [
    [
      {
        outage,
        ...stale(0.1),
        checks: [violated("other"), violated("other"), violated("consistency")],
      },
      [
        "consistency violated",
        "other violated",
        "writes unavailable for 3 s",
        "10 % of reads stale",
      ],
    ],
    [{ checks: [lostUpdate] }, ["lost update"]],
    [
      { checks: [lostUpdate, violated("consistency")], ...losing({ "lost-updates": 2 }) },
      ["2 updates lost", "consistency violated"],
    ],
    [{ outage, ...lagging, checks: [stop] }, []],
  ],
);

testRule("a stopped case keeps a loss that is already known", fromCase(describeEarlyStop), [
  [{ checks: [check("assertions")] }, undefined],
  [{ checks: [stop] }, "run stopped early, result unknown"],
  [
    { checks: [stop], ...losing({ missing: 2 }) },
    "2 writes lost; run stopped early, result unknown",
  ],
]);

testRule(
  "each problem has the aspect by which an answer covers it",
  fromCase((result) => examineCase(result).problems.map(({ aspect }) => aspect)),
  [
    [
      { outage, metrics: { writeLatencyBeforeFaultsP99: 1, writeLatencyDuringFaultsP99: 3_000 } },
      ["outage", "availability"],
    ],
    [requests({ longestWait: 5e6, notSent: 1 }), ["availability", "availability"]],
    [
      { bursts: [burst, { ...burst, key: "k" }], ...lagging, ...saturated },
      ["lag", "other", "availability"],
    ],
    [
      { queries: [queries("index", { stale: 1 })], metrics: { siblingReads: 1 } },
      ["staleness", "staleness"],
    ],
    [linearizability("broken"), ["staleness"]],
    [
      {
        ...writes({ appliedTwice: 1 }),
        metrics: { documentsCountedTwice: 1, ...discarded.metrics },
      },
      ["loss", "consistency", "stream"],
    ],
  ],
);

import { staleCauses } from "../facts/staleness.ts";
import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { CaseResult, StalenessCurve } from "../results/run-result.ts";
import {
  allowed,
  check,
  createCase,
  fromCase,
  lag,
  linearizability,
  linearizable,
  losing,
  queries,
  type Sketch,
  stale,
  violated,
  withBug,
  writes,
} from "./cases.test-helper.ts";
import { describeConsistency, describeLag } from "./consistency.ts";
import { formatProblem } from "./findings.ts";
import { listViolations } from "./violations.ts";

const describe = (result: CaseResult) =>
  describeConsistency(result, result.facts!, listViolations(result));
const entry = fromCase((result) => describe(result).entry);
const strong = { checks: [check("linearizable")], metrics: { strongReadAttemptsServed: 1 } };
const weak = { notGuaranteed: { freshness: "r is 1" } };
const lucky = linearizability("holds", "r is 1");
const because = "not guaranteed, because r is 1";

testRule(
  "the guarantee is the strongest that the run confirmed",
  fromCase((result) => describe(result).guarantee),
  [
    [{}, undefined],
    [{ ...linearizable, checks: [check("transactions-serializable")] }, "serializable"],
    [{ ...linearizable, ...stale(0) }, "linearizable"],
    [strong, "linearizable"],
    [{ ...strong, ...stale(0) }, "strong-reads"],
    [{ checks: strong.checks }, "linearizable"],
    [{ checks: strong.checks, ...stale(0) }, "fresh-reads"],
    [lucky, "linearizable"],
    [{ ...lucky, ...stale(0) }, "fresh-reads"],
    [
      { ...lucky, queries: [queries("table"), queries("index", { lacksEvidence: true })] },
      "fresh-reads",
    ],
    [
      { ...lucky, queries: [queries("index"), queries("table", { lacksEvidence: true })] },
      "linearizable",
    ],
    [{ checks: [check("no-stale-reads")] }, "fresh-reads"],
    [{ queries: [queries("table", { lacksEvidence: true })] }, undefined],
    [{ ...linearizable, ...stale(0.1) }, undefined],
  ],
);

const noEvidence = {
  linearizability: { verdict: "unknown", reason: "", lacksEvidence: true },
} as const;

testRule("a pass says whether it is guaranteed and whether it had evidence", entry, [
  [
    { ...strong, ...stale(0) },
    { tone: "good", text: "Strong reads linearizable, no stale eventual reads" },
  ],
  [
    { ...strong, ...stale(0), ...weak },
    {
      tone: "good",
      text: "No stale reads seen",
      detail: `${because}; strong reads linearizable`,
      notGuaranteed: "r is 1",
    },
  ],
  [lucky, like({ text: "No violation seen", detail: because })],
  [{ checks: [check("linearizable", { notGuaranteed: "r is 1" })] }, like({ detail: because })],
  [noEvidence, { tone: "unknown", text: "No reads" }],
  [{ ...noEvidence, queries: [] }, like({ text: "No reads of written items" })],
  [
    { ...noEvidence, metrics: { eventualReadAttemptsServed: 1 } },
    like({ text: "No reads of written items" }),
  ],
]);

testRule(
  "a pass lists the requests that it does not cover",
  (sketch: Sketch) => {
    const { isComplete, entry } = describe(createCase({ ...linearizable, ...sketch }));
    return isComplete ? "complete" : entry!.detail;
  },
  [
    [{ metrics: { indexLagMax: 1 } }, "index lag up to 1 ms"],
    [{ metrics: { indexLagMax: 1 }, lags: [] }, "except for GSIs"],
    [{ metrics: { eventualReadAttemptsServed: 1 } }, "eventual reads not checked"],
    [{ metrics: { eventualReadAttemptsServed: 1 }, ...stale(0) }, "complete"],
    [{ metrics: { eventualReadAttemptsServed: 1 }, checks: [check("no-stale-reads")] }, "complete"],
    [{ queries: [queries("table")] }, "complete"],
    [
      { queries: [queries("table"), queries("index", { unchecked: 1 })] },
      "missing items not checked",
    ],
    [{ metrics: { rowsDeletedByJobs: 1 } }, "isolation not checked"],
    [
      { metrics: { transactionsPerSecond: 1 }, checks: [check("transactions-serializable")] },
      "complete",
    ],
  ],
);

const repeated = writes({ appliedTwice: 1 });
const retried = "clients retried after a response was lost";

testRule("a problem says what still held, and why the system allows it", entry, [
  [
    { ...strong, ...stale(0.1), ...weak },
    {
      tone: "degraded",
      text: "10 % of reads stale",
      detail: "strong reads linearizable",
      notGuaranteed: "r is 1",
    },
  ],
  [
    { ...strong, staleness: { share: 0.1, reads: "all", includesStrong: true } },
    like({ detail: undefined }),
  ],
  [
    { ...strong, ...repeated },
    { tone: "bad", text: "At least 1 increment applied twice" },
  ],
  [{ ...repeated, metrics: { retries: 1 } }, like({ detail: retried, notGuaranteed: retried })],
  [{ ...repeated, metrics: { retries: 1 }, ...withBug }, like({ detail: undefined })],
  [
    { checks: [violated("consistency", allowed)], ...stale(0.1), ...weak },
    {
      tone: "bad",
      text: "Consistency violated",
      detail: "10 % of reads stale",
      notGuaranteed: "w is 1",
    },
  ],
  [
    linearizability("broken", "r is 1"),
    { tone: "degraded", text: "Not linearizable", detail: because, notGuaranteed: "r is 1" },
  ],
  [
    { ...linearizability("broken"), ...stale(0), ...weak },
    { tone: "degraded", text: "No stale reads seen, but not linearizable" },
  ],
  [
    { ...linearizability("broken"), ...stale(0), ...weak, metrics: { siblingReads: 1 } },
    like({
      text: "No stale reads seen, but 1 read returned conflicting versions",
      detail: `freshness is ${because}`,
    }),
  ],
  [
    { ...stale(0.1), checks: [violated("staleness", { name: "no-stale-reads" })] },
    { tone: "bad", text: "10 % of reads stale" },
  ],
]);

const counter = { checks: [violated("consistency", { name: "increments-count-once" })] };

testRule(
  "an anomaly that the facts count is not repeated",
  fromCase((result) => describe(result).anomalies.map(formatProblem)),
  [
    [counter, ["consistency violated"]],
    [{ ...counter, ...losing({ unread: 1 }) }, ["consistency violated"]],
    [{ ...counter, ...losing({ unread: 2, missing: 1 }) }, []],
    [{ ...counter, ...repeated }, ["at least 1 increment applied twice"]],
    [
      { metrics: { documentsCountedTwice: 2, streamRecordsOutOfOrder: 3 } },
      ["2 documents counted twice", "3 stream records out of order"],
    ],
  ],
);

const weakReads = fromCase((result) => describe(result).weakReads.map(formatProblem));
const regional = { staleness: { share: 0.1, reads: "all", cause: staleCauses.region } } as const;
const outdated = { stale: 1, outdated: 1 };
const staleIndex = { queries: [queries("index", outdated)], metrics: { indexLagMax: 5 } };
const assumed = {
  lags: [lag("region", 9e3, { assumedBy: ["delay"] }), lag("index", 9e3, { assumedBy: ["delay"] })],
};

testRule("stale reads name their cause only if it is known", weakReads, [
  [regional, [`10 % of reads stale (${staleCauses.region})`]],
  [
    { ...regional, ...assumed },
    [`10 % of reads stale (${staleCauses.region}, after an assumed delay)`],
  ],
  [{ ...regional, ...withBug }, ["10 % of reads stale"]],
  [
    { ...staleIndex, ...assumed },
    [`2 % of index reads stale (${staleCauses.index}, after an assumed delay)`],
  ],
  [
    { queries: staleIndex.queries, checks: [violated("staleness", { name: "no-stale-reads" })] },
    ["2 % of index reads stale"],
  ],
  [
    {
      ...staleIndex,
      queries: [queries("index", { ...outdated, isLocal: true }), queries("table", outdated)],
    },
    ["2 % of index reads stale", "2 % of queries and scans stale"],
  ],
  [{ checks: [violated("staleness", { name: "no-stale-reads" })] }, ["staleness violated"]],
  [
    { ...stale(0.1), checks: [violated("staleness")] },
    ["10 % of reads stale", "staleness violated"],
  ],
  [linearizability("broken"), ["not linearizable"]],
  [{ ...linearizability("broken"), ...losing({ missing: 1 }) }, []],
]);

const curves = (current: number, ...types: StalenessCurve["reads"][]) => ({
  result: {
    staleness: types.map((reads) => ({
      reads,
      items: 5,
      visibility: [],
      behind: [current, 5 - current],
    })),
  },
});

testRule("the curves of earlier releases show stale reads that nothing else counts", weakReads, [
  [curves(5, "eventual"), []],
  [curves(4, "eventual"), ["stale eventual reads"]],
  [{ ...curves(4, "eventual"), metrics: { staleReads: 0 } }, []],
  [{ ...curves(4, "index"), queries: [queries("index")] }, []],
  [{ ...curves(4, "eventual"), checks: [violated("staleness")] }, ["staleness violated"]],
  [
    { ...curves(4, "eventual", "index", "region"), ...stale(0.1) },
    [
      "10 % of reads stale",
      `stale index reads (${staleCauses.index})`,
      `stale reads across Regions (${staleCauses.region})`,
    ],
  ],
]);

testRule("an index lag says whether it is assumed", fromCase(describeLag), [
  [{}, undefined],
  [{ ...staleIndex, ...assumed }, "assumed index lag up to 5 ms"],
]);

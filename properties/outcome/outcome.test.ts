import test from "ava";
import { migrateCase } from "../../cli/migrations/results/case-result.ts";
import { isControlRun } from "../facts/violated-checks.ts";
import type { CaseResult, PropertyResult, RunResult } from "../results/run-result.ts";
import { describeCheckStatus, describeVerdict } from "./expectations.ts";
import {
  allowsCheckMark,
  describeCaseOutcome,
  describeOutcome,
  formatHeadline,
} from "./outcome.ts";

const check = (name: string, rest: Partial<PropertyResult> = {}): PropertyResult => ({
  name,
  kind: "history",
  statement: "",
  source: "",
  verdict: "holds",
  expected: "holds",
  because: undefined,
  checked: 1_000,
  reason: "",
  at: undefined,
  operations: [],
  order: [],
  ...rest,
});

const predicted = { verdict: "broken", expected: "broken" } as const;
const passed = [check("acknowledged-writes-survive"), check("linearizable")];
const evidence = {
  faults: 0,
  requestsServed: 1_000,
  writesAttempted: 1_000,
  writesAcknowledged: 1_000,
  writesReadBack: 1_000,
  skipped: [],
};

/** Creates a healthy case of 1,000 writes, with the given metrics on top. Its facts are estimated. */
function createCase(
  metrics: Record<string, number> = {},
  rest: Partial<CaseResult> = {},
): CaseResult {
  const healthy = { requests: 1_000, requestsServed: 1, acknowledged: 1_000, lost: 0 };
  const values = Object.entries({ ...healthy, writeLatencyP50: 2, longestOutage: 3, ...metrics });
  const stored = {
    name: "store",
    system: "store",
    verdict: "holds",
    sentence: "",
    fingerprint: "",
    events: 0,
    virtualTime: 10e6,
    properties: passed,
    evidence,
    measures: Object.fromEntries(values.map(([name, value]) => [name, { value, unit: "" }])),
    faults: [],
    settings: [],
    ...rest,
  };
  return migrateCase(stored as CaseResult, "", "store");
}

const createRun = (cases: readonly CaseResult[], rest: Partial<RunResult> = {}): RunResult =>
  ({ verdict: "holds", cases, ...rest }) as RunResult;

const format = ({ tone, label }: { tone: string; label: string }): string =>
  `${tone}: ${label.replaceAll("\u00a0", " ")}`;

const withCheck = (name: string, reason = "", metrics = {}): CaseResult =>
  createCase(metrics, { properties: [check(name, { ...predicted, reason })] });

const throttled = { requestsServed: 0.52, refusedTableWriteProvisionedThroughputExceeded: 480 };
const outage = { longestOutage: 1_490, writeWaitServedOrNotMax: 1_560 };
const healthyFacts = createCase().facts;
const stop = check("runs to its end", { kind: "sometimes", verdict: "unknown" });

const examples: readonly (readonly [situation: string, result: CaseResult, label: string])[] = [
  ["a healthy run", createCase(), "good: Available and consistent"],
  ["a failover", createCase(outage), "degraded: Writes unavailable for 1.49 s"],
  [
    "a network partition",
    createCase(
      {},
      {
        facts: {
          ...healthyFacts,
          outage: { from: 0, until: 1_490_000 },
          minorityOutage: { from: 0, until: 10_100_000 },
        },
      },
    ),
    "degraded: Writes unavailable for 1.49 s on the majority side and 10.1 s on the minority side",
  ],
  [
    "transactions that time out on locks, without a fault",
    createCase({
      longestOutage: 5_000,
      transactionAttemptsFailed: 90,
      transactionDurationMax: 9_000,
      unansweredTimeOut: 90,
      requestsServed: 0.91,
    }),
    "degraded: 9 % of requests failed",
  ],
  [
    "an outage in which writes fail at once",
    createCase({
      longestOutage: 9_000,
      writeRefused: 400,
      refusedNoLeader: 400,
      requestsServed: 0.6,
    }),
    "degraded: Writes unavailable for 9 s, 40 % of requests failed",
  ],
  [
    "throttling without any acknowledgment for a long time",
    createCase({ ...throttled, refusedByIndex: 480, writeRefused: 480, longestOutage: 112_000 }),
    "degraded: 48 % of requests throttled",
  ],
  [
    "throttling that retries overcome",
    createCase({ throttled: 70, longestOutage: 302, writeWaitServedOrNotMax: 11_400 }),
    "degraded: 70 attempts throttled and retried",
  ],
  [
    "failed conditions",
    createCase({ longestOutage: 2_040, writeRefused: 200, conditionsFailed: 200 }),
    "good: Available and consistent",
  ],
  [
    "idle time after a failed write",
    createCase({
      longestOutage: 7_000,
      writeUnknown: 5,
      unansweredTimeOut: 5,
      requestsServed: 0.995,
    }),
    "degraded: 0.5 % of requests failed",
  ],
  [
    "a stall of some clients",
    createCase({ strongReadWaitServedOrNotMax: 12_500 }),
    "degraded: Requests waited up to 12.5 s",
  ],
  [
    "writes that are always slow",
    createCase({ longestOutage: 400, writeLatencyP50: 390, writeLatencyMax: 400 }),
    "good: Available and consistent",
  ],
  [
    "deadlocks",
    createCase(
      { refusedDeadlock: 80, writeRefused: 80, requestsServed: 0.92, longestOutage: 900 },
      { properties: [check("transactions-serializable")] },
    ),
    "degraded: Serializable, 8 % of requests aborted",
  ],
  [
    "an unfamiliar error",
    createCase({ refusedDiskOnFire: 10, requestsServed: 0.99 }),
    "degraded: 1 % of requests failed",
  ],
  [
    "a predicted rollback of more writes than were read back",
    withCheck("acknowledged-writes-survive", "lost 81 of 253", {
      lost: 81,
      acknowledgedThrownAway: 892,
    }),
    "bad: 892 writes lost",
  ],
  ["a loss that no check covers", createCase({ ...outage, lost: 1 }), "bad: 1 write lost"],
  ["lost deletes", createCase({ lost: 12, lostDeletes: 12 }), "bad: 12 deletes undone"],
  [
    "last writer wins",
    createCase({ lost: 3, overwrittenUpdates: 21 }),
    "bad: 21 updates overwritten",
  ],
  [
    "lost updates",
    withCheck("no-lost-updates", "lost 35 of", { lostIncrements: 35 }),
    "bad: At least 35 updates lost",
  ],
  [
    "counters that are also overwritten",
    createCase({ lostIncrements: 22 }),
    "good: Available and consistent",
  ],
  ["rows that a job deletes", createCase({ lost: 1, rowsDeletedByJobs: 9 }), "good: Available"],
  [
    "write skew",
    createCase(
      {},
      {
        properties: [
          check("transactions-serializable", {
            ...predicted,
            anomaly: { name: "G2-item", commonName: "write skew" },
          }),
        ],
      },
    ),
    "bad: Write skew",
  ],
  [
    "an unnamed cycle",
    withCheck("transactions-serializable", "G2-item: r1"),
    "bad: Not serializable",
  ],
  [
    "stale eventual reads",
    createCase({ staleShare: 0.02, eventualReadOk: 50 }),
    "degraded: Available, but 2 % of eventual reads stale",
  ],
  [
    "eventual reads of unknown age",
    createCase({ eventualReadOk: 50 }),
    "good: Available, no acknowledged writes lost",
  ],
  [
    "unchecked transactions",
    createCase({ transactionsPerSecond: 5 }),
    "good: Available, no acknowledged writes lost",
  ],
  [
    "a user's check that fails as predicted",
    withCheck("stock-is-positive"),
    'bad: Check "stock-is-positive" failed',
  ],
  [
    "a user's invariant that fails during an outage",
    createCase(outage, {
      verdict: "broken",
      properties: [check("one-primary", { kind: "invariant", verdict: "broken" })],
    }),
    'bad: Check "one-primary" failed',
  ],
  [
    "a prediction that fails in a control run",
    createCase(
      {},
      { properties: [...passed, check("p99 below 5", { kind: "figure", ...predicted })] },
    ),
    "good: Available and consistent",
  ],
  [
    "a prediction that fails unexpectedly",
    createCase({}, { verdict: "broken" }),
    "degraded: A check failed",
  ],
  ["an undecided check", createCase({}, { verdict: "unknown" }), "unknown: Result unknown"],
  [
    "a stopped run",
    createCase(outage, { verdict: "unknown", properties: [stop, ...passed] }),
    "unknown: Run stopped early, result unknown",
  ],
  ["a run without requests", createCase({ requests: 0 }), "unknown: Availability not measured"],
];

for (const [situation, result, label] of examples) {
  test(`the label of ${situation}`, (t) => t.is(format(describeCaseOutcome(result)), label));
}

test("a stopped run has no entries", (t) => {
  const result = createCase({}, { verdict: "unknown", properties: [stop, ...passed] });
  t.deepEqual(Object.keys(describeCaseOutcome(result)), ["label", "tone"]);
});

test('"None lost" requires writes that were read back', (t) => {
  const describeLoss = (rest: Partial<CaseResult>) =>
    describeCaseOutcome(createCase({}, rest)).loss;
  t.is(describeLoss({ evidence: { ...evidence, writesReadBack: 0 } }), undefined);
  t.is(
    describeLoss({ evidence: { ...evidence, writesReadBack: 7 } })?.detail,
    "7 of 1,000 writes, all intact",
  );
  const undecided = check("acknowledged-writes-survive", { verdict: "unknown" });
  t.is(describeLoss({ properties: [undecided] }), undefined);
});

test("a result of version 0.1.0, which has no evidence, relies on its checks", (t) => {
  const { evidence: _, facts: __, ...stored } = createCase();
  const describe = (each: object) => describeCaseOutcome(migrateCase(each as CaseResult, "", ""));
  t.is(describe(stored).loss?.text, "None lost");
  t.deepEqual(Object.keys(describe({ ...stored, properties: [] })), [
    "label",
    "tone",
    "availability",
  ]);
});

test("a finding that the answer omits is a sentence that starts with its case", (t) => {
  const [safe, lossy] = [createCase(), createCase({ lost: 2 }, { name: "store, async" })];
  const subject = { clauses: ["sync was slower"], covers: [] };
  const headline = (cases: RunResult["cases"], main: number): string =>
    formatHeadline(describeOutcome(createRun(cases, { subject, lead: { cases: [main] } })));
  t.is(headline([safe, lossy], 1), 'Sync was slower. In the case "async": 2 writes lost');
  t.is(headline([safe, lossy], 0), 'Sync was slower. In the case "async": 2 writes lost');
  t.is(describeOutcome(createRun([safe, lossy], { subject, lead: { cases: [0] } })).tone, "bad");
  t.is(headline([lossy], 0), "Sync was slower; 2 writes lost");
});

test("the headline names the main case, and an unexpected result takes precedence", (t) => {
  const [safe, lossy] = [createCase(), createCase({ lost: 2 }, { name: "store, async" })];
  const headline = (run: RunResult): string => formatHeadline(describeOutcome(run));
  t.is(headline(createRun([lossy])), "2 writes lost");
  t.is(headline(createRun([safe, lossy], { lead: { cases: [1] } })), "2 writes lost (case: async)");
  const failed = createRun([safe, { ...lossy, verdict: "broken" }], { verdict: "broken" });
  t.is(headline(failed), "2 writes lost (case: async)");
  t.is(headline(createRun([safe], { verdict: "broken" })), "Not deterministic");
});

test("the headline covers the other aspects, but offers no reassurance after a loss", (t) => {
  const headline = (metrics: Record<string, number>): string =>
    formatHeadline(describeOutcome(createRun([createCase(metrics)]))).replaceAll("\u00a0", " ");
  t.is(headline({}), "Available and consistent");
  t.regex(headline({ ...throttled, writesReadBack: 4 }), /, 4 of 1,000 writes checked and intact$/);
  t.is(
    headline(throttled),
    "48 % of requests throttled; linearizable, no acknowledged writes lost",
  );
  t.is(headline({ ...throttled, lost: 2 }), "2 writes lost; 48 % of requests throttled");
  t.regex(
    headline({ ...throttled, staleShare: 0.1 }),
    /throttled; 10 % of .* stale, no acknowledged writes lost$/,
  );
});

test("the outcome of a user's table follows its capacity answer", (t) => {
  const answer = (isYes: boolean, metrics = {}): string => {
    const capacity = { isYes, sentence: "", throttledShare: 0, missesTargets: false };
    return format(describeOutcome(createRun([createCase(metrics)], { capacity })));
  };
  t.is(answer(true), "good: Served all 1,000 requests");
  t.is(answer(false), "degraded: Served all 1,000 requests");
  t.is(answer(false, throttled), "degraded: 48 % of requests throttled");
  t.is(answer(true, { overwrittenUpdates: 18 }), "bad: 18 updates overwritten");
});

test("only a guarantee that held, in a case without loss or throttling, gets a check mark", (t) => {
  t.is(describeCheckStatus(check("a"), allowsCheckMark(createCase(outage))).symbol, "holds");
  for (const metrics of [throttled, { throttled: 1 }, { lost: 1 }]) {
    t.is(describeCheckStatus(check("a"), allowsCheckMark(createCase(metrics))).symbol, undefined);
  }
  t.is(describeCheckStatus(check("a", { kind: "figure" }), true).symbol, undefined);
  t.is(describeCheckStatus(check("a", predicted), true).symbol, "broken");
});

test("a failure that is the subject of the scenario is not a control run", (t) => {
  const [safe, failing] = [createCase(), withCheck("linearizable")];
  t.true(isControlRun(createRun([safe, failing]), failing));
  t.false(isControlRun(createRun([failing, safe]), failing));
  t.is(describeVerdict(createRun([failing])), "As the scenario predicts");
  t.is(describeVerdict(createRun([safe])), "No check failed");
});

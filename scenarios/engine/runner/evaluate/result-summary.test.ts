import test from "ava";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import { headline } from "../../../../properties/systems/dynamodb/checks.ts";
import { summarizeCase } from "./result-summary.ts";

const writes = { acknowledged: 1_234, checked: 1_234, losses: [] };

function summarize(facts: Partial<CaseFacts>, metrics: Record<string, number> = {}): string {
  const measures = Object.entries(metrics).map(([name, value]) => [name, { value, unit: "" }]);
  const passed = { verdict: "holds", properties: [] } as const;
  return summarizeCase(passed, Object.fromEntries(measures), headline, { writes, ...facts });
}

test("the summary of a passing run reports its writes, outage and failovers", (t) => {
  const leadership = { title: "leader", first: ["a"], takeovers: [], failovers: 1 };
  t.is(
    summarize({ outage: { from: 0, until: 1_500_000 }, leadership }),
    "1,234 writes acknowledged, none lost; writes unavailable for 1.50 s; 1 failover.",
  );
  t.is(
    summarize({ leadership: { ...leadership, failovers: 0 } }),
    "1,234 writes acknowledged, none lost; no write outage.",
  );
});

test('the summary says "none lost" only if every write was checked', (t) => {
  t.regex(summarize({ writes: { ...writes, checked: 400 } }), /, 400 of 1,234 writes checked and/);
  t.regex(summarize({ writes: { ...writes, checked: 0 } }), /, durability not checked;/);
});

test("the summary reports how many transactions were canceled and their latency", (t) => {
  const metrics = {
    transactWrites: 290,
    transactWritesCancelledShare: 0.0593,
    transactWriteToPutLatencyRatio: 3.62,
    transactGets: 2,
  };
  t.is(
    summarize({}, metrics),
    "1,234 writes acknowledged, none lost; no write outage; 290 write transaction attempts, 3.6 times the " +
      "latency of single writes, 5.93 % canceled by a conflict; 2 read transaction attempts, none canceled by a conflict.",
  );
});

test("the summary starts with unserved requests and the reasons for them", (t) => {
  const reason = "TableWriteKeyRangeThroughputExceeded";
  const failures = [
    { cause: "throttled", reason, access: "write", count: 860 },
    { cause: "failed", reason: "no-leader", access: "write", count: 6 },
    { cause: "failed", reason: "time-out", access: "read", count: 2 },
  ] as const;
  const requests = {
    total: 9_000,
    served: 8_132,
    failures,
    throttledAttempts: 860,
    longestWait: 0,
  };
  t.is(
    summarize({ requests }).split("; ")[0],
    `8,132 of 9,000 requests served, 860 throttled (${reason}), 8 failed (6 no-leader, 2 timeout)`,
  );
});

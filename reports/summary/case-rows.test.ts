import test from "ava";
import { createResult } from "../../cli/commands/run/sample-result.test-helper.ts";
import { collapseSpaces } from "../../cli/commands/run/stored-run.test-helper.ts";
import type { CaseFacts } from "../../properties/results/case-facts.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { count, createSampleCheck } from "../test/sample/case.ts";
import { listCaseLines, listCaseRows } from "./case-rows.ts";

const ms = (value: number) => ({ value, unit: "ms" });

const requests = { total: 952, served: 952, failures: [], throttledAttempts: 0, longestWait: 3e7 };
const noWrites = { acknowledged: 0, checked: 0, losses: [] };

/** Returns each row and labeled line as "name: value". */
function listRows(given: Partial<CaseFacts>, rest: Partial<CaseResult> = {}, showsPrice = true) {
  const facts = { requests, writes: noWrites, ...given };
  const result = createResult({ facts, ...rest });
  const rows = [...listCaseRows(result, facts, showsPrice), ...listCaseLines(result.cases[0]!)];
  return rows.map((row) => collapseSpaces(row.join(": ")));
}

test("the rows show served requests, throttled requests by limit, losses, latency and cost", (t) => {
  const throttle = (access: "read" | "write", reason: string, count: number) =>
    ({ cause: "throttled", access, reason, count }) as const;
  const failures = [
    throttle("read", "TableReadProvisionedThroughputExceeded", 2_599),
    throttle("write", "TableWriteProvisionedThroughputExceeded", 945),
  ];
  const measures = {
    writeLatencyP50: ms(2.38),
    writeLatencyP99: ms(1_650),
    writeLatencyMax: ms(4_530),
    onDemandCostPerMillion: { value: 0.25, unit: "$" },
  };
  const facts = {
    requests: { ...requests, total: 5_950, served: 2_406, failures, throttledAttempts: 9_000 },
    writes: { acknowledged: 800, checked: 800, losses: [{ kind: "overwritten", count: 1 }] },
  } as const;
  t.deepEqual(listRows(facts, { measures }), [
    "requests: 2,406 of 5,950 served, 3,544 throttled (2,599 TableReadProvisionedThroughputExceeded, 945 TableWriteProvisionedThroughputExceeded); longest wait 30 s",
    "data loss: 1 update overwritten",
    "consistency: not checked",
    "write latency: p50 2.38 ms, p99 1.65 s, max 4.53 s",
    "cost: $0.25 per million requests in on-demand mode",
  ]);
  t.notRegex(listRows(facts, { measures }, false).join(), /\$/);
});

test("throttled attempts are shown even if every retry succeeded", (t) => {
  t.is(
    listRows({ requests: { ...requests, throttledAttempts: 12 } })[0],
    "requests: 952 of 952 served; longest wait 30 s; 12 attempts throttled and retried",
  );
});

test("a run without requests says so", (t) => {
  const facts = { writes: noWrites };
  t.deepEqual(listCaseRows(createResult({ facts }), facts, true)[0], ["requests", "none"]);
});

test("the rows show the latency of queries and the stream records that were not processed", (t) => {
  const measures = {
    queryLatencyP50: ms(2),
    queryLatencyP99: ms(3),
    queryLatencyMax: ms(4),
    streamRecordsApplied: count(62),
    streamBacklogAtEnd: count(880),
    streamBacklogAgeAtEnd: ms(16_400),
    streamRecordsDiscarded: count(10),
  };
  const rows = listRows({}, { measures });
  t.is(rows.at(-1), "query page latency: p50 2 ms, p99 3 ms, max 4 ms");
  t.deepEqual(rows.slice(1, 4), [
    "stream: 62 of 952 records processed",
    ": 880 still waiting when the run ended, the oldest for 16.4 s",
    ": 10 discarded at the retry limit or the maximum age",
  ]);
});

test("a failover shows its outage, its phases and the latency around it", (t) => {
  const causes = [
    { reason: "detection", from: 10e6, until: 11_090_000 },
    { reason: "election", from: 11_090_000, until: 11_094_000 },
    {
      reason: "takeover",
      activity: "waiting for the old lease",
      from: 11_094_000,
      until: 11_510_000,
    },
  ] as const;
  const rows = listRows(
    {
      outage: { from: 10e6, until: 11_510_000, causes },
      leadership: { title: "leader", first: ["a"], takeovers: [], failovers: 1 },
    },
    {
      measures: {
        writeLatencyP50: ms(2),
        writeLatencyBeforeFaultsP99: ms(3),
        writeLatencyDuringFaultsP99: ms(1_420),
      },
    },
  );
  t.deepEqual(rows.slice(1, 3), ["outage: writes unavailable for 1.51 s", "failovers: 1"]);
  t.deepEqual(rows.slice(-2), [
    "write latency: p99 3 ms before faults, 1.42 s during",
    "cause: 1.09 s of failure detection and 416 ms of waiting for the old lease",
  ]);
});

test("the rows claim that no write was lost only if all were checked", (t) => {
  const describeLoss = (checked: number) =>
    listRows({ writes: { acknowledged: 850, checked, losses: [] } })[1]!;
  t.is(describeLoss(850), "data loss: none lost (of 850 writes)");
  t.regex(describeLoss(386), /partly checked \(386 of 850 writes/);
  t.is(describeLoss(0), "data loss: not checked");
});

test("a run that stopped early shows no requests, because its pending ones look like timeouts", (t) => {
  const properties = [createSampleCheck("runs to its end", "history", "", { verdict: "unknown" })];
  t.deepEqual(listRows({}, { properties }), ["consistency: not checked"]);
});

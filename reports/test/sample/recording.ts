/**
 * Synthetic recordings for report tests. They cover what a report must draw without running a
 * simulation.
 */

import type {
  CaseRecording,
  RunRecording,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { longestOutage } from "../../../sim/client/outage.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import { count, createLinearizableCheck, createSampleCheck, emptyCase, micros } from "./case.ts";
import { createStaleCase, createSteadyCase } from "./drift.ts";
import { createOutageHistory, loadEnds, outage } from "./outage-history.ts";
import { createOutageStatuses } from "./outage-statuses.ts";

const end = 70_000_000;

const createRecording = (
  rest: Partial<RunResult>,
  cases: readonly CaseRecording[],
): RunRecording => ({
  cases,
  result: {
    tool: "quorate",
    version: "1.2.3",
    scenario: "sample",
    question: "Does the report show what it should?",
    source: "USENIX ATC '22, §6.1 (write quorum across zones), §6.2 (wait for the old lease)",
    seed: 7,
    configHash: "c41f09d2",
    fingerprint: "8f3a6be1c02d7745",
    verdict: "holds",
    sentence: "",
    events: cases.reduce((sum, { result }) => sum + result.events, 0),
    virtualTime: end,
    replay: "npx quorate run sample --seed 7",
    ...rest,
    cases: cases.map(({ result }) => result),
  },
});

/** A 20 s outage of the leader's zone stops writes for 2.6 s. `perSecond` is the attempt rate. */
export function sampleOutage(perSecond: number): RunRecording {
  const operations = createOutageHistory(7, perSecond);
  const acknowledged = operations.filter((o) => o.kind === "put" && o.outcome === "ok").length;
  const sentence =
    "Writes stopped for 2.6 s after the leader's zone failed. No acknowledged write was lost.";
  const recording: CaseRecording = {
    operations,
    postures: createOutageStatuses(end),
    windows: [],
    loadEnds,
    result: {
      ...emptyCase,
      sentence,
      events: 1_284_551,
      properties: outageProperties(operations.length),
      facts: {
        outage: longestOutage({ operations }, 0 as SimTime, loadEnds as SimTime),
        writes: { acknowledged, checked: acknowledged, losses: [] },
      },
      measures: {
        longestOutage: micros(2_602_318),
        acknowledged: count(acknowledged),
        lost: count(0),
        elections: count(1),
        leaderless: micros(outage.replacedAt - outage.failedAt),
        writeLatencyP50: micros(2_640),
        writeLatencyP99: micros(9_100),
        staleReads: { value: 0.0021, unit: "share" },
        stalenessP99: micros(18_400),
        messagesPerWrite: { value: 11.62, unit: "messages" },
        load: { value: perSecond, unit: "1/s" },
      },
      faults: [
        {
          name: "zone-outage",
          about: "a",
          summary: "zone a was down",
          label: "zone outage",
          family: "kill",
          from: outage.failedAt,
          until: outage.zoneBackAt,
        },
      ],
    },
  };
  return createRecording(
    {
      scenario: "leader-zone-outage",
      question: "When the leader's zone fails, how long are writes unavailable, and are any lost?",
      sentence,
      replay: "npx quorate run leader-zone-outage --seed 7",
    },
    [recording],
  );
}

const outageProperties = (operations: number) => [
  createLinearizableCheck({
    checked: operations,
    reason: "a valid linearization was found for each of 100 keys",
  }),
  createSampleCheck("acknowledged-writes-survive", "history", "No acknowledged write is lost.", {
    checked: 40,
    reason: "each of 40 keys holds its last acknowledged write, or a later one",
  }),
  createSampleCheck(
    "writes-resume",
    "history",
    "Within 4 s of the outage, a write is acknowledged.",
    {
      reason: "the first write was acknowledged 2.602 s after 10.000 s",
    },
  ),
  createSampleCheck("one-leader-per-ballot", "invariant", "No ballot has two leaders.", {
    checked: 412_003,
  }),
  createSampleCheck("lease-exclusion", "invariant", "No two replicas hold the lease at once.", {
    checked: 412_003,
  }),
  createSampleCheck(
    "acknowledged-is-durable",
    "invariant",
    "An acknowledged write is on two of three disks.",
    {
      checked: 15_022,
    },
  ),
  createSampleCheck("logs-agree", "invariant", "Committed records agree between replicas.", {
    checked: 61_208,
  }),
  createSampleCheck(
    "replicas-converge",
    "final",
    "After recovery, all replicas hold the same items.",
    {
      checked: 3,
      reason: "three replicas agree on 100 items",
    },
  ),
  createSampleCheck(
    "reached election-won",
    "sometimes",
    'The run reaches "election-won" at least once.',
    {
      reason: "reached once, first at 11.451 s",
    },
  ),
  createSampleCheck(
    "reached lease-waited-out",
    "sometimes",
    'The run reaches "lease-waited-out" at least once.',
    {
      reason: "reached once, first at 12.600 s",
    },
  ),
];

/** Two cases, of which the second has a stale read. `expected` is its expected verdict. */
export function sampleDrift(expected: "holds" | "broken"): RunRecording {
  const broken = expected === "holds";
  const sentence = broken
    ? "Beyond the drift bound, a deposed leader returned an overwritten value for a strong read."
    : "Within the drift bound, every strong read was correct. Beyond it, one was stale, as expected.";
  return createRecording(
    {
      scenario: "clock-drift-against-a-lease",
      question: "How much clock drift can a lease tolerate before strong reads become stale?",
      verdict: broken ? "broken" : "holds",
      sentence,
      virtualTime: 20_000_000,
      replay: "npx quorate run clock-drift-against-a-lease --seed 7",
    },
    [createSteadyCase(), createStaleCase(expected)],
  );
}

/** A run in which nothing happened, so its verdict is unknown. */
export function sampleNothing(): RunRecording {
  const sentence = "No requests were sent, so nothing could be checked.";
  const reason = "the history is empty";
  const recording: CaseRecording = {
    operations: [],
    postures: [],
    windows: [],
    loadEnds,
    result: {
      ...emptyCase,
      sentence,
      verdict: "unknown",
      properties: [
        createLinearizableCheck({
          verdict: "unknown",
          checked: 0,
          reason,
        }),
        createSampleCheck("reached election-won", "sometimes", 'The run reaches "election-won".', {
          verdict: "unknown",
          checked: 0,
          reason: "never reached",
        }),
      ],
    },
  };
  return createRecording({ verdict: "unknown", sentence }, [recording]);
}

/** Sample cases in which a leader's clock drifts, within and beyond the bound of its lease. */

import type { StatusInterval } from "../../../properties/results/diagram-data.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { count, createLinearizableCheck, createSampleCheck, emptyCase, micros } from "./case.ts";
import { createHistoryWriter, type RequestId } from "./history-writer.ts";
import { createSampleRandom, drawSkewed } from "./sample-random.ts";
import { createSampleStatus } from "./sample-statuses.ts";

const clients = 6;
/** When the workload ends. All times in this file are in µs. */
const loadEnds = 16_000_000;
const end = 20_000_000;

interface SampleHistory {
  readonly operations: readonly Operation[];
  /** The acknowledged write and the read that missed it. */
  readonly witnesses: readonly RequestId[];
  /** A valid linearization of the earlier operations. */
  readonly order: readonly RequestId[];
}

/** Six clients use a few keys. If `stale` is set, an old leader serves a stale read at 12.48 s. */
function createHistory(stale: boolean): SampleHistory {
  const history = createHistoryWriter(clients);
  const random = createSampleRandom(23);
  for (let invoked = 4_000; invoked < loadEnds; invoked += 4_000 + random(9_000)) {
    const client = random(clients);
    const kind = random(2) === 0 ? "put" : "get";
    const argument = kind === "put" ? `v${Math.floor(invoked / 1_000)}` : undefined;
    const completed = invoked + 1_200 + drawSkewed(random, 5_000);
    const consistency = kind === "get" ? "strong" : undefined;
    const key = `k${random(6)}`;
    const result = argument ?? "v12";
    history.add({
      client,
      process: getClientName(client),
      kind,
      key,
      argument,
      consistency,
      invoked,
      completed,
      outcome: "ok",
      result,
    });
  }
  return { ...addFinalOperations(history, stale), operations: history.operations() };
}

const getClientName = (client: number): string => `client-${client < 3 ? "b" : "a"}-${client % 3}`;

/** Adds five operations on one key whose order is easy to see in the chart. */
function addFinalOperations(
  history: ReturnType<typeof createHistoryWriter>,
  stale: boolean,
): Omit<SampleHistory, "operations"> {
  const createAdder =
    (kind: "put" | "get") =>
    (client: number, value: string, invoked: number, completed: number): RequestId =>
      history.add({
        client,
        process: getClientName(client),
        kind,
        key: "k7",
        ...(kind === "put" ? { argument: value } : { consistency: "strong" }),
        result: value,
        invoked,
        completed,
        outcome: "ok",
      });
  const [put, get] = [createAdder("put"), createAdder("get")];
  const firstWrite = put(0, "v11", 12_441_000, 12_446_100);
  const firstRead = get(4, "v11", 12_449_500, 12_451_900);
  const secondWrite = put(1, "v12", 12_455_200, 12_463_000);
  const fresh = get(2, "v12", 12_466_400, 12_469_700);
  const late = get(3, stale ? "v11" : "v12", 12_477_300, 12_480_000);
  return {
    witnesses: stale ? [secondWrite, late] : [],
    order: [firstWrite, firstRead, secondWrite, fresh],
  };
}

const statuses: readonly StatusInterval[] = [
  createSampleStatus("storage-a", 0, 12_700_000, "leader", 1),
  createSampleStatus("storage-a", 12_700_000, end, "follower", 2),
  createSampleStatus("storage-b", 0, 11_500_000, "follower", 1),
  createSampleStatus("storage-b", 11_500_000, 12_430_000, "waiting", 2),
  createSampleStatus("storage-b", 12_430_000, end, "leader", 2),
  createSampleStatus("storage-c", 0, 11_500_000, "follower", 1),
  createSampleStatus("storage-c", 11_500_000, end, "follower", 2),
];

function createDriftCase(
  sample: SampleHistory,
  drift: string,
  overrides: Partial<CaseRecording["result"]>,
): CaseRecording {
  return {
    operations: sample.operations,
    postures: statuses,
    windows: [{ from: 12_450_000, until: 12_480_800, why: "linearizable fails" }],
    loadEnds,
    result: {
      ...emptyCase,
      events: 84_210,
      virtualTime: end,
      measures: {
        longestOutage: micros(96_500),
        acknowledged: count(sample.operations.filter(({ kind }) => kind === "put").length),
        lost: count(0),
        elections: count(1),
      },
      faults: [
        {
          name: "clock-drift",
          about: `storage-a, ${drift}`,
          summary: `the clock of storage-a ran ${drift}`,
          label: "clock drift",
          family: "clock",
          from: 5_000_000,
          until: 14_000_000,
        },
        {
          name: "one-way-cut",
          about: "a > b, c",
          summary: "messages from zone a to zones b and c were lost",
          label: "one-way partition",
          family: "cut",
          from: 10_000_000,
          until: 12_700_000,
        },
      ],
      ...overrides,
    },
  };
}

/** A case with clock drift that the lease tolerates. */
export function createSteadyCase(): CaseRecording {
  const sample = createHistory(false);
  const checked = sample.operations.length;
  const reason = "a valid linearization was found for each of 7 keys";
  return createDriftCase(sample, "200 ppm slow", {
    name: "drift within the bound",
    sentence: "With a clock 200 ppm slow, every strong read returned the latest value.",
    properties: [createLinearizableCheck({ checked, reason })],
  });
}

/** A case with excessive clock drift and the stale read that it causes. */
export function createStaleCase(expected: "holds" | "broken"): CaseRecording {
  const sample = createHistory(true);
  return createDriftCase(sample, "100,000 ppm slow", {
    name: "drift beyond the bound",
    verdict: expected === "broken" ? "holds" : "broken",
    sentence:
      "With a clock 10% slow, the deposed leader returned v11 for a strong read at 12.480 s, after v12 was acknowledged.",
    properties: [
      createLinearizableCheck({
        checked: sample.operations.length,
        verdict: "broken",
        expected,
        because:
          expected === "broken"
            ? "the old leader considers its lease valid for longer than the new leader waits"
            : undefined,
        reason:
          "on k7, client-a-0 read v11 although v12 had been acknowledged 14.3 ms before the read began",
        at: 12_480_000,
        operations: sample.witnesses,
        order: sample.order,
      }),
      createSampleCheck("lease-exclusion", "invariant", "No two replicas hold the lease at once.", {
        checked: 40_112,
        verdict: "broken",
        expected,
        reason: "storage-a and storage-b both hold the lease, in ballots 1.a and 2.b",
        at: 12_430_000,
      }),
      createSampleCheck("reached election-won", "sometimes", 'The run reaches "election-won".', {
        reason: "reached once, first at 11.500 s",
      }),
    ],
  });
}

import type { Operation } from "../../../sim/client/history.ts";
import {
  createHistoryWriter,
  type HistoryWriter,
  type RequestId,
  type SampleOperation,
} from "./history-writer.ts";
import { createSampleRandom, drawSkewed, type SampleRandom } from "./sample-random.ts";

/** The times in µs of the outage of the leader's zone. */
export const outage = {
  failedAt: 10_000_000,
  detectedAt: 11_450_000,
  replacedAt: 12_600_000,
  zoneBackAt: 30_000_000,
} as const;
export const loadEnds = 60_000_000;

const clients = 20;
const timeout = 1_000_000;

interface SampleRequest {
  readonly client: number;
  readonly kind: "get" | "put";
  readonly consistency: Operation["consistency"];
  readonly key: string;
  readonly argument: string | undefined;
}

type SampleResponse = Pick<SampleOperation, "outcome" | "completed" | "error">;

/**
 * Creates a history of 20 clients in two zones. Half of the requests are writes, and each attempt
 * is one operation.
 */
export function createOutageHistory(seed: number, perSecond: number): readonly Operation[] {
  const random = createSampleRandom(seed);
  const history = createHistoryWriter(clients);
  const count = (loadEnds / 1_000_000) * perSecond;
  for (let index = 0; index < count; index++) {
    const mean = 1_000_000 / perSecond;
    const invoked = Math.floor(index * mean + random(Math.floor(mean)));
    addAttempts(history, random, createRandomRequest(random, index), invoked, 0, undefined);
  }
  // Add the final reads that verify the data after the workload.
  for (let key = 0; key < 40; key++) {
    const invoked = loadEnds + 8_000_000 + key * 5_000;
    const fields = { client: key % clients, key: `k${key}`, argument: undefined };
    history.add({
      ...toOperationFields({ ...fields, kind: "get", consistency: "strong" }),
      invoked,
      completed: invoked + 1_800,
      outcome: "ok",
      phase: "audit",
    });
  }
  return history.operations();
}

function createRandomRequest(random: SampleRandom, index: number): SampleRequest {
  const percentile = random(100);
  const kind = percentile < 50 ? "put" : "get";
  return {
    client: random(clients),
    kind,
    consistency: kind === "put" ? undefined : percentile < 80 ? "strong" : "eventual",
    key: `k${drawSkewed(random, 100)}`,
    argument: kind === "put" ? `v${index}` : undefined,
  };
}

function toOperationFields({ client, kind, consistency, key, argument }: SampleRequest) {
  const process = `client-${client < 10 ? "b" : "c"}-${client % 10}`;
  return { client, process, kind, consistency, key, argument };
}

/** Adds an attempt and, if it fails, up to three retries with exponential backoff. */
function addAttempts(
  history: HistoryWriter,
  random: SampleRandom,
  sampleRequest: SampleRequest,
  invoked: number,
  attemptIndex: number,
  firstRequest: RequestId | undefined,
): void {
  if (invoked >= loadEnds) return;
  const response = simulateResponse(random, sampleRequest, invoked);
  const result =
    response.outcome === "ok"
      ? (sampleRequest.argument ?? `v${Math.floor(invoked / 4_000)}`)
      : undefined;
  const request = history.add({
    ...toOperationFields(sampleRequest),
    ...response,
    result,
    invoked,
    attempt: attemptIndex,
    retryOf: firstRequest,
  });
  if (response.outcome === "ok" || attemptIndex === 3) return;
  const pause = 20_000 + random(60_000 << attemptIndex);
  const next = (response.completed ?? invoked + timeout) + pause;
  addAttempts(history, random, sampleRequest, next, attemptIndex + 1, firstRequest ?? request);
}

/** The latencies, in µs, and the odds are made up. `random(400) === 0` happens once in 400 calls. */
function simulateResponse(
  random: SampleRandom,
  { kind, consistency }: SampleRequest,
  invoked: number,
): SampleResponse {
  const baseLatency = kind === "put" ? 2_300 : consistency === "strong" ? 1_300 : 900;
  const spike = random(400) === 0 ? random(14_000) : 0;
  const isCatchingUp = invoked >= outage.replacedAt && invoked < outage.replacedAt + 900_000;
  const backlog = isCatchingUp ? drawSkewed(random, 60_000) : 0;
  const latency = baseLatency + drawSkewed(random, baseLatency * 3) + spike + backlog;
  const ok: SampleResponse = { outcome: "ok", completed: invoked + latency, error: undefined };
  if (invoked + latency < outage.failedAt || invoked >= outage.replacedAt) return ok;
  if (consistency === "eventual" && (invoked > outage.detectedAt || random(3) > 0)) return ok;
  if (invoked > outage.detectedAt) {
    return { outcome: "fail", completed: invoked + 600 + random(900), error: "no-leader" };
  }
  const neverCompletes = random(60) === 0;
  // The outcome "info" means that the request may or may not have taken effect.
  return {
    outcome: "info",
    completed: neverCompletes ? undefined : invoked + timeout,
    error: "time-out",
  };
}

/** Computes the metrics of real and simulated histories, with the simulator's own definitions. */

import { listStaleReads } from "../../properties/history-analysis/staleness/stale-reads.ts";
import type { History, Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { SimTime } from "../../sim/kernel/time.ts";

/** A metric is null if it had nothing to measure, and absent if the trial did not record it. */
export type Summary = Readonly<Record<string, number | null>>;

/** A request with all of its attempts. */
interface Request {
  readonly zone: string;
  readonly isWrite: boolean;
  readonly invoked: number;
  readonly latencyMs: number;
  readonly error: string | undefined;
}

const timeoutErrors = ["time-out", "read-timeout", "write-timeout"];
const unavailableErrors = ["unavailable", "no-host-available"];
/** Some drivers wait instead of failing, so a zone's summary also counts slower requests. */
const slowLatencyMs = 1_000;

export const findFirstFaultTime = (faults: readonly FaultSpec[]): SimTime =>
  (faults.length === 0 ? 0 : Math.min(...faults.map(({ from }) => from))) as SimTime;

export const getQuantile = (values: readonly number[], share: number): number | undefined =>
  values.toSorted((one, other) => one - other)[Math.ceil(share * values.length) - 1];

const round = (value: number | undefined): number | null =>
  value === undefined ? null : Math.round(10 * value) / 10;

function listRequests(operations: readonly Operation[]): Request[] {
  const requests = new Map<number, Request>();
  for (const attempt of operations) {
    const { request, retryOf = request, outcome, error = "time-out" } = attempt;
    const { invoked } = requests.get(retryOf) ?? attempt;
    requests.set(retryOf, {
      zone: attempt.process.replace(/^client-|-\d+$/g, ""),
      isWrite: attempt.kind !== "get",
      invoked,
      latencyMs: ((attempt.completed ?? Number.POSITIVE_INFINITY) - invoked) / 1_000,
      // A real trial also ends its faults with the workload, and then waits for the responses.
      error: outcome === "ok" ? undefined : error,
    });
  }
  return [...requests.values()];
}

/**
 * Stale reads cover the whole workload. The other metrics start at the first fault, and so do their
 * times, which are in seconds. Latencies and the longest wait, which includes failed requests, are in ms.
 */
export function summarizeRequests(history: History, faultAt: SimTime): Summary {
  const all = listRequests(history.operations.filter(({ phase }) => phase === "load"));
  // A request of the last 10 ms before the fault can still be in flight.
  const requests = all.filter(({ invoked }) => invoked >= faultAt - 10_000);
  const failed = requests.filter(({ error }) => error !== undefined);
  const unavailable = failed.filter(({ error }) => unavailableErrors.includes(error!));
  const getTime = (request: Request | undefined) =>
    round(request && (request.invoked - faultAt) / 1e6);
  const getLatency = (isWrite: boolean, share: number) => {
    const served = requests.filter((each) => each.error === undefined && each.isWrite === isWrite);
    const latencies = served.map(({ latencyMs }) => latencyMs);
    return round(getQuantile(latencies, share));
  };
  const waits = requests.map(({ latencyMs }) => latencyMs).filter(Number.isFinite);
  // Real clients see no log positions, with which a simulated history would prove more reads stale.
  const operations = history.operations.map(({ position: _, ...rest }) => ({
    ...rest,
    version: undefined,
  }));
  const stale = new Set(listStaleReads({ operations }));
  const lastStale = history.operations.findLast(({ request }) => stale.has(request));
  const reads = all.filter(({ isWrite, error }) => !isWrite && error === undefined).length;
  return {
    requests: requests.length,
    failed: failed.length,
    failedReads: failed.filter(({ isWrite }) => !isWrite).length,
    timeouts: failed.filter(({ error }) => timeoutErrors.includes(error!)).length,
    unavailable: unavailable.length,
    firstFailure: getTime(failed[0]),
    firstUnavailable: getTime(unavailable[0]),
    lastFailure: getTime(failed.at(-1)),
    readP50: getLatency(false, 0.5),
    readP99: getLatency(false, 0.99),
    writeP50: getLatency(true, 0.5),
    writeP99: getLatency(true, 0.99),
    longestWait: round(getQuantile(waits, 1)),
    staleReads: stale.size,
    stalePercent: reads === 0 ? null : Math.round((10_000 * stale.size) / reads) / 100,
    lastStaleRead: round(lastStale && (lastStale.invoked - faultAt) / 1e6),
    ...summarizeZones(requests),
  };
}

function summarizeZones(requests: readonly Request[]): Summary {
  const zones = [...new Set(requests.map(({ zone }) => zone))];
  const entries = zones
    .sort((one, other) => (one < other ? -1 : 1))
    .flatMap((zone) => {
      const count = (matches: (request: Request) => unknown): number =>
        requests.filter((request) => request.zone === zone && matches(request)).length;
      return [
        [`${zone}.failedReads`, count(({ error, isWrite }) => error && !isWrite)],
        [`${zone}.failedWrites`, count(({ error, isWrite }) => error && isWrite)],
        [`${zone}.slow`, count(({ error, latencyMs }) => !error && latencyMs > slowLatencyMs)],
      ];
    });
  return Object.fromEntries(entries);
}

/** Computes for a real history what the result of a simulation already has. */
export function summarizeWrites(
  operations: readonly Operation[],
  storedIds: ReadonlySet<number>,
  faultAt: SimTime,
): Summary {
  const lost = operations.filter(
    ({ kind, outcome, request }) => kind === "put" && outcome === "ok" && !storedIds.has(request),
  );
  const scopes = { rolledBack: new Set(lost.map(({ request }) => request)) };
  const end = operations.at(-1)?.invoked ?? faultAt;
  const outage = longestOutage({ operations, scopes }, faultAt, end);
  return { outageSeconds: Math.round(outage.length / 1_000) / 1_000, lost: lost.length };
}

/** Summary statistics of client requests and their outcomes. */

import { isPaged, isWeak, isWrite, type Operation, type Outcome } from "../sim/client/history.ts";
import { longestOutage } from "../sim/client/outage.ts";
import { computeCallerLatencies } from "../sim/client/request-latency.ts";
import type { SimTime } from "../sim/kernel/time.ts";
import { computeQuantiles, type Quantiles } from "./quantile.ts";
import { computeWilsonInterval, type ProportionInterval } from "./wilson.ts";

/**
 * Request classes are reported separately because their costs differ. Writes need a quorum, strong
 * reads need the leader, and eventual reads can use any replica. Queries and scans take longer the
 * more they read. Transactions go through a coordinator and visit each item several times.
 */
export const requestClasses = [
  "writes",
  "strong reads",
  "eventual reads",
  "queries and scans",
  "write transactions",
  "read transactions",
] as const;
export type RequestClass = (typeof requestClasses)[number];

export interface ErrorCount {
  readonly error: string;
  readonly outcome: Outcome;
  readonly count: number;
}

export interface ClassSummary {
  readonly name: RequestClass;
  readonly attempted: number;
  readonly ok: number;
  readonly unknown: number;
  readonly failed: number;
  /** The fraction of attempts that succeeded. */
  readonly availability: ProportionInterval | undefined;
  /** The latency of successful requests including retries, in µs. */
  readonly latency: Quantiles | undefined;
  /** Sorted by descending frequency. */
  readonly errors: readonly ErrorCount[];
}

/** An interval in which a client was waiting to write and no write was acknowledged. */
export interface WriteOutage {
  readonly from: number;
  readonly until: number;
}

export interface Summary {
  /** Includes only classes with at least one attempt. */
  readonly classes: readonly ClassSummary[];
  readonly retries: number;
  /** The number of strong reads after the workload ended. The statistics above exclude them. */
  readonly finalReads: number;
  /** The longest write outage, if it is long enough to be significant. */
  readonly outage: WriteOutage | undefined;
}

export function classifyRequest(operation: Operation): RequestClass {
  if (isPaged(operation)) return "queries and scans";
  if (isWrite(operation)) return "writes";
  if (operation.kind === "transact-write") return "write transactions";
  if (operation.kind === "transact-get") return "read transactions";
  return isWeak(operation) ? "eventual reads" : "strong reads";
}

/**
 * Returns the workload's operations, excluding the final reads that the simulator adds for
 * verification.
 */
export const filterWorkloadOperations = (operations: readonly Operation[]): readonly Operation[] =>
  operations.filter(({ phase }) => phase === "load");

/** Returns the classes that have operations, in the order of `requestClasses`. */
export function groupByClass(
  operations: readonly Operation[],
): readonly (readonly [RequestClass, readonly Operation[]])[] {
  const classes = new Map(requestClasses.map((each): [RequestClass, Operation[]] => [each, []]));
  for (const operation of operations) classes.get(classifyRequest(operation))!.push(operation);
  return [...classes].filter(([, members]) => members.length > 0);
}

export function summarizeOperations(operations: readonly Operation[], loadEnds: number): Summary {
  const workload = filterWorkloadOperations(operations);
  return {
    classes: groupByClass(workload).map(([name, members]) => summarizeClass(name, members)),
    retries: workload.filter(({ retryOf }) => retryOf !== undefined).length,
    finalReads: operations.length - workload.length,
    outage: findWriteOutage(workload, loadEnds),
  };
}

function summarizeClass(name: RequestClass, operations: readonly Operation[]): ClassSummary {
  const tally: Record<Outcome, number> = { ok: 0, info: 0, fail: 0 };
  for (const { outcome } of operations) tally[outcome] += 1;
  return {
    name,
    attempted: operations.length,
    ok: tally.ok,
    unknown: tally.info,
    failed: tally.fail,
    availability: computeWilsonInterval(tally.ok, operations.length),
    latency: computeQuantiles(computeCallerLatencies(operations).answered),
    errors: countErrors(operations),
  };
}

function countErrors(operations: readonly Operation[]): readonly ErrorCount[] {
  const counts = new Map<string, { error: string; outcome: Outcome; count: number }>();
  for (const { error, outcome } of operations) {
    if (outcome === "ok") continue;
    const name = error ?? "no answer";
    const existing = counts.get(`${outcome} ${name}`);
    if (existing === undefined)
      counts.set(`${outcome} ${name}`, { error: name, outcome, count: 1 });
    else existing.count += 1;
  }
  return [...counts.values()].sort(
    (one, other) => other.count - one.count || (one.error < other.error ? -1 : 1),
  );
}

/** A gap shorter than this many µs does not count as an outage. */
const minOutage = 200_000;

/**
 * Returns the longest write outage. A gap of up to twice the median write latency is ignored, which
 * matters for slow cross-Region writes.
 */
function findWriteOutage(
  workload: readonly Operation[],
  loadEnds: number,
): WriteOutage | undefined {
  const { from, until, length } = longestOutage(
    { operations: workload },
    0 as SimTime,
    loadEnds as SimTime,
  );
  const writeLatencies = workload
    .filter((each) => isWrite(each) && each.outcome === "ok" && each.completed !== undefined)
    .map(({ invoked, completed }) => completed! - invoked);
  const medianLatency = computeQuantiles(writeLatencies)?.p50 ?? 0;
  return length > Math.max(minOutage, medianLatency * 2) ? { from, until } : undefined;
}

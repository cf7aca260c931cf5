/** Chooses pauses that outlast the leases and timeouts that a program appears to use. */

import type { RandomStream } from "../../sim/kernel/random/random.ts";
import type { CallRecord } from "./call-record.ts";

/** Longer waits are ignored, because two pauses must not outlast a shard iterator (15 minutes). */
const maxWaitMs = 300_000;
const maxPauseMs = 420_000;
/** Covers leases that show in neither a timer nor a request. */
const usualLeasesMs = [100, 1_000, 10_000, 30_000, 60_000];

/**
 * Lists the lengths of the program's timers, and the distances to the times in its requests, such
 * as the expiry of a lease.
 *
 * @param clockAt returns the caller's clock in Unix milliseconds at the time of a call
 */
export function listProgramWaits(
  calls: readonly CallRecord[],
  timers: readonly number[],
  clockAt: ((call: CallRecord) => number) | undefined,
): readonly number[] {
  const distances =
    clockAt === undefined
      ? []
      : calls.flatMap((call) => findTimes(call.input).map((time) => time - clockAt(call)));
  // A time in the past is a cutoff, as in `heartbeat < :now_minus_lease`. Small distances are just
  // the current time, rounded.
  const leases = distances.map(Math.abs).filter((length) => length >= 100);
  const waits = [...timers, ...leases].filter((length) => length >= 10 && length <= maxWaitMs);
  return [...new Set(waits.map(roundUp))].sort((one, other) => one - other);
}

/** Reads every number as Unix milliseconds and as Unix seconds, and parses ISO 8601 strings. */
function findTimes(value: unknown): readonly number[] {
  if (typeof value !== "object" || value === null) return [];
  const { N, S } = value as { readonly N?: unknown; readonly S?: unknown };
  if (typeof N === "string") return [Number(N), Number(N) * 1_000];
  if (typeof S !== "string") return Object.values(value).flatMap(findTimes);
  return /^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(S) ? [Date.parse(S)] : [];
}

/** Rounds up to two significant digits. */
function roundUp(length: number): number {
  let unit = 1;
  while (length > unit * 100) unit *= 10;
  return Math.ceil(length / unit) * unit;
}

/**
 * A pause does harm only if the lease expires and a rival then gets its turn, so it covers one wait
 * and a second one. Half of the pauses outlast the longest wait.
 */
export function drawPauseLength(
  random: RandomStream,
  waits: readonly number[],
  isConcurrent: boolean,
): number {
  const pick = (all: readonly number[]): number => all[random.below(all.length)]!;
  // Idle simulated time costs CPU, and a program that does one thing at a time has no rival.
  const usual = isConcurrent ? usualLeasesMs : usualLeasesMs.slice(0, 2);
  const longest = waits.at(-1);
  const lease =
    longest !== undefined && random.below(2) === 0 ? longest : pick([...waits, ...usual]);
  const rivalWait = pick([lease, ...waits.filter((length) => length < lease)]);
  return Math.min(maxPauseMs, roundUp(1.1 * (lease + rivalWait)));
}

/** Tracks consumed capacity and in-flight requests against one throughput limit. */

import type { AdmissionEvent } from "./admission-events.ts";
import { type ReferenceBucket, refillReferenceBucket } from "./reference-bucket.ts";

export interface LimitUsage {
  /** A description such as "reads of orders". */
  readonly name: string;
  /** A token bucket of the capacity that remains under the limit. */
  readonly remaining: ReferenceBucket;
  /** How far `remaining` may fall below 0. */
  slack: number;
  running: number;
  /** The peak number of requests in flight. */
  peakInFlight: number;
  /** The largest amount, in units, by which a request's cost exceeded its estimate. */
  maxUnderestimate: number;
}

/**
 * Records an admission event and charges for a response. Returns an error message if more was
 * served than the limit allows.
 */
export function chargeUsage(
  event: AdmissionEvent,
  usage: LimitUsage,
  now: number,
): string | undefined {
  if (event.kind === "admitted") {
    usage.running += 1;
    usage.peakInFlight = Math.max(usage.peakInFlight, usage.running);
  }
  if (event.kind !== "answered") return undefined;
  usage.running -= 1;
  const { units, of: request } = event;
  usage.maxUnderestimate = Math.max(usage.maxUnderestimate, units - request.estimate);
  refillReferenceBucket(usage.remaining, now);
  usage.remaining.level -= units;
  // Every request in flight may have been admitted on an estimate that was too low.
  const slack = usage.slack + usage.maxUnderestimate * usage.peakInFlight;
  if (usage.remaining.level >= -slack) return undefined;
  const excess = (-usage.remaining.level).toFixed(0);
  return `${usage.name} exceeded the limit of ${usage.remaining.rate} units per second plus burst by ${excess} units, expected at most ${slack}`;
}

/** The cost of the largest item in units, which is the most that a full bucket can be overdrawn. */
export const maxItemUnits = { read: 100, write: 400 } as const;

/**
 * The values from which the runs of a user's protocol are drawn. A value that is listed twice is
 * twice as likely.
 */

import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";

/** A value of `randomFaults.triggered`, or faults on single kinds of message. */
export type FaultMode = "never" | "also" | "only" | "by-message-kind";

export interface RunShape {
  readonly faultModes: readonly FaultMode[];
  /** The length of the busy part of the workload, in failover times. */
  drawLength(random: RandomStream, mode: FaultMode, hasHeartbeats: boolean): number;
  readonly requests: readonly number[];
  readonly keys: readonly number[];
  readonly bursts: number;
  /** How much faster than average the requests of a burst arrive. Otherwise few would overlap. */
  readonly burstFactors: readonly number[];
  /** One in this many runs requires writes to succeed again by a deadline. */
  readonly deadlineOdds: number;
  /** The final reads may start this many failover times after the workload. */
  readonly settle: number;
}

/** Version 0.3.0 drew only these runs. */
export const largeRun: RunShape = {
  faultModes: ["never", "also", "only", "only", "only", "only", "only", "only"],
  // Triggered faults come in bursts, and the system needs time to serve requests between them.
  drawLength: (random, mode) =>
    mode === "only" ? drawInteger(random, 12, 32) : drawInteger(random, 2, 8),
  requests: [100, 200, 400],
  // Half of the runs use many keys, because a lost write to a busy key is soon overwritten and goes
  // unnoticed.
  keys: [2, 4, 24, 120, 120, 120],
  bursts: 20,
  burstFactors: [1, 1, 10, 50, 200],
  deadlineOdds: 2,
  settle: Number.POSITIVE_INFINITY,
};

const smallRun: RunShape = {
  faultModes: ["never", "only", "only", ...Array<FaultMode>(6).fill("by-message-kind")],
  drawLength(random, mode, hasHeartbeats) {
    if (mode === "only") return drawInteger(random, 6, 16);
    // A protocol without heartbeats has no failovers to wait for, and its races need dense requests.
    return pick(random, hasHeartbeats ? [4, 10, 12, 12] : [2, 2, 4, 4, 10]);
  },
  requests: [24, 48, 48, 72],
  keys: [2, 4, 8, 16],
  bursts: 4,
  burstFactors: [1, 1, 1, 8],
  deadlineOdds: 8,
  settle: 2,
};

/**
 * Most bugs need only a few requests and faults. A large run costs about five small ones, so it gets
 * about a third of the time, whichever seed the search starts from.
 */
export const drawRunShape = (random: RandomStream): RunShape =>
  oneIn(random, 10) ? largeRun : smallRun;

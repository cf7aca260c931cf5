/**
 * The frequency and severity of generated faults, with the source of each value. VOPR is
 * TigerBeetle's simulator; its tick is 10 ms.
 */

import { type FaultKindName, faultKindNames } from "../../sim/faults/kinds.ts";
import { ms, seconds } from "../../sim/kernel/time.ts";
import { defaultTiming } from "../contracts/timing.ts";

/**
 * The fault kinds that are drawn at random. Priorities control the order of events and are drawn
 * separately. A step-down is an operator's action, and not every system has one.
 */
export type RandomFaultKind = Exclude<FaultKindName, "priorities" | "step-down">;

export const drawableKinds = faultKindNames.filter(
  (kind): kind is RandomFaultKind => kind !== "priorities" && kind !== "step-down",
);

/**
 * The default kinds for datagrams, where a kill is a milder crash and a connection reset is packet
 * loss.
 */
export const randomFaultKinds = drawableKinds.filter(
  (kind) => kind !== "kill" && kind !== "connection-reset",
);

/** The default kinds for connections, which discard duplicates. */
export const connectionFaultKinds = drawableKinds.filter((kind) => kind !== "duplication");

/**
 * The range of the mean time between faults, which is drawn once per schedule. Jepsen uses 10 s.
 */
export const meanFaultGap = { min: ms(2_500), max: seconds(10) };

/** The minimum time before a healed fault may recur. VOPR uses 0 to 20 ticks. */
export const quiet = ms(200);

/** The fault-free period at the end of a run. It is capped at a quarter of the run. */
export const maxFaultFreeTail = seconds(5);

/** How long a wiped replica may take to rebuild, unless its system declares another time. */
export const recovery = defaultTiming.rebuild;

/** The clock errors that a system tolerates, unless it declares others. */
export const toleratedClocks = {
  partsPerMillion: defaultTiming.clockDrift,
  jump: defaultTiming.clockStep,
  /** The minimum gap between a clock step and other clock faults, so that no lease spans both. */
  apart: seconds(3),
};

/**
 * Clock errors beyond the system's tolerance. Jepsen shifts clocks by about 11 ms to 288 s. Here
 * the shift is 16 ms, doubled up to 14 times.
 */
export const wildClocks = { partsPerMillion: 500_000, jump: ms(16), doublings: 14 };

/**
 * One in this many disks that lose unflushed writes also loses writes that it reported as flushed.
 * The value is an assumption.
 */
export const lyingDiskOdds = 4;

/**
 * The max fraction of messages that each kind of fault affects. VOPR drops 0 to 30% of messages and
 * replays 0 to 50%. Jepsen reorders 20%, which is inside the range used here.
 */
export const maxAffectedShare = { "packet-loss": 0.3, duplication: 0.5, reordering: 0.5 };

/**
 * The range of the delay that a network fault adds to a message. VOPR uses mean delays of 30 to 100
 * ms.
 */
export const addedDelay = { min: ms(10), max: ms(100) };

/**
 * The delay of the lowest-priority server is 1 ms, doubled up to 9 times. That spans one network
 * hop up to the scale of a lease.
 */
export const maxPriorityDelay = { doublings: 9 };

/** The slowdown factor of a disk, from busy to failing. This is an assumption. */
export const diskFactor = { min: 2, max: 50 };

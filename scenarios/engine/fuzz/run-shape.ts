/**
 * The shapes from which the runs of a user's protocol are drawn. A value that is listed twice is
 * twice as likely.
 */

import { drawInteger, pick } from "../../../properties/generators/draw.ts";
import {
  getHandoverTime,
  getIsolationPeriod,
  type MessageFaultForm,
} from "../../../properties/generators/message-faults.ts";
import type { RateStep } from "../../../sim/client/workload/arrivals.ts";
import { type KeyChoice, uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, toSeconds } from "../../../sim/kernel/time.ts";

/** A value of `randomFaults.triggered` or of `randomFaults.messageFaults`. */
type FaultMode = "never" | "also" | "only" | MessageFaultForm;

export interface BusyPeriod {
  readonly length: Duration;
  readonly failover: Duration;
}

export interface RunShape {
  readonly faultModes: readonly FaultMode[];
  /** The length of the busy period, in failover times. */
  drawLength(random: RandomStream, mode: FaultMode): number;
  readonly requests: readonly number[];
  /** A protocol whose requests would cause more events than this gets fewer of them. */
  readonly requestEvents: number;
  /** The relative weights of the request types. */
  readonly weights: readonly number[];
  /** The first step is at time 0, and has a rate above 0. */
  drawRates(random: RandomStream, requests: number, period: BusyPeriod): readonly RateStep[];
  drawKeys(random: RandomStream, period: BusyPeriod): KeyChoice;
  /** One in this many runs requires writes to succeed again by a deadline. */
  readonly deadlineOdds: number;
  /** The final reads may start this many failover times after the workload. */
  readonly settle: number;
}

/** @param factors how much faster than average the requests of a burst arrive, so that they overlap */
const drawBursts =
  (bursts: number, factors: readonly number[]): RunShape["drawRates"] =>
  (random, requests, { length }) => {
    const factor = pick(random, factors);
    const perSecond = (factor * requests) / toSeconds(length);
    if (factor === 1) return [{ from: ms(0), perSecond }];
    const period = Math.floor(length / bursts);
    return Array.from({ length: bursts }, (_, index) => [
      { from: (index * period) as Duration, perSecond },
      { from: (index * period + Math.ceil(period / factor)) as Duration, perSecond: 0 },
    ]).flat();
  };

/** Sends most requests just before and just after each isolation starts. */
const drawHandoverBursts: RunShape["drawRates"] = (random, requests, { length, failover }) => {
  const period = getIsolationPeriod(failover);
  const [before, after] = [
    getHandoverTime(failover),
    Math.ceil(failover * pick(random, [0.1, 0.4])),
  ];
  // The last quarter of a run has no faults.
  const count = Math.max(1, Math.round((0.75 * length) / period));
  const getRate = (share: number, time: number) =>
    (share * requests) / count / toSeconds(time as Duration);
  const steps = Array.from({ length: count }, (_, index) => [
    { from: (index + 1) * period - before, perSecond: getRate(0.25, before) },
    { from: (index + 1) * period, perSecond: getRate(0.35, after) },
    { from: (index + 1) * period + after, perSecond: getRate(0.4, period - before - after) },
  ]);
  const first = { from: 0, perSecond: getRate(0.1, period) };
  return [first, ...steps.flat().filter(({ from }) => from < length)] as RateStep[];
};

const drawUniformKeys =
  (counts: readonly number[]): RunShape["drawKeys"] =>
  (random) =>
    uniformKeys({ keys: pick(random, counts) });

/**
 * Concurrent requests conflict on one or two keys. The keys then rest until the final reads, so a
 * lost write is not overwritten.
 */
const drawSlidingKeys: RunShape["drawKeys"] = (random, { length, failover }) => {
  const period = getIsolationPeriod(failover);
  const width = pick(random, [1, 1, 2]);
  const keys = Math.round(length / period) + width;
  return { kind: "sliding", keys, width, period };
};

const largeRun: RunShape = {
  faultModes: ["never", "also", "only", "only", "only", "only", "only", "only"],
  // Triggered faults come in bursts, and the system needs time to serve requests between them.
  drawLength: (random, mode) =>
    mode === "only" ? drawInteger(random, 12, 32) : drawInteger(random, 2, 8),
  requests: [100, 200, 400],
  requestEvents: Number.POSITIVE_INFINITY,
  weights: [1, 2, 6],
  drawRates: drawBursts(20, [1, 1, 10, 50, 200]),
  // Half of the runs use many keys, because a lost write to a busy key is soon overwritten and goes
  // unnoticed.
  drawKeys: drawUniformKeys([2, 4, 24, 120, 120, 120]),
  deadlineOdds: 2,
  settle: Number.POSITIVE_INFINITY,
};

const mixedRun: RunShape = {
  faultModes: ["never", "only", "only"],
  drawLength: (random, mode) =>
    mode === "only" ? drawInteger(random, 6, 16) : drawInteger(random, 2, 10),
  requests: [48, 72, 120],
  requestEvents: 3_000,
  weights: [1, 1, 2],
  drawRates: drawBursts(4, [1, 1, 1, 8]),
  drawKeys: drawUniformKeys([2, 4, 8, 16]),
  deadlineOdds: 8,
  settle: 2,
};

/** A failure often needs two or three particular requests in a short time, so requests are dense. */
const isolationRun: RunShape = {
  ...mixedRun,
  faultModes: ["isolations"],
  // The faults last for four or six periods.
  drawLength: (random) => pick(random, [10.7, 16]),
  requests: [120, 180, 240],
  drawRates: drawHandoverBursts,
  drawKeys: drawSlidingKeys,
};

/** With more requests per key, conflicts would make most of them fail. */
const raceRun: RunShape = {
  ...mixedRun,
  faultModes: ["races"],
  drawLength: (random) => pick(random, [4, 8, 8]),
  requests: [72, 120],
  drawRates: drawBursts(1, [1]),
  drawKeys: drawUniformKeys([4, 8, 16]),
};

/** A protocol without heartbeats has no failovers, so its bugs are mostly races. */
const shapes = [
  { shape: isolationRun, withHeartbeats: 8, without: 2 },
  { shape: raceRun, withHeartbeats: 2, without: 11 },
  { shape: mixedRun, withHeartbeats: 4, without: 2 },
  { shape: largeRun, withHeartbeats: 2, without: 1 },
];

/** The seed chooses the shape, so a search is equally cheap from any first seed. */
export const drawRunShape = (random: RandomStream, hasHeartbeats: boolean): RunShape =>
  pick(
    random,
    shapes.flatMap(({ shape, withHeartbeats, without }) =>
      Array<RunShape>(hasHeartbeats ? withHeartbeats : without).fill(shape),
    ),
  );

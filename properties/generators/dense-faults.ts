/**
 * Faults for short fuzz runs. All lengths are relative to the system's failover time. Besides single
 * faults there are bursts of related faults, which independent draws would almost never line up.
 */

import { clog } from "../../sim/faults/clog.ts";
import { crash } from "../../sim/faults/crash.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import type { FaultInterval } from "../../sim/faults/fault-interval.ts";
import { oneWayPartition } from "../../sim/faults/one-way-cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import { restart } from "../../sim/faults/restart.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import type { Timing } from "../contracts/timing.ts";
import { drawInteger, oneIn, pick, shuffled } from "./draw.ts";
import { drawFault } from "./draw-fault.ts";
import type { RandomFaultKind } from "./fault-parameters.ts";
import type { FaultTargets } from "./fault-targets.ts";

export interface FaultContext {
  readonly random: RandomStream;
  readonly targets: FaultTargets;
  readonly timing: Timing;
  readonly kinds: readonly RandomFaultKind[];
  /** Machines whose clocks may exceed the system's tolerance. */
  readonly skewableMachines: readonly string[];
  /** A multiplier for the fault rate. */
  readonly intensity: number;
  /** Every fault ends by this time, in µs. */
  readonly end: number;
}

type Burst = (context: FaultContext, from: number) => readonly FaultSpec[];

/**
 * Limits the number of faults and bursts to about this many when the failover time is tiny compared
 * with the run.
 */
const maxEpisodes = 40;

/**
 * Draws candidate faults, in order of start time. Each seed omits about half of the fault kinds and
 * burst types.
 */
export function drawDenseFaults(context: FaultContext): readonly FaultSpec[] {
  const { random, timing, end, intensity } = context;
  // Wipes are enabled in only a third of the runs. The safety rules drop most faults near a wipe,
  // so too many runs would otherwise have few faults.
  const kinds = context.kinds.filter((kind) => oneIn(random, kind === "wipe" ? 3 : 2));
  const bursts = [rollingOutage, powerFailure, restartsDuringFailover].filter(() =>
    oneIn(random, 2),
  );
  const gap = timing.failover * pick(random, [0.5, 1, 1, 2, 4]);
  const meanGap = Math.max(Math.min(gap, end / 2), end / maxEpisodes) / intensity;
  const nextGap = (): number => 1 + random.below(Math.ceil(2 * meanGap));
  const faults: FaultSpec[] = [];
  // With fewer than three replicas, no fault starts at the very beginning of the run. A machine
  // that crashes before its first flush looks wiped, and the system would never start without a
  // majority of other machines.
  const earliestStart = listReplicas(context).length < 3 ? Math.min(ms(5), end / 10) : 0;
  for (let from = Math.max(earliestStart, nextGap()); from < end; from += nextGap()) {
    if (bursts.length > 0 && oneIn(random, 3)) {
      faults.push(...pick(random, bursts)(context, from));
      from += timing.failover / intensity;
    } else if (kinds.length > 0) faults.push(drawSingleFault(context, pick(random, kinds), from));
  }
  return faults
    .filter(({ kind, from }) => from + ms(1) <= end && context.kinds.some((each) => each === kind))
    .sort((one, other) => one.from - other.from);
}

/** These fault kinds leave the system available, so they can last through several failovers. */
const backgroundKinds: ReadonlySet<RandomFaultKind> = new Set([
  "packet-loss",
  "connection-reset",
  "duplication",
  "reordering",
  "slow-link",
  "slow-disk",
  "lost-unsynced-writes",
  "torn-write",
  "clock-offset",
  "clock-drift",
]);

function drawSingleFault(context: FaultContext, kind: RandomFaultKind, from: number): FaultSpec {
  const { random, targets, skewableMachines, timing } = context;
  const length = drawLength(
    context,
    backgroundKinds.has(kind) ? [1, 2, 4, 8] : [1 / 16, 1 / 4, 1, 2, 3],
  );
  const max = Math.ceil(drawLength(context, [1 / 32, 1 / 8, 1 / 4, 1])) as Duration;
  const delay = { min: Math.ceil(max / 2) as Duration, max };
  return drawFault(kind, toInterval(context, from, length), targets, skewableMachines, random, {
    ...timing,
    delay,
  });
}

/** Takes out one replica after another, so that leadership changes in quick succession. */
const rollingOutage: Burst = (context, start) => {
  const order = shuffled(context.random, listReplicas(context));
  let from = start;
  return Array.from({ length: drawInteger(context.random, 2, 5) }, (_, index) => {
    const length = drawLength(context, [1, 1.5, 2]);
    const fault = drawOutage(
      context,
      order[index % order.length]!,
      toInterval(context, from, length),
    );
    from += length * pick(context.random, [0.75, 1, 1, 1.125]);
    return fault;
  });
};

/** Crashes several replicas at once while their disks have unflushed writes. */
const powerFailure: Burst = (context, from) => {
  const { random, targets } = context;
  const all = shuffled(random, listReplicas(context));
  const timeUntilCrash = drawLength(context, [1 / 4, 1]);
  const diskFaultInterval = toInterval(context, from, timeUntilCrash + ms(2));
  return all.slice(0, drawInteger(random, 1, all.length)).flatMap((machine) => [
    ...(["slow-disk", pick(random, ["torn-write", "lost-unsynced-writes"] as const)] as const).map(
      (kind) => drawFault(kind, diskFaultInterval, { ...targets, disks: [machine] }, [], random),
    ),
    crash({
      machine,
      ...toInterval(context, from + timeUntilCrash, drawLength(context, [1 / 16, 1 / 2, 2])),
    }),
  ]);
};

/** Restarts the other replicas while one is out, so that they must remember their votes and leases. */
const restartsDuringFailover: Burst = (context, from) => {
  const { random } = context;
  const [first, ...others] = shuffled(random, listReplicas(context));
  const length = drawLength(context, [2, 3]);
  const restarts = Array.from(
    { length: others.length === 0 ? 0 : drawInteger(random, 1, 5) },
    (_, index) =>
      // Only a crash loses a vote that is not yet flushed.
      (index % 2 === 0 ? crash : restart)({
        machine: pick(random, others),
        ...toInterval(context, from + random.below(Math.ceil(length)), 0),
      }),
  );
  return [drawOutage(context, first!, toInterval(context, from, length)), ...restarts];
};

/**
 * Draws a fault that crashes, pauses or isolates the machine. Most of the network faults separate
 * the machine from its peers only, so clients can still reach a stale leader.
 */
function drawOutage(
  context: FaultContext,
  machine: string,
  faultInterval: FaultInterval,
): FaultSpec {
  const peers = listReplicas(context).filter((other) => other !== machine);
  const local = [
    () => crash({ machine, ...faultInterval }),
    () => pause({ machine, ...faultInterval }),
  ];
  const network = [
    () => networkPartition({ groups: [[machine], peers], ...faultInterval }),
    () => networkPartition({ groups: [[machine], context.targets.zones], ...faultInterval }),
    () => oneWayPartition({ senders: [machine], receivers: peers, ...faultInterval }),
    () => oneWayPartition({ senders: peers, receivers: [machine], ...faultInterval }),
    () => clog({ between: [[machine], peers], ...faultInterval }),
  ];
  return pick<() => FaultSpec>(
    context.random,
    peers.length === 0 ? local : [...local, ...network],
  )();
}

export const listReplicas = ({ targets: { storage, servers } }: FaultContext): readonly string[] =>
  storage.length > 0 ? storage : servers;

/** Draws a length between 50% and 100% of a randomly chosen multiple of the failover time. */
const drawLength = ({ random, timing }: FaultContext, multiples: readonly number[]): number =>
  (timing.failover * pick(random, multiples) * drawInteger(random, 50, 100)) / 100;

/** Returns the interval in whole milliseconds. It is truncated at `end` and lasts at least 1 ms. */
export function toInterval({ end }: FaultContext, from: number, length: number): FaultInterval {
  const start = Math.floor(from / 1_000);
  const stop = Math.floor(Math.min(from + length, end) / 1_000);
  return { from: ms(start), until: ms(Math.max(start + 1, stop)) };
}

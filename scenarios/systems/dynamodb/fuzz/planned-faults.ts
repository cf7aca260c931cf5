/** Faults and operator actions that need knowledge of DynamoDB's roles. The shared generator adds the rest. */

import { drawInteger, oneIn, pick, shuffled } from "../../../../properties/generators/draw.ts";
import { clockOffset } from "../../../../sim/faults/clock-offset.ts";
import { crash } from "../../../../sim/faults/crash.ts";
import { duplication } from "../../../../sim/faults/duplication.ts";
import { oneWayCut } from "../../../../sim/faults/one-way-cut.ts";
import { packetLoss } from "../../../../sim/faults/packet-loss.ts";
import { pause } from "../../../../sim/faults/pause.ts";
import { reordering } from "../../../../sim/faults/reordering.ts";
import { restart } from "../../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../../sim/faults/slow-disk.ts";
import { slowLink } from "../../../../sim/faults/slow-link.ts";
import { wipe } from "../../../../sim/faults/wipe.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { type Duration, ms, us } from "../../../../sim/kernel/time.ts";

/**
 * Randomly adds slow disks, duplicated and reordered messages, or packet loss for the whole run.
 * These widen the windows between logging, flushing and committing.
 */
export function drawDegradation(
  random: RandomStream,
  storage: readonly string[],
  until: Duration,
): readonly FaultSpec[] {
  const wholeRun = { from: ms(1), until };
  return [
    storage.map((machine) =>
      slowDisk({ machine, factor: pick(random, [10, 40, 100]), ...wholeRun }),
    ),
    [
      duplication({ share: 0.15, ...wholeRun }),
      reordering({ share: 0.2, delay: ms(pick(random, [10, 60])), ...wholeRun }),
    ],
    [packetLoss({ share: 0.15, between: [storage.slice(0, 1), storage.slice(1)], ...wholeRun })],
  ].flatMap((faults): readonly FaultSpec[] => (oneIn(random, 5) ? faults : []));
}

/** A rolling deployment: each node hands over its leaderships and then restarts. */
export function drawDeployment(
  random: RandomStream,
  storage: readonly string[],
  duration: Duration,
): {
  readonly updates: readonly { readonly node: string; readonly at: Duration }[];
  readonly restarts: readonly FaultSpec[];
} {
  // Update at most two nodes, so that one node of each group is spared. A node that restarts before
  // its drain message arrives never becomes leader again.
  const nodes = oneIn(random, 3) ? shuffled(random, storage).slice(0, 2) : [];
  const updates = [...nodes, ...nodes].map((node) => ({
    node,
    at: ms(drawInteger(random, 50, duration / 1_000 - 300)),
  }));
  const restarts = updates.map(({ node, at }) =>
    restart({ machine: node, from: us(at + ms(drawInteger(random, 5, 200))) }),
  );
  return { updates, restarts };
}

/** Brief outages of machines other than storage nodes, which random faults rarely pick. */
export function drawInterruptions(
  random: RandomStream,
  machines: readonly string[],
  duration: Duration,
): readonly FaultSpec[] {
  const count = machines.length === 0 ? 0 : pick(random, [0, 2, 6]);
  return Array.from({ length: count }, (_, turn) => {
    const slot = Math.floor(duration / 1_000 / count);
    const from = turn * slot + drawInteger(random, 1, Math.floor(slot / 2));
    const until = from + drawInteger(random, 1, Math.floor(slot / 2));
    return pick(random, [crash, crash, pause])({
      machine: pick(random, machines),
      from: ms(from),
      until: ms(until),
    });
  });
}

/**
 * Randomly skews coordinators' clocks and slows their links, so that transactions arrive out of
 * timestamp order. Safety must not depend on a coordinator's clock.
 */
export function drawCoordinatorLag(
  random: RandomStream,
  coordinators: readonly string[],
  storage: readonly string[],
  until: Duration,
): readonly FaultSpec[] {
  const wholeRun = { from: ms(1), until };
  return coordinators.flatMap((machine) =>
    [
      clockOffset({ machine, by: ms(pick(random, [-200, -20, -5, 10])), ...wholeRun }),
      slowLink({
        delay: ms(15),
        jitter: ms(14),
        between: [[machine], oneIn(random, 2) ? storage : [pick(random, storage)]],
        ...wholeRun,
      }),
    ].filter(() => oneIn(random, 3)),
  );
}

/** One node misses most of the run, including splits and checkpoints, and may return without its disk. */
export function drawLongAbsence(
  random: RandomStream,
  storage: readonly string[],
  duration: Duration,
): readonly FaultSpec[] {
  const outage = {
    machine: pick(random, storage),
    from: ms(drawInteger(random, 1, 300)),
    until: us(duration * 0.8),
  };
  return oneIn(random, 4) ? [pick(random, [crash, wipe])(outage)] : [];
}

/** Each node in turn stops receiving and then stops sending, so a leader leaves uncommitted records behind. */
export function drawGradualPartitions(
  random: RandomStream,
  storage: readonly string[],
  duration: Duration,
): readonly FaultSpec[] {
  const slot = Math.floor(duration / storage.length);
  return (oneIn(random, 2) ? storage : []).flatMap((machine, turn) => {
    const peers = storage.filter((other) => other !== machine);
    const from = us((turn + 0.3) * slot);
    const until = us((turn + 1) * slot);
    return [
      oneWayCut({ senders: peers, receivers: [machine], from, until }),
      oneWayCut({
        senders: [machine],
        receivers: peers,
        from: us(from + ms(drawInteger(random, 20, 90))),
        until,
      }),
    ];
  });
}

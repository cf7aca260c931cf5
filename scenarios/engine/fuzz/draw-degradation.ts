/** Faults that last for most of a run. They widen the windows that brief faults must hit. */

import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, toMs } from "../../../sim/kernel/time.ts";
import type { Topology } from "../scenario.ts";

/** Draws slow disks, duplicated and reordered messages, and packet loss. Most runs omit each of them. */
export function drawDegradation(
  random: RandomStream,
  storage: readonly string[],
  until: Duration,
  from = ms(1),
): readonly FaultSpec[] {
  const wholeRun = { from, until };
  const slowDisks = storage.map((machine) =>
    slowDisk({ machine, factor: pick(random, [10, 40, 100]), ...wholeRun }),
  );
  const disorder = [
    duplication({ share: pick(random, [0.15, 0.3]), ...wholeRun }),
    reordering({ share: 0.2, delay: ms(pick(random, [10, 60, 200])), ...wholeRun }),
  ];
  const share = pick(random, [0.05, 0.15, 0.3]);
  const loss = packetLoss({ share, between: [storage, storage], ...wholeRun });
  return [
    ...(oneIn(random, 4) ? slowDisks : []),
    ...(oneIn(random, 3) ? disorder : []),
    ...(oneIn(random, 4) ? [loss] : []),
  ];
}

/**
 * Degrades a leaderless store. One node may also be out for the rest of the run, which is long enough
 * for a failure detector to notice.
 */
export function drawRingDegradation(
  random: RandomStream,
  zones: Topology["zones"],
  until: Duration,
): readonly FaultSpec[] {
  const machines = listStorageMachines(zones);
  const machine = pick(random, machines);
  const during = { from: ms(drawInteger(random, 200, 400)), until };
  const groups = [[machine], machines.filter((other) => other !== machine)];
  const degradation = drawDegradation(random, machines, until);
  const hasSlowDisks = degradation.some(({ kind }) => kind === "slow-disk");
  return [
    ...degradation,
    ...(hasSlowDisks ? drawCrashLoop(random, pick(random, machines), until) : []),
    ...(oneIn(random, 3)
      ? [oneIn(random, 2) ? crash({ machine, ...during }) : networkPartition({ groups, ...during })]
      : []),
  ];
}

/** With slow replicas, the responses to a coordinator arrive after it has restarted and reused its IDs. */
function drawCrashLoop(
  random: RandomStream,
  machine: string,
  until: Duration,
): readonly FaultSpec[] {
  let from = random.below(toMs(until) / 2);
  return Array.from({ length: drawInteger(random, 4, 12) }, () => {
    from += drawInteger(random, 5, 40);
    return crash({ machine, from: ms(from), until: ms(from + 1) });
  });
}

export const listStorageMachines = (zones: Topology["zones"]): readonly string[] =>
  zones.flatMap(({ name, machines: count }) =>
    Array.from({ length: count }, (_, index) => `storage-${name}-${index + 1}`),
  );

/** Draws the client settings and faults for a database with an elected primary. */
export const drawClientsAndFaults = (
  random: RandomStream,
  zones: readonly string[],
  duration: Duration,
  timeoutsMs: readonly number[],
) => ({
  client: {
    timeout: ms(pick(random, timeoutsMs)),
    attempts: drawInteger(random, 2, 3),
    retryOnUnknownOutcome: pick(random, ["none", "all"] as const),
  },
  // The degradation begins after the first election, so that most runs start with a primary.
  faults: drawDegradation(
    random,
    zones.map((zone) => `storage-${zone}-1`),
    duration,
    ms(50),
  ),
  duration,
  finalReads: ms(600),
  // `tail` is how long the workload continues after the last random fault. With 0, replication has to
  // resume without new requests.
  randomFaults: { tail: ms(pick(random, [0, 200])) },
});

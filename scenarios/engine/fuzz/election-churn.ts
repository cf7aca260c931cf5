import { drawInteger, oneIn, pick, shuffled } from "../../../properties/generators/draw.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { ms } from "../../../sim/kernel/time.ts";

/**
 * Back-to-back network partitions over an unreliable network and slow disks. Many election and rollback bugs show
 * only when a message or a disk write of one term completes in the next, which independent faults rarely cause.
 */
export function drawElectionChurn(
  random: RandomStream,
  zones: readonly string[],
  timeoutMs: number,
  lengthMs: number,
): readonly FaultSpec[] {
  const always = { from: ms(50), until: ms(lengthMs) };
  const faults: FaultSpec[] = [
    reordering({
      share: pick(random, [0.1, 0.3]),
      delay: ms(timeoutMs * pick(random, [0.2, 1, 2])),
      ...always,
    }),
    duplication({ share: 0.3, ...always }),
    packetLoss({ share: pick(random, [0.03, 0.15]), ...always }),
    ...zones.map((zone) =>
      slowDisk({ machine: `storage-${zone}-1`, factor: pick(random, [20, 100]), ...always }),
    ),
  ].filter(() => oneIn(random, 2));
  if (zones.length < 3 || oneIn(random, 4)) return faults;
  for (let from = drawInteger(random, 100, 400); from < lengthMs; ) {
    const until = Math.min(lengthMs, from + drawInteger(random, timeoutMs, 2 * timeoutMs));
    const order = shuffled(random, zones);
    const minority = drawInteger(random, 1, Math.floor((zones.length - 1) / 2));
    faults.push(
      cut({
        groups: [order.slice(0, minority), order.slice(minority)],
        from: ms(from),
        until: ms(until),
      }),
    );
    from = until;
  }
  return faults;
}

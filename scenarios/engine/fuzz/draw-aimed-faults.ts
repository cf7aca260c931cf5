import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, toMs } from "../../../sim/kernel/time.ts";
import type { Topology } from "../scenario.ts";

/**
 * Draws extra faults for leaderless stores whose machines are named `storage-<zone>-<n>`. Sustained
 * message loss keeps replicas out of sync, and quick restarts combined with slow disks make
 * responses arrive after their coordinator has restarted.
 */
export function drawAimedFaults(
  random: RandomStream,
  zones: Topology["zones"],
  duration: Duration,
): readonly FaultSpec[] {
  const machines = listStorageMachines(zones);
  const throughout = { from: ms(0), until: duration };
  const between = [machines, machines] as const;
  const faults: FaultSpec[] = [];
  if (oneIn(random, 3))
    faults.push(packetLoss({ share: pick(random, [0.05, 0.15, 0.3]), between, ...throughout }));
  if (oneIn(random, 4))
    faults.push(reordering({ share: 0.2, delay: ms(pick(random, [10, 60])), ...throughout }));
  if (oneIn(random, 5)) faults.push(duplication({ share: 0.3, ...throughout }));
  if (oneIn(random, 4)) {
    for (const machine of machines.filter(() => oneIn(random, 2))) {
      faults.push(slowDisk({ machine, factor: pick(random, [30, 200]), ...throughout }));
    }
    const machine = pick(random, machines);
    let from = random.below(toMs(duration) / 2);
    for (let remaining = drawInteger(random, 2, 8); remaining > 0; remaining -= 1) {
      from += drawInteger(random, 5, 50);
      faults.push(crash({ machine, from: ms(from), until: ms(from + 1) }));
    }
  }
  if (oneIn(random, 3)) {
    // Crash or isolate one machine for the rest of the run, which is long enough for a failure
    // detector to notice.
    const machine = pick(random, machines);
    const during = { from: ms(drawInteger(random, 200, 400)), until: duration };
    const others = machines.filter((other) => other !== machine);
    faults.push(
      oneIn(random, 2)
        ? crash({ machine, ...during })
        : cut({ groups: [[machine], others], ...during }),
    );
  }
  return faults;
}

export const listStorageMachines = (zones: Topology["zones"]): readonly string[] =>
  zones.flatMap(({ name, machines: count }) =>
    Array.from({ length: count }, (_, index) => `storage-${name}-${index + 1}`),
  );

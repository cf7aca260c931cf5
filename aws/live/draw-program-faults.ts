/**
 * Generates the faults for one run of a program from its seed. A program may finish within
 * milliseconds of simulated time, so every fault starts while it is running. Durations range from
 * very short to longer than typical timeouts.
 */

import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { crash } from "../../sim/faults/crash.ts";
import { cut } from "../../sim/faults/cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowLink } from "../../sim/faults/slow-link.ts";
import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, us } from "../../sim/kernel/time.ts";
import { zones } from "./open-region.ts";

/**
 * A fault lasts 1 ms doubled up to this many times. The maximum is about 30 s, which is longer than
 * a typical lock lease.
 */
const maxDoublings = 15;
/** A network partition lasts at most 8 s, so that the SDK's second or third attempt succeeds. */
const maxPartitionDoublings = 13;

export interface ProgramFaultOptions {
  /** The main program's machine. Its network may fail, but it never crashes or pauses. */
  readonly program: string;
  readonly processes: readonly string[];
  /** The duration of the program without faults. */
  readonly length: Duration;
  /** Whether storage nodes also crash, so that calls may fail after all retries. */
  readonly isHard: boolean;
}

export function drawProgramFaults(
  seed: number,
  options: ProgramFaultOptions,
): readonly FaultSpec[] {
  const random = createStreams(seed)("program-faults");
  return Array.from({ length: random.below(4) }, () => drawFault(random, options));
}

function drawFault(
  random: RandomStream,
  { program, processes, length, isHard }: ProgramFaultOptions,
): FaultSpec {
  const pick = <Each>(all: readonly Each[]): Each => all[random.below(all.length)]!;
  const from = us(random.below(Math.max(1, length)));
  const drawInterval = (doublings: number) => ({
    from,
    until: us(from + ms(1 << random.below(doublings + 1))),
  });
  const kind = pick([
    "cut",
    "slow-link",
    ...(processes.length > 0 ? ["crash", "crash", "pause", "clock-offset"] : []),
    ...(isHard ? ["storage-crash"] : []),
  ]);
  const networkTarget = pick([program, ...processes]);
  if (kind === "cut")
    return cut({ groups: [[networkTarget], zones], ...drawInterval(maxPartitionDoublings) });
  if (kind === "slow-link") {
    const delay = ms(1 + random.below(500));
    return slowLink({
      delay,
      jitter: us(0),
      between: [[networkTarget], zones],
      ...drawInterval(maxDoublings),
    });
  }
  if (kind === "storage-crash") {
    return crash({ machine: `storage-${pick(zones)}-1`, ...drawInterval(maxDoublings) });
  }
  const machine = pick(processes);
  if (kind === "crash") return crash({ machine, ...drawInterval(maxDoublings) });
  if (kind === "pause") return pause({ machine, ...drawInterval(maxDoublings) });
  return clockOffset({ machine, by: ms(1 + random.below(2_000)), ...drawInterval(maxDoublings) });
}

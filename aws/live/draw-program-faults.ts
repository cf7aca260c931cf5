/**
 * Faults for one run of a program, from its seed. A program may be over in some milliseconds of virtual time,
 * so they come while it runs, and last from a moment to longer than what people take for a safe time-out.
 */

import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { crash } from "../../sim/faults/crash.ts";
import { cut } from "../../sim/faults/cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowLink } from "../../sim/faults/slow-link.ts";
import { type RandomStream, streamsOf } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, us } from "../../sim/kernel/time.ts";
import { zones } from "./open-region.ts";

/** From a moment to longer than a lock is held for: 1 ms, doubled up to 15 times, half a minute. */
const longest = 15;
/** 8 s: the SDK's second or third attempt gets through. */
const longestCut = 13;

export interface Drawn {
  /** The program itself: its connection may suffer, but it goes on. */
  readonly program: string;
  readonly processes: readonly string[];
  /** How long it all takes when nothing goes wrong. */
  readonly length: Duration;
  /** Storage nodes crash, too: calls may fail after all their attempts. */
  readonly isHard: boolean;
}

export function drawProgramFaults(seed: number, drawn: Drawn): readonly FaultSpec[] {
  const random = streamsOf(seed)("program-faults");
  return Array.from({ length: random.below(4) }, () => drawOne(random, drawn));
}

function drawOne(random: RandomStream, { program, processes, length, isHard }: Drawn): FaultSpec {
  const pick = <Each>(all: readonly Each[]): Each => all[random.below(all.length)]!;
  const from = us(random.below(Math.max(1, length)));
  const spell = (doublings: number) => ({
    from,
    until: us(from + ms(1 << random.below(doublings + 1))),
  });
  const kind = pick([
    "cut",
    "slow-link",
    ...(processes.length > 0 ? ["crash", "crash", "pause", "clock-offset"] : []),
    ...(isHard ? ["storage-crash"] : []),
  ]);
  const connected = pick([program, ...processes]);
  if (kind === "cut") return cut({ groups: [[connected], zones], ...spell(longestCut) });
  if (kind === "slow-link") {
    const delay = ms(1 + random.below(500));
    return slowLink({ delay, jitter: us(0), between: [[connected], zones], ...spell(longest) });
  }
  if (kind === "storage-crash") {
    return crash({ machine: `storage-${pick(zones)}-1`, ...spell(longest) });
  }
  const machine = pick(processes);
  if (kind === "crash") return crash({ machine, ...spell(longest) });
  if (kind === "pause") return pause({ machine, ...spell(longest) });
  return clockOffset({ machine, by: ms(1 + random.below(2_000)), ...spell(longest) });
}

/**
 * Generates the faults for a program that runs in simulated time. Most are aimed at its calls. The
 * others start at a point in time and affect a whole machine: its network, its clock or its process.
 */

import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { crash } from "../../sim/faults/crash.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { slowLink } from "../../sim/faults/slow-link.ts";
import { createStreams, type RandomStream } from "../../sim/kernel/random/random.ts";
import { ms, us } from "../../sim/kernel/time.ts";
import type { ProgramFault } from "../calls/call-fault.ts";
import { defaultTimeoutMs } from "../calls/call-interceptor.ts";
import type { CallRecord } from "../calls/call-record.ts";
import { planReorders } from "../calls/draw-api-faults.ts";
import { type CallFaultOptions, planCallFaults } from "../calls/draw-call-faults.ts";
import { zones } from "./open-region.ts";

/**
 * A fault lasts 1 ms doubled up to this many times. The maximum is about 30 s, which is longer than
 * a typical lock lease.
 */
const maxDoublings = 15;
/** A network partition lasts at most 8 s, so that the SDK's second or third attempt succeeds. */
const maxPartitionDoublings = 13;

interface FaultFreeRun {
  readonly calls: readonly CallRecord[];
  readonly timers: readonly number[];
  readonly processes: readonly string[];
  /** The machine of each process. */
  readonly machines: readonly string[];
  /** The simulated duration in milliseconds. */
  readonly length: number;
}

interface ProgramFaultOptions extends Pick<CallFaultOptions, "startTime" | "calm" | "hasFixedLag"> {
  /** With "hard", storage nodes also crash and faults pile up, so calls may fail after all retries. */
  readonly mode: "random" | "strict" | "hard";
  /** The main program's machine. Its network may fail, but it never crashes or pauses. */
  readonly program: string;
}

export function planProgramFaults(
  run: FaultFreeRun,
  options: ProgramFaultOptions,
): (seed: number) => readonly ProgramFault[] {
  const { calls, timers, processes, machines } = run;
  const isHard = options.mode === "hard";
  const mode = options.mode === "strict" ? "strict" : "random";
  const drawCallFaults = planCallFaults(calls, { ...options, mode, timers, processes });
  const addReorders = planReorders(calls, options);
  const drawAimedFaults = (seed: number) => addReorders(seed, drawCallFaults(seed));
  // A client with a short timeout could use up its attempts during one network fault.
  const hasLongTimeouts = calls.every(
    ({ timeoutMs = defaultTimeoutMs }) => timeoutMs >= defaultTimeoutMs,
  );
  const kinds = [
    ...(hasLongTimeouts || isHard ? ["cut", "slow-link"] : []),
    ...(machines.length > 0 ? ["crash", "pause", "clock-offset", "clock-offset"] : []),
    ...(isHard ? ["storage-crash"] : []),
  ];
  return (seed) => {
    const random = createStreams(seed)("program-faults");
    const drawTimed = () => drawTimedFault(random, kinds, run, options.program);
    if (isHard)
      return [...drawAimedFaults(seed), ...Array.from({ length: random.below(4) }, drawTimed)];
    // A timed fault is never combined with call faults, which together could exhaust the retries.
    const isTimed = kinds.length > 0 && (calls.length === 0 || random.below(8) === 0);
    return isTimed ? [drawTimed()] : drawAimedFaults(seed);
  };
}

function drawTimedFault(
  random: RandomStream,
  kinds: readonly string[],
  { calls, machines: processMachines, length }: FaultFreeRun,
  program: string,
): FaultSpec {
  const pick = <Each>(all: readonly Each[]): Each => all[random.below(all.length)]!;
  const isNearCall = calls.length > 0 && random.below(4) > 0;
  const from = isNearCall
    ? us(ms(pick(calls).sentAt) + random.below(ms(5)))
    : us(random.below(Math.max(1, ms(length))));
  const drawInterval = (doublings: number) => ({
    from,
    until: us(from + ms(1 << random.below(doublings + 1))),
  });
  const kind = pick(kinds);
  const networkTarget = pick([program, ...processMachines]);
  if (kind === "cut")
    return networkPartition({
      groups: [[networkTarget], zones],
      ...drawInterval(maxPartitionDoublings),
    });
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
  const machine = pick(processMachines);
  if (kind === "crash") return crash({ machine, ...drawInterval(maxDoublings) });
  if (kind === "pause") return pause({ machine, ...drawInterval(maxDoublings) });
  return clockOffset({ machine, by: ms(1 + random.below(2_000)), ...drawInterval(maxDoublings) });
}

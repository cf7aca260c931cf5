import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../timing.ts";
import { drawDenseFaults, type FaultContext } from "./dense-faults.ts";
import { lengthFrom, oneIn, pick, shortLengthFrom, shuffled } from "./draw.ts";
import { drawFault } from "./draw-fault.ts";
import { effectiveFaults } from "./fault-atlas.ts";
import {
  lasting,
  longestTail,
  pace,
  quiet,
  type RandomFaultKind,
  randomFaultKinds,
} from "./fault-parameters.ts";
import { hasTargetFor, type Machine, targetsOf } from "./fault-targets.ts";
import { soundPart } from "./sound-part.ts";

export interface ScheduleOptions {
  readonly random: RandomStream;
  /** Those named "clients-…" are spared. */
  readonly machines: readonly Machine[];
  readonly zones: readonly string[];
  /** Of the run's load. */
  readonly duration: Duration;
  /** All is healed this long before the end. Default 5 s, or a quarter of a shorter run. */
  readonly tail?: Duration;
  /** How many times as often as usual; usual is a fault every 2.5 to 10 s. 0.01 to 100; default 1. */
  readonly intensity?: number;
  /** Only these kinds. Default: all. */
  readonly kinds?: readonly RandomFaultKind[];
  /**
   * Disks may lie, and the last copies may be destroyed: a sound protocol may then lose
   * acknowledged writes.
   */
  readonly destructive?: boolean;
  /** A minority of the storage machines have clocks beyond the lease's bound. */
  readonly wildClocks?: boolean;
  /** The system's timeouts and clock tolerances. Missing fields come from `defaultTiming`. */
  readonly timing?: Partial<Timing>;
  /** Faults that the run has in any case. The drawn faults must be survivable together with them. */
  readonly planned?: readonly FaultSpec[];
  /** Draw about one fault per failover time, and bursts of related faults, as `fuzz` does. */
  readonly dense?: boolean;
}

/** A schedule without an effective fault is drawn again, each time at a higher intensity. */
const maxDraws = 30;

/** Few faults of the usual lengths fit into a shorter run. It gets the schedule of a longer run, compressed. */
const shortRun = { below: seconds(8), compressedFrom: seconds(20) };

/**
 * A schedule of faults drawn as a swarm: first half of the kinds are left out, then how often faults
 * come is drawn, and last the faults. So no kind hides what only shows without it. (Groce and
 * others, "Swarm Testing", ISSTA 2012.) The same options and stream give the same schedule.
 *
 * Faults are in the order of their beginning. What breaks the rules of `fault-atlas.ts` is left out.
 * Throws a RangeError for an intensity that is out of range.
 */
export function drawSchedule(options: ScheduleOptions): FaultSpec[] {
  const { random, machines, destructive = false, dense = false, planned = [] } = options;
  const targets = targetsOf(machines, options.zones);
  const wild = options.wildClocks === true ? minorityOf(targets.storage, random) : [];
  const timing = { ...defaultTiming, ...options.timing };
  const kinds = allowedKinds(options);
  const scale = timeScale(options);
  const rules = { wild, destructive, timing, planned, quiet: dense ? 0 : quiet * scale.gaps };
  let intensity = intensityOf(options);
  for (let draws = 0; draws < maxDraws && kinds.length > 0; draws += 1) {
    const context = { random, targets, timing, kinds, wild, intensity, end: healedBy(options) };
    const drawn = dense ? drawDenseFaults(context) : drawCandidates(context, scale);
    const schedule = soundPart(destructive ? drawn : drawn.map(honest), targets, rules);
    if (
      effectiveFaults([...planned, ...schedule], machines).some((spec) => schedule.includes(spec))
    )
      return schedule;
    intensity = Math.max(intensity, Math.min(1.5 * intensity, 10));
  }
  return [];
}

/** The requested kinds that have a target in this deployment and that the system's clocks allow. */
export function allowedKinds({
  kinds = randomFaultKinds,
  machines,
  zones,
  timing,
}: Pick<ScheduleOptions, "kinds" | "machines" | "zones" | "timing">): readonly RandomFaultKind[] {
  const targets = targetsOf(machines, zones);
  const { clockStep, clockDrift } = { ...defaultTiming, ...timing };
  const isTolerated = (kind: RandomFaultKind): boolean =>
    !kind.startsWith("clock-") || (kind === "clock-drift" ? clockDrift : clockStep) >= 1;
  return kinds.filter((kind) => hasTargetFor(kind, targets) && isTolerated(kind));
}

/** Factors for the gaps and lengths in `fault-parameters.ts`. */
interface TimeScale {
  readonly gaps: number;
  readonly lengths: number;
}

/** Fits faults to the length of the run and to the system's failover time. */
export function timeScale({
  duration,
  timing,
}: Pick<ScheduleOptions, "duration" | "timing">): TimeScale {
  const ratio = (timing?.failover ?? defaultTiming.failover) / defaultTiming.failover;
  const fit = duration < shortRun.below ? duration / shortRun.compressedFrom : 1;
  // The usual lengths span a factor of ten, so they also suit timeouts that are half or twice as long.
  const lengths = ratio >= 0.5 && ratio <= 2 ? 1 : ratio;
  return { gaps: fit, lengths: Math.min(lengths, duration / shortRun.below) };
}

/** A disk that lies about its flush breaks what every quorum stands on: only when asked for. */
export const honest = (spec: FaultSpec): FaultSpec =>
  spec.kind === "lost-unsynced-writes" ? { ...spec, confirmedToo: false } : spec;

function drawCandidates(
  { random, targets, timing, kinds, wild, intensity, end }: FaultContext,
  scale: TimeScale,
): readonly FaultSpec[] {
  const present = kinds.filter(() => oneIn(random, 2));
  const meanGap = (lengthFrom(random, pace) * scale.gaps) / intensity;

  const drawn: FaultSpec[] = [];
  let from = 0;
  for (;;) {
    from += 1 + random.below(Math.ceil(2 * meanGap));
    if (present.length === 0 || from >= end) return drawn;
    const kind = pick(random, present);
    const begin = wholeMs(from);
    const length = shortLengthFrom(random, lasting[kind]) * scale.lengths;
    // Scaled faults are cut off at the end, because most of them might not fit otherwise.
    const until = wholeMs(scale.lengths === 1 ? begin + length : Math.min(begin + length, end));
    if (until > end || (until === begin && lasting[kind].min > 0)) continue;
    drawn.push(drawFault(kind, { from: begin, until }, targets, wild, random, timing));
  }
}

function intensityOf({ intensity = 1 }: ScheduleOptions): number {
  if (intensity >= 0.01 && intensity <= 100) return intensity;
  throw new RangeError(`The intensity of a schedule is ${intensity}; expected 0.01 to 100.`);
}

/** Rounded down: schedules are for people to read, too. */
const wholeMs = (time: number): Duration => ms(Math.floor(time / 1_000));

/** When all faults are over, counted from the start of the run. */
export const healedBy = ({ tail, duration }: Pick<ScheduleOptions, "tail" | "duration">): number =>
  duration - (tail ?? Math.min(longestTail, Math.floor(duration / 4)));

/** Less than half of them, by lot. */
const minorityOf = (machines: readonly string[], random: RandomStream): readonly string[] =>
  shuffled(random, machines).slice(0, Math.floor((machines.length - 1) / 2));

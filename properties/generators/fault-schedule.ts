import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../contracts/timing.ts";
import { drawDenseFaults, type FaultContext } from "./dense-faults.ts";
import { drawDuration, drawShortDuration, oneIn, pick, shuffled } from "./draw.ts";
import { drawFault, faultDurations, hasTargetFor } from "./draw-fault.ts";
import { filterEffectiveFaults } from "./fault-atlas.ts";
import {
  maxFaultFreeTail,
  meanFaultGap,
  quiet,
  type RandomFaultKind,
  randomFaultKinds,
} from "./fault-parameters.ts";
import { findFaultTargets, type Machine } from "./fault-targets.ts";
import { drawMessageFaults, type MessageFaultOptions } from "./message-faults.ts";
import { selectSafeFaults } from "./safe-faults.ts";

export interface ScheduleOptions {
  readonly random: RandomStream;
  /** Machines named "clients-…" are not targeted. */
  readonly machines: readonly Machine[];
  readonly zones: readonly string[];
  /** The duration of the workload. */
  readonly duration: Duration;
  /**
   * All faults heal this long before the end. Defaults to 5 s or a quarter of the run, whichever is
   * shorter.
   */
  readonly tail?: Duration;
  /**
   * Multiplies the fault rate, from 0.01 to 100. The default of 1 gives a fault every 2.5 to 10 s.
   */
  readonly intensity?: number;
  /** Keeps an empty schedule, so that the mean number of faults is proportional to `intensity`. */
  readonly isRate?: boolean;
  /** The fault kinds to draw. Defaults to all. */
  readonly kinds?: readonly RandomFaultKind[];
  /**
   * Allows disks to lose flushed writes and faults to destroy the last copy, so that even a correct
   * protocol may lose acknowledged writes.
   */
  readonly destructive?: boolean;
  /** Allows the clocks of a minority of storage machines to exceed the lease's clock bound. */
  readonly wildClocks?: boolean;
  /** The system's timeouts and clock tolerances. Missing fields come from `defaultTiming`. */
  readonly timing?: Partial<Timing>;
  /**
   * Faults that are already planned for the run. The drawn faults must be survivable in combination
   * with them.
   */
  readonly planned?: readonly FaultSpec[];
  /** Draw about one fault per failover time, and bursts of related faults, as `fuzz` does. */
  readonly dense?: boolean;
  /** Set by `messageFaults`: the faults drop or delay these messages, and restart machines meanwhile. */
  readonly traffic?: MessageFaultOptions;
}

/** A bug search draws a schedule without an effective fault again, each time at a higher intensity. */
const redraw = { maxAttempts: 30, growth: 1.5, maxIntensity: 10 };

/**
 * A run shorter than `below` has room for few faults of the usual lengths. It gets a compressed
 * version of the schedule of a run of length `compressedFrom`.
 */
const shortRun = { below: seconds(8), compressedFrom: seconds(20) };

/**
 * Draws a fault schedule by swarm testing (Groce et al., "Swarm Testing", ISSTA 2012). It first
 * omits about half of the fault kinds, then draws the fault rate, and then the faults. Omitting
 * kinds exposes bugs that one kind would mask. The result is deterministic for the same options and
 * random stream.
 *
 * Faults are sorted by start time, and those that violate the rules of `fault-atlas.ts` are
 * dropped. Throws a RangeError if the intensity is out of range.
 */
export function drawSchedule(options: ScheduleOptions): FaultSpec[] {
  const { random, machines, destructive = false, dense = false, planned = [], traffic } = options;
  const targets = findFaultTargets(machines, options.zones);
  const skewableMachines = options.wildClocks === true ? drawMinority(targets.storage, random) : [];
  const timing = { ...defaultTiming, ...options.timing };
  const kinds = listAllowedKinds(options);
  const scale = computeTimeScale(options);
  const rules = {
    wild: skewableMachines,
    destructive,
    timing,
    planned,
    quiet: dense || traffic ? 0 : quiet * scale.gaps,
  };
  let intensity = validateIntensity(options);
  for (let draws = 0; draws < redraw.maxAttempts && kinds.length > 0; draws += 1) {
    const context = {
      random,
      targets,
      timing,
      kinds,
      skewableMachines,
      intensity,
      end: computeHealDeadline(options),
    };
    const drawnFaults = traffic
      ? drawMessageFaults(context, traffic)
      : dense
        ? drawDenseFaults(context)
        : drawCandidates(context, scale, options.isRate);
    const schedule = selectSafeFaults(
      destructive ? drawnFaults : drawnFaults.map(withHonestFlushes),
      targets,
      rules,
    );
    const effective = filterEffectiveFaults([...planned, ...schedule], machines);
    if (options.isRate || effective.some((spec) => schedule.includes(spec))) return schedule;
    intensity = Math.max(intensity, Math.min(redraw.growth * intensity, redraw.maxIntensity));
  }
  return [];
}

/** The requested kinds that have a target in this deployment and that the system's clocks allow. */
export function listAllowedKinds({
  kinds = randomFaultKinds,
  machines,
  zones,
  timing,
}: Pick<ScheduleOptions, "kinds" | "machines" | "zones" | "timing">): readonly RandomFaultKind[] {
  const targets = findFaultTargets(machines, zones);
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
export function computeTimeScale({
  duration,
  timing,
}: Pick<ScheduleOptions, "duration" | "timing">): TimeScale {
  const ratio = (timing?.failover ?? defaultTiming.failover) / defaultTiming.failover;
  const gapScale = duration < shortRun.below ? duration / shortRun.compressedFrom : 1;
  // The usual lengths span a factor of ten, so they also suit timeouts that are half or twice as long.
  const lengths = ratio >= 0.5 && ratio <= 2 ? 1 : ratio;
  return { gaps: gapScale, lengths: Math.min(lengths, duration / shortRun.below) };
}

/**
 * Stops a disk from losing writes that it reported as flushed (`confirmedToo`). Such a loss
 * violates the assumption behind every quorum, so it is opt-in.
 */
export const withHonestFlushes = (spec: FaultSpec): FaultSpec =>
  spec.kind === "lost-unsynced-writes" ? { ...spec, confirmedToo: false } : spec;

function drawCandidates(
  { random, targets, timing, kinds, skewableMachines, intensity, end }: FaultContext,
  scale: TimeScale,
  isRate = false,
): readonly FaultSpec[] {
  const halfOfKinds = kinds.filter(() => oneIn(random, 2));
  const enabledKinds = isRate && halfOfKinds.length === 0 ? kinds : halfOfKinds;
  const meanGap = (drawDuration(random, meanFaultGap) * scale.gaps) / intensity;

  const drawnFaults: FaultSpec[] = [];
  let from = 0;
  for (;;) {
    from += 1 + random.below(Math.ceil(2 * meanGap));
    if (enabledKinds.length === 0 || from >= end) return drawnFaults;
    const kind = pick(random, enabledKinds);
    const begin = floorToMs(from);
    const length = drawShortDuration(random, faultDurations[kind]) * scale.lengths;
    // Scaled faults are truncated at `end` rather than dropped, because most of them might not fit
    // otherwise.
    const until = floorToMs(scale.lengths === 1 ? begin + length : Math.min(begin + length, end));
    if (until > end || (until === begin && faultDurations[kind].min > 0)) continue;
    drawnFaults.push(
      drawFault(kind, { from: begin, until }, targets, skewableMachines, random, timing),
    );
  }
}

function validateIntensity({ intensity = 1 }: ScheduleOptions): number {
  if (intensity >= 0.01 && intensity <= 100) return intensity;
  throw new RangeError(`The fault intensity is ${intensity}; expected 0.01 to 100.`);
}

/** Rounds down to whole milliseconds, to keep schedules readable. */
const floorToMs = (time: number): Duration => ms(Math.floor(time / 1_000));

/** The time from the start of the run by which all faults have healed. */
export const computeHealDeadline = ({
  tail,
  duration,
}: Pick<ScheduleOptions, "tail" | "duration">): number =>
  duration - (tail ?? Math.min(maxFaultFreeTail, Math.floor(duration / 4)));

const drawMinority = (machines: readonly string[], random: RandomStream): readonly string[] =>
  shuffled(random, machines).slice(0, Math.floor((machines.length - 1) / 2));

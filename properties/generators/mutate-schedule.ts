/** Derives a fault schedule from another by adding, removing, moving or changing a few faults. */

import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../contracts/timing.ts";
import { drawShortDuration, oneIn, pick } from "./draw.ts";
import { drawFault, faultDurations } from "./draw-fault.ts";
import type { RandomFaultKind } from "./fault-parameters.ts";
import {
  computeHealDeadline,
  computeTimeScale,
  listAllowedKinds,
  type ScheduleOptions,
  withHonestFlushes,
} from "./fault-schedule.ts";
import { type FaultTargets, findFaultTargets } from "./fault-targets.ts";
import { selectSafeFaults } from "./safe-faults.ts";

/** The deployment and run that a schedule is generated for. */
export type ScheduleSetting = Pick<
  ScheduleOptions,
  "machines" | "zones" | "duration" | "tail" | "kinds" | "timing" | "planned"
>;

interface MutationContext {
  readonly random: RandomStream;
  readonly targets: FaultTargets;
  readonly kinds: readonly RandomFaultKind[];
  /** All faults heal by this time, in µs. */
  readonly end: number;
  readonly timing: Timing;
  /** The factor for the usual lengths of faults. */
  readonly scale: number;
}

/**
 * Applies up to four mutations to `schedule`, possibly splicing in faults from `other`. Faults that
 * violate the rules of `fault-atlas.ts` are dropped. The result is deterministic for the same
 * arguments and random stream.
 */
export function mutateSchedule(
  schedule: readonly FaultSpec[],
  other: readonly FaultSpec[],
  setting: ScheduleSetting,
  random: RandomStream,
): FaultSpec[] {
  const targets = findFaultTargets(setting.machines, setting.zones);
  const kinds = listAllowedKinds(setting);
  const timing = { ...defaultTiming, ...setting.timing };
  const context: MutationContext = {
    random,
    targets,
    kinds,
    end: computeHealDeadline(setting),
    timing,
    scale: computeTimeScale(setting).lengths,
  };
  let changed = schedule;
  for (let mutationsLeft = 1 + random.below(4); mutationsLeft > 0; mutationsLeft -= 1) {
    changed = pick(random, changed.length === 0 ? [addFault] : mutations)(changed, other, context);
  }
  const sorted = changed.toSorted((one, another) => one.from - another.from);
  return selectSafeFaults(sorted, targets, { timing, planned: setting.planned ?? [] });
}

type Mutation = (
  schedule: readonly FaultSpec[],
  other: readonly FaultSpec[],
  context: MutationContext,
) => readonly FaultSpec[];

const addFault: Mutation = (schedule, _, context) => {
  const { random, kinds, end, targets, timing, scale } = context;
  if (kinds.length === 0) return schedule;
  const kind = pick(random, kinds);
  // Half of the new faults start near the start or end of another fault, when the system is most
  // active.
  const from =
    schedule.length === 0 || oneIn(random, 2)
      ? random.below(end)
      : drawTimeNearEdge(schedule, random);
  const until = from + drawShortDuration(random, faultDurations[kind]) * scale;
  const interval = clampSpan({ from, until }, end);
  return [...schedule, withHonestFlushes(drawFault(kind, interval, targets, [], random, timing))];
};

const removeFault: Mutation = (schedule, _, { random }) =>
  schedule.toSpliced(random.below(schedule.length), 1);

const moveFault: Mutation = (schedule, _, { random, end }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  const from = drawTimeNearEdge(schedule, random);
  return schedule.with(
    index,
    rescheduleFault(spec, { from, until: from + getFaultEnd(spec) - spec.from }, end),
  );
};

const resizeFault: Mutation = (schedule, _, { random, end, scale }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  if (spec.kind === "priorities" || spec.kind === "step-down") return schedule;
  const until = spec.from + drawShortDuration(random, faultDurations[spec.kind]) * scale;
  return schedule.with(index, rescheduleFault(spec, { from: spec.from, until }, end));
};

/** Redraws a fault's target and parameters, keeping its kind and interval. */
const retargetFault: Mutation = (schedule, _, { random, targets, timing }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  if (spec.kind === "priorities" || spec.kind === "step-down") return schedule;
  const interval = { from: spec.from, until: getFaultEnd(spec) };
  return schedule.with(
    index,
    withHonestFlushes(drawFault(spec.kind, interval, targets, [], random, timing)),
  );
};

/** Repeats a fault after it has ended, with a gap of up to four times its length plus 1 s. */
const repeatFault: Mutation = (schedule, _, { random, end }) => {
  const spec = pick(random, schedule);
  const length = getFaultEnd(spec) - spec.from;
  const from = getFaultEnd(spec) + random.below(4 * length + 1_000_000);
  return [...schedule, rescheduleFault(spec, { from, until: from + length }, end)];
};

/** Joins the start of this schedule to the end of the other. */
const crossOver: Mutation = (schedule, other, { random, end }) => {
  const crossoverTime = random.below(end);
  return [
    ...schedule.filter(({ from }) => from < crossoverTime),
    ...other.filter(({ from }) => from >= crossoverTime),
  ];
};

const mutations: readonly Mutation[] = [
  addFault,
  addFault,
  removeFault,
  moveFault,
  resizeFault,
  retargetFault,
  repeatFault,
  crossOver,
];

/** Draws a time within half a second of the start or end of a fault. */
function drawTimeNearEdge(schedule: readonly FaultSpec[], random: RandomStream): number {
  const spec = pick(random, schedule);
  const edge = oneIn(random, 2) ? spec.from : getFaultEnd(spec);
  return Math.max(0, edge - 500_000 + random.below(1_000_001));
}

interface Span {
  readonly from: number;
  readonly until: number;
}

/** Rounds an interval down to whole ms, so that it lasts at least 1 ms and ends by `end`. */
function clampSpan({ from, until }: Span, end: number): { from: Duration; until: Duration } {
  const last = Math.floor(end / 1_000);
  const begin = Math.min(Math.floor(from / 1_000), last - 1);
  return {
    from: ms(begin),
    until: ms(Math.min(Math.max(Math.floor(until / 1_000), begin + 1), last)),
  };
}

function rescheduleFault(spec: FaultSpec, span: Span, end: number): FaultSpec {
  const { from, until } = clampSpan(span, end);
  return !("until" in spec) ? { ...spec, from } : { ...spec, from, until };
}

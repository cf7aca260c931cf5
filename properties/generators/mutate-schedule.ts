/** Schedules like one that there is: a few faults added, left out, moved, or changed. */

import { endOf, type FaultSpec } from "../../sim/faults/schedule.ts";
import type { RandomStream } from "../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import { defaultTiming, type Timing } from "../timing.ts";
import { oneIn, pick, shortLengthFrom } from "./draw.ts";
import { drawFault } from "./draw-fault.ts";
import { lasting, type RandomFaultKind } from "./fault-parameters.ts";
import {
  allowedKinds,
  healedBy,
  honest,
  type ScheduleOptions,
  timeScale,
} from "./fault-schedule.ts";
import { type Targets, targetsOf } from "./fault-targets.ts";
import { soundPart } from "./sound-part.ts";

/** Where schedules are for. */
export type Ground = Pick<
  ScheduleOptions,
  "machines" | "zones" | "duration" | "tail" | "kinds" | "timing" | "planned"
>;

interface Hand {
  readonly random: RandomStream;
  readonly targets: Targets;
  readonly kinds: readonly RandomFaultKind[];
  /** All is healed by then, µs. */
  readonly end: number;
  readonly timing: Timing;
  /** The factor for the usual lengths of faults. */
  readonly scale: number;
}

/**
 * A schedule like `schedule`, with up to four changes; `other` lends some of its faults. What breaks
 * the rules of `fault-atlas.ts` is left out. The same arguments and stream give the same schedule.
 */
export function mutateSchedule(
  schedule: readonly FaultSpec[],
  other: readonly FaultSpec[],
  ground: Ground,
  random: RandomStream,
): FaultSpec[] {
  const targets = targetsOf(ground.machines, ground.zones);
  const kinds = allowedKinds(ground);
  const timing = { ...defaultTiming, ...ground.timing };
  const hand: Hand = {
    random,
    targets,
    kinds,
    end: healedBy(ground),
    timing,
    scale: timeScale(ground).lengths,
  };
  let changed = schedule;
  for (let left = 1 + random.below(4); left > 0; left -= 1) {
    changed = pick(random, changed.length === 0 ? [added] : changes)(changed, other, hand);
  }
  const inOrder = changed.toSorted((one, another) => one.from - another.from);
  return soundPart(inOrder, targets, { timing, planned: ground.planned ?? [] });
}

type Change = (
  schedule: readonly FaultSpec[],
  other: readonly FaultSpec[],
  hand: Hand,
) => readonly FaultSpec[];

const added: Change = (schedule, _, hand) => {
  const { random, kinds, end, targets, timing, scale } = hand;
  if (kinds.length === 0) return schedule;
  const kind = pick(random, kinds);
  // Half of them begin where something else begins or ends: that is when most is going on.
  const from =
    schedule.length === 0 || oneIn(random, 2) ? random.below(end) : nearEdge(schedule, random);
  const until = from + shortLengthFrom(random, lasting[kind]) * scale;
  const spell = within({ from, until }, end);
  return [...schedule, honest(drawFault(kind, spell, targets, [], random, timing))];
};

const leftOut: Change = (schedule, _, { random }) =>
  schedule.toSpliced(random.below(schedule.length), 1);

const moved: Change = (schedule, _, { random, end }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  const from = nearEdge(schedule, random);
  return schedule.with(index, at(spec, { from, until: from + endOf(spec) - spec.from }, end));
};

const stretched: Change = (schedule, _, { random, end, scale }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  if (spec.kind === "priorities") return schedule;
  const until = spec.from + shortLengthFrom(random, lasting[spec.kind]) * scale;
  return schedule.with(index, at(spec, { from: spec.from, until }, end));
};

/** The same kind of fault at the same time, of something else. */
const elsewhere: Change = (schedule, _, { random, targets, timing }) => {
  const index = random.below(schedule.length);
  const spec = schedule[index]!;
  if (spec.kind === "priorities") return schedule;
  const spell = { from: spec.from, until: endOf(spec) };
  return schedule.with(index, honest(drawFault(spec.kind, spell, targets, [], random, timing)));
};

/** What strikes once may strike again. */
const again: Change = (schedule, _, { random, end }) => {
  const spec = pick(random, schedule);
  const length = endOf(spec) - spec.from;
  const from = endOf(spec) + random.below(4 * length + 1_000_000);
  return [...schedule, at(spec, { from, until: from + length }, end)];
};

/** Its beginning, and the end of another one's. */
const joined: Change = (schedule, other, { random, end }) => {
  const seam = random.below(end);
  return [
    ...schedule.filter(({ from }) => from < seam),
    ...other.filter(({ from }) => from >= seam),
  ];
};

const changes: readonly Change[] = [
  added,
  added,
  leftOut,
  moved,
  stretched,
  elsewhere,
  again,
  joined,
];

/** Within half a second of where a fault begins or ends. */
function nearEdge(schedule: readonly FaultSpec[], random: RandomStream): number {
  const spec = pick(random, schedule);
  const edge = oneIn(random, 2) ? spec.from : endOf(spec);
  return Math.max(0, edge - 500_000 + random.below(1_000_001));
}

interface Span {
  readonly from: number;
  readonly until: number;
}

/** In whole ms, at least one long, and over by `end`. */
function within({ from, until }: Span, end: number): { from: Duration; until: Duration } {
  const last = Math.floor(end / 1_000);
  const begin = Math.min(Math.floor(from / 1_000), last - 1);
  return {
    from: ms(begin),
    until: ms(Math.min(Math.max(Math.floor(until / 1_000), begin + 1), last)),
  };
}

function at(spec: FaultSpec, span: Span, end: number): FaultSpec {
  const { from, until } = within(span, end);
  return spec.kind === "clock-jump" ? { ...spec, from } : { ...spec, from, until };
}

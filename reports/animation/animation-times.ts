/**
 * Maps simulated time to playback time. Steps play back to back regardless of the time between
 * them. Within a step, time follows the order of events, so a 0.3 ms message is slow enough to
 * follow and a wait of several seconds is short.
 */

import type { Animation, AnimationStep } from "../../properties/results/animation.ts";

export interface AnimationTimes {
  /** The total playback time in seconds. */
  readonly length: number;
  readonly steps: readonly StepTimes[];
}

export interface StepTimes {
  /** The playback time in seconds at which the step starts. It ends at `until`. */
  readonly from: number;
  readonly until: number;

  /** The playback time of the frame that represents the step. */
  readonly frame: number;
  /** Pairs of an event's simulated time in µs and its playback time in seconds. */
  readonly instants: readonly (readonly [at: number, playbackTime: number])[];
  /** Converts a simulated time to seconds, clamped to this step. */
  toPlaybackTime(at: number): number;
}

/** Pauses in seconds for reading a step's caption and looking at its result. */
const pause = { before: 0.6, after: 1.5 };
/** The seconds from the first event of a wait, or the last of any other step, to its frame. */
const frameDelay = { wait: 0.03, other: 0.4 };

/**
 * A wait is a step in which nothing is sent for over 20 ms. It is represented by its start, because
 * its end belongs to the next step.
 */
export const isWait = ({ from, until, messages, requests }: AnimationStep): boolean =>
  requests.length === 0 && Math.min(until, ...messages.map(({ sentAt }) => sentAt)) - from > 20_000;

/** Returns the index of the step that best explains the result. */
export function findKeyStep({ steps }: Animation): number {
  const index = steps.findIndex(({ isKey }) => isKey);
  return index < 0 ? steps.length - 1 : index;
}

export function computeAnimationTimes(animation: Animation): AnimationTimes {
  let from = 0;
  const steps = animation.steps.map((step) => {
    const times = computeStepTimes(animation, step, from);
    from = times.until;
    return times;
  });
  return { length: from, steps };
}

function computeStepTimes(animation: Animation, step: AnimationStep, from: number): StepTimes {
  let playbackTime = from + pause.before;
  let previous = step.from;
  const instants = listEventTimes(animation, step).map((at) => {
    playbackTime += at === step.from ? 0 : toPlaybackSeconds(at - previous);
    previous = at;
    return [at, playbackTime] as const;
  });
  return {
    from,
    frame: isWait(step) ? instants[0]![1] + frameDelay.wait : playbackTime + frameDelay.other,
    until: playbackTime + pause.after,
    instants,
    toPlaybackTime: (at) => interpolatePlaybackTime(instants, at),
  };
}

/**
 * Converts a gap between events to playback seconds: 0.08 s, plus up to 0.45 s over the first 300
 * µs, plus up to 1.2 s over the first 200 ms. A typical message latency thus plays in half a
 * second, and a long wait takes about a second more.
 */
const toPlaybackSeconds = (micros: number): number =>
  0.08 + 0.45 * Math.min(micros / 300, 1) + 1.2 * Math.min(micros / 200_000, 1);

function listEventTimes(
  { statuses, copies }: Animation,
  { from, until, messages, events = [] }: AnimationStep,
): readonly number[] {
  const all = [
    from,
    until,
    ...messages.flatMap(({ sentAt, arrivedAt }) => [sentAt, arrivedAt]),
    ...statuses.map((status) => status.from),
    ...events.map(({ at }) => at),
    ...copies.map(({ at }) => at),
  ];
  return [...new Set(all)]
    .filter((at) => at >= from && at <= until)
    .sort((one, other) => one - other);
}

function interpolatePlaybackTime(instants: StepTimes["instants"], at: number): number {
  const next = instants.findIndex(([instant]) => instant >= at);
  if (next === -1) return instants.at(-1)![1];
  const [end, endPlayback] = instants[next]!;
  const [start, startPlayback] = instants[next - 1] ?? [end, endPlayback];
  if (end === start) return endPlayback;
  return startPlayback + ((endPlayback - startPlayback) * (at - start)) / (end - start);
}

/** Limits the changes that a step draws, because each one is a frame of the animation. */

import type { Animation, AnimationStep } from "../../../../properties/results/animation.ts";
import type { Operation } from "../../../../sim/client/history.ts";

interface Sample {
  readonly at: number;
  readonly role: string;
}

/** In a step with more changes to logs, other requests would drown out the one that is shown. */
export const maxLogChanges = 14;

/** Values, statuses and leases have few captions, so a viewer can follow more of their changes. */
export const maxStateChanges = 40;

/**
 * Keeps each role's latest sample before a step, and its samples during the step. In a busy step,
 * it keeps a role's state only at its messages, at the step's end and where `select` chooses.
 *
 * @param samples in time order
 * @param select receives one role's samples during a busy step
 */
export function thinSamples<Each extends Sample>(
  samples: readonly Each[],
  steps: readonly AnimationStep[],
  maxChanges: number,
  select?: (own: readonly Each[], step: AnimationStep) => readonly (Each | undefined)[],
): readonly Each[] {
  const kept = new Set<Each | undefined>();
  const keep = (role: string, time: number) =>
    kept.add(samples.findLast((each) => each.role === role && each.at <= time));
  const roles = new Set(samples.map(({ role }) => role));
  for (const step of steps) {
    const { from, until, messages } = step;
    const during = samples.filter(({ at }) => at > from && at <= until);
    for (const role of roles) {
      for (const at of [from, until]) keep(role, at);
      const own = during.filter((each) => each.role === role);
      const chosen = during.length > maxChanges ? (select?.(own, step) ?? []) : own;
      for (const each of chosen) kept.add(each);
    }
    for (const message of messages) {
      keep(message.from, Math.max(from, message.sentAt));
      keep(message.to, Math.min(until, message.arrivedAt));
    }
  }
  return samples.filter((each) => kept.has(each));
}

/** Shows that a state kept changing, what it was at the step's event, and what each message did. */
const selectOutline = <Each extends Sample>(own: readonly Each[], step: AnimationStep) => [
  ...[0, 1 / 3, 2 / 3].map((share) => own[Math.floor(share * own.length)]),
  own.findLast(({ at }) => at <= (step.at ?? step.from)),
  ...step.messages.map(({ to, arrivedAt }) =>
    own.find(({ role, at }) => role === to && at >= arrivedAt),
  ),
];

/** Also keeps the values that the steps' requests wrote, and the changes that replaced them. */
export function thinCopies(
  copies: Animation["copies"],
  steps: readonly AnimationStep[],
  operations: readonly Pick<Operation, "request" | "argument">[],
): Animation["copies"] {
  const shown = new Set(steps.flatMap((step) => [...step.requests, step.propagatedWrite]));
  const values = operations
    .filter(({ request }) => shown.has(request))
    .map(({ argument }) => String(argument));
  return thinSamples(copies, steps, maxStateChanges, (own, step) => [
    ...selectOutline(own, step),
    ...values.flatMap((value) => {
      const index = own.findIndex(({ text }) => text === value);
      return index === -1 ? [] : own.slice(index, index + 2);
    }),
  ]);
}

/** A status also covers the time of those that are left out after it, such as failed elections. */
export function thinStatuses(
  statuses: Animation["statuses"],
  steps: readonly AnimationStep[],
): Animation["statuses"] {
  const samples = statuses
    .map((status) => ({ at: status.from, role: status.role, status }))
    .sort((one, other) => one.at - other.at);
  const kept = new Set(
    thinSamples(samples, steps, maxStateChanges, (own, step) => [
      ...selectOutline(own, step),
      // The last status of each kind gives a replica its name, such as "old leader".
      ...[...new Map(own.map(({ status }, index) => [status.look, index])).values()].flatMap(
        (index) => own.slice(index, index + 2),
      ),
    ]),
  );
  const latest = new Map<string, (typeof statuses)[number]>();
  const ends = new Map<(typeof statuses)[number] | undefined, number>();
  for (const sample of samples) {
    const { at, role, status } = sample;
    const isFrame = steps.some(({ from, until }) => at > from && at <= until);
    if (!isFrame || kept.has(sample)) latest.set(role, status);
    ends.set(latest.get(role), status.until);
  }
  return statuses.flatMap((each) => (ends.has(each) ? { ...each, until: ends.get(each)! } : []));
}

/**
 * Passes that remove pinned draws (random values that are fixed to those of the original run), so
 * that only the timing that matters is left.
 */

import { removeChunks } from "./ddmin.ts";
import { type Draw, drawKinds } from "./draw.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";

/**
 * Tries to unpin all draws, and then whole groups: background work, requests, and each kind of
 * draw. This takes few trials.
 */
export const unpinGroups: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  const groups: ((pin: Draw) => boolean)[] = [
    () => true,
    ({ request }) => request === undefined,
    ({ request }) => request !== undefined,
    ...drawKinds.map((kind) => (pin: Draw) => pin.kind === kind),
  ];
  for (const isInGroup of groups) {
    const { draws } = reduction.script;
    if (!draws?.pinned.some(isInGroup)) continue;
    reduction.keepIfFailing({
      draws: { ...draws, pinned: draws.pinned.filter((pin) => !isInGroup(pin)) },
    });
  }
  return reduction.best;
};

/** Keeps only the pins that the run uses. */
export const unpinUnused: ShrinkPass = (failure, _target, trials) => {
  const { script } = failure;
  if (!script.draws?.pinned.length) return failure;
  const pinned: Draw[] = [];
  const onDraw = (draw: Draw, isDefault: boolean): void => {
    if (!isDefault) pinned.push(draw);
  };
  const rerun = trials.findFailure(script, {
    recorder: { usesStreams: false, onDraw },
    ignoresBudget: true,
  });
  if (rerun === undefined || pinned.length === script.draws.pinned.length) return failure;
  return { ...rerun, script: { ...script, draws: { ...script.draws, pinned } } };
};

export const unpinEach: ShrinkPass = (failure, _target, trials) => {
  const { draws } = failure.script;
  if (draws === undefined) return failure;
  const reduction = new Reduction(failure, trials);
  removeChunks(
    draws.pinned,
    (pinned) => reduction.keepIfFailing({ draws: { ...draws, pinned } }),
    maxChunks,
  );
  return reduction.best;
};

/**
 * Limits how finely the pins are divided. A failure that needs more pins than this is not explained
 * by them, so more trials would be wasted.
 */
const maxChunks = 64;

/** Looks for a seed with which the check fails without any pins. */
export const reseed: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  for (let seed = 1; seed <= seedsToTry && reduction.script.draws?.pinned.length; seed += 1) {
    reduction.keepIfFailing({ draws: { seed, pinned: [] } });
  }
  return reduction.best;
};

const seedsToTry = 6;

/**
 * Removes faults whose only effect another seed also has, such as deciding which node wins the
 * first election. A run with few faults is not worth the trials.
 */
export const removeFaultsByReseeding: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  const { draws } = failure.script;
  for (const fault of failure.script.faults) {
    const faults = reduction.script.faults.filter((each) => each !== fault);
    if (draws === undefined || faults.length < 3) break;
    for (let seed = 1; seed <= seedsToTry; seed += 1)
      if (reduction.keepIfFailing({ faults, draws: { ...draws, seed } })) break;
  }
  return reduction.best;
};

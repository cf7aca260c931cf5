/** Passes that remove pinned draws, so that only the timing that matters is left. */

import { removeChunks } from "./ddmin.ts";
import { type Draw, drawKinds } from "./draw.ts";
import { Reduction } from "./reduction.ts";
import type { FailingScript, ShrinkTarget, Trials } from "./trial.ts";

/** Unpins everything, or else whole groups. Takes few trials. */
export function unpinGroups(
  breach: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const reduction = new Reduction(breach, trials);
  const groups: ((pin: Draw) => boolean)[] = [
    () => true,
    ({ request }) => request === undefined,
    ({ request }) => request !== undefined,
    ...drawKinds.map((kind) => (pin: Draw) => pin.kind === kind),
  ];
  for (const isInGroup of groups) {
    const { draws } = reduction.script;
    if (!draws?.pinned.some(isInGroup)) continue;
    reduction.attempt({
      draws: { ...draws, pinned: draws.pinned.filter((pin) => !isInGroup(pin)) },
    });
  }
  return reduction.best;
}

/** Keeps only the pins that the run uses. */
export function unpinUnused(
  breach: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const { script } = breach;
  if (!script.draws?.pinned.length) return breach;
  const pinned: Draw[] = [];
  const onDraw = (draw: Draw, isDefault: boolean): void => {
    if (!isDefault) pinned.push(draw);
  };
  const same = trials.breach(script, {
    recorder: { usesStreams: false, onDraw },
    ignoresBudget: true,
  });
  if (same === undefined || pinned.length === script.draws.pinned.length) return breach;
  return { ...same, script: { ...script, draws: { ...script.draws, pinned } } };
}

export function unpinEach(
  breach: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const { draws } = breach.script;
  if (draws === undefined) return breach;
  const reduction = new Reduction(breach, trials);
  removeChunks(
    draws.pinned,
    (pinned) => reduction.attempt({ draws: { ...draws, pinned } }),
    maxChunks,
  );
  return reduction.best;
}

/** A failure that needs more pins than this is not explained by them, so more trials would be wasted. */
const maxChunks = 32;

/** Looks for a seed with which the check fails without any pins. */
export function reseed(
  breach: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
): FailingScript {
  const reduction = new Reduction(breach, trials);
  for (let seed = 1; seed <= seedsToTry && reduction.script.draws?.pinned.length; seed += 1) {
    reduction.attempt({ draws: { seed, pinned: [] } });
  }
  return reduction.best;
}

const seedsToTry = 6;

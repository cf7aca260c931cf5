import { listCallItems } from "../../../sim/client/call-items.ts";
import { removeChunks } from "./ddmin.ts";
import { Reduction, type ShrinkPass } from "./reduction.ts";
import type { ScriptOperation } from "./script.ts";
import type { FailingScript, ShrinkTarget, Trials } from "./trial.ts";

/**
 * Removes requests in ever smaller chunks.
 *
 * @param maxChunks limits the effort; see `removeChunks`
 */
export function shrinkOperations(
  failure: FailingScript,
  _target: ShrinkTarget,
  trials: Trials,
  maxChunks?: number,
): FailingScript {
  const reduction = new Reduction(failure, trials);
  removeChunks(
    failure.script.operations,
    (operations) => reduction.attempt({ operations }),
    maxChunks,
  );
  return reduction.best;
}

/** Tries to remove, in one step, all requests that the failure does not mention. */
export const keepMentioned: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  guessRelevant(failure)
    .filter(({ length }) => length < failure.script.operations.length)
    .some((operations) => reduction.attempt({ operations }));
  return reduction.best;
};

/**
 * Returns two candidate lists: the requests that the failed check names, and all requests for their
 * keys.
 */
function guessRelevant({
  script: { operations },
  found,
}: FailingScript): (readonly ScriptOperation[])[] {
  const ids = new Set<number>(found.operations);
  const named = operations.filter((each) => each.ids?.some((id) => ids.has(id)));
  const keys = new Set(named.flatMap(listKeys));
  return [named, operations.filter((each) => listKeys(each).some((key) => keys.has(key)))];
}

const listKeys = ({ call }: ScriptOperation): string[] =>
  [call, ...listCallItems(call)].map(({ key }) => key).filter((key) => key !== "");

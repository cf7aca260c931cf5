import { itemsNamed } from "../../sim/client/items-named.ts";
import { removeChunks } from "./ddmin.ts";
import { Reduction } from "./reduction.ts";
import type { ScriptOperation } from "./script.ts";
import type { Breach, Target, Trials } from "./trial.ts";

/**
 * Removes requests: first all that the failure does not mention, then whole groups, then chunks.
 *
 * @param maxChunks limits the effort; see `removeChunks`
 */
export function shrinkOperations(
  breach: Breach,
  _target: Target,
  trials: Trials,
  maxChunks?: number,
): Breach {
  const reduction = new Reduction(breach, trials);
  const keep = (operations: readonly ScriptOperation[]): boolean =>
    operations.length < reduction.script.operations.length && reduction.attempt({ operations });
  if (breach.script.operations.length > fewEnough) guessRelevant(breach).some(keep);
  for (const groupName of groupings) {
    const { operations } = reduction.script;
    const groups = [...new Set(operations.map(groupName))];
    if (operations.length <= Math.max(fewEnough, 2 * groups.length)) continue;
    removeChunks(
      groups,
      (kept) => keep(operations.filter((each) => kept.includes(groupName(each)))),
      8,
    );
  }
  removeChunks(reduction.script.operations, keep, maxChunks);
  return reduction.best;
}

/** With this few requests, guessing saves no trials. */
const fewEnough = 8;

const groupings: readonly ((operation: ScriptOperation) => string)[] = [
  ({ call }) => call.kind,
  ({ call }) => call.key,
];

/** The requests that the check names, and then all requests for their keys. */
function guessRelevant({ script: { operations }, found }: Breach): (readonly ScriptOperation[])[] {
  const ids = new Set<number>(found.operations);
  const named = operations.filter((each) => each.ids?.some((id) => ids.has(id)));
  const keys = new Set([...named.flatMap(listKeys), ...found.reason.split(/[^\w-]+/)]);
  return [named, operations.filter((each) => listKeys(each).some((key) => keys.has(key)))];
}

const listKeys = ({ call }: ScriptOperation): string[] =>
  [call, ...itemsNamed(call)].map(({ key }) => key).filter((key) => key !== "");

/** The leader's handling of a request to split its partition. `split-off.ts` applies the split. */

import type { LocalTime } from "../../../kernel/time.ts";
import { findMembershipChangeBlocker } from "../../../parts/consensus/membership.ts";
import { computeHashSpaceFraction, contains, splitAt } from "../../../parts/items/key-range.ts";
import { alignSplitKey } from "../index-propagation/collection-limit.ts";
import type { SplitAt } from "../messages/group.ts";
import type { ReplicaEffects } from "../messages.ts";
import { logGroupCommand } from "./group-commands.ts";
import { applySplit, type SplitCommand } from "./split-off.ts";
import { buggy, nextLsn, type ReplicaState } from "./state.ts";

/**
 * Leader only: starts a split unless another group change is in progress. A duplicate or late
 * request is rejected because its key is no longer inside the range.
 */
export function onSplitAt(
  state: ReplicaState,
  { at: requestedKey }: SplitAt,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const key = alignSplitKey(state, requestedKey);
  if (findSplitBlocker(state, key) !== undefined) return effects.mark("split-refused");
  effects.mark("split-begun");
  const command = createSplitCommand(state, key);
  if (buggy(state, "split-without-committing")) {
    applySplit(state, nextLsn(state), command, state.promised, effects);
  } else if (!buggy(state, "child-forgets-writes-during-split")) {
    // Stop serving the keys from `key` onward until the split commits.
    state.leaving = key;
  }
  logGroupCommand(state, command, at, effects);
}

function findSplitBlocker(
  state: ReplicaState,
  splitKey: string,
): "not-leader" | "not-settled" | "handing-over" | "has-log-replica" | "not-inside" | undefined {
  const { range, leaving, logMembers, successor } = state;
  if (successor !== undefined) return "handing-over";
  if (logMembers.length > 0) return "has-log-replica";
  if (leaving !== undefined) return "not-settled";
  if (splitKey === range.from || !contains(range, splitKey)) return "not-inside";
  return findMembershipChangeBlocker(state);
}

/**
 * Builds the command for a split at `splitKey`, dividing the simulated bulk data in proportion to
 * the key ranges. The child is named by its number among the parent's children. The log determines
 * that number, so names are never reused.
 */
function createSplitCommand(state: ReplicaState, splitKey: string): SplitCommand {
  const { range, children = [], setup } = state;
  const [, right] = splitAt(range, splitKey);
  const totalShare = computeHashSpaceFraction(range);
  // A range within a single partition key covers none of the hash space.
  const bulkBytes =
    totalShare === 0
      ? 0
      : Math.round((state.ballast * computeHashSpaceFraction(right)) / totalShare);
  const child = `${setup.partition ?? ""}.${children.length + 1}`;
  return { kind: "split", at: splitKey, child, ballast: bulkBytes };
}

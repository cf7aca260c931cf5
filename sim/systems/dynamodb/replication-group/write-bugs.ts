/** The injected bugs of the leader's write path. With no bug enabled, they change nothing. */

import type { LocalTime } from "../../../kernel/time.ts";
import { commit } from "../../../parts/consensus/commit.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { forgetsVersion } from "../global-tables/last-writer-wins.ts";
import type { ReplicaEffects } from "../messages.ts";
import { createGroupContext } from "./group.ts";
import { runLogConsumers } from "./log-consumers.ts";
import type { AnyWrite, CurrentItem } from "./outcome.ts";
import { buggy, type ReplicaState } from "./state.ts";

/** Injected bugs in which the leader acts before the write is durable. */
export function applyEarlyActionBugs(
  state: ReplicaState,
  lsn: Lsn,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.setup.config.bugs.length === 0) return;
  if (buggy(state, "index-shows-uncommitted")) runLogConsumers(state, at, effects);
  if (!buggy(state, "ack-before-persist")) return;
  state.durable = lsn;
  commit(createGroupContext(state, at, effects));
}

/**
 * Applies the injected bugs in which an index or a Region forgets which write an item came from.
 */
export function applyLostVersionBugs(
  state: ReplicaState,
  { kind }: AnyWrite,
  currentItem: CurrentItem,
): CurrentItem {
  // An item's `extras` hold its version, so omitting them makes the item forget its source.
  const forgets =
    kind === "index-write"
      ? buggy(state, "removed-entry-comes-back")
      : kind === "replicate" && forgetsVersion(state, currentItem);
  return forgets
    ? { value: currentItem.value, bytes: currentItem.bytes, lsn: currentItem.lsn }
    : currentItem;
}

export const filtersDuplicates = (state: ReplicaState): boolean =>
  !buggy(state, "no-duplicate-filter");

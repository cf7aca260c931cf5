/**
 * Deletion of a GSI from a table in use (developer guide, managing GSIs). Like creation, deletion
 * is recorded in each partition's log. From that position on, nothing is propagated, queued changes
 * are dropped, and the index causes no back pressure. Routers reject queries on the index. Its
 * partitions are left in place but are unreachable.
 */

import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { ReplicaEffects } from "../messages.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import { logMarkerOnce } from "./backfill.ts";
import { dropPendingIndexWrites } from "./entry-sender.ts";
import { formatDeletedMarker, isIndexDeleted } from "./index-lifecycle.ts";
import type { IndexQueue } from "./index-queues.ts";

/** Leader only: logs the deletion when it is due. Returns true if the index has been deleted. */
export function advanceIndexDeletion(
  state: ReplicaState,
  queueIndex: number,
  feed: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): boolean {
  const { index, name } = feed;
  if (index.until === undefined) return false;
  if (isIndexDeleted(state, name)) {
    dropQueue(state, queueIndex, feed, effects);
    return true;
  }
  // `until` is measured from the start of the run, which is also when clocks start.
  const wait = (index.until - at) as Duration;
  if (wait > 0) effects.setTimer("index-deletion", wait, wait);
  else logMarkerOnce(state, formatDeletedMarker(name), at, effects);
  return false;
}

/** Drops all changes that are queued or in flight for the index. */
function dropQueue(
  state: ReplicaState,
  queueIndex: number,
  feed: IndexQueue,
  effects: ReplicaEffects,
): void {
  feed.counted = state.committed;
  feed.walked = state.committed;
  if (feed.backlog === 0 && feed.open.size === 0) return;
  effects.mark("index-queue-dropped");
  feed.backlog = 0;
  feed.open.clear();
  feed.items.clear();
  feed.throttle = undefined;
  feed.scan = undefined;
  dropPendingIndexWrites(state, queueIndex, effects);
}

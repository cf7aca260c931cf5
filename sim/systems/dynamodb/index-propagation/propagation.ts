/** Creates and queries a leader's GSI propagation state, which is kept only in memory. */

import { createSlotPool } from "../../../parts/collections/slot-pool.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { DerivedDataSetup } from "../derived.ts";
import { getConsumerPosition } from "../replication-group/consumer-positions.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import { indexTable, isGlobal } from "../tables.ts";
import type { IndexQueue, PropagatorState } from "./index-queues.ts";

/** A new leader resumes from the progress that previous leaders recorded in the log. */
export const createPropagatorState = (
  state: ReplicaState,
  { table }: DerivedDataSetup,
): PropagatorState => ({
  feeds: (table.indexes ?? []).filter(isGlobal).map((index) => {
    const name = indexTable(table.name, index.name);
    const from = buggy(state, "index-followed-from-the-end")
      ? state.committed
      : getConsumerPosition(state, name);
    return {
      index,
      name,
      counted: from,
      walked: from,
      backlog: 0,
      open: new Map(),
      items: new Map(),
      throttle: undefined,
      scan: undefined,
    };
  }),
  pendingWrites: createSlotPool(),
  slotByRequest: new Map(),
  router: 0,
  ordered: new Set(),
});

/**
 * Returns the log position up to which the index has confirmed every change. This is just before
 * the oldest position in flight or, if there is none, the last position processed.
 */
export function getConfirmedLsn(queue: IndexQueue): Lsn {
  for (const lsn of queue.open.keys()) return (lsn - 1) as Lsn;
  return queue.walked;
}

/** True in the experimental synchronous mode, in which write responses wait for the GSIs. */
export const isIndexingSynchronous = ({ propagating, setup }: ReplicaState): boolean =>
  propagating !== undefined && setup.config.gsiPropagationMode === "synchronous";

/** Returns the log position up to which writes are committed and confirmed by every GSI. */
function getFullyIndexedLsn({ propagating, committed }: ReplicaState): Lsn {
  let minLsn = committed;
  for (const queue of propagating?.feeds ?? []) {
    const upTo = getConfirmedLsn(queue);
    if (upTo < minLsn) minLsn = upTo;
  }
  return minLsn;
}

/** Returns the log position up to which the leader may acknowledge writes. */
export const getAcknowledgeableLsn = (state: ReplicaState): Lsn =>
  isIndexingSynchronous(state) ? getFullyIndexedLsn(state) : state.committed;

/**
 * Positions of the log consumers (GSIs and the stream). They are recorded in the log, so that every
 * member knows how much of the log is still needed.
 */

import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { isIndexDeleted } from "../index-propagation/index-lifecycle.ts";
import type { ReplicaState } from "./state.ts";

/**
 * Returns a consumer's position as recorded in the log. In a child partition, consumers start at
 * the split position.
 */
export const getConsumerPosition = (state: ReplicaState, name: string): Lsn =>
  state.consumerPositions?.get(name) ?? state.setup.born ?? (0 as Lsn);

/** Returns the position that all consumers have reached, or undefined if there are no consumers. */
export function getMinConsumerPosition(state: ReplicaState): Lsn | undefined {
  const names = state.setup.derived?.followers ?? [];
  if (names.length === 0) return undefined;
  let minLsn: Lsn = state.log.last;
  for (const name of names) {
    if (isIndexDeleted(state, name)) continue;
    const upTo = getConsumerPosition(state, name);
    if (upTo < minLsn) minLsn = upTo;
  }
  return minLsn;
}

/** Applies committed consumer positions, which allows the log to be truncated up to them. */
export function applyConsumerPositions(
  state: ReplicaState,
  upTo: readonly (readonly [string, Lsn])[],
): void {
  for (const [name, lsn] of upTo) {
    if (lsn <= getConsumerPosition(state, name)) continue;
    state.consumerPositions ??= new Map();
    state.consumerPositions.set(name, lsn);
  }
}

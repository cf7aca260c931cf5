/**
 * Reads the creation and deletion state of a GSI from the markers in a partition's log
 * (`backfill.ts`, `deletion.ts`).
 */

import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import type { IndexSpec } from "../tables.ts";

/**
 * Marker names. Markers are stored in `ReplicaState.consumerPositions`, which maps the name of each log
 * consumer or marker to a log position.
 */
export const formatBegunMarker = (name: string): string => `${name} begun`;
export const formatScannedMarker = (name: string): string => `${name} scanned`;
export const formatDeletedMarker = (name: string): string => `${name} deleted`;

export const isIndexDeleted = (
  { consumerPositions }: Pick<ReplicaState, "consumerPositions">,
  name: string,
): boolean => consumerPositions?.has(formatDeletedMarker(name)) === true;

/**
 * True if writes are currently propagated to the index. An index created with its table has no
 * creation time (`from`) and needs no start marker.
 */
export const isIndexPropagating = (
  { consumerPositions }: Pick<ReplicaState, "consumerPositions">,
  { from }: IndexSpec,
  name: string,
): boolean =>
  !isIndexDeleted({ consumerPositions }, name) &&
  (from === undefined || consumerPositions?.has(formatBegunMarker(name)) === true);

/** True if the write at this log position is propagated to the index. */
export function isPropagatedAt(
  { consumerPositions }: Pick<ReplicaState, "consumerPositions">,
  { from }: IndexSpec,
  name: string,
  lsn: Lsn,
): boolean {
  if (isIndexDeleted({ consumerPositions }, name)) return false;
  if (from === undefined) return true;
  const since = consumerPositions?.get(formatBegunMarker(name));
  return since !== undefined && lsn > since;
}

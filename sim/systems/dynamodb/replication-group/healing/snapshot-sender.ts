/**
 * The leader's side of building a replica: it sends the parts of the snapshot that the joining
 * replica requests. Besides items and log records, a part carries simulated bulk data, which has a
 * size but no content: the table's `ballast`, or the unarchived log for a log replica.
 */

import type { Address } from "../../../../kernel/role.ts";
import { visitBetween } from "../../../../parts/collections/ordered-map.ts";
import { recordsBetween } from "../../../../parts/replication/replicated-log.ts";
import type { Join, JoinPart } from "../../messages/healing.ts";
import type { Item } from "../../messages/records.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { captureGroupState } from "../checkpoint.ts";
import { getMinConsumerPosition } from "../consumer-positions.ts";
import type { ReplicaState } from "../state.ts";

const maxRecordsPerPart = 4096;

interface ItemChunk {
  readonly items: readonly (readonly [string, Item])[];
  /** The first key that did not fit, or undefined if no items remain. */
  readonly cursor: string | undefined;
  readonly bytes: number;
}

export function sendSnapshotPart(
  state: ReplicaState,
  to: Address,
  request: Join,
  effects: ReplicaEffects,
): void {
  const { committed, setup, ballast, log } = state;
  const { snapshotChunkBytes, logReplicaCopyBytes } = setup.config;
  const canContinue = request.have !== undefined && request.have + 1 >= log.first;
  // After a gap in the log, the items that were copied earlier may have missed writes.
  const from = canContinue || request.wanted === "log" ? request.cursor : "";
  const { items, cursor, bytes } = readItemChunk(state, from, snapshotChunkBytes);
  const totalBulkBytes = request.wanted === "log" ? logReplicaCopyBytes : ballast;
  const bulkBytes = Math.max(
    0,
    Math.min(totalBulkBytes - request.weighed, snapshotChunkBytes - bytes),
  );
  const weighed = request.weighed + bulkBytes;
  const lastReceived = request.have ?? committed;
  const lastToSend = Math.min(committed, lastReceived + maxRecordsPerPart);
  const records = recordsBetween(log, lastReceived + 1, lastToSend);
  const part: JoinPart = {
    kind: "join-part",
    part: request.part,
    bytes: bytes + bulkBytes,
    items,
    cursor,
    weighed,
    allWeighed: weighed >= totalBulkBytes,
    records: canContinue ? records : [],
    committed,
  };
  const start = canContinue ? {} : { beginning: createTransferStart(state, request) };
  effects.send(to, { ...part, ...start }, part.bytes);
}

/**
 * Describes the start of the transfer: the commit position, the group state, and older records that
 * lagging members or consumers may need.
 */
const createTransferStart = (
  state: ReplicaState,
  { wanted: replicaKind }: Join,
): NonNullable<JoinPart["beginning"]> => ({
  upTo: state.committed,
  group: captureGroupState(state),
  older: recordsBetween(state.log, findFirstOlderLsn(state, replicaKind), state.committed),
});

/**
 * Returns the first log position to send. A log replica needs the whole log. A storage replica
 * needs the last committed record, and those that GSIs and the stream still lack.
 */
function findFirstOlderLsn(state: ReplicaState, replicaKind: Join["wanted"]): number {
  const { log, committed } = state;
  if (replicaKind === "log") return log.first;
  return Math.max(log.first, Math.min(committed, (getMinConsumerPosition(state) ?? committed) + 1));
}

/** Returns the items starting at `from`, until they reach `maxBytes`. */
function readItemChunk(state: ReplicaState, from: string | undefined, maxBytes: number): ItemChunk {
  const items: (readonly [string, Item])[] = [];
  if (from === undefined) return { items, cursor: undefined, bytes: 0 };
  let bytes = 0;
  let cursor: string | undefined;
  visitBetween(state.items, from, undefined, (key, item) => {
    if (bytes >= maxBytes) {
      cursor = key;
      return false;
    }
    items.push([key, item]);
    bytes += key.length + item.bytes;
    return true;
  });
  return { items, cursor, bytes };
}

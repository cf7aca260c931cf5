/**
 * The recipient's side of a range migration. Incoming documents are written like any others but
 * stay invisible until the map assigns the range to this shard. Orphaned documents, whose range
 * belongs to another shard, are deleted after a delay. `leftovers` lists the ranges that may have
 * orphans.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { getCachedKeyHash } from "../../../parts/items/key-hash.ts";
import { contains, type KeyRange, wholeRange } from "../../../parts/items/key-range.ts";
import { type Change, getNewestVersion } from "../documents.ts";
import type { MongoEffects } from "../messages.ts";
import { sendWhenCommitted, writeEntry } from "../oplog-writer.ts";
import type { MemberState, OrphanedRange } from "../state.ts";
import { type ClusterMap, listShardRanges } from "./cluster-map.ts";
import { getLocalMap } from "./local-map.ts";
import type { MovePart } from "./messages.ts";

/**
 * Handles a part (one batch of documents) of a migration. Returns false if the local map does not
 * include the migration yet.
 */
export function receiveMovePart(
  state: MemberState,
  from: Address,
  { id, part, changes }: MovePart,
  effects: MongoEffects,
): boolean {
  if (!isReadyForMigrations(state)) return true;
  const shard = state.primaryState!.shard!;
  const map = getLocalMap(state)!;
  // A migration's ID is the version of the map that started it.
  if (map.version < id) return false;
  const move = map.moves.find(
    (each) => each.id === id && each.recipient === state.setup.cluster!.shard,
  );
  const rejectPart = (): void => effects.send(from, { kind: "part-refused", id, part });
  if (move === undefined) {
    rejectPart();
    return true;
  }
  if (shard.reception?.move.id !== id) {
    // Reject if a previous primary received the earlier parts, or if orphans from an earlier
    // migration remain.
    if (part !== 1 || listDocumentsInRange(state, move).length > 0) {
      effects.mark("move-refused");
      rejectPart();
      return true;
    }
    shard.reception = { move, parts: 0 };
  }
  const { reception } = shard;
  const isNextPart = part === reception.parts + 1;
  if (isNextPart) reception.parts = part;
  const upTo = writeEntry(state, isNextPart ? changes : [], true, effects);
  sendWhenCommitted(state, { upTo, to: from, message: { kind: "part-kept", id, part } });
  return true;
}

/** The `since` of orphans that no read has seen, which can be deleted without the delay. */
const neverVisible = 0 as LocalTime;

/** A shard's primary takes part in migrations only after it has received the map in its term. */
const isReadyForMigrations = ({ primaryState }: MemberState): boolean =>
  primaryState?.isWritable === true && primaryState.shard?.hasCurrentMap === true;

function listDocumentsInRange(
  { documents, setup }: MemberState,
  range: KeyRange,
): readonly string[] {
  const documentNames: string[] = [];
  for (const name of documents.keys()) {
    const version = getNewestVersion(documents, name)!;
    if (version.value === undefined || (version.isInternal && version.of === undefined)) continue;
    if (contains(range, getCachedKeyHash(version.of?.key ?? name, setup.config.keySalt)))
      documentNames.push(name);
  }
  return documentNames;
}

/**
 * Called with each new map. Marks for orphan cleanup the ranges that this shard has lost or whose
 * incoming migration has ended.
 */
export function recordOrphanedRanges(
  state: MemberState,
  previousMap: ClusterMap | undefined,
  map: ClusterMap,
): void {
  const { primaryState, setup, at } = state;
  const shard = primaryState!.shard!;
  const shardName = setup.cluster!.shard!;
  const { reception } = shard;
  const incoming = map.moves.find(({ recipient }) => recipient === shardName);
  if (reception !== undefined && incoming?.id !== reception.move.id) {
    shard.reception = undefined;
    const { from, to } = reception.move;
    shard.leftovers = [...shard.leftovers, { from, to, since: neverVisible }];
  }
  // A new primary does not know how long orphans have been here, so it restarts the delay for the
  // whole range.
  const previousRanges: readonly KeyRange[] =
    previousMap === undefined ? [wholeRange] : listShardRanges(previousMap, shardName);
  const currentRanges = JSON.stringify(listShardRanges(map, shardName));
  if (previousMap !== undefined && JSON.stringify(previousRanges) === currentRanges) return;
  shard.leftovers = [
    ...shard.leftovers,
    ...previousRanges.map((range) => ({ ...range, since: at })),
  ];
}

/** Maximum number of deletes per oplog entry. */
const deleteBatchSize = 500;

export function deleteOrphans(state: MemberState, effects: MongoEffects): void {
  const { primaryState, setup, at } = state;
  if (!isReadyForMigrations(state)) return;
  const shard = primaryState!.shard!;
  const isDue = ({ since }: OrphanedRange): boolean =>
    since === neverVisible || at - since >= setup.config.orphanCleanupDelay;
  const dueRange = shard.leftovers.find(isDue);
  if (dueRange === undefined) return;
  const map = getLocalMap(state)!;
  const shardName = setup.cluster!.shard!;
  const retainedRanges: readonly KeyRange[] = [
    ...listShardRanges(map, shardName),
    ...map.moves.filter(({ recipient }) => recipient === shardName),
  ];
  const names = listDocumentsInRange(state, dueRange).filter((each) => {
    const key = getNewestVersion(state.documents, each)!.of?.key ?? each;
    const hash = getCachedKeyHash(key, setup.config.keySalt);
    return !retainedRanges.some((range) => contains(range, hash));
  });
  if (names.length <= deleteBatchSize)
    shard.leftovers = shard.leftovers.filter((each) => each !== dueRange);
  if (names.length === 0) return;
  effects.mark("orphans-deleted");
  const changes = names.slice(0, deleteBatchSize).map((key): Change => {
    const { of: documentKey, isInternal } = getNewestVersion(state.documents, key)!;
    return {
      key,
      value: undefined,
      bytes: 0,
      ...(documentKey && { of: documentKey }),
      ...(isInternal && { isInternal }),
    };
  });
  writeEntry(state, changes, false, effects);
}

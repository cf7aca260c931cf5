/**
 * A shard serves only requests that were routed with its current shard version. Its primary gets
 * the map from the config servers before it serves requests, and the oplog replicates the map to
 * the secondaries.
 */

import type { Address } from "../../../kernel/role.ts";
import { ms } from "../../../kernel/time.ts";
import { getCachedKeyHash } from "../../../parts/items/key-hash.ts";
import { getNewestVersion } from "../documents.ts";
import type { MongoEffects, RoutedMongoRequest } from "../messages.ts";
import { writeEntry } from "../oplog-writer.ts";
import { buggy, type MemberState, type WaitingRequest } from "../state.ts";
import { findShardForHash, getShardVersion } from "./cluster-map.ts";
import { createMapChange } from "./config-servers.ts";
import { getLocalMap } from "./local-map.ts";
import type { MapResponse, MovePart, NewerMap } from "./messages.ts";
import { syncOutgoingMigration } from "./migration-donor.ts";
import { receiveMovePart, recordOrphanedRanges } from "./migration-recipient.ts";
import { isBlockedByMigration } from "./migration-tracking.ts";

const retryInterval = ms(200);

/** Returns the set's shard name, or undefined if it is not a shard. */
export const getShardName = ({ setup }: MemberState): string | undefined => setup.cluster?.shard;

/** Requests the map from the config servers, repeating until it arrives. */
export function requestClusterMap(state: MemberState, effects: MongoEffects): void {
  const { primaryState, setup, term } = state;
  const shard = getShardName(state);
  if (shard === undefined || primaryState?.isWritable !== true || !needsNewerMap(state)) return;
  for (const server of setup.cluster!.configServers) {
    effects.send(server, { kind: "ask-map", as: { shard, term } });
  }
  effects.setTimer("ask-map", retryInterval, retryInterval);
}

function needsNewerMap(state: MemberState): boolean {
  const { hasCurrentMap: hasReceivedMap, highestKnownVersion: newestMapVersion } =
    state.primaryState!.shard!;
  return !hasReceivedMap || (getLocalMap(state)?.version ?? 0) < newestMapVersion;
}

export function onMapResponse(
  state: MemberState,
  { map }: MapResponse,
  effects: MongoEffects,
): void {
  const { primaryState, term } = state;
  const name = getShardName(state);
  if (name === undefined || primaryState?.isWritable !== true) return;
  const previousMap = getLocalMap(state);
  if (map.shards[name]?.term !== term || map.version < (previousMap?.version ?? 0)) return;
  const shard = primaryState.shard!;
  recordOrphanedRanges(state, shard.hasCurrentMap ? previousMap : undefined, map);
  shard.hasCurrentMap = true;
  if (map.version > (previousMap?.version ?? 0)) {
    effects.mark("map-learnt");
    writeEntry(state, [createMapChange(map)], false, effects);
  }
  syncOutgoingMigration(state, map, effects);
}

export function onNewerMap(state: MemberState, { version }: NewerMap, effects: MongoEffects): void {
  const shard = state.primaryState?.shard;
  if (shard === undefined || version <= shard.highestKnownVersion) return;
  shard.highestKnownVersion = version;
  requestClusterMap(state, effects);
}

export function onMovePart(
  state: MemberState,
  from: Address,
  message: MovePart,
  effects: MongoEffects,
): void {
  if (receiveMovePart(state, from, message, effects)) return;
  onNewerMap(state, { kind: "newer-map", version: message.id }, effects);
}

/** Reports the shard's data size to the balancer, excluding orphaned documents. */
export function reportShardSize(state: MemberState, to: Address, effects: MongoEffects): void {
  const { primaryState, documents } = state;
  const shard = getShardName(state);
  if (shard === undefined || primaryState?.shard?.hasCurrentMap !== true) return;
  let bytes = 0;
  for (const name of documents.keys()) {
    const version = getNewestVersion(documents, name)!;
    if (version.value === undefined || version.isInternal === true) continue;
    if (
      isOwnedByShard(state, getCachedKeyHash(version.of?.key ?? name, state.setup.config.keySalt))
    )
      bytes += version.bytes;
  }
  effects.send(to, { kind: "size", shard, bytes });
}

/**
 * Decides whether the request can be served now, later (once the map is known or a migration ends),
 * or never (because it was routed with a stale map).
 */
function checkShardVersion(
  state: MemberState,
  { shardVersion, request }: RoutedMongoRequest,
): "now" | "later" | "never" {
  const shard = getShardName(state);
  // Read concern available does not check the shard version.
  if (shard === undefined || shardVersion === undefined) return "now";
  const map = getLocalMap(state);
  if (map === undefined || state.primaryState?.shard?.hasCurrentMap === false) return "later";
  const ownVersion = getShardVersion(map, shard);
  if (ownVersion < shardVersion || isBlockedByMigration(state, request)) return "later";
  return ownVersion === shardVersion || buggy(state, "old-maps-are-good-enough") ? "now" : "never";
}

/** Returns false if the request has been queued or returned to its router. */
export function admitByShardVersion(
  state: MemberState,
  from: Address,
  routed: RoutedMongoRequest,
  effects: MongoEffects,
): boolean {
  const decision = checkShardVersion(state, routed);
  if (decision === "now") return true;
  if (decision === "never") {
    effects.mark("old-map-refused");
    effects.send(from, { ...routed, kind: "stale-config", known: getLocalMap(state)!.version });
    return false;
  }
  const { cluster, primaryState, primary, at } = state;
  cluster!.awaitingMap = [...cluster!.awaitingMap, { from, routed, since: at }];
  const version = routed.shardVersion!;
  if (primaryState !== undefined) onNewerMap(state, { kind: "newer-map", version }, effects);
  else if (primary !== undefined) effects.send(primary, { kind: "newer-map", version });
  return false;
}

/** Removes and returns the queued requests that no longer have to wait for the map. */
export function takeRequestsWithMap(state: MemberState): readonly WaitingRequest[] {
  const { cluster } = state;
  if (cluster === undefined || cluster.awaitingMap.length === 0) return [];
  const ready = cluster.awaitingMap.filter(
    ({ routed }) => checkShardVersion(state, routed) !== "later",
  );
  if (ready.length > 0)
    cluster.awaitingMap = cluster.awaitingMap.filter((each) => !ready.includes(each));
  return ready;
}

/**
 * True if this shard owns the hash. Other documents are orphans of a migration or are still
 * arriving.
 */
export function isOwnedByShard(state: MemberState, hash: string): boolean {
  const map = getLocalMap(state);
  return map === undefined || findShardForHash(map, hash) === getShardName(state);
}

/** A node's storage: its own keys with their Merkle trees, and hinted replicas for other nodes. */

import type { Address } from "../../kernel/role.ts";
import { deleteEntry, setEntry } from "../../parts/collections/key-changes.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import { emptyTree, getLeafIndex, rehash } from "../../parts/replication/merkle-tree.ts";
import { mergeMembers } from "./membership.ts";
import type { DynamoEffects, DynamoMessage, DynamoRecord } from "./messages.ts";
import { findRangeEnd, getHomeReplicas } from "./preference-list.ts";
import { hasDynamoBug, type NodeState } from "./state.ts";
import {
  addsNewVersions,
  formatVersionId,
  hashVersions,
  mergeVersions,
  reconcileVersions,
  sumVersionBytes,
  type Versions,
} from "./versions.ts";

/** The Merkle tree depth, which gives 256 leaves per range. */
export const treeDepth = 8;

/** Returns all versions of a key on this node, including hinted ones. */
export function getLocalVersions({ setup, keys, hints }: NodeState, key: string): Versions {
  const ownVersions = keys.get(key)?.versions ?? [];
  if (hints.size === 0) return ownVersions;
  const forOthers = [...hints.values()].flatMap((hintsByKey) => hintsByKey.get(key) ?? []);
  return forOthers.length === 0
    ? ownVersions
    : reconcileVersions([...ownVersions, ...forOthers], setup.config);
}

/**
 * Persists versions unless they are already stored, and sends the `ack` message once they are
 * durable. If `hintedFor` is set, the versions are a hint for that node.
 */
export function storeVersions(
  state: NodeState,
  key: string,
  versions: Versions,
  effects: DynamoEffects,
  hintedFor?: Address,
  ack?: { readonly to: Address; readonly message: DynamoMessage },
): void {
  if (!addsNewVersions(getStoredVersions(state, key, hintedFor), versions, state.setup.config)) {
    if (ack !== undefined) effects.send(ack.to, ack.message);
    return;
  }
  const bytes = sumVersionBytes(versions);
  effects.persist({ kind: "keep", key, versions, standsFor: hintedFor, tell: ack }, bytes);
}

const getStoredVersions = (
  state: NodeState,
  key: string,
  hintedFor: Address | undefined,
): Versions =>
  (hintedFor === undefined
    ? state.keys.get(key)?.versions
    : state.hints.get(hintedFor)?.get(key)) ?? [];

/** Applies a durable record to the in-memory state, after a flush or during replay. */
export function applyRecord(state: NodeState, record: DynamoRecord): void {
  switch (record.kind) {
    case "name":
      state.name = record.name;
      return;
    case "joined":
      // Merge instead of replacing, because the record was built before earlier ones were flushed
      // and may lack their members.
      return applyMembershipChange(
        state,
        hasDynamoBug(state, "gossip-taken-as-told")
          ? record.machines
          : mergeMembers(state.joined, record.machines),
      );
    case "delivered":
      return removeHint(state, record.to, record.key, record.versions);
    case "keep": {
      const { key, versions, standsFor: hintedFor } = record;
      // If this node is not a home replica of the key, keep the versions as a hint. The sender may
      // have a different view of the ring.
      const homeReplicas =
        hintedFor === undefined ? getHomeReplicas(state, getCachedRingPosition(key)) : [hintedFor];
      if (hintedFor === undefined && homeReplicas.includes(state.self))
        return applyOwnVersions(state, key, versions);
      return addHint(state, homeReplicas[0]!, key, versions);
    }
  }
}

function applyOwnVersions(state: NodeState, key: string, versions: Versions): void {
  const { keys, setup } = state;
  const before = keys.get(key);
  const position = before?.position ?? getCachedRingPosition(key);
  const newVersions = mergeVersions(before?.versions ?? [], versions, setup.config);
  const mayForget = hasDynamoBug(state, "deletes-leave-nothing");
  if (mayForget && newVersions.every(({ value }) => value === undefined)) {
    deleteEntry(keys, key);
    return updateMerkleTree(state, key, position, before?.versions ?? [], []);
  }
  setEntry(keys, key, { position, versions: newVersions });
  updateMerkleTree(state, key, position, before?.versions ?? [], newVersions);
}

function addHint(state: NodeState, to: Address, key: string, versions: Versions): void {
  const hintsByKey = state.hints.get(to) ?? new Map<string, Versions>();
  hintsByKey.set(key, mergeVersions(hintsByKey.get(key) ?? [], versions, state.setup.config));
  state.hints.set(to, hintsByKey);
}

function updateMerkleTree(
  state: NodeState,
  key: string,
  position: number,
  before: Versions,
  newVersions: Versions,
): void {
  const range = findRangeEnd(state, position);
  const tree = state.trees.get(range) ?? emptyTree(treeDepth);
  state.trees.set(range, tree);
  rehash(
    tree,
    getLeafIndex(tree, position),
    hashVersions(key, before),
    hashVersions(key, newVersions),
  );
}

/**
 * Applies a membership change. Keys that this node no longer owns become hints for their new
 * owners.
 */
function applyMembershipChange(state: NodeState, machines: string): void {
  const { keys, self, trees } = state;
  const previousHomes = [...keys].map(
    ([key, { position }]) => [key, getHomeReplicas(state, position)] as const,
  );
  state.joined = machines;
  trees.clear();
  for (const [key, before] of previousHomes) {
    const { position, versions } = keys.get(key)!;
    const homeReplicas = getHomeReplicas(state, position);
    if (homeReplicas.includes(self)) updateMerkleTree(state, key, position, [], versions);
    else {
      deleteEntry(keys, key);
      for (const to of homeReplicas) if (!before.includes(to)) addHint(state, to, key, versions);
    }
  }
}

/** Removes delivered hints and keeps any versions that were added since. */
export function removeHint(state: NodeState, to: Address, key: string, versions: Versions): void {
  const hintsByKey = state.hints.get(to);
  const delivered = new Set(versions.map(formatVersionId));
  const remaining = (hintsByKey?.get(key) ?? []).filter(
    (version) => !delivered.has(formatVersionId(version)),
  );
  if (remaining.length > 0) hintsByKey?.set(key, remaining);
  else hintsByKey?.delete(key);
  if (hintsByKey?.size === 0) state.hints.delete(to);
}

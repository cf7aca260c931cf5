/**
 * Anti-entropy: two nodes compare the Merkle trees of the ranges that both store, and exchange the
 * items under the leaves that differ (SOSP '07, §4.7). A hash's `place` is the index of its node in
 * the tree.
 */

import type { Address } from "../../kernel/role.ts";
import {
  compareHashes,
  emptyTree,
  getLeafIndex,
  hashAt,
  type MerkleTree,
  rootIndex,
} from "../../parts/replication/merkle-tree.ts";
import type { Compare, DynamoEffects, Item, Leaves, Repair } from "./messages.ts";
import { findRangeEnd, getHomeReplicas } from "./preference-list.ts";
import { hasDynamoBug, type NodeState } from "./state.ts";
import { storeVersions, treeDepth } from "./storage.ts";
import { areSameVersions, mergeVersions, sumVersionBytes, type Versions } from "./versions.ts";

/** Sends the root hashes of the shared ranges to a random peer. */
export function startAntiEntropy(state: NodeState, effects: DynamoEffects): void {
  const { self, setup, failed, trees } = state;
  const others = setup.machines.filter((node) => node !== self && !failed.has(node));
  const to = others[effects.pick(Math.max(1, others.length))];
  if (to === undefined) return;
  const shared: Compare["trees"][number][] = [];
  trees.forEach((tree, range) => {
    if (!getHomeReplicas(state, range).includes(to)) return;
    shared.push({ range, hashes: [{ place: rootIndex, hash: hashAt(tree, rootIndex) }] });
  });
  if (shared.length > 0) effects.send(to, { kind: "compare", trees: shared });
}

const blankTree = emptyTree(treeDepth);

const getRangeTree = ({ trees }: NodeState, range: number): MerkleTree =>
  trees.get(range) ?? blankTree;

/** Descends one level where hashes differ, and exchanges items at the leaves. */
export function onCompare(
  state: NodeState,
  from: Address,
  { trees }: Compare,
  effects: DynamoEffects,
): void {
  const nextLevel: Compare["trees"][number][] = [];
  const leaves: Leaves["leaves"][number][] = [];
  for (const { range, hashes } of trees) {
    const differences = compareHashes(getRangeTree(state, range), hashes);
    const children = hasDynamoBug(state, "half-of-the-tree")
      ? differences.children.filter(({ place }) => place % 2 === 0)
      : differences.children;
    if (children.length > 0) nextLevel.push({ range, hashes: children });
    for (const leaf of differences.leaves) leaves.push({ range, leaf });
  }
  if (nextLevel.length > 0) effects.send(from, { kind: "compare", trees: nextLevel });
  if (leaves.length === 0) return;
  effects.mark("replicas-differ");
  sendItems(from, { kind: "leaves", leaves, items: listItemsInLeaves(state, leaves) }, effects);
}

function listItemsInLeaves(state: NodeState, leaves: Leaves["leaves"]): Item[] {
  const rangesByLeaf = new Map<number, Set<number>>();
  for (const { range, leaf } of leaves)
    rangesByLeaf.set(leaf, (rangesByLeaf.get(leaf) ?? new Set<number>()).add(range));
  const items: Item[] = [];
  state.keys.forEach(({ position, versions }, key) => {
    const ranges = rangesByLeaf.get(getLeafIndex(blankTree, position));
    if (ranges?.has(findRangeEnd(state, position))) items.push({ key, versions });
  });
  return items;
}

/** Stores the newer versions and sends back the ones that the peer lacks. */
export function onLeaves(
  state: NodeState,
  from: Address,
  { leaves, items }: Leaves,
  effects: DynamoEffects,
): void {
  const peerVersionsByKey = new Map(items.map(({ key, versions }) => [key, versions]));
  const lacking = listItemsInLeaves(state, leaves).filter(({ key, versions }) => {
    const peerVersions: Versions = peerVersionsByKey.get(key) ?? [];
    return !areSameVersions(
      peerVersions,
      mergeVersions(peerVersions, versions, state.setup.config),
    );
  });
  onRepair(state, items, effects);
  if (lacking.length > 0) sendItems(from, { kind: "repair", items: lacking }, effects);
}

export function onRepair(state: NodeState, items: readonly Item[], effects: DynamoEffects): void {
  for (const { key, versions } of items) storeVersions(state, key, versions, effects);
}

function sendItems(to: Address, message: Leaves | Repair, effects: DynamoEffects): void {
  effects.send(to, message, sumVersionBytes(message.items.flatMap((item) => item.versions)));
}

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
} from "../../parts/merkle-tree.ts";
import type { Compare, DynamoEffects, Item, Leaves, Repair } from "./messages.ts";
import { findRangeEnd, getHomeReplicas } from "./preference-list.ts";
import { hasDynamoBug, type NodeState } from "./state.ts";
import { storeVersions, treeDepth } from "./storage.ts";
import { areSameVersions, mergeVersions, type Versions } from "./versions.ts";

/** Sends the root hashes of the shared ranges to a random peer. */
export function startAntiEntropy(state: NodeState, effects: DynamoEffects): void {
  const { self, setup, failed, trees } = state;
  const others = setup.machines.filter((node) => node !== self && !failed.has(node));
  const to = others[effects.pick(Math.max(1, others.length))];
  if (to === undefined) return;
  const shared = [...trees].filter(([range]) => getHomeReplicas(state, range).includes(to));
  if (shared.length === 0) return;
  effects.send(to, {
    kind: "compare",
    trees: shared.map(([range, tree]) => ({
      range,
      hashes: [{ place: rootIndex, hash: hashAt(tree, rootIndex) }],
    })),
  });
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
  const comparisons = trees.map(({ range, hashes }) => ({
    range,
    ...compareHashes(getRangeTree(state, range), hashes),
  }));
  if (hasDynamoBug(state, "half-of-the-tree")) {
    for (const each of comparisons)
      each.children = each.children.filter(({ place }) => place % 2 === 0);
  }
  const withDifferingChildren = comparisons.filter(({ children }) => children.length > 0);
  if (withDifferingChildren.length > 0) {
    effects.send(from, {
      kind: "compare",
      trees: withDifferingChildren.map(({ range, children }) => ({ range, hashes: children })),
    });
  }
  const leaves = comparisons.flatMap(({ range, leaves }) =>
    leaves.map((leaf) => ({ range, leaf })),
  );
  if (leaves.length === 0) return;
  effects.mark("replicas-differ");
  sendItems(from, { kind: "leaves", leaves, items: listItemsInLeaves(state, leaves) }, effects);
}

/** Returns this node's items under these leaves. */
function listItemsInLeaves(state: NodeState, leaves: Leaves["leaves"]): Item[] {
  const leafIds = new Set(leaves.map(({ range, leaf }) => `${range} ${leaf}`));
  return [...state.keys]
    .filter(([, { position }]) =>
      leafIds.has(`${findRangeEnd(state, position)} ${getLeafIndex(blankTree, position)}`),
    )
    .map(([key, { versions }]) => ({ key, versions }));
}

/** Stores the newer versions and sends back the ones that the peer lacks. */
export function onLeaves(
  state: NodeState,
  from: Address,
  { leaves, items }: Leaves,
  effects: DynamoEffects,
): void {
  const theirs = new Map(items.map(({ key, versions }) => [key, versions]));
  const lacking = listItemsInLeaves(state, leaves).filter(({ key, versions }) => {
    const peerVersions: Versions = theirs.get(key) ?? [];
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
  const versions = message.items.flatMap((item) => item.versions);
  effects.send(
    to,
    message,
    versions.reduce((sum, { bytes }) => sum + bytes, 0),
  );
}

/**
 * Anti-entropy repair, as run by an operator. The replicas of a range build Merkle trees, and each
 * pair that differs exchanges the rows under the differing leaves. All replicas must be alive.
 */

import { fnv1a } from "../../kernel/fnv.ts";
import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import {
  compareHashes,
  emptyTree,
  getLeafIndex,
  hashAt,
  type MerkleTree,
  type NodeHash,
  rehash,
  rootIndex,
} from "../../parts/replication/merkle-tree.ts";
import type { CassandraEffects, Leaves, Synchronize, Tree, Validate } from "./messages.ts";
import { findRangeEnd, getReplicasAt, listNodeRanges } from "./placement.ts";
import { computeDigest, type KeyedRow } from "./rows.ts";
import { hasCassandraBug, isDown, type NodeState } from "./state.ts";
import { readLocalRow } from "./storage.ts";
import { addsNewData, sendRows } from "./streaming.ts";

/** The tree depth, which gives 1,024 leaves for each group of ranges with the same replicas. */
const treeDepth = 10;

/**
 * Repairs the ranges for which this node is the primary replica. Ranges with the same replicas are
 * repaired together.
 */
export function startRepair(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const groups = new Map<string, { readonly replicas: readonly Address[]; ranges: number[] }>();
  for (const range of listNodeRanges(state, state.self)) {
    const replicas = getReplicasAt(state, range);
    if (replicas[0] !== state.self) continue;
    const name = replicas.join(" ");
    const group = groups.get(name) ?? { replicas, ranges: [] };
    group.ranges.push(range);
    groups.set(name, group);
  }
  state.repairs.clear();
  for (const { replicas, ranges } of groups.values()) {
    if (replicas.some((node) => isDown(state, node))) {
      effects.mark("repair-failed");
      continue;
    }
    effects.mark("repair-started");
    const call = ++state.calls;
    state.repairs.set(call, { ranges, replicas, trees: new Map() });
    for (const node of replicas) {
      if (node !== state.self) effects.send(node, { kind: "validate", call, ranges });
    }
    noteTree(state, state.self, call, computeTreeHashes(state, ranges, at), effects);
  }
}

export function scheduleRepair({ setup }: NodeState, effects: CassandraEffects): void {
  const { repairInterval } = setup.config;
  if (repairInterval === 0) return;
  effects.setTimer("repair", Math.floor(repairInterval / 2) as Duration, repairInterval);
}

export function onValidate(
  state: NodeState,
  from: Address,
  { call, ranges }: Validate,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const hashes = computeTreeHashes(state, ranges, at);
  // Each hash counts as 8 bytes on the network.
  effects.send(from, { kind: "tree", call, hashes }, 8 * hashes.length);
}

/** Builds the Merkle tree of these ranges, without tombstones older than `gc_grace_seconds`. */
function computeTreeHashes(
  state: NodeState,
  ranges: readonly number[],
  at: LocalTime,
): readonly NodeHash[] {
  const tree = emptyTree(treeDepth);
  const requestedRanges = new Set(ranges);
  for (const key of state.rows.keys()) {
    const position = getCachedRingPosition(key);
    if (!requestedRanges.has(findRangeEnd(state, position))) continue;
    const row = readLocalRow(state, key, at);
    const skipsDeletedRow =
      hasCassandraBug(state, "trees-without-deletes") && row.cells.length === 0;
    const digest = skipsDeletedRow ? "" : computeDigest(row);
    if (digest !== "") rehash(tree, getLeafIndex(tree, position), 0, fnv1a(`${key} ${digest}`));
  }
  return [...tree.hashes].map(([place, hash]) => ({ place, hash }));
}

export const onTree = (
  state: NodeState,
  from: Address,
  { call, hashes }: Tree,
  _at: LocalTime,
  effects: CassandraEffects,
): void => noteTree(state, from, call, hashes, effects);

/**
 * Stores a replica's tree. Once all have arrived, each pair of replicas that differ is told to
 * synchronize.
 */
function noteTree(
  state: NodeState,
  from: Address,
  call: number,
  hashes: readonly NodeHash[],
  effects: CassandraEffects,
): void {
  const repair = state.repairs.get(call);
  if (repair === undefined) return;
  const { trees, replicas, ranges } = repair;
  trees.set(from, hashes);
  if (trees.size < replicas.length) return;
  state.repairs.delete(call);
  const builtTrees = replicas.map((node) => buildTree(trees.get(node)!));
  for (const [index, node] of replicas.entries()) {
    for (const [other, partner] of replicas.entries()) {
      if (other <= index) continue;
      const leaves = findDifferingLeaves(builtTrees[index]!, builtTrees[other]!);
      if (leaves.length === 0) continue;
      effects.mark("replicas-differ");
      effects.send(node, { kind: "synchronise", partner, ranges, leaves });
    }
  }
}

const buildTree = (hashes: readonly NodeHash[]): MerkleTree => ({
  depth: treeDepth,
  hashes: new Map(hashes.map(({ place, hash }) => [place, hash])),
});

/** Finds the differing leaves by descending from the root only where hashes differ. */
function findDifferingLeaves(one: MerkleTree, other: MerkleTree): readonly number[] {
  const results: number[] = [];
  let frontier: readonly NodeHash[] = [{ place: rootIndex, hash: hashAt(other, rootIndex) }];
  while (frontier.length > 0) {
    const { children, leaves } = compareHashes(one, frontier);
    results.push(...leaves);
    frontier = children.map(({ place }) => ({ place, hash: hashAt(other, place) }));
  }
  return results;
}

export function onSynchronize(
  state: NodeState,
  _from: Address,
  { partner, ranges, leaves }: Synchronize,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const rows = listRowsUnderLeaves(state, ranges, leaves, at);
  // Each row counts as 100 bytes on the network.
  effects.send(partner, { kind: "leaves", ranges, leaves, rows }, 100 * rows.length);
}

/** Stores the newer rows and sends back the rows that the other replica lacks. */
export function onLeaves(
  state: NodeState,
  from: Address,
  { ranges, leaves, rows }: Leaves,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const peerRows = new Map(rows.map(({ key, row }) => [key, row]));
  const missingRows = listRowsUnderLeaves(state, ranges, leaves, at).filter(({ key, row }) =>
    addsNewData(peerRows.get(key), row),
  );
  const newerRows = rows.filter(({ key, row }) => addsNewData(state.rows.get(key), row));
  if (newerRows.length > 0)
    effects.persist({ kind: "rows", rows: newerRows, from, stream: undefined });
  if (missingRows.length > 0) sendRows(from, missingRows, undefined, effects);
}

function listRowsUnderLeaves(
  state: NodeState,
  ranges: readonly number[],
  leaves: readonly number[],
  at: LocalTime,
): readonly KeyedRow[] {
  const requestedRanges = new Set(ranges);
  const requestedLeaves = new Set(leaves);
  const tree = { depth: treeDepth };
  const results: KeyedRow[] = [];
  for (const key of state.rows.keys()) {
    const position = getCachedRingPosition(key);
    if (!requestedLeaves.has(getLeafIndex(tree as MerkleTree, position))) continue;
    if (requestedRanges.has(findRangeEnd(state, position)))
      results.push({ key, row: readLocalRow(state, key, at) });
  }
  return results;
}

/**
 * Anti-entropy repair, as an operator runs it: the replicas of a range make Merkle trees of it, and each two
 * of them that differ exchange what lies under the leaves in question. It takes all replicas.
 */

import { fnv1a } from "../../kernel/fnv.ts";
import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { placeOf } from "../../parts/hash-ring.ts";
import {
  compareHashes,
  emptyTree,
  hashAt,
  leafOf,
  type MerkleTree,
  type PlacedHash,
  rehash,
  rootPlace,
} from "../../parts/merkle-tree.ts";
import type { CassandraEffects, Leaves, Synchronise, Tree, Validate } from "./messages.ts";
import { rangeOf, rangesOf, replicasAt } from "./placement.ts";
import { digestOf, type KeyedRow } from "./rows.ts";
import { buggy, isDown, type NodeState } from "./state.ts";
import { rowFor } from "./storage.ts";
import { isNews, sendRows } from "./streaming.ts";

/** Levels of a tree: 1,024 leaves for the ranges that the same nodes keep. */
const treeDepth = 10;

/** Of the ranges of which this node is the first replica, those that the same nodes keep in one go. */
export function startRepair(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const groups = new Map<string, { readonly replicas: readonly Address[]; ranges: number[] }>();
  for (const range of rangesOf(state, state.self)) {
    const replicas = replicasAt(state, range);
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
    noteTree(state, state.self, call, hashesOf(state, ranges, at), effects);
  }
}

export function awaitRepair({ setup }: NodeState, effects: CassandraEffects): void {
  const { repairEvery } = setup.config;
  if (repairEvery === 0) return;
  effects.setTimer("repair", Math.floor(repairEvery / 2) as Duration, repairEvery);
}

export function onValidate(
  state: NodeState,
  from: Address,
  { call, ranges }: Validate,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const hashes = hashesOf(state, ranges, at);
  effects.send(from, { kind: "tree", call, hashes }, 8 * hashes.length);
}

/** Deletes older than `gc_grace_seconds` are no part of a tree. */
function hashesOf(
  state: NodeState,
  ranges: readonly number[],
  at: LocalTime,
): readonly PlacedHash[] {
  const tree = emptyTree(treeDepth);
  const wanted = new Set(ranges);
  for (const key of state.rows.keys()) {
    const position = placeOf(key);
    if (!wanted.has(rangeOf(state, position))) continue;
    const row = rowFor(state, key, at);
    const isLeftOut = buggy(state, "trees-without-deletes") && row.cells.length === 0;
    const digest = isLeftOut ? "" : digestOf(row);
    if (digest !== "") rehash(tree, leafOf(tree, position), 0, fnv1a(`${key} ${digest}`));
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

/** Once all trees are here, each two replicas that differ are told to synchronise. */
function noteTree(
  state: NodeState,
  from: Address,
  call: number,
  hashes: readonly PlacedHash[],
  effects: CassandraEffects,
): void {
  const repair = state.repairs.get(call);
  if (repair === undefined) return;
  const { trees, replicas, ranges } = repair;
  trees.set(from, hashes);
  if (trees.size < replicas.length) return;
  state.repairs.delete(call);
  const grown = replicas.map((node) => grownTree(trees.get(node)!));
  for (const [index, node] of replicas.entries()) {
    for (const [other, partner] of replicas.entries()) {
      if (other <= index) continue;
      const leaves = differing(grown[index]!, grown[other]!);
      if (leaves.length === 0) continue;
      effects.mark("replicas-differ");
      effects.send(node, { kind: "synchronise", partner, ranges, leaves });
    }
  }
}

const grownTree = (hashes: readonly PlacedHash[]): MerkleTree => ({
  depth: treeDepth,
  hashes: new Map(hashes.map(({ place, hash }) => [place, hash])),
});

/** From the root down, only where hashes differ. */
function differing(one: MerkleTree, other: MerkleTree): readonly number[] {
  const found: number[] = [];
  let asked: readonly PlacedHash[] = [{ place: rootPlace, hash: hashAt(other, rootPlace) }];
  while (asked.length > 0) {
    const { children, leaves } = compareHashes(one, asked);
    found.push(...leaves);
    asked = children.map(({ place }) => ({ place, hash: hashAt(other, place) }));
  }
  return found;
}

export function onSynchronise(
  state: NodeState,
  _from: Address,
  { partner, ranges, leaves }: Synchronise,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const rows = rowsUnder(state, ranges, leaves, at);
  effects.send(partner, { kind: "leaves", ranges, leaves, rows }, 100 * rows.length);
}

/** Takes what is new, and sends back what the other one lacks. */
export function onLeaves(
  state: NodeState,
  from: Address,
  { ranges, leaves, rows }: Leaves,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const theirs = new Map(rows.map(({ key, row }) => [key, row]));
  const lacking = rowsUnder(state, ranges, leaves, at).filter(({ key, row }) =>
    isNews(theirs.get(key), row),
  );
  const news = rows.filter(({ key, row }) => isNews(state.rows.get(key), row));
  if (news.length > 0) effects.persist({ kind: "rows", rows: news, from, stream: undefined });
  if (lacking.length > 0) sendRows(from, lacking, undefined, effects);
}

function rowsUnder(
  state: NodeState,
  ranges: readonly number[],
  leaves: readonly number[],
  at: LocalTime,
): readonly KeyedRow[] {
  const wantedRanges = new Set(ranges);
  const wantedLeaves = new Set(leaves);
  const tree = { depth: treeDepth };
  const found: KeyedRow[] = [];
  for (const key of state.rows.keys()) {
    const position = placeOf(key);
    if (!wantedLeaves.has(leafOf(tree as MerkleTree, position))) continue;
    if (wantedRanges.has(rangeOf(state, position)))
      found.push({ key, row: rowFor(state, key, at) });
  }
  return found;
}

/** One machine's copies: its own keys with their Merkle trees, and what it keeps for others. */

import type { Address } from "../../kernel/role.ts";
import { placeOf } from "../../parts/hash-ring.ts";
import { emptyTree, leafOf, rehash } from "../../parts/merkle-tree.ts";
import { mergeMembers } from "./membership.ts";
import type { DynamoEffects, DynamoMessage, DynamoRecord } from "./messages.ts";
import { homesOf, rangeOf } from "./preference-list.ts";
import { buggy, type NodeState } from "./state.ts";
import { hashOf, isNews, nameOf, reconciled, together, type Versions } from "./versions.ts";

/** Levels of a Merkle tree: 256 leaves for the keys of one range. */
export const treeDepth = 8;

/** All that this machine has of a key, for whomever. */
export function heldOf({ setup, keys, hints }: NodeState, key: string): Versions {
  const own = keys.get(key)?.versions ?? [];
  if (hints.size === 0) return own;
  const forOthers = [...hints.values()].flatMap((kept) => kept.get(key) ?? []);
  return forOthers.length === 0 ? own : reconciled([...own, ...forOthers], setup.config);
}

/** Writes versions to disk, unless they are there already, and tells somebody once they are. */
export function keep(
  state: NodeState,
  key: string,
  versions: Versions,
  effects: DynamoEffects,
  standsFor?: Address,
  tell?: { readonly to: Address; readonly message: DynamoMessage },
): void {
  if (!isNews(versionsFor(state, key, standsFor), versions, state.setup.config)) {
    if (tell !== undefined) effects.send(tell.to, tell.message);
    return;
  }
  const bytes = versions.reduce((sum, version) => sum + version.bytes, 0);
  effects.persist({ kind: "keep", key, versions, standsFor, tell }, bytes);
}

const versionsFor = (state: NodeState, key: string, standsFor: Address | undefined): Versions =>
  (standsFor === undefined
    ? state.keys.get(key)?.versions
    : state.hints.get(standsFor)?.get(key)) ?? [];

/** What a record on disk means for the machine's memory, now or after a restart. */
export function carryOut(state: NodeState, record: DynamoRecord): void {
  switch (record.kind) {
    case "name":
      state.name = record.name;
      return;
    case "joined":
      // The record was built before earlier ones were flushed, so it may lack their machines.
      return makeRoom(
        state,
        buggy(state, "gossip-taken-as-told")
          ? record.machines
          : mergeMembers(state.joined, record.machines),
      );
    case "delivered":
      return forget(state, record.to, record.key, record.versions);
    case "keep": {
      const { key, versions, standsFor } = record;
      // Whoever sent it may have heard of other machines on the ring.
      const homes = standsFor === undefined ? homesOf(state, placeOf(key)) : [standsFor];
      if (standsFor === undefined && homes.includes(state.self)) return own(state, key, versions);
      return keepFor(state, homes[0]!, key, versions);
    }
  }
}

function own(state: NodeState, key: string, versions: Versions): void {
  const { keys, setup } = state;
  const before = keys.get(key);
  const position = before?.position ?? placeOf(key);
  const now = together(before?.versions ?? [], versions, setup.config);
  const mayForget = buggy(state, "deletes-leave-nothing");
  if (mayForget && now.every(({ value }) => value === undefined)) {
    keys.delete(key);
    return plant(state, key, position, before?.versions ?? [], []);
  }
  keys.set(key, { position, versions: now });
  plant(state, key, position, before?.versions ?? [], now);
}

function keepFor(state: NodeState, to: Address, key: string, versions: Versions): void {
  const kept = state.hints.get(to) ?? new Map<string, Versions>();
  kept.set(key, together(kept.get(key) ?? [], versions, state.setup.config));
  state.hints.set(to, kept);
}

/** Enters a change of a key in the Merkle tree of its range. */
function plant(
  state: NodeState,
  key: string,
  position: number,
  before: Versions,
  now: Versions,
): void {
  const range = rangeOf(state, position);
  const tree = state.trees.get(range) ?? emptyTree(treeDepth);
  state.trees.set(range, tree);
  rehash(tree, leafOf(tree, position), hashOf(key, before), hashOf(key, now));
}

/** Others are on the ring now: what this machine need not keep any longer is for those who must. */
function makeRoom(state: NodeState, machines: string): void {
  const { keys, self, trees } = state;
  const had = [...keys].map(([key, { position }]) => [key, homesOf(state, position)] as const);
  state.joined = machines;
  trees.clear();
  for (const [key, before] of had) {
    const { position, versions } = keys.get(key)!;
    const homes = homesOf(state, position);
    if (homes.includes(self)) plant(state, key, position, [], versions);
    else {
      keys.delete(key);
      for (const to of homes) if (!before.includes(to)) keepFor(state, to, key, versions);
    }
  }
}

/** What has come for the same machine since then stays. */
export function forget(state: NodeState, to: Address, key: string, versions: Versions): void {
  const kept = state.hints.get(to);
  const gone = new Set(versions.map(nameOf));
  const left = (kept?.get(key) ?? []).filter((version) => !gone.has(nameOf(version)));
  if (left.length > 0) kept?.set(key, left);
  else kept?.delete(key);
  if (kept?.size === 0) state.hints.delete(to);
}

/**
 * Config servers are a replica set whose one document is the cluster's map. Its primary alone changes it, and tells
 * of a change once a majority has it.
 */

import type { Address } from "../../../kernel/role.ts";
import { type Change, versionAt } from "../documents.ts";
import type { MongoEffects } from "../messages.ts";
import type { MemberState } from "../state.ts";
import { confirmOnce, writeEntry } from "../writing.ts";
import { type ClusterMap, firstMap, mapName, withoutMove, withPrimary } from "./cluster-map.ts";
import { mapHere } from "./map-here.ts";
import type { AskMap, MoveOver } from "./messages.ts";

export function onAskMap(
  state: MemberState,
  from: Address,
  { as }: AskMap,
  effects: MongoEffects,
): void {
  if (as === undefined) return tellRouter(state, from, effects);
  if (state.leading?.isWritable !== true) return;
  const map = mapHere(state) ?? foundingMap(state);
  const { term } = map.shards[as.shard]!;
  if (as.term < term) return;
  if (as.term === term) return tell(state, [from], map, [], effects);
  const ended = map.moves.filter(
    ({ donor, recipient }) => donor === as.shard || recipient === as.shard,
  );
  const concerned = [as.shard, ...ended.flatMap(({ donor, recipient }) => [donor, recipient])];
  announce(state, withPrimary(map, as.shard, as.term), concerned, effects);
}

function foundingMap({ setup: { cluster, config } }: MemberState): ClusterMap {
  const names = cluster!.shards.map(({ name }) => name);
  return firstMap(names, Math.min(names.length, config.filledShards || names.length));
}

/** Any member will do: a router that learns too little asks again. */
function tellRouter(state: MemberState, router: Address, effects: MongoEffects): void {
  const found = versionAt(state.documents, mapName, state.committed);
  if (found === undefined) return;
  effects.send(router, { kind: "cluster-map", map: JSON.parse(String(found.value)) });
}

/** Only the primary that the map was last told to decides what becomes of a move. */
export function onMoveOver(
  state: MemberState,
  from: Address,
  { id, term, moved }: MoveOver,
  effects: MongoEffects,
): void {
  const map = mapHere(state);
  if (state.leading?.isWritable !== true || map === undefined) return;
  // Migrations that begin in the same balancer round share an ID.
  const sender = state.setup.cluster!.shards.find(({ members }) => members.includes(from));
  const move = map.moves.find((each) => each.id === id && each.donor === sender?.name);
  if (move === undefined) return tell(state, [from], map, [], effects);
  if (map.shards[move.donor]!.term !== term) return;
  const { donor, recipient } = move;
  if (moved !== "nothing") effects.mark("range-moved");
  announce(state, withoutMove(map, move, moved), [donor, recipient], effects);
}

/** Changes the map, and tells the shards concerned. */
export const announce = (
  state: MemberState,
  map: ClusterMap,
  shards: readonly string[],
  effects: MongoEffects,
): void => tellShards(state, map, shards, [changeTo(map)], effects);

export function tellShards(
  state: MemberState,
  map: ClusterMap,
  shards: readonly string[],
  changes: readonly Change[],
  effects: MongoEffects,
): void {
  const concerned = state.setup.cluster!.shards.filter(({ name }) => shards.includes(name));
  const members = concerned.flatMap((shard) => shard.members);
  tell(state, members, map, changes, effects);
}

function tell(
  state: MemberState,
  whom: readonly Address[],
  map: ClusterMap,
  changes: readonly Change[],
  effects: MongoEffects,
): void {
  const upTo = writeEntry(state, changes, true, effects);
  const message = { kind: "cluster-map", map } as const;
  for (const to of whom) confirmOnce(state, { upTo, to, message });
}

export function changeTo(map: ClusterMap): Change {
  const value = JSON.stringify(map);
  return { key: mapName, value, bytes: value.length, isInternal: true };
}

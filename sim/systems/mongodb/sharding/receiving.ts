/**
 * The side of a shard that gets a range. What comes is written as any write is; nobody sees it until the map says that
 * the range is here. Documents of ranges that are another shard's stay for a while, and are deleted then.
 */

import type { Address } from "../../../kernel/role.ts";
import { knownHash } from "../../../parts/key-hash.ts";
import { contains, type KeyRange, wholeRange } from "../../../parts/key-range.ts";
import { type Change, newest } from "../documents.ts";
import type { MongoEffects } from "../messages.ts";
import type { Leftover, MemberState } from "../state.ts";
import { confirmOnce, writeEntry } from "../writing.ts";
import { type ClusterMap, rangesOf } from "./cluster-map.ts";
import { mapHere } from "./map-here.ts";
import type { MovePart } from "./messages.ts";

/** False: the map here does not know of the move yet. */
export function receive(
  state: MemberState,
  from: Address,
  { id, part, changes }: MovePart,
  effects: MongoEffects,
): boolean {
  const { leading } = state;
  const shard = leading?.shard;
  if (leading?.isWritable !== true || shard?.isSure !== true) return true;
  const map = mapHere(state)!;
  if (map.version < id) return false;
  const move = map.moves.find(
    (each) => each.id === id && each.recipient === state.setup.cluster!.shard,
  );
  const refuse = (): void => effects.send(from, { kind: "part-refused", id, part });
  if (move === undefined) {
    refuse();
    return true;
  }
  if (shard.reception?.move.id !== id) {
    // Somebody else had the parts before; or documents of an earlier move are still here.
    if (part !== 1 || documentsIn(state, move).length > 0) {
      effects.mark("move-refused");
      refuse();
      return true;
    }
    shard.reception = { move, parts: 0 };
  }
  const { reception } = shard;
  const isNext = part === reception.parts + 1;
  if (isNext) reception.parts = part;
  const upTo = writeEntry(state, isNext ? changes : [], true, effects);
  confirmOnce(state, { upTo, to: from, message: { kind: "part-kept", id, part } });
  return true;
}

function documentsIn({ documents }: MemberState, range: KeyRange): readonly string[] {
  const found: string[] = [];
  for (const name of documents.keys()) {
    const version = newest(documents, name)!;
    if (version.value === undefined || version.isInternal === true) continue;
    if (contains(range, knownHash(version.of?.key ?? name))) found.push(name);
  }
  return found;
}

/** To be called with each new map: what was this shard's, or was on its way here and did not come, is left over. */
export function noteLeftovers(
  state: MemberState,
  before: ClusterMap | undefined,
  map: ClusterMap,
): void {
  const { leading, setup, at } = state;
  const shard = leading!.shard!;
  const name = setup.cluster!.shard!;
  const { reception } = shard;
  const incoming = map.moves.find(({ recipient }) => recipient === name);
  if (reception !== undefined && incoming?.id !== reception.move.id) {
    shard.reception = undefined;
    // Nobody has ever read it here.
    const { from, to } = reception.move;
    shard.leftovers = [...shard.leftovers, { from, to, since: 0 as typeof at }];
  }
  // A new primary does not know for how long they have been here.
  const lost: readonly KeyRange[] = before === undefined ? [wholeRange] : rangesOf(before, name);
  const own = JSON.stringify(rangesOf(map, name));
  if (before !== undefined && JSON.stringify(lost) === own) return;
  shard.leftovers = [...shard.leftovers, ...lost.map((range) => ({ ...range, since: at }))];
}

/** At most so many in one entry of the oplog. */
const batch = 500;

export function deleteLeftovers(state: MemberState, effects: MongoEffects): void {
  const { leading, setup, at } = state;
  const shard = leading?.shard;
  if (leading?.isWritable !== true || shard?.isSure !== true) return;
  const isDue = ({ since }: Leftover): boolean =>
    since === 0 || at - since >= setup.config.orphansStay;
  const due = shard.leftovers.find(isDue);
  if (due === undefined) return;
  const map = mapHere(state)!;
  const name = setup.cluster!.shard!;
  const kept: readonly KeyRange[] = [
    ...rangesOf(map, name),
    ...map.moves.filter(({ recipient }) => recipient === name),
  ];
  const names = documentsIn(state, due).filter((each) => {
    const hash = knownHash(newest(state.documents, each)!.of?.key ?? each);
    return !kept.some((range) => contains(range, hash));
  });
  if (names.length <= batch) shard.leftovers = shard.leftovers.filter((each) => each !== due);
  if (names.length === 0) return;
  effects.mark("orphans-deleted");
  const changes = names.slice(0, batch).map((key): Change => {
    const { of } = newest(state.documents, key)!;
    return { key, value: undefined, bytes: 0, ...(of === undefined ? {} : { of }) };
  });
  writeEntry(state, changes, false, effects);
}

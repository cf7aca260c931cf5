import type { RoleView } from "../../sim/kernel/observer.ts";
import { ms } from "../../sim/kernel/time.ts";
import { recordAt } from "../../sim/parts/replicated-log.ts";
import { member } from "../../sim/systems/mongodb/member.ts";
import type { MemberState } from "../../sim/systems/mongodb/state.ts";
import type { World } from "../property.ts";
import { setName, timeOf } from "./entry-times.ts";

type Members = readonly RoleView<MemberState, unknown>[];

/** By replica set: all of its members that are up. */
export function setsOf(world: World): ReadonlyMap<string, Members> {
  const sets = new Map<string, Members>();
  for (const each of world.playing(member)) {
    const name = setName(each.state);
    sets.set(name, [...(sets.get(name) ?? []), each]);
  }
  return sets;
}

/** A cluster moves documents, and deletes what is left of them, also when nobody asks for anything. */
const onItsWayFor = ms(100);

/** The last entry that is old enough by the primary's clock: the others have had time to follow. */
function settledUpTo(members: Members): number {
  const primary = members.find(({ state }) => state.leading !== undefined)?.state;
  if (primary === undefined) return Number.POSITIVE_INFINITY;
  const { log, at } = primary;
  let lsn: number = log.last;
  while (lsn >= log.first && recordAt(log, lsn)!.at > at - onItsWayFor) lsn -= 1;
  const last = recordAt(log, lsn);
  if (last !== undefined) return timeOf(last);
  // The whole oplog is recent, so trimmed entries may be recent too. Members that keep up may still be applying them.
  const applied = members
    .filter(({ state }) => !state.spec.isArbiter)
    .map(({ state }) => (state.log.last >= log.first - 1 ? state.applied : undefined));
  return applied.every((each) => each !== undefined)
    ? Math.min(...applied)
    : Number.POSITIVE_INFINITY;
}

/** By document: its value and its write, as each member that has data shows them. */
export function copiesIn(members: Members): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  const keepers = members.filter(({ state }) => !state.spec.isArbiter);
  const settled = settledUpTo(members);
  const isMoving = (key: string): boolean =>
    keepers.some(({ state }) => (state.documents.get(key)?.at(-1)?.at ?? 0) > settled);
  for (const [index, { state }] of keepers.entries()) {
    for (const [key, versions] of state.documents) {
      const version = versions.at(-1);
      if (version?.value === undefined || isMoving(key)) continue;
      const texts = copies.get(key) ?? keepers.map(() => "nothing");
      copies.set(key, texts);
      texts[index] = `${version.value} at ${version.at}`;
    }
  }
  return copies;
}

/** Of a sharded cluster under the name of the shard, too: a document on its way is at two of them. */
export function copiesOf(world: World): ReadonlyMap<string, readonly string[]> {
  const sets = setsOf(world);
  const prefix = (name: string): string => (name === "" ? "" : `${name}: `);
  return new Map(
    [...sets].flatMap(([name, members]) =>
      [...copiesIn(members)].map(([key, texts]) => [prefix(name) + key, texts] as const),
    ),
  );
}

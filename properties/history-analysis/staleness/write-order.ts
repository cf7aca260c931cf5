/**
 * Decides the freshness of reads that follow overlapping writes. Either write may be the newer, but
 * all reads must agree. They are fresh if the item's writes have one order that respects real time,
 * and in which each read returns every previously acknowledged write or a later one.
 */

import { getEnd, getStart, precedes } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { type ItemState, type ItemStates, Timeline } from "./item-states.ts";

/** The read did not return some acknowledged write, so one of `successors` must have replaced it. */
interface Omission {
  readonly read: Operation;
  readonly successors: readonly ItemState[];
}

/** Returns reads of which at least one is stale, or none if an order of the writes explains all. */
export function findConflictingReads(
  states: ItemStates,
  reads: readonly Operation[],
): readonly Operation[] {
  const omissions = listOmissions(states, reads);
  const byStart = states.all.filter(({ write }) => write?.outcome === "ok");
  const byEnd = byStart.toSorted((one, other) => getEnd(one.write!) - getEnd(other.write!));
  const unordered = new Set(byStart);
  // The order is built from its end. Taking a write never blocks another, so any choice is right.
  while (unordered.size > 0) {
    while (!unordered.has(byStart.at(-1)!)) byStart.pop();
    const conflicting = new Set<Operation>();
    for (let index = byEnd.length - 1; ; index -= 1) {
      const state = byEnd[index];
      if (state === undefined || precedes(state.write!, byStart.at(-1)!.write!))
        return [...conflicting].sort((one, other) => getStart(one) - getStart(other));
      const unexplained = omissions
        .get(state)
        ?.find(({ successors }) => successors.every((each) => unordered.has(each)));
      if (unexplained === undefined) {
        unordered.delete(state);
        byEnd.splice(index, 1);
        break;
      }
      conflicting.add(unexplained.read);
    }
  }
  return [];
}

function listOmissions(states: ItemStates, reads: readonly Operation[]) {
  const areSiblings = indexSiblings(states, reads);
  const acknowledged = new Timeline(states.all.filter(({ write }) => write?.outcome === "ok"));
  const omissions = new Map<ItemState, Omission[]>();
  for (const read of reads) {
    const values = read.siblings ?? [read.result];
    const returned = states.listCurrentByValue(read, values);
    if (returned.length === 0) continue;
    for (const state of acknowledged.listCurrent(read)) {
      const write = state.write!;
      if (!precedes(write, read) || returned.includes(state)) continue;
      const isMissed =
        values.every((value) => areSiblings(write.argument, value)) &&
        !returned.some((each) => each.write && precedes(write, each.write));
      appendTo(omissions, state, { read, successors: isMissed ? [] : returned });
    }
  }
  return omissions;
}

/**
 * If a read returned two values together, neither replaced the other. That proves nothing about a
 * value that was written twice, or if a delete may have removed one of the two.
 */
function indexSiblings(states: ItemStates, reads: readonly Operation[]) {
  const groups = new Map<Value | undefined, (readonly Value[])[]>();
  if (!states.all.some(({ write }) => write?.kind === "delete"))
    for (const { siblings = [] } of reads)
      for (const value of siblings) appendTo(groups, value, siblings);
  const isUnique = (value: Value | undefined): boolean => states.countByValue(value) === 1;
  return (one: Value | undefined, other: Value | undefined): boolean =>
    (groups.get(one) ?? []).some((group) => group.includes(other!)) && [one, other].every(isUnique);
}

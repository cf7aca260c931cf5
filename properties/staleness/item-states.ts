/** The states that an item had, and the period in which a read may return each without being stale. */

import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { countBefore } from "../count-before.ts";
import { groupBy } from "../group-by.ts";
import { getRegionlessItemName } from "../histories/global-item-name.ts";
import { getEffectDeadline, mayProduce } from "../histories/possible-writes.ts";
import { splitTransactions } from "../histories/single-item-operations.ts";

export interface ItemState {
  /** Undefined if the item has not been written yet, or has expired. */
  readonly write: Operation | undefined;
  /** The earliest time at which the state can exist. */
  readonly at: number;
  /** The first acknowledged write that is certainly newer, and the time of that acknowledgment. */
  replacedBy: Operation | undefined;
  until: number;
}

type Interval = Pick<Operation, "invoked" | "completed">;

export class ItemStates {
  /** In order of time. */
  readonly all: readonly ItemState[];
  /** A write with an unknown outcome is never replaced, and would make every search linear. */
  private readonly open: readonly ItemState[];
  /** For each state, the latest finite `until` up to it. */
  private readonly horizons: readonly number[];

  constructor(writes: readonly Operation[], timeToLive?: number) {
    const written = writes.map((write) => createState(write, write.invoked));
    const states = [createState(undefined, -1), ...written];
    markReplaced(
      states,
      ({ write }) => (write ? getEffectDeadline(write) : -1),
      ({ at }) => at,
    );
    // Log positions order overlapping writes too, but only within one Region.
    const logs = groupBy(written, (state) =>
      getPosition(state) > 0 ? state.write!.key : undefined,
    );
    for (const log of logs.values()) markReplaced(log, getPosition, getPosition);
    if (timeToLive !== undefined)
      for (const state of written)
        states.push({ ...state, write: undefined, at: state.at + timeToLive });
    this.all = states.sort((one, other) => one.at - other.at);
    this.open = states.filter(({ replacedBy }) => replacedBy === undefined);
    let horizon = -1;
    this.horizons = states.map(({ replacedBy, until }) => {
      if (replacedBy !== undefined) horizon = Math.max(horizon, until);
      return horizon;
    });
  }

  /** Lists the states that may have been current at some time during the read. */
  listCurrent({ invoked, completed = invoked }: Interval): ItemState[] {
    const current = this.open.slice(0, countBefore(this.open, completed + 1));
    let index = countBefore(this.all, completed + 1) - 1;
    for (; index >= 0 && this.horizons[index]! >= invoked; index -= 1) {
      const state = this.all[index]!;
      if (state.replacedBy !== undefined && state.until >= invoked) current.push(state);
    }
    return current;
  }

  private findLastBefore(time: number, test: (state: ItemState) => boolean): ItemState | undefined {
    let index = countBefore(this.all, time) - 1;
    while (index >= 0 && !test(this.all[index]!)) index -= 1;
    return this.all[index];
  }

  /** Returns the state that a stale read saw, or undefined if no state or a current one explains it. */
  findOutdated(read: Interval, explains: (state: ItemState) => boolean): ItemState | undefined {
    return this.listCurrent(read).some(explains)
      ? undefined
      : this.findLastBefore(read.invoked, explains);
  }

  /** Whether the reader's client had written the item since it was last absent from such a result. */
  hasOwnWrite({ client, invoked }: Operation, isAbsent: (state: ItemState) => boolean): boolean {
    const isOwn = ({ write }: ItemState): boolean =>
      write?.client === client && getEffectDeadline(write) < invoked;
    return !isAbsent(this.findLastBefore(invoked, (state) => isAbsent(state) || isOwn(state))!);
  }
}

const createState = (write: Operation | undefined, at: number): ItemState => ({
  write,
  at,
  replacedBy: undefined,
  until: Number.POSITIVE_INFINITY,
});

/** Returns 0 if the position is unknown. */
export const getPosition = ({ write }: ItemState): number => write?.version || write?.position || 0;

/** @param value undefined means no item */
export const mayHold = ({ write }: ItemState, value: Value | undefined): boolean =>
  write === undefined ? value === undefined : mayProduce(write, value);

/** A state is replaced by the acknowledged writes that start after its end, on the given scale. */
function markReplaced(
  states: readonly ItemState[],
  getEnd: (state: ItemState) => number,
  getStart: (state: ItemState) => number,
): void {
  const acknowledged = states
    .filter(({ write }) => write?.outcome === "ok")
    .map((state) => ({ at: getStart(state), first: state.write! }))
    .sort((one, other) => one.at - other.at);
  for (let index = acknowledged.length - 2; index >= 0; index -= 1) {
    const [entry, { first }] = [acknowledged[index]!, acknowledged[index + 1]!];
    if (first.completed! < entry.first.completed!) entry.first = first;
  }
  for (const state of states) {
    const first = acknowledged[countBefore(acknowledged, getEnd(state) + 1)]?.first;
    if (first === undefined || first.completed! >= state.until) continue;
    state.replacedBy = first;
    state.until = first.completed!;
  }
}

export interface WrittenItems {
  /** The writes that may have taken effect. The replicas of a global table count as one item. */
  readonly writes: ReadonlyMap<string, readonly Operation[]>;
  getStates(name: string): ItemStates;
}

export function indexWrittenItems({ operations, finalState }: History): WrittenItems {
  const writes = groupBy(splitTransactions(operations), (each) =>
    isWrite(each) && each.outcome !== "fail" ? getRegionlessItemName(each) : undefined,
  );
  for (const write of finalState?.serviceWrites ?? []) writes.get(write.key)?.push(write);
  const states = new Map<string, ItemStates>();
  const unwritten = new ItemStates([]);
  return {
    writes,
    getStates(name) {
      if (writes.has(name) && !states.has(name))
        states.set(name, new ItemStates(writes.get(name)!, finalState?.timeToLive));
      return states.get(name) ?? unwritten;
    },
  };
}

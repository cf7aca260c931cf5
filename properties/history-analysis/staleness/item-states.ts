/** The states that an item had, and the period in which a read may return each without being stale. */

import {
  getEnd,
  getStart,
  type OperationSpan,
  precedes,
  toTime,
} from "../../../sim/client/event-order.ts";
import { type History, isWrite, type Operation } from "../../../sim/client/history.ts";
import { countBefore, countUpTo } from "../../../sim/parts/collections/count-before.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { getRegionlessItemName } from "../global-item-name.ts";
import { getEffectDeadline, mayProduce } from "../possible-writes.ts";
import { splitTransactions } from "../single-item-operations.ts";

export interface ItemState {
  /** Undefined if the item has not been written yet, or has expired. */
  readonly write: Operation | undefined;
  /** The earliest instant at which the state can exist. */
  readonly at: number;
  /** The first acknowledged write that is certainly newer, and the instant of that acknowledgment. */
  replacedBy: Operation | undefined;
  until: number;
}

export class ItemStates {
  /** In order of time. */
  readonly all: readonly ItemState[];
  /** A write with an unknown outcome is never replaced, and would make every search linear. */
  private readonly open: readonly ItemState[];
  /** For each state, the latest finite `until` up to it. */
  private readonly horizons: readonly number[];

  constructor(writes: readonly Operation[], timeToLive?: number) {
    const written = writes.map((write) => createState(write, getStart(write)));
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
        states.push({ ...state, write: undefined, at: toTime(state.at) + timeToLive });
    this.all = states.sort((one, other) => one.at - other.at);
    this.open = states.filter(({ replacedBy }) => replacedBy === undefined);
    let horizon = -1;
    this.horizons = states.map(({ replacedBy, until }) => {
      if (replacedBy !== undefined) horizon = Math.max(horizon, until);
      return horizon;
    });
  }

  /** Lists the states that may have been current at some time during the read. */
  listCurrent(read: OperationSpan): ItemState[] {
    const start = getStart(read);
    const end = getEnd(read);
    const current = this.open.slice(0, countUpTo(this.open, end));
    let index = countUpTo(this.all, end) - 1;
    for (; index >= 0 && this.horizons[index]! >= start; index -= 1) {
      const state = this.all[index]!;
      if (state.replacedBy !== undefined && state.until >= start) current.push(state);
    }
    return current;
  }

  private findLastBefore(time: number, test: (state: ItemState) => boolean): ItemState | undefined {
    let index = countBefore(this.all, time) - 1;
    while (index >= 0 && !test(this.all[index]!)) index -= 1;
    return this.all[index];
  }

  /** Returns the state that a stale read saw, or undefined if no state or a current one explains it. */
  findOutdated(
    read: OperationSpan,
    explains: (state: ItemState) => boolean,
  ): ItemState | undefined {
    return this.listCurrent(read).some(explains)
      ? undefined
      : this.findLastBefore(getStart(read), explains);
  }

  /** Whether the reader's client had written the item since it was last absent from such a result. */
  hasOwnWrite(read: Operation, isAbsent: (state: ItemState) => boolean): boolean {
    const isOwn = ({ write }: ItemState): boolean =>
      write?.client === read.client && write.outcome === "ok" && precedes(write, read);
    return !isAbsent(
      this.findLastBefore(getStart(read), (state) => isAbsent(state) || isOwn(state))!,
    );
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
  getUpper: (state: ItemState) => number,
  getLower: (state: ItemState) => number,
): void {
  const acknowledged = states
    .filter(({ write }) => write?.outcome === "ok")
    .map((state) => ({ at: getLower(state), first: state.write! }))
    .sort((one, other) => one.at - other.at);
  for (let index = acknowledged.length - 2; index >= 0; index -= 1) {
    const [entry, { first }] = [acknowledged[index]!, acknowledged[index + 1]!];
    if (getEnd(first) < getEnd(entry.first)) entry.first = first;
  }
  for (const state of states) {
    const first = acknowledged[countUpTo(acknowledged, getUpper(state))]?.first;
    if (first === undefined || getEnd(first) >= state.until) continue;
    state.replacedBy = first;
    state.until = getEnd(first);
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

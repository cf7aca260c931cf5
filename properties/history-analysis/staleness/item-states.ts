/**
 * The states that one item had, and the period in which a read may return each without being stale.
 *
 * A state is the result of one write, or the absence of the item before the first write or after an
 * expiry. It is replaced when a write that is certainly newer is acknowledged. A read is stale if
 * only states that were replaced before it started can explain its result.
 * An instant is a time with a fraction that orders the events of one microsecond (event-order.ts).
 */

import {
  getEnd,
  getStart,
  type OperationSpan,
  precedes,
  toTime,
} from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { countBefore, countUpTo } from "../../../sim/parts/collections/count-before.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import {
  getEffectDeadline,
  getValueKey,
  listValueKeys,
  mayProduce,
  type ValueKey,
} from "../possible-writes.ts";

export interface ItemState {
  /** Undefined if the item has not been written yet, or has expired. */
  readonly write: Operation | undefined;
  /** The earliest instant at which the state can exist. */
  readonly at: number;
  /** Of the writes that are certainly newer, the one that was acknowledged first. */
  replacedBy: Operation | undefined;
  /** The instant at which `replacedBy` was acknowledged, or infinity if there is no such write. */
  until: number;
}

type StatePredicate = (state: ItemState) => boolean;

const beforeFirstInstant = -1;

/** Up to this number of states, a scan costs less than an index by value. */
const maxScannedStates = 32;

type Values = readonly (Value | undefined)[];

/** Some or all states of an item, indexed by time. */
export class Timeline {
  /** Sorted by `at`. */
  readonly all: readonly ItemState[];
  /**
   * A write with an unknown outcome can take effect at any later time, so it is never replaced.
   * These states have their own list, because a search of `all` could never stop before them.
   */
  private readonly neverReplaced: ItemState[] = [];
  private readonly replaced: ItemState[] = [];
  /** At each index of `replaced`, the latest `until` of that state or an earlier one. */
  private readonly latestReplacementUpTo: number[] = [];

  constructor(all: readonly ItemState[]) {
    this.all = all;
    let latest = beforeFirstInstant;
    for (const state of all) {
      if (state.replacedBy === undefined) this.neverReplaced.push(state);
      else {
        latest = Math.max(latest, state.until);
        this.replaced.push(state);
        this.latestReplacementUpTo.push(latest);
      }
    }
  }

  /** Lists the states that may have been current at some time during the read. */
  listCurrent(read: OperationSpan): ItemState[] {
    const start = getStart(read);
    const end = getEnd(read);
    const current = this.neverReplaced.slice(0, countUpTo(this.neverReplaced, end));
    let index = countUpTo(this.replaced, end) - 1;
    for (; index >= 0 && this.latestReplacementUpTo[index]! >= start; index -= 1) {
      const state = this.replaced[index]!;
      if (state.until >= start) current.push(state);
    }
    return current;
  }
}

export class ItemStates extends Timeline {
  private byValue: Map<ValueKey, Timeline> | undefined;

  /** @param timeToLive the shortest time for which a write is visible, if every write expires */
  constructor(writes: readonly Operation[], timeToLive?: number) {
    super(listStates(writes, timeToLive));
  }

  /** Counts the states that may hold the value. */
  countByValue(value: Value | undefined): number {
    return this.listTimelines([value]).reduce((sum, { all }) => sum + all.length, 0);
  }

  /** Like `listCurrent`, for the states that may hold one of the values. */
  listCurrentByValue(read: OperationSpan, values: Values): ItemState[] {
    return this.listTimelines(values).flatMap((each) => each.listCurrent(read));
  }

  /** Like `findOutdated`, for a read that returned these values. */
  findOutdatedByValue(read: OperationSpan, values: Values): ItemState | undefined {
    const explains: StatePredicate = (state) => values.some((value) => mayHold(state, value));
    if (this.all.length <= maxScannedStates) return this.findOutdated(read, explains);
    let latest = Number.NEGATIVE_INFINITY;
    for (const timeline of this.listTimelines(values)) {
      if (timeline.listCurrent(read).length > 0) return undefined;
      const last = timeline.all[countBefore(timeline.all, getStart(read)) - 1];
      if (last !== undefined) latest = Math.max(latest, last.at);
    }
    return this.findLastAmong(countUpTo(this.all, latest), explains);
  }

  /**
   * Returns the state that a stale read saw. Returns undefined if the read was not stale, or if no
   * state explains its result.
   */
  findOutdated(read: OperationSpan, explainsResult: StatePredicate): ItemState | undefined {
    if (this.listCurrent(read).some(explainsResult)) return undefined;
    return this.findLastAmong(countBefore(this.all, getStart(read)), explainsResult);
  }

  /**
   * For a read that omitted the item, returns true if the same client wrote the item after the last
   * state that justifies the omission.
   */
  hasOwnWrite(read: Operation, justifiesOmission: StatePredicate): boolean {
    const isOwnWrite = ({ write }: ItemState): boolean =>
      write?.client === read.client && write.outcome === "ok" && precedes(write, read);
    // The initial state justifies every omission, so the search always finds a state.
    const latest = this.findLastAmong(
      countBefore(this.all, getStart(read)),
      (state) => justifiesOmission(state) || isOwnWrite(state),
    )!;
    return !justifiesOmission(latest);
  }

  private listTimelines(values: Values): Timeline[] {
    if (this.byValue === undefined) {
      this.byValue = new Map();
      for (const [key, states] of groupBy(this.all, ({ write }) => getValueKey(write)))
        this.byValue.set(key, new Timeline(states));
    }
    return listValueKeys(values).flatMap((key) => this.byValue!.get(key) ?? []);
  }

  /** Searches the first `count` states. */
  private findLastAmong(count: number, matches: StatePredicate): ItemState | undefined {
    let index = count - 1;
    while (index >= 0 && !matches(this.all[index]!)) index -= 1;
    return this.all[index];
  }
}

/** The position of the state's write in the replication log, or 0 if it is unknown. */
export const getLogPosition = ({ write }: ItemState): number =>
  write?.version || write?.position || 0;

/** Whether the item may have this value in this state. Undefined means that there is no item. */
export const mayHold = ({ write }: ItemState, value: Value | undefined): boolean =>
  write === undefined ? value === undefined : mayProduce(write, value);

const createState = (write: Operation | undefined, at: number): ItemState => ({
  write,
  at,
  replacedBy: undefined,
  until: Number.POSITIVE_INFINITY,
});

/** The write that replaces a state also replaces the absence that follows its expiry. */
const createExpiredState = (state: ItemState, timeToLive: number): ItemState => ({
  ...state,
  write: undefined,
  at: toTime(state.at) + timeToLive,
});

function listStates(writes: readonly Operation[], timeToLive: number | undefined): ItemState[] {
  const written = writes.map((write) => createState(write, getStart(write)));
  const states = [createState(undefined, beforeFirstInstant), ...written];
  markReplaced(states, realTimeOrder);
  for (const log of groupByLog(written)) markReplaced(log, logOrder);
  if (timeToLive !== undefined)
    for (const state of written) states.push(createExpiredState(state, timeToLive));
  return states.sort((one, other) => one.at - other.at);
}

/**
 * Bounds the point at which a write took effect. A write is certainly newer than another if its
 * earliest point is after the other's latest point.
 */
interface WriteOrder {
  getEarliest(state: ItemState): number;
  getLatest(state: ItemState): number;
}

const realTimeOrder: WriteOrder = {
  getEarliest: ({ at }) => at,
  getLatest: ({ write }) => (write ? getEffectDeadline(write) : beforeFirstInstant),
};

/** Unlike real time, a log also orders writes that overlap. */
const logOrder: WriteOrder = { getEarliest: getLogPosition, getLatest: getLogPosition };

/** Each Region has its own log, and its own key for the item. */
const groupByLog = (written: readonly ItemState[]): Iterable<readonly ItemState[]> =>
  groupBy(written, (state) => (getLogPosition(state) > 0 ? state.write!.key : undefined)).values();

/** Sets `replacedBy` and `until`, unless another order has shown an earlier replacement. */
function markReplaced(states: readonly ItemState[], order: WriteOrder): void {
  const candidates = listReplacementCandidates(states, order);
  for (const state of states) {
    const firstNewerIndex = countUpTo(candidates, order.getLatest(state));
    const replacement = candidates[firstNewerIndex]?.firstAcknowledged;
    if (replacement === undefined || getEnd(replacement) >= state.until) continue;
    state.replacedBy = replacement;
    state.until = getEnd(replacement);
  }
}

interface ReplacementCandidate {
  /** The earliest point of an acknowledged write. */
  readonly at: number;
  /** Of that write and all that follow it in the order, the one that was acknowledged first. */
  firstAcknowledged: Operation;
}

/** Sorted by `at`, so that one binary search finds the replacement of a state. */
function listReplacementCandidates(
  states: readonly ItemState[],
  order: WriteOrder,
): readonly ReplacementCandidate[] {
  const candidates = states
    .filter(({ write }) => write?.outcome === "ok")
    .map((state) => ({ at: order.getEarliest(state), firstAcknowledged: state.write! }))
    .sort((one, other) => one.at - other.at);
  for (let index = candidates.length - 2; index >= 0; index -= 1) {
    const candidate = candidates[index]!;
    const laterWrite = candidates[index + 1]!.firstAcknowledged;
    if (getEnd(laterWrite) < getEnd(candidate.firstAcknowledged))
      candidate.firstAcknowledged = laterWrite;
  }
  return candidates;
}

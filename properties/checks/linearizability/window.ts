import { extract, listFinishedCalls, type Subhistory } from "./extract.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";

/**
 * A time interval of a part (the calls on one object), treated as a part of its own. Calls that
 * returned earlier are excluded, but determine the possible initial states. Calls that overlap
 * either boundary are optional. If a window has no legal order from any initial state, neither does
 * the whole part.
 */
export interface Window<Call> extends Subhistory<Call> {
  /** The states that the object may be in when the window begins. */
  readonly starts: readonly unknown[];
  /**
   * The window's range in the whole part's order of returns. `from` is inclusive and `until` is
   * exclusive.
   */
  readonly from: number;
  readonly until: number;
}

/**
 * Extracts windows from a part. A call's rank is its position among the finished calls, sorted by
 * return time.
 */
export class Windows<Call> {
  /** The number of finished calls. */
  readonly length: number;
  private readonly whole: Part<Call>;
  private readonly model: Model<unknown, Call>;
  /** The indexes of the finished calls, in order of return. */
  private readonly byReturn: readonly number[];
  private readonly unfinished: readonly number[];
  /** For each rank, the latest invocation time among the calls of lower rank. */
  private readonly latestInvocationBelow: Float64Array;
  /** For each rank, the smallest call index at that rank or a higher one. */
  private readonly minIndexFrom: Int32Array;

  constructor(whole: Part<Call>, model: Model<unknown, Call>) {
    this.whole = whole;
    this.model = model;
    const { returned, invoked } = whole;
    this.unfinished = [...returned.keys()].filter((index) => returned[index] === Infinity);
    this.byReturn = listFinishedCalls(whole);
    this.length = this.byReturn.length;
    this.latestInvocationBelow = new Float64Array(this.length + 1).fill(Number.NEGATIVE_INFINITY);
    this.minIndexFrom = new Int32Array(this.length + 1).fill(returned.length);
    this.byReturn.forEach((index, rank) => {
      this.latestInvocationBelow[rank + 1] = Math.max(
        this.latestInvocationBelow[rank]!,
        invoked[index]!,
      );
    });
    for (let rank = this.length - 1; rank >= 0; rank -= 1) {
      this.minIndexFrom[rank] = Math.min(this.minIndexFrom[rank + 1]!, this.byReturn[rank]!);
    }
  }

  /**
   * Extracts the window of return ranks from `earliest` up to but excluding `until`. Returns
   * undefined if its initial states are unknown.
   */
  cut(earliest: number, until: number): Window<Call> | undefined {
    const from = this.skipTies(earliest);
    const starts = this.listInitialStates(from);
    if (starts === undefined || from >= until) return undefined;
    const begin = from === 0 ? Number.NEGATIVE_INFINITY : this.getReturnTime(from - 1);
    const end = this.getReturnTime(until - 1);
    const indices = this.listCallsBetween(from, begin, end);
    const { invoked, returned } = this.whole;
    const isRequired = (index: number) => invoked[index]! > begin && returned[index]! <= end;
    return { ...extract(this.whole, indices, isRequired), starts, from, until };
  }

  /** Advances `rank` past any returns that tie with the previous one. */
  private skipTies(rank: number): number {
    let from = rank;
    while (
      from > 0 &&
      from < this.length &&
      this.getReturnTime(from) === this.getReturnTime(from - 1)
    ) {
      from += 1;
    }
    return from;
  }

  private getReturnTime(rank: number): number {
    return this.whole.returned[this.byReturn[rank]!]!;
  }

  /** Lists the calls invoked by `end` that had not returned by `begin`, in order of invocation. */
  private listCallsBetween(from: number, begin: number, end: number): number[] {
    const { invoked, returned } = this.whole;
    const indices = this.unfinished.filter((index) => invoked[index]! <= end);
    for (let index = this.minIndexFrom[from]!; index < invoked.length; index += 1) {
      if (invoked[index]! > end) break;
      if (returned[index]! > begin && returned[index] !== Infinity) indices.push(index);
    }
    return indices.sort((one, two) => one - two);
  }

  /**
   * Lists the possible states after all calls ranked below `from`. Returns undefined if those
   * states are unknown.
   */
  private listInitialStates(from: number): readonly unknown[] | undefined {
    if (from === 0) return [this.model.initial];
    const starts = new Map<unknown, unknown>();
    for (const index of this.listPossibleLastCalls(from)) {
      const { leaves: resultStates } = this.model.footprint(this.whole.calls[index]!);
      if (resultStates === undefined) return undefined;
      for (const state of resultStates) starts.set(this.model.keyOf(state), state);
    }
    return [...starts.values()];
  }

  /**
   * Lists the calls ranked below `from` that could have taken effect last. A call qualifies if no
   * other call ranked below `from` was invoked after it returned.
   */
  private listPossibleLastCalls(from: number): readonly number[] {
    let rank = from;
    while (rank > 0 && this.getReturnTime(rank - 1) >= this.latestInvocationBelow[from]!) rank -= 1;
    return this.byReturn.slice(rank, from);
  }
}

import type { Candidates } from "./candidates.ts";
import type { NumberedFootprint } from "./numbered-footprint.ts";

/**
 * A "partial" index ignores unfinished calls that could do anything in any state. The search may
 * then miss a legal order, but every order that it finds is valid.
 */
export type SearchMode = "partial" | "complete";

/**
 * Counts, for each state, the remaining calls that need it, distinguish it or can produce it. The
 * search uses these counts to prune dead branches and branches that differ in no relevant way.
 *
 * A candidate is a call's number. The counts come from each call's footprint, in which an undefined
 * list stands for any state. A state's rank is a measure such as a counter's value.
 */
export class PruningIndex {
  /** Whether a complete index would count more calls. */
  isPartial = false;
  private readonly mode: SearchMode;
  private readonly footprints: readonly NumberedFootprint[];
  private readonly requiredCount: number;
  /** For each state, the number of required calls that are legal only in that state. */
  private readonly dependentCounts: Int32Array;
  /** For each state, the number of calls that distinguish ("watch") it. */
  private readonly watcherCounts: Int32Array;
  private readonly producerCounts: Int32Array;
  /** The numbers of calls that may distinguish, or may produce, any state. */
  private anyStateWatchers = 0;
  private anyStateProducers = 0;
  /** The number of calls that can take effect outside the states that they watch. */
  private unrestrictedCalls = 0;
  private rankLoweringCalls = 0;

  constructor(
    { traces: footprints, owed: requiredCount }: Candidates<unknown>,
    stateCount: number,
    mode: SearchMode,
  ) {
    this.mode = mode;
    this.footprints = footprints;
    this.requiredCount = requiredCount;
    this.dependentCounts = new Int32Array(stateCount);
    this.watcherCounts = new Int32Array(stateCount);
    this.producerCounts = new Int32Array(stateCount);
    footprints.forEach((_, candidate) => {
      this.count(candidate, 1);
    });
  }

  /** Removes a candidate from the counts when the search adds it to the order. */
  take(candidate: number): void {
    this.count(candidate, -1);
  }

  /** Restores a candidate's counts when the search backtracks. */
  giveUp(candidate: number): void {
    this.count(candidate, 1);
  }

  private count(candidate: number, delta: 1 | -1): void {
    const { makes: producedStates, lowers } = this.footprints[candidate]!;
    if (lowers) this.rankLoweringCalls += delta;
    for (const state of producedStates ?? []) this.producerCounts[state]! += delta;
    if (this.isCounted(candidate)) this.countDependencies(candidate, delta);
    else this.isPartial = true;
  }

  /**
   * Whether the candidate is counted. A partial index ignores unfinished calls that watch an
   * unknown set of states.
   */
  private isCounted(candidate: number): boolean {
    if (candidate < this.requiredCount || this.mode === "complete") return true;
    return this.footprints[candidate]!.watches !== undefined;
  }

  private countDependencies(candidate: number, delta: 1 | -1): void {
    const {
      watches: watchedStates,
      makes: producedStates,
      needs: needsWatchedState,
    } = this.footprints[candidate]!;
    if (producedStates === undefined) this.anyStateProducers += delta;
    if (watchedStates === undefined) {
      this.anyStateWatchers += delta;
      return;
    }
    for (const state of watchedStates) this.watcherCounts[state]! += delta;
    if (needsWatchedState && watchedStates.length === 1 && candidate < this.requiredCount)
      this.dependentCounts[watchedStates[0]!]! += delta;
    if (!needsWatchedState && watchedStates.length > 0) this.unrestrictedCalls += delta;
  }

  /** Whether no remaining call distinguishes this state. All such states are equivalent. */
  isForgotten(state: number): boolean {
    return this.anyStateWatchers === 0 && !(this.watcherCounts[state]! > 0);
  }

  /** Whether taking `candidate` could change the behavior of any remaining call. */
  isOfUse(candidate: number): boolean {
    const { makes: producedStates } = this.footprints[candidate]!;
    if (producedStates === undefined || !this.isIndifferent) return true;
    return producedStates.some((state) => this.watcherCounts[state]! > 0);
  }

  /**
   * Whether a write from one forgotten state to another can be taken immediately. This is safe when
   * no remaining call depends on avoiding a state.
   */
  get isIndifferent(): boolean {
    return this.anyStateWatchers === 0 && this.unrestrictedCalls === 0;
  }

  /** Returns the only state in which this required candidate is legal, or -1. */
  needOf(candidate: number): number {
    const { needs: needsWatchedState, watches: watchedStates } = this.footprints[candidate]!;
    return needsWatchedState && watchedStates!.length === 1 ? watchedStates![0]! : -1;
  }

  /** Whether no remaining call can lead to `state`. */
  isGone(state: number, ranksBelowCurrent: boolean): boolean {
    if (ranksBelowCurrent && this.rankLoweringCalls === 0) return true;
    return this.producerCounts[state] === 0 && this.anyStateProducers === 0;
  }

  /** Whether a required call becomes impossible once `candidate` moves the object out of `state`. */
  isMissed(state: number, candidate: number, raisesRank: boolean): boolean {
    const {
      watches: watchedStates,
      makes: producedStates,
      needs: needsWatchedState,
      lowers,
    } = this.footprints[candidate]!;
    const isOwnNeed =
      needsWatchedState &&
      watchedStates!.length === 1 &&
      watchedStates![0] === state &&
      candidate < this.requiredCount;
    // The counts still include the candidate itself.
    const hasOtherDependents = this.dependentCounts[state]! > Number(isOwnNeed);
    if (!hasOtherDependents) return false;
    if (raisesRank && this.rankLoweringCalls === Number(lowers)) return true;
    if (this.producerCounts[state]! > 0) return false;
    const producesAnyState = producedStates === undefined && this.isCounted(candidate);
    return this.anyStateProducers === Number(producesAnyState);
  }
}

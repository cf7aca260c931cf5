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
 * The counts come from each call's footprint. `watches` lists the states that the call
 * distinguishes, `needs` means that the call is legal only in those states, and `makes` lists the
 * states that it can produce. An undefined list stands for any state. A state's rank is a measure
 * such as a counter's value.
 */
export class PruningIndex {
  /** Whether a complete index would count more calls. */
  isPartial = false;
  private readonly mode: SearchMode;
  /** The footprint of each candidate call. */
  private readonly traces: readonly NumberedFootprint[];
  /**
   * The number of required calls. Candidates from this number on are optional, unfinished calls.
   */
  private readonly owed: number;
  /** For each state, the number of required calls that are legal only in that state. */
  private readonly wanted: Int32Array;
  /**
   * For each state, the number of calls that distinguish it. `makers` counts the calls that can
   * produce it.
   */
  private readonly watchers: Int32Array;
  private readonly makers: Int32Array;
  /**
   * The number of calls that may distinguish any state. `vagueMakers` counts those that may produce
   * any state.
   */
  private vagueWatchers = 0;
  private vagueMakers = 0;
  /** The number of calls that can take effect outside the states that they watch. */
  private avoiders = 0;
  /** The number of calls that may lead to a state of lower rank. */
  private lowering = 0;

  constructor({ traces, owed }: Candidates<unknown>, stateCount: number, mode: SearchMode) {
    this.mode = mode;
    this.traces = traces;
    this.owed = owed;
    this.wanted = new Int32Array(stateCount);
    this.watchers = new Int32Array(stateCount);
    this.makers = new Int32Array(stateCount);
    traces.forEach((_, candidate) => {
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
    const { makes, lowers } = this.traces[candidate]!;
    if (lowers) this.lowering += delta;
    for (const state of makes ?? []) this.makers[state]! += delta;
    if (this.counts(candidate)) this.countWants(candidate, delta);
    else this.isPartial = true;
  }

  /**
   * Whether the candidate is counted. A partial index ignores unfinished calls that watch an
   * unknown set of states.
   */
  private counts(candidate: number): boolean {
    if (candidate < this.owed || this.mode === "complete") return true;
    return this.traces[candidate]!.watches !== undefined;
  }

  private countWants(candidate: number, delta: 1 | -1): void {
    const { watches, makes, needs } = this.traces[candidate]!;
    if (makes === undefined) this.vagueMakers += delta;
    if (watches === undefined) {
      this.vagueWatchers += delta;
      return;
    }
    for (const state of watches) this.watchers[state]! += delta;
    if (needs && watches.length === 1 && candidate < this.owed) this.wanted[watches[0]!]! += delta;
    if (!needs && watches.length > 0) this.avoiders += delta;
  }

  /**
   * Whether no remaining call distinguishes this state. All such "forgotten" states are equivalent.
   */
  isForgotten(state: number): boolean {
    return this.vagueWatchers === 0 && !(this.watchers[state]! > 0);
  }

  /** Whether taking `candidate` could change the behavior of any remaining call. */
  isOfUse(candidate: number): boolean {
    const { makes } = this.traces[candidate]!;
    if (makes === undefined || !this.isIndifferent) return true;
    return makes.some((state) => this.watchers[state]! > 0);
  }

  /**
   * Whether a write from one forgotten state to another can be taken immediately. This is safe when
   * no remaining call depends on avoiding a state.
   */
  get isIndifferent(): boolean {
    return this.vagueWatchers === 0 && this.avoiders === 0;
  }

  /** Returns the only state in which this required candidate is legal, or -1. */
  needOf(candidate: number): number {
    const { needs, watches } = this.traces[candidate]!;
    return needs && watches!.length === 1 ? watches![0]! : -1;
  }

  /**
   * Whether no remaining call can lead to `state`. `below` means that `state` has a lower rank than
   * the current state.
   */
  isGone(state: number, below: boolean): boolean {
    if (below && this.lowering === 0) return true;
    return this.makers[state] === 0 && this.vagueMakers === 0;
  }

  /**
   * Whether a required call becomes impossible once `candidate` moves the object out of `state`.
   * `rises` means that the new state has a higher rank.
   */
  isMissed(state: number, candidate: number, rises: boolean): boolean {
    const { watches, makes, needs, lowers } = this.traces[candidate]!;
    const isOwnNeed =
      needs && watches!.length === 1 && watches![0] === state && candidate < this.owed;
    if (!(this.wanted[state]! > (isOwnNeed ? 1 : 0))) return false;
    if (rises && this.lowering === (lowers ? 1 : 0)) return true;
    if (this.makers[state]! > 0) return false;
    return this.vagueMakers === (makes === undefined && this.counts(candidate) ? 1 : 0);
  }
}

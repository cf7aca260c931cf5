/**
 * A depth-first search for a legal order of the calls on one object. It memoizes each visited configuration, which is
 * the set of calls taken plus the state (Wing and Gong 1993; Lowe 2017). These optimizations make it fast:
 *
 * - Read-only calls are taken as soon as they are legal, which is always safe. Only writes cause branching, so one
 *   lookup serves many reads.
 * - Unfinished calls are optional and are tried last, equivalent ones in order of invocation. They are skipped if they
 *   would change nothing or the next write would hide their effect, because such an order stays legal without them.
 * - Writes are tried in an order that succeeds immediately for most histories (`zones.ts`), and counts of the remaining
 *   calls prune dead branches (`pruning-index.ts`).
 */

import { BitWindow } from "./bit-window.ts";
import { buildCandidates, type Candidates, noTwin } from "./candidates.ts";
import { type Model, reducePart } from "./model.ts";
import type { Part } from "./part.ts";
import { PruningIndex, type SearchMode } from "./pruning-index.ts";
import { RecordSet } from "./record-set.ts";
import { noState, StateTable } from "./state-table.ts";
import { isReturn, operationAt, Timeline } from "./timeline.ts";
import { zobrist } from "./zobrist.ts";

/** "exhausted" proves that no legal order exists. "missed" means a partial search found none. */
export type Progress = "searching" | "found" | "exhausted" | "missed";

const none = -1;
const noCandidates: readonly number[] = [];

/**
 * Searches one part (the calls on one object). A candidate is a call's number, and taking it appends the call to the
 * order. Candidates below `requiredCount` are required, and the rest are optional unfinished calls. A call is eligible if
 * it was invoked before every remaining return. A state is "forgotten" once no remaining call distinguishes it.
 */
export class Search<Call> {
  /** The number of calls tried so far. It measures work identically on every machine. */
  steps = 0;
  progress: Progress = "searching";

  private readonly candidates: Candidates<unknown>;
  private readonly requiredCount: number;
  private readonly states: StateTable<unknown, unknown>;
  private readonly pruning: PruningIndex;
  private readonly timeline: Timeline;
  private readonly visited = new RecordSet();
  /** A scratch buffer for encoding the current configuration. */
  private encoded = new Int32Array(64);

  /** The candidates taken so far, in order. */
  private readonly taken: Int32Array;
  private takenCount = 0;
  private readonly isTaken: Uint8Array;
  private readonly takenRequired: BitWindow;
  /** The Zobrist hash of `takenRequired`. */
  private hash = 0;
  /** For each depth, the unfinished candidates taken that may still matter, by invocation time. */
  private readonly relevantByDepth: (readonly number[])[] = [];
  private state = 0;

  /** One frame per write tried: the candidate and the previous `lastChoice`, `state` and `takenCount`. */
  private readonly frameCandidate: Int32Array;
  private readonly frameChoice: Int32Array;
  private readonly frameState: Int32Array;
  private readonly frameTakenCount: Int32Array;
  private depth = 0;
  /**
   * The last choice tried at this depth. It is `none` before the first choice, and then the number of a required
   * candidate. After all required candidates, it is `requiredCount` plus the number of unfinished candidates tried.
   */
  private lastChoice = none;

  constructor(part: Part<Call>, model: Model<unknown, Call>, mode: SearchMode) {
    const { model: reduced, calls: reducedCalls } = reducePart(part, model);
    this.states = new StateTable(reduced);
    this.candidates = buildCandidates({ ...part, calls: reducedCalls }, reduced, this.states);
    this.pruning = new PruningIndex(this.candidates, this.states.size, mode);
    const { owed: requiredCount, calls, invoked, returned } = this.candidates;
    this.requiredCount = requiredCount;
    const selectRequired = (times: Float64Array) => times.subarray(0, requiredCount);
    this.timeline = new Timeline(selectRequired(invoked), selectRequired(returned));
    this.takenRequired = new BitWindow(requiredCount);
    this.taken = new Int32Array(calls.length);
    this.isTaken = new Uint8Array(calls.length);
    this.frameCandidate = new Int32Array(calls.length);
    this.frameChoice = new Int32Array(calls.length);
    this.frameState = new Int32Array(calls.length);
    this.frameTakenCount = new Int32Array(calls.length);
    this.enterConfiguration();
  }

  /** The memory used by visited configurations, in four-byte words. */
  get words(): number {
    return this.visited.words;
  }

  /** Continues the search until it ends or `steps` reaches `limit`. */
  advance(limit: number): Progress {
    while (this.progress === "searching" && this.steps < limit) {
      if (this.tryNextWrite()) this.enterConfiguration();
      else this.backtrack();
    }
    return this.progress;
  }

  /** Returns the order found, as indexes into the part. */
  order(): number[] {
    const { indices } = this.candidates;
    return Array.from(this.taken.subarray(0, this.takenCount), (taken) => indices[taken]!);
  }

  private tryNextWrite(): boolean {
    const { requiredCount } = this;
    while (this.lastChoice < requiredCount) {
      this.lastChoice = this.findNextRequired();
      if (this.lastChoice < requiredCount && this.takeIfLegal(this.lastChoice)) return true;
    }
    return this.takeUnfinished();
  }

  private takeUnfinished(): boolean {
    const { requiredCount } = this;
    const worthTrying = this.listUnfinishedChoices();
    if (this.lastChoice - requiredCount === worthTrying.length) return false;
    const deadline = this.getDeadline();
    while (this.lastChoice - requiredCount < worthTrying.length) {
      const candidate = worthTrying[this.lastChoice - requiredCount]!;
      this.lastChoice += 1;
      this.steps += 1;
      if (this.candidates.invoked[candidate]! > deadline || !this.isUseful(candidate)) continue;
      if (this.takeIfLegal(candidate)) return true;
    }
    return false;
  }

  /** Lists the unfinished candidates that change this state or produce a state that an eligible call watches. */
  private listUnfinishedChoices(): readonly number[] {
    const { timeline, candidates, pruning } = this;
    const {
      tied,
      making: producersByState,
      free: enabledAnywhere,
      vague: alwaysTried,
    } = candidates.unfinished;
    const enabledHere = tied.get(this.state) ?? noCandidates;
    if (enabledAnywhere.length === 0) return enabledHere;
    if (!pruning.isIndifferent) return enabledHere.concat(enabledAnywhere);
    const worthTrying = enabledHere.concat(alwaysTried);
    let node = timeline.after(timeline.end);
    for (; !isReturn(node); node = timeline.after(node)) {
      for (const state of candidates.traces[operationAt(node)]!.watches!) {
        const producers = producersByState.get(state);
        if (producers !== undefined) worthTrying.push(...producers);
      }
    }
    return worthTrying;
  }

  /**
   * Returns the eligible required write that follows the last one tried, in the heuristic order.
   * Returns `requiredCount` if there is none.
   */
  private findNextRequired(): number {
    const { timeline, requiredCount } = this;
    const { traces: footprints, places: tryOrder } = this.candidates;
    const after = this.lastChoice === none ? none : tryOrder[this.lastChoice]!;
    let next = requiredCount;
    let node = timeline.after(timeline.end);
    for (; node < timeline.end && !isReturn(node); node = timeline.after(node)) {
      const candidate = operationAt(node);
      if (footprints[candidate]!.isReadOnly || tryOrder[candidate]! <= after) continue;
      if (next === requiredCount || tryOrder[candidate]! < tryOrder[next]!) next = candidate;
    }
    return next;
  }

  /** Whether the candidate is not yet taken, has no earlier equivalent call left, and can affect a remaining call. */
  private isUseful(candidate: number): boolean {
    if (this.isTaken[candidate] === 1) return false;
    const twin = this.candidates.twins[candidate]!;
    if (twin !== noTwin && this.isTaken[twin] === 0) return false;
    return this.pruning.isOfUse(candidate);
  }

  private takeIfLegal(candidate: number): boolean {
    const next = this.applyCandidate(candidate);
    if (next === noState) return false;
    if (next !== this.state && this.blocksRequiredCall(candidate, next)) return false;
    if (this.hidesLastCall(candidate, next)) return false;
    this.frameCandidate[this.depth] = candidate;
    this.frameChoice[this.depth] = this.lastChoice;
    this.frameState[this.depth] = this.state;
    this.frameTakenCount[this.depth] = this.takenCount;
    this.depth += 1;
    this.take(candidate);
    this.state = next;
    return true;
  }

  private blocksRequiredCall(candidate: number, next: number): boolean {
    const rises = this.states.rises(this.state, next);
    return this.pruning.isMissed(this.state, candidate, rises);
  }

  /** Returns the state after the candidate, or `noState` if it is illegal or is an unanswered call without effect. */
  private applyCandidate(candidate: number): number {
    this.steps += 1;
    const next = this.states.step(this.state, this.candidates.calls[candidate]!);
    const isIdle = next === this.state && this.candidates.unanswered[candidate] === 1;
    return isIdle ? noState : next;
  }

  /** Whether the candidate would hide the effect of the last call taken, if that is unfinished and unobserved. */
  private hidesLastCall(candidate: number, next: number): boolean {
    const frame = this.depth - 1;
    if (frame < 0 || this.frameCandidate[frame]! < this.requiredCount) return false;
    if (this.takenCount > this.frameTakenCount[frame]! + 1) return false;
    this.steps += 1;
    return this.states.step(this.frameState[frame]!, this.candidates.calls[candidate]!) === next;
  }

  /** Takes all safe calls, and backtracks if the new configuration is hopeless or already seen. */
  private enterConfiguration(): void {
    const { timeline } = this;
    let isHopeless = false;
    let node = timeline.after(timeline.end);
    for (; node < timeline.end && !isReturn(node); node = timeline.after(node)) {
      const candidate = operationAt(node);
      if (!this.takeIfHarmless(candidate) && this.needsLostState(candidate)) isHopeless = true;
    }
    this.lastChoice = none;
    if (node === timeline.end) this.progress = "found";
    else if (isHopeless || !this.recordIfNew()) this.backtrack();
  }

  /** Takes a legal read, or a write between two states that no remaining call distinguishes. */
  private takeIfHarmless(candidate: number): boolean {
    const { pruning, candidates } = this;
    const isRead = candidates.traces[candidate]!.isReadOnly;
    if (!isRead && !(pruning.isIndifferent && pruning.isForgotten(this.state))) return false;
    const next = this.applyCandidate(candidate);
    if (next === noState || (!isRead && !pruning.isForgotten(next))) return false;
    this.take(candidate);
    this.state = next;
    return true;
  }

  /** Whether the candidate needs a state that can no longer occur. */
  private needsLostState(candidate: number): boolean {
    const { pruning, states, state } = this;
    const need = pruning.needOf(candidate);
    return need >= 0 && need !== state && pruning.isGone(need, states.rises(need, state));
  }

  private backtrack(): void {
    if (this.depth === 0) {
      this.progress = this.pruning.isPartial ? "missed" : "exhausted";
      return;
    }
    this.depth -= 1;
    const count = this.frameTakenCount[this.depth]!;
    while (this.takenCount > count) this.undoLastTake();
    this.state = this.frameState[this.depth]!;
    this.lastChoice = this.frameChoice[this.depth]!;
  }

  private take(candidate: number): void {
    this.taken[this.takenCount] = candidate;
    this.takenCount += 1;
    this.isTaken[candidate] = 1;
    this.pruning.take(candidate);
    if (candidate >= this.requiredCount) return;
    this.timeline.lift(candidate);
    this.takenRequired.add(candidate);
    this.hash ^= zobrist(candidate);
  }

  private undoLastTake(): void {
    this.takenCount -= 1;
    const candidate = this.taken[this.takenCount]!;
    this.isTaken[candidate] = 0;
    this.pruning.giveUp(candidate);
    if (candidate >= this.requiredCount) return;
    this.timeline.restore(candidate);
    this.takenRequired.remove(candidate);
    this.hash ^= zobrist(candidate);
  }

  /**
   * Records the current configuration. Returns false if it was already visited with the same unfinished calls taken. It
   * also returns false if it was visited with no unfinished calls taken, because that visit could still have taken
   * them. States that no longer matter count as one state, and unfinished calls that no longer matter are ignored.
   */
  private recordIfNew(): boolean {
    const unfinished = this.listRelevantUnfinished();
    this.relevantByDepth[this.depth] = unfinished;
    const size = this.takenRequired.span + unfinished.length + 1;
    if (size > this.encoded.length) this.encoded = new Int32Array(size * 2);
    const state = this.pruning.isForgotten(this.state) ? none : this.state;
    this.encoded[0] = state;
    let length = this.takenRequired.copyInto(this.encoded, 1);
    let hash = this.hash ^ zobrist(~state);
    if (unfinished.length > 0 && this.visited.has(this.encoded, length, hash)) return false;
    for (const candidate of unfinished) {
      hash ^= zobrist(candidate);
      this.encoded[length] = candidate;
      length += 1;
    }
    return this.visited.add(this.encoded, length, hash);
  }

  /**
   * Lists the unfinished calls taken that still matter. A call that is irrelevant at one depth is irrelevant at all
   * greater depths.
   */
  private listRelevantUnfinished(): readonly number[] {
    if (this.depth === 0) return noCandidates;
    const before = this.relevantByDepth[this.depth - 1]!;
    const last = this.frameCandidate[this.depth - 1]!;
    const all = last < this.requiredCount ? before : [...before, last].sort((a, b) => a - b);
    this.steps += all.length;
    const isOfUse = (candidate: number) => this.pruning.isOfUse(candidate);
    return all.every(isOfUse) ? all : all.filter(isOfUse);
  }

  /** The earliest return time among the remaining required candidates. */
  private getDeadline(): number {
    return this.candidates.returned[operationAt(this.timeline.barrier())]!;
  }
}

/**
 * A depth-first search for a legal order of the calls on one object. It memoizes each visited
 * configuration, which is the set of calls taken plus the state (Wing and Gong 1993; Lowe 2017).
 * These optimizations make it fast:
 *
 * - Read-only calls are taken as soon as they are legal, which is always safe. Only writes cause
 * branching, so one lookup serves many reads.
 * - Unfinished calls are optional and are tried last, equivalent ones in order of invocation. They
 * are skipped if they would change nothing or the next write would hide their effect, because such
 * an order stays legal without them.
 * - Writes are tried in an order that succeeds immediately for most histories (`zones.ts`), and
 * counts of the remaining calls prune dead branches (`pruning-index.ts`).
 */

import { BitWindow } from "./bit-window.ts";
import { buildCandidates, type Candidates, noTwin } from "./candidates.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { PruningIndex, type SearchMode } from "./pruning-index.ts";
import { RecordSet } from "./record-set.ts";
import { noState, StateTable } from "./state-table.ts";
import { isReturn, operationAt, Timeline } from "./timeline.ts";
import { zobrist } from "./zobrist.ts";

/** "exhausted": no legal order exists. "missed": a partial search found none. */
export type Progress = "searching" | "found" | "exhausted" | "missed";

const none = -1;
const noCandidates: readonly number[] = [];

export class Search<Call> {
  /** The number of calls tried so far. It measures work identically on every machine. */
  steps = 0;
  progress: Progress = "searching";

  private readonly candidates: Candidates<Call>;
  private readonly states: StateTable<unknown, Call>;
  private readonly pruning: PruningIndex;
  private readonly timeline: Timeline;
  private readonly tried = new RecordSet();
  private record = new Int32Array(64);

  /**
   * The candidates taken so far, in order. `isTaken` and `finished` hold them as sets, and `hash`
   * is the hash of `finished`.
   */
  private readonly taken: Int32Array;
  private takenCount = 0;
  private readonly isTaken: Uint8Array;
  private readonly finished: BitWindow;
  private hash = 0;
  /** For each depth, the unfinished candidates taken that may still matter, by invocation time. */
  private readonly used: (readonly number[])[] = [];
  private state = 0;

  /** One frame per write tried: the candidate and the previous `last`, `state` and `takenCount`. */
  private readonly frameCandidate: Int32Array;
  private readonly frameLast: Int32Array;
  private readonly frameState: Int32Array;
  private readonly frameTaken: Int32Array;
  private depth = 0;
  /**
   * The last choice tried at this depth: a required candidate, `none`, or `owed` plus the number of
   * unfinished candidates tried.
   */
  private last = none;

  constructor(part: Part<Call>, model: Model<unknown, Call>, mode: SearchMode) {
    this.states = new StateTable(model);
    this.candidates = buildCandidates(part, model, this.states);
    this.pruning = new PruningIndex(this.candidates, this.states.size, mode);
    const { owed, calls, invoked, returned } = this.candidates;
    this.timeline = new Timeline(invoked.subarray(0, owed), returned.subarray(0, owed));
    this.finished = new BitWindow(owed);
    this.taken = new Int32Array(calls.length);
    this.isTaken = new Uint8Array(calls.length);
    this.frameCandidate = new Int32Array(calls.length);
    this.frameLast = new Int32Array(calls.length);
    this.frameState = new Int32Array(calls.length);
    this.frameTaken = new Int32Array(calls.length);
    this.arrive();
  }

  /** The memory used by visited configurations, in four-byte words. */
  get words(): number {
    return this.tried.words;
  }

  /** Continues the search until it ends or `steps` reaches `limit`. */
  advance(limit: number): Progress {
    while (this.progress === "searching" && this.steps < limit) {
      if (this.takeNext()) this.arrive();
      else this.turnBack();
    }
    return this.progress;
  }

  /** Returns the order found, as indexes into the part. */
  order(): number[] {
    const { indices } = this.candidates;
    return Array.from(this.taken.subarray(0, this.takenCount), (taken) => indices[taken]!);
  }

  /** Takes the next eligible write. Returns false if none is left at this depth. */
  private takeNext(): boolean {
    const { owed } = this.candidates;
    while (this.last < owed) {
      this.last = this.nextOwed();
      if (this.last < owed && this.takeIfLegal(this.last)) return true;
    }
    return this.takeUnfinished();
  }

  private takeUnfinished(): boolean {
    const { owed, invoked } = this.candidates;
    const worthTrying = this.unfinishedHere();
    if (this.last - owed === worthTrying.length) return false;
    const deadline = this.deadline();
    while (this.last - owed < worthTrying.length) {
      const candidate = worthTrying[this.last - owed]!;
      this.last += 1;
      this.steps += 1;
      if (invoked[candidate]! > deadline || !this.isUseful(candidate)) continue;
      if (this.takeIfLegal(candidate)) return true;
    }
    return false;
  }

  /**
   * Lists the unfinished candidates that have an effect in this state, or that produce a state that
   * an eligible call watches.
   */
  private unfinishedHere(): readonly number[] {
    const { timeline, candidates, pruning } = this;
    const { tied, making, free, vague } = candidates.unfinished;
    const here = tied.get(this.state) ?? noCandidates;
    if (free.length === 0) return here;
    if (!pruning.isIndifferent) return here.concat(free);
    const found = here.concat(vague);
    let node = timeline.after(timeline.end);
    for (; !isReturn(node); node = timeline.after(node)) {
      for (const state of candidates.traces[operationAt(node)]!.watches!) {
        const makers = making.get(state);
        if (makers !== undefined) found.push(...makers);
      }
    }
    return found;
  }

  /** Returns the eligible required write that follows the last one tried, in heuristic order. */
  private nextOwed(): number {
    const { timeline } = this;
    const { traces, places, owed } = this.candidates;
    const after = this.last === none ? none : places[this.last]!;
    let next = owed;
    let node = timeline.after(timeline.end);
    for (; node < timeline.end && !isReturn(node); node = timeline.after(node)) {
      const candidate = operationAt(node);
      if (traces[candidate]!.isReadOnly || places[candidate]! <= after) continue;
      if (next === owed || places[candidate]! < places[next]!) next = candidate;
    }
    return next;
  }

  /**
   * Whether the candidate is not yet taken, has no earlier equivalent call left, and can affect a
   * remaining call.
   */
  private isUseful(candidate: number): boolean {
    if (this.isTaken[candidate] === 1) return false;
    const twin = this.candidates.twins[candidate]!;
    if (twin !== noTwin && this.isTaken[twin] === 0) return false;
    return this.pruning.isOfUse(candidate);
  }

  private takeIfLegal(candidate: number): boolean {
    const next = this.stepOf(candidate);
    if (next === noState) return false;
    if (next !== this.state && this.isDead(candidate, next)) return false;
    if (this.hidesTheLast(candidate, next)) return false;
    this.frameCandidate[this.depth] = candidate;
    this.frameLast[this.depth] = this.last;
    this.frameState[this.depth] = this.state;
    this.frameTaken[this.depth] = this.takenCount;
    this.depth += 1;
    this.take(candidate);
    this.state = next;
    return true;
  }

  private isDead(candidate: number, next: number): boolean {
    const rises = this.states.rises(this.state, next);
    return this.pruning.isMissed(this.state, candidate, rises);
  }

  /**
   * Returns the state after the candidate, or `noState` if it is illegal or is an unanswered call
   * without effect.
   */
  private stepOf(candidate: number): number {
    this.steps += 1;
    const next = this.states.step(this.state, this.candidates.calls[candidate]!);
    const isIdle = next === this.state && this.candidates.unanswered[candidate] === 1;
    return isIdle ? noState : next;
  }

  /**
   * Whether the candidate would hide the effect of the last call taken, when that call is
   * unfinished and no read observed it.
   */
  private hidesTheLast(candidate: number, next: number): boolean {
    const frame = this.depth - 1;
    if (frame < 0 || this.frameCandidate[frame]! < this.candidates.owed) return false;
    if (this.takenCount > this.frameTaken[frame]! + 1) return false;
    this.steps += 1;
    return this.states.step(this.frameState[frame]!, this.candidates.calls[candidate]!) === next;
  }

  /** Takes all safe calls, and backtracks if the new configuration is hopeless or already seen. */
  private arrive(): void {
    const { timeline } = this;
    let isHopeless = false;
    let node = timeline.after(timeline.end);
    for (; node < timeline.end && !isReturn(node); node = timeline.after(node)) {
      const candidate = operationAt(node);
      if (!this.takeIfHarmless(candidate) && this.isTooLate(candidate)) isHopeless = true;
    }
    this.last = none;
    if (node === timeline.end) this.progress = "found";
    else if (isHopeless || !this.isNew()) this.turnBack();
  }

  /** Takes a legal read, or a write between two states that no remaining call distinguishes. */
  private takeIfHarmless(candidate: number): boolean {
    const { pruning, candidates } = this;
    const isRead = candidates.traces[candidate]!.isReadOnly;
    if (!isRead && !(pruning.isIndifferent && pruning.isForgotten(this.state))) return false;
    const next = this.stepOf(candidate);
    if (next === noState || (!isRead && !pruning.isForgotten(next))) return false;
    this.take(candidate);
    this.state = next;
    return true;
  }

  /** Whether the candidate needs a state that can no longer occur. */
  private isTooLate(candidate: number): boolean {
    const { pruning, states, state } = this;
    const need = pruning.needOf(candidate);
    return need >= 0 && need !== state && pruning.isGone(need, states.rises(need, state));
  }

  /** Backtracks by undoing the last write tried and all calls taken after it. */
  private turnBack(): void {
    if (this.depth === 0) {
      this.progress = this.pruning.isPartial ? "missed" : "exhausted";
      return;
    }
    this.depth -= 1;
    const count = this.frameTaken[this.depth]!;
    while (this.takenCount > count) this.giveUp();
    this.state = this.frameState[this.depth]!;
    this.last = this.frameLast[this.depth]!;
  }

  private take(candidate: number): void {
    this.taken[this.takenCount] = candidate;
    this.takenCount += 1;
    this.isTaken[candidate] = 1;
    this.pruning.take(candidate);
    if (candidate >= this.candidates.owed) return;
    this.timeline.lift(candidate);
    this.finished.add(candidate);
    this.hash ^= zobrist(candidate);
  }

  private giveUp(): void {
    this.takenCount -= 1;
    const candidate = this.taken[this.takenCount]!;
    this.isTaken[candidate] = 0;
    this.pruning.giveUp(candidate);
    if (candidate >= this.candidates.owed) return;
    this.timeline.restore(candidate);
    this.finished.remove(candidate);
    this.hash ^= zobrist(candidate);
  }

  /**
   * Records the configuration. Returns false if it was already visited with the same unfinished
   * calls, or with none, since those could still have been taken. States that no longer matter
   * count as one, and unfinished calls that no longer matter are ignored.
   */
  private isNew(): boolean {
    const used = this.usedHere();
    this.used[this.depth] = used;
    const size = this.finished.span + used.length + 1;
    if (size > this.record.length) this.record = new Int32Array(size * 2);
    const state = this.pruning.isForgotten(this.state) ? none : this.state;
    this.record[0] = state;
    let length = this.finished.copyInto(this.record, 1);
    let hash = this.hash ^ zobrist(~state);
    if (used.length > 0 && this.tried.has(this.record, length, hash)) return false;
    for (const candidate of used) {
      hash ^= zobrist(candidate);
      this.record[length] = candidate;
      length += 1;
    }
    return this.tried.add(this.record, length, hash);
  }

  /**
   * Lists the unfinished calls taken that still matter. A call that is irrelevant at one depth is
   * irrelevant at all greater depths.
   */
  private usedHere(): readonly number[] {
    if (this.depth === 0) return noCandidates;
    const before = this.used[this.depth - 1]!;
    const last = this.frameCandidate[this.depth - 1]!;
    const all = last < this.candidates.owed ? before : [...before, last].sort(ascending);
    this.steps += all.length;
    const isOfUse = (candidate: number) => this.pruning.isOfUse(candidate);
    return all.every(isOfUse) ? all : all.filter(isOfUse);
  }

  /** The earliest return time among the remaining required candidates. */
  private deadline(): number {
    return this.candidates.returned[operationAt(this.timeline.barrier())]!;
  }
}

const ascending = (one: number, two: number): number => one - two;

/**
 * Breadth-first search that visits each state once, up to a limit. The first counterexample that it
 * finds is therefore a shortest one.
 */

import { SeenStates } from "./seen-states.ts";
import type { StateSpace } from "./state-space.ts";

/** The limits of a search. Reaching one makes the search incomplete. */
export interface SearchLimit {
  /** The maximum number of steps from the initial state. */
  readonly depth: number;
  readonly states: number;
}

export interface SearchResult {
  /** The number of distinct states reached, including the initial state. */
  readonly states: number;
  readonly transitions: number;
  /** The number of steps to the deepest state. */
  readonly depth: number;
  /** The limit that stopped the search, or undefined if none did. */
  readonly stoppedBy: keyof SearchLimit | undefined;
  /** The choices from the initial state up to and including the step that violates a check. */
  readonly counterExample: CounterExample | undefined;
}

interface CounterExample {
  /** The description of the violation. */
  readonly wrong: string;
  readonly choices: readonly number[];
}

export interface SearchProgress extends Pick<SearchResult, "states" | "transitions" | "depth"> {
  /** The number of states in the current level that have not been expanded. */
  readonly left: number;
}

/** The number of states expanded between calls to `onProgress`. */
const reportEvery = 4_096;

/** Explores the state space until it is exhausted, a limit is reached or a check is violated. */
export function search(
  space: StateSpace,
  limit: SearchLimit,
  onProgress: (progress: SearchProgress) => void = () => {},
): SearchResult {
  const state = new SearchState(space, limit);
  while (state.hasNextLevel()) state.expandLevel(onProgress);
  return state.result();
}

class SearchState {
  private readonly space: StateSpace;
  private readonly limit: SearchLimit;
  private readonly seen = new SeenStates();
  /** The buffer into which each successor state is written. */
  private readonly next: Int32Array;
  private level: RowQueue;
  private nextLevel: RowQueue;
  private transitions = 0;
  private depth = 0;
  private firstStateOfLevel = 0;
  private stoppedBy: SearchResult["stoppedBy"];
  private counterExample: CounterExample | undefined;

  constructor(space: StateSpace, limit: SearchLimit) {
    this.space = space;
    this.limit = limit;
    this.next = new Int32Array(space.width);
    this.level = new RowQueue(space.width);
    this.nextLevel = new RowQueue(space.width);
    this.seen.add(space.initial, 0, 0);
    this.level.push(space.initial);
  }

  /**
   * Returns true if there is another level to expand. Records the depth limit if that stops the
   * search.
   */
  hasNextLevel(): boolean {
    const { level, depth, limit } = this;
    if (level.count === 0 || this.stoppedBy !== undefined) return false;
    if (this.counterExample !== undefined) return false;
    if (depth === limit.depth) this.stoppedBy = "depth";
    return this.stoppedBy === undefined;
  }

  expandLevel(onProgress: (progress: SearchProgress) => void): void {
    const { space, seen, level, nextLevel, next } = this;
    let parent = 0;
    const visit = (choice: number, violation: string | undefined): void => {
      this.transitions += 1;
      if (this.counterExample !== undefined) return;
      if (violation !== undefined) {
        this.counterExample = { wrong: violation, choices: [...seen.pathTo(parent), choice] };
      } else if (seen.add(next, parent, choice)) nextLevel.push(next);
    };
    for (let index = 0; index < level.count && this.counterExample === undefined; index++) {
      if (seen.count > this.limit.states) {
        this.stoppedBy = "states";
        break;
      }
      if (index % reportEvery === 0) onProgress(this.progress(level.count - index));
      parent = this.firstStateOfLevel + index;
      space.expand(level.at(index), next, visit);
    }
    this.firstStateOfLevel += level.count;
    if (nextLevel.count > 0) this.depth += 1;
    level.clear();
    this.level = nextLevel;
    this.nextLevel = level;
  }

  result(): SearchResult {
    const { seen, transitions, depth, stoppedBy, counterExample } = this;
    return { states: seen.count, transitions, depth, stoppedBy, counterExample };
  }

  private progress(left: number): SearchProgress {
    return { states: this.seen.count, transitions: this.transitions, depth: this.depth, left };
  }
}

const initialRowCapacity = 1 << 10;

/** One level of the search: fixed-width rows, stored contiguously in one array. */
class RowQueue {
  count = 0;
  private readonly width: number;
  private numbers: Int32Array;

  constructor(width: number) {
    this.width = width;
    this.numbers = new Int32Array(width * initialRowCapacity);
  }

  push(row: Int32Array): void {
    const start = this.count * this.width;
    if (start === this.numbers.length) {
      const larger = new Int32Array(this.numbers.length * 2);
      larger.set(this.numbers);
      this.numbers = larger;
    }
    this.numbers.set(row, start);
    this.count += 1;
  }

  /** Returns a view of the row, which is valid until the next `push` or `clear`. */
  at(index: number): Int32Array {
    return this.numbers.subarray(index * this.width, (index + 1) * this.width);
  }

  clear(): void {
    this.count = 0;
  }
}

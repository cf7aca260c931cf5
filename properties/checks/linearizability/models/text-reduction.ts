/**
 * Reduces a history of gets, puts and appends to a history of transitions between numbered states.
 *
 * The value that a get returned is the initial value or a put's value, followed by the values of
 * some appends. Splitting it in every such way yields all states and transitions that can lead to
 * the get. No get can succeed in any other state until the next put, so all other states are merged
 * into one. If every split of a value uses the same transition and only one append can perform it,
 * that append is legal only there. The search can then prune as it does for a compare-and-set
 * register, instead of trying every order of concurrent appends.
 */

import { illegal, type Model, type Reduction } from "../model.ts";
import type { Part } from "../part.ts";

/** `value` is the string that was put or appended, or that a get returned. */
export interface TextCall {
  readonly kind: "get" | "put" | "append";
  readonly value: string;
}

/** Moves each state in `from` to the state at the same index in `to`. */
interface Transition {
  readonly isReadOnly: boolean;
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** The result in all other states. Undefined means that they do not change. */
  readonly otherwise: number | typeof illegal | undefined;
}

/** Stands for every string that cannot lead to a get. */
const unobserved = -1;

const transitions: Model<number, Transition> = {
  name: "transitions",
  initial: 0,
  step(state, { from, to, otherwise }) {
    const index = from.indexOf(state);
    return index >= 0 ? to[index]! : (otherwise ?? state);
  },
  keyOf: (state) => state,
  rank: () => 0,
  footprint: ({ isReadOnly, from, to, otherwise }) => ({
    isReadOnly,
    watches: from,
    needs: otherwise === illegal,
    leaves: otherwise === undefined ? undefined : otherwise === illegal ? to : [...to, otherwise],
    lowers: false,
  }),
  signature: ({ from, to, otherwise }) => `${from} ${to} ${String(otherwise)}`,
};

/** The appends of one value. */
interface Suffix {
  callCount: number;
  /** The transitions by this suffix that can lead to a get. */
  readonly moves: Map<number, number>;
  /** A state in which some get proves that this suffix was appended. */
  provenFrom: number | undefined;
}

/** An occurrence of a suffix in the value of a get. */
interface Piece {
  readonly start: number;
  readonly end: number;
  readonly suffix: Suffix;
}

export function reduceTextCalls(part: Part<TextCall>, initial: string): Reduction {
  const graph = new TextGraph(part.calls, initial);
  const observed = part.calls
    .filter(({ kind }, index) => kind === "get" && part.returned[index]! < Infinity)
    .map(({ value }) => value);
  // Longest first, because splitting a value also covers the states that precede it.
  for (const value of observed.sort((one, two) => two.length - one.length)) graph.observe(value);
  return { model: transitions, calls: part.calls.map((call) => graph.toTransition(call)) };
}

/** The states that can lead to a get, and the appends that connect them. */
class TextGraph {
  private readonly states = new Map<string, number>();
  /** The initial value and the values of puts. */
  private readonly bases = new Set<string>();
  private readonly suffixes = new Map<string, Suffix>();
  private readonly baseLengths: readonly number[];
  private readonly suffixLengths: readonly number[];

  constructor(calls: readonly TextCall[], initial: string) {
    this.numberState(initial);
    this.bases.add(initial);
    for (const { kind, value } of calls) {
      if (kind === "put") this.bases.add(value);
      if (kind !== "append" || value === "") continue;
      const known = this.suffixes.get(value);
      if (known !== undefined) known.callCount += 1;
      else this.suffixes.set(value, { callCount: 1, moves: new Map(), provenFrom: undefined });
    }
    this.baseLengths = listLengths(this.bases);
    this.suffixLengths = listLengths(this.suffixes.keys());
  }

  /** Adds every state and transition that can lead to `value`. */
  observe(value: string): void {
    // Skip a value that was already split. State 0, the initial value, is numbered but not yet
    // split.
    if ((this.states.get(value) ?? 0) > 0) return;
    const starts = this.baseLengths.filter(
      (length) => length <= value.length && this.bases.has(value.slice(0, length)),
    );
    const stateAt = new Map([[value.length, this.numberState(value)]]);
    const used: Piece[] = [];
    for (const piece of this.findPieces(value, starts).reverse()) {
      const to = stateAt.get(piece.end);
      if (to === undefined) continue;
      const from = stateAt.get(piece.start) ?? this.numberState(value.slice(0, piece.start));
      stateAt.set(piece.start, from);
      piece.suffix.moves.set(from, to);
      used.push(piece);
    }
    // Every split contains a piece if no base or other piece covers the piece's first character.
    let covered = starts.findLast((start) => stateAt.has(start)) ?? 0;
    used.reverse().forEach(({ start, end, suffix }, index) => {
      const isInEverySplit = covered <= start && used[index + 1]?.start !== start;
      if (isInEverySplit) suffix.provenFrom ??= stateAt.get(start);
      covered = Math.max(covered, end);
    });
  }

  toTransition({ kind, value }: TextCall): Transition {
    if (kind === "append") return toAppendTransition(this.suffixes.get(value));
    const state = this.states.get(value);
    if (kind === "put")
      return { isReadOnly: false, from: [], to: [], otherwise: state ?? unobserved };
    // Only an unfinished get can lack a state, and the search never takes an unfinished read.
    const from = state === undefined ? [] : [state];
    return { isReadOnly: true, from, to: from, otherwise: illegal };
  }

  /** Lists the pieces that follow a base or another such piece, in order of their start. */
  private findPieces(value: string, starts: readonly number[]): Piece[] {
    const pieces: Piece[] = [];
    const isReached = new Set(starts);
    for (let start = 0; start < value.length && isReached.size > 0; start += 1) {
      if (!isReached.delete(start)) continue;
      for (const length of this.suffixLengths) {
        const end = start + length;
        if (end > value.length) break;
        const suffix = this.suffixes.get(value.slice(start, end));
        if (suffix === undefined) continue;
        pieces.push({ start, end, suffix });
        isReached.add(end);
      }
    }
    return pieces;
  }

  private numberState(value: string): number {
    const state = this.states.get(value) ?? this.states.size;
    this.states.set(value, state);
    return state;
  }
}

/** `suffix` is undefined for an append of the empty string, which changes nothing. */
function toAppendTransition(suffix: Suffix | undefined): Transition {
  if (suffix === undefined) return { isReadOnly: true, from: [], to: [], otherwise: undefined };
  const { callCount, moves, provenFrom } = suffix;
  return callCount === 1 && provenFrom !== undefined
    ? { isReadOnly: false, from: [provenFrom], to: [moves.get(provenFrom)!], otherwise: illegal }
    : {
        isReadOnly: false,
        from: [...moves.keys()],
        to: [...moves.values()],
        otherwise: unobserved,
      };
}

const listLengths = (values: Iterable<string>): readonly number[] =>
  [...new Set(Array.from(values, ({ length }) => length))].sort((one, two) => one - two);

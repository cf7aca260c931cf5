import type { Model } from "./model.ts";
import type { Part } from "./part.ts";

/**
 * Guesses a linearization of a part (the calls on one object) in O(n log n) time, for histories in
 * which every call reads one state or writes a unique state. The results determine an interval in
 * which each state must have been current (the zones of Gibbons and Korach 1997). If a legal order
 * exists, ordering the states by these intervals gives one.
 *
 * Returns undefined for other histories. The result may be illegal, so the caller must replay it.
 */
export function guessOrder<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
): Int32Array | undefined {
  const states = numberStates(part, model);
  if (states === undefined) return undefined;
  const { starts, hasDuration, isObserved } = computeIntervals(part, states);
  const isIncluded = (index: number): boolean =>
    // A write without a response can be omitted if no read observed it.
    part.returned[index]! < Infinity ||
    (states.isWrite[index] === 1 && isObserved[states.stateByCall[index]!] === 1);
  return orderByState({ starts, hasDuration }, states, isIncluded);
}

/** Lists the calls state by state: first the write, and then its reads in order of invocation. */
function orderByState(
  { starts, hasDuration }: Pick<Intervals, "starts" | "hasDuration">,
  { stateByCall, isWrite, count }: CallStates,
  isIncluded: (index: number) => boolean,
): Int32Array {
  const callCounts = new Int32Array(count);
  for (let index = 0; index < stateByCall.length; index += 1) {
    if (isIncluded(index)) callCounts[stateByCall[index]!]! += 1;
  }
  const sorted = Int32Array.from(starts.keys()).sort(
    (one, two) => starts[one]! - starts[two]! || hasDuration[one]! - hasDuration[two]! || one - two,
  );
  // For each state, the position in the result where its next call goes.
  const next = new Int32Array(count);
  let length = 0;
  for (const state of sorted) {
    next[state] = length;
    length += callCounts[state]!;
  }
  const order = new Int32Array(length);
  for (const writeFlag of [1, 0]) {
    for (let index = 0; index < stateByCall.length; index += 1) {
      if (isWrite[index] === writeFlag && isIncluded(index))
        order[next[stateByCall[index]!]!++] = index;
    }
  }
  return order;
}

interface CallStates {
  readonly count: number;
  /** For each call, the number of the state that it reads or writes. The initial state is 0. */
  readonly stateByCall: Int32Array;
  /** 1 for each call that is a write. */
  readonly isWrite: Uint8Array;
}

/** Returns undefined unless every call reads one state or writes a unique state. */
function numberStates<Call>(
  { calls }: Part<Call>,
  model: Model<unknown, Call>,
): CallStates | undefined {
  const numbers = new Map<unknown, number>([[model.keyOf(model.initial), 0]]);
  const stateByCall = new Int32Array(calls.length);
  const isWrite = new Uint8Array(calls.length);
  const isWritten = new Uint8Array(calls.length + 1);
  isWritten[0] = 1;
  for (let index = 0; index < calls.length; index += 1) {
    const {
      isReadOnly,
      watches: watchedStates,
      needs: needsWatchedState,
      leaves: resultStates,
    } = model.footprint(calls[index]!);
    const touched = isReadOnly ? watchedStates : resultStates;
    if (touched?.length !== 1 || (isReadOnly ? !needsWatchedState : watchedStates?.length !== 0))
      return undefined;
    const key = model.keyOf(touched[0]);
    let number = numbers.get(key);
    if (number === undefined) numbers.set(key, (number = numbers.size));
    stateByCall[index] = number;
    if (isReadOnly) continue;
    if (isWritten[number] === 1) return undefined;
    isWritten[number] = 1;
    isWrite[index] = 1;
  }
  return { count: numbers.size, stateByCall, isWrite };
}

/** All arrays are indexed by state. */
interface Intervals {
  /** The state's sort key: the earlier of its first return and its last invocation. */
  readonly starts: Float64Array;
  /**
   * 1 if the state must have lasted for a nonzero time, otherwise 0. Among states with the same
   * start, those with 0 are ordered first.
   */
  readonly hasDuration: Uint8Array;
  /** Whether a read observed the state. */
  readonly isObserved: Uint8Array;
}

function computeIntervals({ invoked, returned }: Part<unknown>, states: CallStates): Intervals {
  const { count, stateByCall, isWrite } = states;
  const firstReturn = new Float64Array(count).fill(Infinity);
  const lastInvocation = new Float64Array(count).fill(-Infinity);
  const isObserved = new Uint8Array(count);
  // Nothing comes before the initial state.
  firstReturn[0] = -Infinity;
  for (let index = 0; index < stateByCall.length; index += 1) {
    const state = stateByCall[index]!;
    if (returned[index] === Infinity && isWrite[index] === 0) continue;
    firstReturn[state] = Math.min(firstReturn[state]!, returned[index]!);
    lastInvocation[state] = Math.max(lastInvocation[state]!, invoked[index]!);
    if (isWrite[index] === 0) isObserved[state] = 1;
  }
  const starts = firstReturn.map((first, state) => Math.min(first, lastInvocation[state]!));
  const hasDuration = Uint8Array.from(firstReturn, (first, state) =>
    first < lastInvocation[state]! ? 1 : 0,
  );
  return { starts, hasDuration, isObserved };
}

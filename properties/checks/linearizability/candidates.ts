import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { Footprint, Model } from "./model.ts";
import type { NumberedFootprint } from "./numbered-footprint.ts";
import type { Part } from "./part.ts";
import type { StateTable } from "./state-table.ts";
import { computeZones, rankCalls, tightenReturnTimes } from "./zones.ts";

/**
 * The calls that a linearization of one object's history (a `Part`) may contain. A required call
 * must appear in the linearization. An optional call is an unfinished call that may or may not have
 * taken effect. The required calls are numbered first, then the optional calls that might matter,
 * each in order of invocation. Unfinished reads are omitted, because any result would be allowed.
 */
export interface Candidates<Call> {
  /** The number of required calls. Candidates from this number on are optional. */
  readonly owed: number;
  readonly calls: readonly Call[];
  /** Each candidate's index in the part. */
  readonly indices: Int32Array;
  readonly invoked: Float64Array;
  /** Return times. For a required but unfinished call, the deadline for taking effect. */
  readonly returned: Float64Array;
  /**
   * 1 for calls without a response, otherwise 0. The search may skip such a call in a state that
   * the call would not change.
   */
  readonly unanswered: Uint8Array;
  /** Each candidate's footprint: the states that it distinguishes ("watches") and produces. */
  readonly traces: readonly NumberedFootprint[];
  /** The order in which to try the candidates, lowest value first. */
  readonly places: Int32Array;
  /**
   * For an unfinished call, the previous unfinished call that has the same effect in every state,
   * or `noTwin`.
   */
  readonly twins: Int32Array;
  readonly unfinished: OptionalCalls;
}

/** The optional candidates, indexed by when the search should consider them. */
interface OptionalCalls {
  /** The calls that have an effect only in certain states, indexed by each of those states. */
  readonly tied: ReadonlyMap<number, readonly number[]>;
  /** The calls that are not in `tied`. */
  readonly free: readonly number[];
  /** The `free` calls, indexed by each state that they can produce. */
  readonly making: ReadonlyMap<number, readonly number[]>;
  /** The `free` calls that may produce any state, or a state that enables a `tied` call. */
  readonly vague: readonly number[];
}

export const noTwin = -1;

export function buildCandidates<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  states: StateTable<unknown, Call>,
): Candidates<Call> {
  const footprints = part.calls.map((call) => numberFootprint(model.footprint(call), states));
  const zones = computeZones(part, footprints, states.size);
  const returned = tightenReturnTimes(part, zones);
  const places = rankCalls(part, footprints, zones);
  const { indices, owed: required } = numberCandidates(returned, footprints, states.size);
  const calls = indices.map((index) => part.calls[index]!);
  const candidateFootprints = indices.map((index) => footprints[index]!);
  return {
    owed: required,
    calls,
    indices: new Int32Array(indices),
    invoked: new Float64Array(indices.map((index) => part.invoked[index]!)),
    returned: new Float64Array(indices.map((index) => returned[index]!)),
    unanswered: new Uint8Array(indices.map((index) => (part.returned[index] === Infinity ? 1 : 0))),
    traces: candidateFootprints,
    places: new Int32Array(indices.map((index) => places[index]!)),
    twins: findTwins(calls, required, model),
    unfinished: indexOptionalCalls(candidateFootprints, required),
  };
}

function indexOptionalCalls(
  footprints: readonly NumberedFootprint[],
  required: number,
): OptionalCalls {
  const tied = new Map<number, number[]>();
  const making = new Map<number, number[]>();
  const free: number[] = [];
  for (let candidate = required; candidate < footprints.length; candidate += 1) {
    const {
      watches: watchedStates,
      needs: needsWatchedState,
      makes: producedStates,
    } = footprints[candidate]!;
    if (!needsWatchedState) free.push(candidate);
    for (const state of needsWatchedState ? watchedStates! : []) appendTo(tied, state, candidate);
    for (const state of needsWatchedState ? [] : (producedStates ?? []))
      appendTo(making, state, candidate);
  }
  const vague = free.filter((candidate) => {
    const { makes: producedStates } = footprints[candidate]!;
    return producedStates === undefined || producedStates.some((state) => tied.has(state));
  });
  return { tied, free, making, vague };
}

function numberFootprint<Call>(
  {
    isReadOnly,
    watches: watchedStates,
    needs: needsWatchedState,
    leaves: resultStates,
    lowers,
  }: Footprint<unknown>,
  states: StateTable<unknown, Call>,
): NumberedFootprint {
  const makes = isReadOnly ? [] : resultStates?.map((state) => states.numberOf(state));
  const watched = watchedStates?.map((state) => states.numberOf(state));
  return {
    isReadOnly,
    watches: watched,
    needs: needsWatchedState,
    makes,
    lowers: lowers && !isReadOnly,
  };
}

function numberCandidates(
  returned: Float64Array,
  footprints: readonly NumberedFootprint[],
  stateCount: number,
) {
  const required: number[] = [];
  const unfinished: number[] = [];
  const isUseful = findUsefulStates(footprints, stateCount);
  footprints.forEach(({ makes: producedStates }, index) => {
    if (returned[index]! < Number.POSITIVE_INFINITY) required.push(index);
    else if (producedStates === undefined || producedStates.some(isUseful)) unfinished.push(index);
  });
  return { indices: required.concat(unfinished), owed: required.length };
}

/**
 * Returns a predicate for the states that can help a linearization. These are the states that some
 * call watches (treats differently from other states), or all states if some call depends on
 * avoiding a state. An optional write that produces only other states can be ignored.
 */
function findUsefulStates(
  footprints: readonly NumberedFootprint[],
  stateCount: number,
): (state: number) => boolean {
  const isWatched = new Uint8Array(stateCount);
  for (const { watches: watchedStates, needs: needsWatchedState } of footprints) {
    if (watchedStates === undefined || (watchedStates.length > 0 && !needsWatchedState))
      return () => true;
    for (const state of watchedStates) isWatched[state] = 1;
  }
  return (state) => isWatched[state] === 1;
}

function findTwins<Call>(
  calls: readonly Call[],
  required: number,
  model: Model<unknown, Call>,
): Int32Array {
  const twins = new Int32Array(calls.length).fill(noTwin);
  const latest = new Map<string, number>();
  for (let number = required; number < calls.length; number += 1) {
    const signature = model.signature(calls[number]!);
    twins[number] = latest.get(signature) ?? noTwin;
    latest.set(signature, number);
  }
  return twins;
}

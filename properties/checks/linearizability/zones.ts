/**
 * Uses the results of the calls on one object to bound when each write took effect. A footprint
 * lists the numbered states that a call can produce or needs.
 */

import type { NumberedFootprint } from "./numbered-footprint.ts";
import type { Part } from "./part.ts";

/**
 * The interval in which each state must have been current, if only one call can have produced it.
 * It runs from the earliest return to the latest invocation among that call and the calls that
 * observed the state. These are the zones of Gibbons and Korach 1997.
 */
export interface Zones {
  /** Whether some call may produce any state, in which case `maker` is only a guess. */
  readonly isVague: boolean;
  /** For each state, the only call that can produce it, or `noProducer` or `severalProducers`. */
  readonly maker: Int32Array;
  /**
   * For each state, the earliest return of a finished call that needs it, or `Infinity` if there is
   * none.
   */
  readonly firstSeen: Float64Array;
  /** For each state, the latest invocation of a finished call that needs it. */
  readonly lastSought: Float64Array;
}

const noProducer = -1;
const severalProducers = -2;

export function computeZones(
  { invoked, returned }: Pick<Part<never>, "invoked" | "returned">,
  footprints: readonly NumberedFootprint[],
  stateCount: number,
): Zones {
  const zones = {
    isVague: footprints.some(({ makes: producedStates }) => producedStates === undefined),
    maker: new Int32Array(stateCount).fill(noProducer),
    firstSeen: new Float64Array(stateCount).fill(Number.POSITIVE_INFINITY),
    lastSought: new Float64Array(stateCount).fill(Number.NEGATIVE_INFINITY),
  };
  // The initial state exists without any call, so no call can be its only producer.
  zones.maker[0] = severalProducers;
  footprints.forEach(({ watches: watchedStates, needs: needsWatched, makes: produced }, index) => {
    for (const state of produced ?? []) {
      zones.maker[state] = zones.maker[state] === noProducer ? index : severalProducers;
    }
    const needsOneState = needsWatched && watchedStates?.length === 1;
    if (!needsOneState || returned[index] === Number.POSITIVE_INFINITY) return;
    const state = watchedStates[0]!;
    zones.firstSeen[state] = Math.min(zones.firstSeen[state]!, returned[index]!);
    zones.lastSought[state] = Math.max(zones.lastSought[state]!, invoked[index]!);
  });
  return zones;
}

/**
 * Tightens the return times. The only call that can produce a state must have taken effect by the
 * time that state was observed, even if the call is unfinished.
 */
export function tightenReturnTimes(
  { invoked, returned }: Pick<Part<never>, "invoked" | "returned">,
  { maker, firstSeen, isVague }: Zones,
): Float64Array {
  const tightened = returned.slice();
  if (isVague) return tightened;
  maker.forEach((index, state) => {
    if (index < 0 || firstSeen[state] === Number.POSITIVE_INFINITY) return;
    const deadline = Math.max(firstSeen[state]!, invoked[index]!);
    tightened[index] = Math.min(returned[index]!, deadline);
  });
  return tightened;
}

/**
 * Ranks the calls in the order that the search should try first, by the zone of the state that each
 * produces. If every state has one producer and every call needs at most one state, this is a legal
 * order of the writes whenever one exists.
 */
export function rankCalls(
  { invoked, returned }: Pick<Part<never>, "invoked" | "returned">,
  footprints: readonly NumberedFootprint[],
  { maker, firstSeen, lastSought }: Zones,
): Int32Array {
  const times = footprints.map(({ makes: producedStates }, index) => {
    const state = producedStates?.length === 1 ? producedStates[0]! : 0;
    if (maker[state] !== index) return invoked[index]!;
    const earliestReturn = Math.min(returned[index]!, firstSeen[state]!);
    return Math.min(earliestReturn, Math.max(invoked[index]!, lastSought[state]!));
  });
  const order = times.map((_, index) => index);
  order.sort((one, two) => times[one]! - times[two]! || one - two);
  const ranks = new Int32Array(order.length);
  order.forEach((index, rank) => {
    ranks[index] = rank;
  });
  return ranks;
}

/**
 * Decides which links a fault affects. An endpoint is selected by its machine or its zone. Roles on
 * the same machine communicate without the network, so faults never affect their messages.
 */

import type { Endpoint, Fault, FaultActions } from "../kernel/fault.ts";
import type { RandomStream } from "../kernel/random/random.ts";
import { formatLinks } from "./fault-formatting.ts";
import { type FaultInterval, toSimTimes } from "./fault-interval.ts";
import type { Between, Place } from "./field.ts";

export const isInPlaces = (endpoint: Endpoint, places: readonly Place[]): boolean =>
  places.includes(endpoint.machine) || places.includes(endpoint.zone);

/** True if a message uses one of these links. Undefined means all links. */
export function isOnLinks(between: Between | undefined, from: Endpoint, to: Endpoint): boolean {
  if (between === undefined) return true;
  const [one, other] = between;
  return (
    (isInPlaces(from, one) && isInPlaces(to, other)) ||
    (isInPlaces(from, other) && isInPlaces(to, one))
  );
}

export const affectsMessage = (
  spec: Pick<NetworkFaultSpec, "between" | "message">,
  from: Endpoint,
  to: Endpoint,
  message: string | undefined,
): boolean =>
  (spec.message === undefined || spec.message === message) && isOnLinks(spec.between, from, to);

/**
 * Returns the index of an endpoint's group, or -1. A machine that is listed by name overrides the
 * group of its zone, so one machine can be separated from the rest of its zone.
 */
export function findGroupIndex(endpoint: Endpoint, groups: readonly (readonly Place[])[]): number {
  const byName = groups.findIndex((group) => group.includes(endpoint.machine));
  return byName === -1 ? groups.findIndex((group) => group.includes(endpoint.zone)) : byName;
}

/** Returns the first place that is in more than one group, or undefined if there is none. */
export function findDuplicatePlace(groups: readonly (readonly Place[])[]): Place | undefined {
  const all = groups.flat();
  return all.find((place, position) => all.indexOf(place) !== position);
}

/**
 * Throws an InvariantViolation if a place is neither a zone nor a machine. The kernel validates
 * names before a run but does not know a fault's places, so a partition with a typo would silently
 * do nothing. Schedules are validated earlier, in `unknown-targets.ts`.
 */
function assertPlacesExist(world: FaultActions, places: readonly Place[]): void {
  for (const place of places) if (world.machinesIn(place).length === 0) world.zoneOf(place);
}

interface NetworkFaultSpec extends FaultInterval {
  readonly kind: string;
  readonly between?: Between;
  readonly message?: string;
}

/** Returns the name, times and target of a fault that filters the messages of these places. */
export const targetPlaces = (
  spec: NetworkFaultSpec,
  places: readonly Place[],
  about: string,
): Fault => ({
  name: spec.kind,
  about,
  ...toSimTimes(spec),
  ...(spec.message !== undefined && { message: spec.message }),
  machines: [],
  zones: [],
  begin: (world) => assertPlacesExist(world, places),
});

/** Like `targetPlaces`, for the links in `spec.between`. */
export const targetLinks = (spec: NetworkFaultSpec): Fault =>
  targetPlaces(
    spec,
    spec.between?.flat() ?? [],
    `${spec.message === undefined ? "" : `${spec.message} on `}${formatLinks(spec.between)}`,
  );

const resolution = 1_000_000;

/** Returns true with the given probability, to a precision of one in a million. */
export const drawFaultChance = (share: number, random: RandomStream): boolean =>
  isInShare(share, random.below(resolution));

/**
 * True if `draw`, a random integer below one million, falls within the fraction `share` of that
 * range.
 */
export const isInShare = (share: number, draw: number): boolean =>
  draw < Math.round(share * resolution);

/** What one row in the response to a read or an index query must satisfy. */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import type { WriteLevel } from "../../../../sim/systems/cassandra/levels.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import type { RoleView } from "../../../contracts/property.ts";
import { hasEnoughReplicas } from "../rules/quorums.ts";
import type { ClusterTracker } from "./cluster-tracker.ts";
import type { Confirmation, Mutation } from "./key-log.ts";
import type { TrackedRequest } from "./tracked-request.ts";

/**
 * Returns the latest confirmation (a write that a client already saw acknowledged or read) that the
 * read must reflect.
 */
export function findRequired(
  tracker: ClusterTracker,
  read: TrackedRequest,
  confirmations: readonly Confirmation[],
  state: NodeState,
): Confirmation | undefined {
  let required: Confirmation | undefined;
  for (const each of confirmations) {
    const isLater = required === undefined || each.timestamp > required.timestamp;
    if (isLater && tracker.mustSee(read, each, state)) required = each;
  }
  return required;
}

/** Explains why `value` is a wrong result for `key`, or returns undefined. */
export function checkResult(
  tracker: ClusterTracker,
  { state, clock, address }: RoleView<NodeState, unknown>,
  key: string,
  value: Value | undefined,
  required: Confirmation | undefined,
): string | undefined {
  const log = tracker.getLog(key);
  const minTimestamp = required?.timestamp ?? Number.NEGATIVE_INFINITY;
  const isLive = (each: Mutation): boolean => each.value === value && each.removedAt > clock;
  const isValid =
    value === undefined
      ? required === undefined || log.wasRemovedBy(minTimestamp, tracker.maxClock)
      : log.mutations.findLastIndex((each) => each.timestamp >= minTimestamp && isLive(each)) !==
        -1;
  if (isValid) return undefined;
  const returned = `${address} returned ${value ?? "no row"} for ${key}`;
  if (required === undefined || (value !== undefined && !log.mutations.some(isLive))) {
    return `${returned}, a value that has expired or was never written`;
  }
  if (tracker.mayBePurged(key, minTimestamp, state.setup.config)) return undefined;
  return `${returned}, although a newer write with timestamp ${minTimestamp} was ${required.by} before the read began`;
}

/** Whether these nodes are enough for a request at `level` that this coordinator handles. */
export function satisfiesLevel(
  nodes: Iterable<Address>,
  level: WriteLevel,
  { self, setup: { cluster, config } }: NodeState,
): boolean {
  const seen = new Map<string, number>();
  for (const name of cluster.dataCentres) seen.set(name, 0);
  for (const address of nodes) {
    const { dataCentre } = cluster.places[address]!;
    seen.set(dataCentre, seen.get(dataCentre)! + 1);
  }
  return hasEnoughReplicas({
    level,
    copies: config.replicationFactor,
    factors: cluster.factors,
    seen,
    local: cluster.places[self]!.dataCentre,
  });
}

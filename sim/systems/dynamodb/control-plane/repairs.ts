/**
 * Chooses the nodes on which lost replicas are rebuilt (ATC '22, §3, §5.1). Leaders repeat their
 * requests until their group is complete, so this state can be lost in a crash.
 *
 * A replica is placed only in a failure domain where the group has no other member, because two
 * members in one domain would form a majority. While no such node is available, the group waits.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { countLeading } from "../../../parts/collections/binary-search.ts";
import { getFailureDomain } from "../failure-domains.ts";
import type { ReplicaRequest } from "../messages/healing.ts";
import { getHostAddress } from "../tables.ts";
import type { ControlEffects, ControlState, FleetSetup, Repair } from "./control-state.ts";
import { isNodeHealthy } from "./health.ts";
import { findMoveDestination } from "./moves.ts";
import { isBeingUpdated } from "./updates.ts";

/**
 * Handles a leader's request for a storage or log replica to replace a member. A repeated request
 * keeps the same node while that node remains suitable.
 */
export function onAskReplica(
  state: ControlState,
  fleet: FleetSetup,
  request: ReplicaRequest,
  at: LocalTime,
  effects: ControlEffects,
): void {
  if (isBeingUpdated(state, getHostAddress(request.inPlaceOf), at))
    return effects.mark("update-awaited");
  const repairKey = `${request.wanted} ${request.partition}`;
  const existing = state.repairs.get(repairKey);
  const candidates = listCandidates(state, fleet, request, at);
  const isRepeated =
    existing?.inPlaceOf === request.inPlaceOf && candidates.includes(existing.node);
  const node =
    findMoveDestination(state, request) ??
    (isRepeated ? existing.node : chooseNode(state, fleet, candidates, at, effects));
  if (node === undefined) return effects.mark("no-node-for-a-replica");
  // A log replica on the last free node would leave none for the storage replica that follows it.
  const replicaKind = candidates.length === 1 ? "storage" : request.wanted;
  if (node !== existing?.node) effects.mark(`${replicaKind}-replica-placed`);
  setRepair(state, repairKey, { node, inPlaceOf: request.inPlaceOf, requestedAt: at });
  const { partition, table, range, members } = request;
  effects.send(node, {
    kind: "host-replica",
    partition,
    table,
    range,
    wanted: replicaKind,
    members,
  });
}

function setRepair({ repairs, repairTimes }: ControlState, key: string, repair: Repair): void {
  const previous = repairs.get(key);
  if (previous !== undefined) {
    const times = repairTimes.get(previous.node)!;
    times.splice(countEarlier(times, previous.requestedAt), 1);
  }
  repairs.set(key, repair);
  if (!repairTimes.has(repair.node)) repairTimes.set(repair.node, []);
  const times = repairTimes.get(repair.node)!;
  times.splice(countEarlier(times, repair.requestedAt), 0, repair.requestedAt);
}

/** Counts the ascending `times` that are before `limit`. */
const countEarlier = (times: readonly LocalTime[], limit: number): number =>
  countLeading(times, (time) => time < limit);

/** Lists the healthy nodes that host no member and share no failure domain with one that stays. */
function listCandidates(
  state: ControlState,
  { nodes, tables }: FleetSetup,
  { table, members, inPlaceOf: replacedMember }: ReplicaRequest,
  at: LocalTime,
): Address[] {
  const spansRegions = tables.get(table)?.strong !== undefined;
  const usedDomains = members
    .filter((member) => member !== replacedMember)
    .map((member) => getFailureDomain(member, spansRegions));
  return nodes
    .map(({ address }) => address)
    .filter(
      (node) =>
        node !== getHostAddress(replacedMember) &&
        !usedDomains.includes(getFailureDomain(node, spansRegions)) &&
        isNodeHealthy(state, node, at) &&
        !isBeingUpdated(state, node, at),
    );
}

/** Chooses one of the candidates that have the fewest repairs in progress. */
function chooseNode(
  state: ControlState,
  { config }: FleetSetup,
  candidates: readonly Address[],
  at: LocalTime,
  effects: ControlEffects,
): Address | undefined {
  // A repair counts as in progress only if its leader has repeated the request recently.
  const countRepairs = (node: Address): number => {
    const times = state.repairTimes.get(node) ?? [];
    return times.length - countEarlier(times, at - config.nodeFailureTimeout);
  };
  const fewest = Math.min(...candidates.map(countRepairs));
  const leastBusyNodes = candidates.filter((node) => countRepairs(node) === fewest);
  return leastBusyNodes.length === 0
    ? undefined
    : leastBusyNodes[effects.pick(leastBusyNodes.length)];
}

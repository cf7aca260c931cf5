/** Forwards requests to local replicas and relays their responses to the routers. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { admitOnce } from "../../../parts/collections/replay-window.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import { computeActualUnits, computeDemand, isPaid } from "../admission/demand.ts";
import { admit, observe, type PartitionDemand, settle } from "../admission/partition-admission.ts";
import type { NotLeader, OutOfRange } from "../messages/group.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { Forward } from "../messages/routing.ts";
import { getHostAddress } from "../tables.ts";
import { getNodeLease } from "./delegated-leases.ts";
import {
  type AdmittedRequest,
  getPartitionRoute,
  hostsPartition,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";
import { getLocalReplicaAddress } from "./replica-addresses.ts";
import { findNewerRoutes } from "./routes.ts";
import { recordReplicatedLoad } from "./spare-capacity.ts";

/**
 * Admits a request and forwards it to the local replica, or reports that the partition is not on
 * this node.
 */
export function onForward(
  state: NodeState,
  from: Address,
  { turn: routerSequenceNumber, request, partition = "", region }: Forward,
  at: LocalTime,
  effects: NodeEffects,
): void {
  // Ignore a network duplicate, which is detected by the sender's sequence number.
  if (!admitOnce(state.replayWindow, from, routerSequenceNumber))
    return effects.mark("copy-ignored");
  if (!hostsPartition(state, partition)) {
    const origin = { router: from, routerSequenceNumber, partition, key: request.key };
    return sendWrongPartition(state, request.request, origin, effects);
  }
  const demand = computePartitionDemand(state, partition, request);
  const throttle = isPaid(demand) ? undefined : admit(state.admission, demand, at);
  if (throttle !== undefined) {
    effects.mark("throttled-by-partition");
    const response = { kind: "rejected", request: request.request, reason: "throttled" } as const;
    return effects.send(from, { throttle, ...response });
  }
  state.pendingRequests.set(request.request, {
    router: from,
    routerSequenceNumber,
    partition,
    key: request.key,
    demand,
  });
  state.sequenceNumber += 1;
  const lease = getNodeLease(state, partition);
  const baseMessage = { kind: "forward", turn: state.sequenceNumber, request } as const;
  const forward = region === undefined ? baseMessage : { region, ...baseMessage };
  effects.send(
    getLocalReplicaAddress(state, partition),
    lease === undefined ? forward : { lease, ...forward },
  );
}

/** Relays a local replica's response to the router. */
export function onReplicaResponse(
  state: NodeState,
  response: Response | NotLeader | OutOfRange,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const admitted = state.pendingRequests.get(response.request);
  if (admitted === undefined) return;
  state.pendingRequests.delete(response.request);
  const { router, routerSequenceNumber } = admitted;
  settleCharge(state, admitted, response, at);
  if (response.kind === "out-of-range") {
    return sendWrongPartition(state, response.request, admitted, effects);
  }
  if (response.kind === "not-leader")
    return effects.send(router, { ...response, turn: routerSequenceNumber });
  effects.send(router, response, computePageBytes(response));
}

function computePartitionDemand(
  state: NodeState,
  partition: string,
  request: AnyRequest,
): PartitionDemand {
  const demand: PartitionDemand = Object.assign(computeDemand(request), { partition });
  // The other members' spare capacity matters only if nodes have their own limits.
  if (state.admission.node === undefined) return demand;
  const members = getPartitionRoute(state, partition)?.members ?? [];
  return { members: members.map(getHostAddress).filter((node) => node !== state.self), ...demand };
}

/**
 * Settles the charge using the actual cost in the response. A request that did not run costs
 * nothing.
 */
function settleCharge(
  state: NodeState,
  { key, demand }: AdmittedRequest,
  response: Response | NotLeader | OutOfRange,
  at: LocalTime,
): void {
  const units =
    response.kind === "not-leader" || response.kind === "out-of-range"
      ? 0
      : computeActualUnits(response, demand);
  settle(state.admission, demand, units, at);
  if (response.kind === "done") observe(state.admission, demand, key, units, at);
  if (demand.kind === "write") recordReplicatedLoad(state, demand.members ?? [], units);
}

function sendWrongPartition(
  state: NodeState,
  request: RequestId,
  { router, routerSequenceNumber, partition, key }: Omit<AdmittedRequest, "demand">,
  effects: NodeEffects,
): void {
  effects.mark("wrong-partition");
  const newer = findNewerRoutes(state, partition, key);
  effects.send(router, {
    kind: "wrong-partition",
    request,
    partition,
    newer,
    turn: routerSequenceNumber,
  });
}

/** Returns the size of a page on the network. */
const computePageBytes = (response: Response | NotLeader): number =>
  response.kind === "done" && response.page !== undefined
    ? response.page.items.reduce((sum, { bytes }) => sum + bytes, 0)
    : 0;

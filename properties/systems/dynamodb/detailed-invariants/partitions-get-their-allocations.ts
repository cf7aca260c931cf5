import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { CapacityReport } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { getPartitionRoute } from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { getHostAddress, replicaOn } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { World } from "../../../contracts/property.ts";
import {
  type AdmissionEvent,
  type AdmissionRequest,
  admissionConditions,
  getAdmissionTracker,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import {
  applyCapacityUpdate,
  applyMessage,
  computeEvenShare,
  createNodeLedger,
  getPartitionLedger,
  type NodeLedger,
} from "../admission/node-ledger.ts";
import { computeTokens } from "../admission/partition-limits.ts";
import { differs, directions, getLevelAt } from "../admission/reference-bucket.ts";
import { chargeShare, findPayer } from "../admission/share-ledger.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Replays every decision of a storage node to admit or throttle a request against the checker's own
 * token buckets (`NodeLedger`). A partition's share is its part of the table's capacity.
 */
export const partitionsGetTheirAllocations = defineInvariant({
  name: "partitions-get-their-allocations",
  label: "partitions get their allocations",
  aspect: "availability",
  violation: "a partition got more or less than its allocation",
  statement:
    "Without global admission control, a partition admits a request exactly if its current share of the table, or its burst capacity on nodes with spare capacity, covers it.",
  source: "ATC '22, §4 and §4.1",
  watches: [storageNode],
  subscriptions: [
    subscribe(storageNode, {
      receives: [
        ...admissionConditions.receives,
        "route-changed",
        "split-count",
        "node-room",
        "capacity-set",
      ],
      sends: [...admissionConditions.sends, "capacity-report", "node-room"],
    }),
  ],
  appliesTo: usesAdmissionMode("static", "adaptive"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    const nodes = new Map<string, NodeLedger>();
    const splitsAtAdmission = new WeakMap<AdmissionRequest, number>();
    return (step) => {
      const { actor, event, effects } = step;
      if (event === undefined) nodes.set(actor.address, createNodeLedger(actor));
      const node = nodes.get(actor.address)!;
      if (event?.kind === "message") applyMessage(node, event.from, event.message);
      const updates = listCapacityUpdates(step).filter((update) =>
        applyCapacityUpdate(node, update),
      );
      const isDurable = updates.length === 0 || effects.some(({ kind }) => kind === "persist");
      let error = isDurable ? undefined : "applied a capacity update without persisting it";
      for (const admission of track(step)!.events) {
        if (admission.kind === "started") continue;
        error ??=
          checkAdmission(node, admission, count) ??
          checkSplits(node, admission, splitsAtAdmission, world);
      }
      for (const effect of effects) {
        if (effect.kind === "send") error ??= checkReport(node, effect.message);
      }
      return error && `${actor.address} ${error}`;
    };
  },
});

type RequestEvent = Exclude<AdmissionEvent, { readonly kind: "started" }>;

function checkAdmission(
  node: NodeLedger,
  event: RequestEvent,
  count: () => void,
): string | undefined {
  const { state, clock, address } = node.view;
  const { config } = state.setup;
  const request = event.of;
  const { partition, demand, estimate } = request;
  const direction = getCapacityDirection(demand);
  const ledger = getPartitionLedger(node, partition, demand.table)[direction];
  const nodeBucket = node.capacity?.[direction];
  // A response settles the difference between the actual cost and the estimate.
  if (event.kind === "answered") {
    const difference = computeTokens(request, event.units - estimate, config);
    if (difference !== 0) chargeShare(ledger, "allocated", difference, nodeBucket, clock);
    return undefined;
  }
  if (estimate === 0)
    return event.kind === "refused" ? `throttled a prepaid request to ${partition}` : undefined;
  const tokens = computeTokens(request, estimate, config);
  // Every replica performs a write, so a write bursts only if the other members' nodes have room.
  const members = direction === "write" ? (getPartitionRoute(state, partition)?.members ?? []) : [];
  const mayBurst = members
    .map(getHostAddress)
    .every((host) => host === address || (node.peers.get(host)?.write ?? estimate) >= estimate);
  const payingBucket = findPayer(ledger, tokens, nodeBucket, mayBurst, clock);
  const isAdmitted = event.kind === "admitted";
  // Once rounding could have changed a decision, the ledger records decisions without checking.
  if (ledger.isExact) count();
  if (!ledger.isExact || isAdmitted === (payingBucket !== undefined)) {
    if (isAdmitted) chargeShare(ledger, payingBucket ?? "allocated", tokens, nodeBucket, clock);
    return undefined;
  }
  const { allocated, burst } = ledger;
  const nodeLevelText =
    nodeBucket === undefined
      ? ""
      : `, with ${getLevelAt(nodeBucket, clock).toFixed(1)} on the node`;
  return `${isAdmitted ? "admitted" : "throttled"} a ${tokens}-unit ${demand.kind} to ${partition}, which had ${allocated.level.toFixed(1)} of its ${allocated.rate.toFixed(1)} units per second and ${burst.level.toFixed(1)} burst units left${nodeLevelText}`;
}

/** By the time a replica has served a request, its node must know of the splits that preceded it. */
function checkSplits(
  { view, splits }: NodeLedger,
  event: RequestEvent,
  splitsAtAdmission: WeakMap<AdmissionRequest, number>,
  world: World,
): string | undefined {
  const { partition } = event.of;
  if (event.kind === "admitted") {
    const children = world.at(replicaOn(partition, view.address), replica)?.state.children;
    splitsAtAdmission.set(event.of, children?.length ?? 0);
  }
  const isServed = event.kind === "answered" && event.units > 0;
  return isServed && (splitsAtAdmission.get(event.of) ?? 0) > (splits.get(partition) ?? 0)
    ? `served a request to ${partition} with the share that the partition had before it split`
    : undefined;
}

/** Checks what the node reports to other nodes and to the control plane. */
function checkReport(node: NodeLedger, message: DynamoMessage): string | undefined {
  if (message.kind === "capacity-report") return checkReportedShares(node, message);
  if (message.kind !== "node-room" || node.capacity === undefined) return undefined;
  const spare = getLevelAt(node.capacity.write, node.view.clock);
  return differs(message.write, spare)
    ? `reported ${message.write.toFixed(1)} spare write units, expected ${spare.toFixed(1)}`
    : undefined;
}

function checkReportedShares(node: NodeLedger, { partitions }: CapacityReport): string | undefined {
  for (const { partition, table, even, allocation } of partitions) {
    for (const direction of directions) {
      const share = computeEvenShare(node, partition, table, direction);
      const { rate } = getPartitionLedger(node, partition, table)[direction].allocated;
      if (differs(even[direction], share) || differs(allocation[direction], rate))
        return `reported a ${direction} share of ${even[direction]} and an allocation of ${allocation[direction]} for ${partition}, expected ${share} and ${rate}`;
    }
  }
  return undefined;
}

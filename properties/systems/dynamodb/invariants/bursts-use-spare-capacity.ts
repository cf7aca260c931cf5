import type { Step } from "../../../../sim/kernel/observer.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { TableRates } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { NodeState } from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { toCheckId } from "../../../checks/check-aliases.ts";
import { defineInvariant } from "../../../invariant.ts";
import {
  type AdmissionEvent,
  admissionSteps,
  getAdmissionTracker,
  type NodeAdmissions,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import { countPartitions } from "../admission/partition-counts.ts";
import {
  createReferenceBucket,
  mayAdmit,
  mustAdmit,
  type ReferenceBucket,
  refillReferenceBucket,
} from "../admission/reference-bucket.ts";
import { computeInstantCapacity } from "../rules/capacity.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Applies to static allocation, where the checker can compute each partition's share of the table's
 * capacity. A request above the share needs spare capacity on the node. A request within the share
 * does not, but is still charged to the node. The checker replays each step's admission events
 * against its own token buckets.
 */
export const burstsUseSpareCapacity = defineInvariant({
  name: toCheckId("bursts-use-spare-capacity"),
  label: "bursts use only spare capacity",
  aspect: "other",
  violation: "a partition burst on a full node",
  statement:
    "A partition bursts above its allocation only while its storage node has spare capacity.",
  source: "ATC '22, §4.1.1; claim H2",
  watches: [storageNode],
  subscriptions: [admissionSteps],
  appliesTo: usesAdmissionMode("static"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    const nodes = new Map<string, NodeBuckets>();
    const ratesByNode = new Map<string, Map<string, TableRates>>();
    return (step) => {
      const admissions = track(step);
      if (admissions?.config.admission !== "static" || !admissions.config.nodeTokenBuckets)
        return undefined;
      const { address } = admissions.node;
      const buckets = nodes.get(address) ?? (new Map() as NodeBuckets);
      nodes.set(address, buckets);
      const ratesByTable = ratesByNode.get(address) ?? new Map<string, TableRates>();
      ratesByNode.set(address, ratesByTable);
      applyCapacityUpdates(step, buckets, ratesByTable);
      for (const admission of admissions.events) {
        if (admission.kind === "admitted") count();
        const violation = applyEvent(admission, admissions, buckets, ratesByTable);
        if (violation !== undefined) return `${address} ${violation}`;
      }
      return undefined;
    };
  },
});

/** The table key of the buckets that limit the whole node. */
const wholeNode = undefined;

/** One node's buckets, by table and name. */
type NodeBuckets = Map<string | undefined, Map<string, ReferenceBucket>>;

/** A change of a table's capacity resets the allocations on the node that receives it. */
function applyCapacityUpdates(
  step: Step,
  buckets: NodeBuckets,
  ratesByTable: Map<string, TableRates>,
): void {
  const roleStep = step.by(storageNode)!;
  if (roleStep.event === undefined) ratesByTable.clear();
  for (const { table, rates } of listCapacityUpdates(roleStep)) {
    if (rates.version <= (ratesByTable.get(table)?.version ?? 0)) continue;
    ratesByTable.set(table, rates);
    buckets.delete(table);
  }
}

function applyEvent(
  admission: AdmissionEvent,
  { node, config }: NodeAdmissions,
  buckets: NodeBuckets,
  ratesByTable: ReadonlyMap<string, TableRates>,
): string | undefined {
  if (admission.kind === "started") buckets.clear();
  if (admission.kind === "started" || admission.kind === "refused") return undefined;
  // A request is charged its estimate when admitted, and the difference from its actual cost when
  // answered.
  const { partition, demand, estimate } = admission.of;
  const direction = getCapacityDirection(demand);
  const { table } = demand;
  const getShare = () => computeAllocation(node.state, table, direction, ratesByTable.get(table));
  const getNodeRate = () =>
    direction === "read" ? config.nodeReadCapacity : config.nodeWriteCapacity;
  const allocated = getBucket(buckets, table, `${direction} ${partition}`, getShare, node.clock);
  const nodeBucket = getBucket(buckets, wholeNode, direction, getNodeRate, node.clock);
  // An eventually consistent read costs half a unit, and has its own limit per replica.
  const tokensPerUnit =
    demand.kind === "eventual-read"
      ? (2 * config.partitionReadLimit) / config.eventualReadsPerReplica
      : 1;
  const tokens =
    tokensPerUnit * (admission.kind === "answered" ? admission.units - estimate : estimate);
  const isBurst = admission.kind === "admitted" && !mayAdmit(allocated, tokens);
  const exceedsNodeLimit = isBurst && !mayAdmit(nodeBucket, tokens);
  const nodeUnitsLeft = nodeBucket.level.toFixed(1);
  // The checker's levels are upper bounds. If the node had room, burst capacity may have paid, but
  // only if the allocation had fewer tokens than the request needs.
  if (admission.kind === "answered") allocated.level -= tokens;
  else if (mustAdmit(allocated, tokens)) {
    const mayBeBurst = mayAdmit(nodeBucket, tokens);
    allocated.level = Math.max(allocated.level - tokens, mayBeBurst ? tokens : 0);
  }
  nodeBucket.level -= tokens;
  return exceedsNodeLimit
    ? `let ${partition} exceed its ${direction} allocation of ${allocated.rate} units per second with only ${nodeUnitsLeft} units left on the node`
    : undefined;
}

/** Divides the table's capacity evenly among its initial partitions, up to the partition limit. */
function computeAllocation(
  { setup: { config, routes, tables } }: NodeState,
  name: string,
  direction: Direction,
  updatedRates: TableRates | undefined,
): number {
  const limit = direction === "read" ? config.partitionReadLimit : config.partitionWriteLimit;
  const table = tables.get(name);
  if (table === undefined) return limit;
  const partitions = countPartitions(routes).get(table.name) ?? 0;
  const total =
    updatedRates?.[direction] ?? computeInstantCapacity(table.capacity, direction, config);
  return Math.min(limit, total / partitions);
}

/** A new bucket starts with one second of capacity, as on the nodes. */
function getBucket(
  buckets: NodeBuckets,
  table: string | undefined,
  name: string,
  getRate: () => number,
  at: number,
): ReferenceBucket {
  const group = buckets.get(table) ?? new Map<string, ReferenceBucket>();
  buckets.set(table, group);
  let bucket = group.get(name);
  if (bucket === undefined) {
    const rate = getRate();
    bucket = createReferenceBucket({ rate, capacity: rate, level: rate }, at);
    group.set(name, bucket);
  }
  refillReferenceBucket(bucket, at);
  return bucket;
}

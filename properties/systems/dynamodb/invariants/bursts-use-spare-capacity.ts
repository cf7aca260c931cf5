import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import {
  type AdmissionEvent,
  admissionConditions,
  getAdmissionTracker,
  type NodeAdmissions,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import {
  applyMessage,
  computeEvenShare,
  createNodeLedger,
  type NodeLedger,
} from "../admission/node-ledger.ts";
import {
  createReferenceBucket,
  mayAdmit,
  mustAdmit,
  type ReferenceBucket,
  resizeReferenceBucket,
} from "../admission/reference-bucket.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Applies to static allocation, where the checker can compute each partition's share of the table's
 * capacity. A request above the share needs spare capacity on the node. A request within the share
 * does not, but is still charged to the node. The checker replays each step's admission events
 * against its own token buckets.
 */
export const burstsUseSpareCapacity = defineInvariant({
  name: "bursts-use-spare-capacity",
  label: "bursts use only spare capacity",
  aspect: "other",
  violation: "a partition burst on a full node",
  statement:
    "A partition bursts above its allocation only while its storage node has spare capacity.",
  source: "ATC '22, §4.1.1; claim H2",
  watches: [storageNode],
  subscriptions: [
    subscribe(storageNode, {
      ...admissionConditions,
      receives: [...admissionConditions.receives, "route-changed", "split-count"],
    }),
  ],
  appliesTo: usesAdmissionMode("static"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    const nodes = new Map<string, { shares: NodeLedger; buckets: NodeBuckets }>();
    return (step) => {
      const admissions = track(step);
      if (admissions?.config.admission !== "static" || !admissions.config.nodeTokenBuckets)
        return undefined;
      const { actor, event } = step;
      const { address } = actor;
      if (event === undefined || !nodes.has(address))
        nodes.set(address, { shares: createNodeLedger(actor), buckets: new Map() });
      const { shares, buckets } = nodes.get(address)!;
      if (event?.kind === "message") applyMessage(shares, event.from, event.message);
      // A change of a table's capacity resets the allocations on the node that receives it.
      for (const { table, rates } of listCapacityUpdates(step)) {
        if (rates.version <= (shares.rates.get(table)?.version ?? 0)) continue;
        shares.rates.set(table, rates);
        buckets.delete(table);
      }
      for (const admission of admissions.events) {
        if (admission.kind === "admitted") count();
        const violation = applyEvent(admission, admissions, shares, buckets);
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

function applyEvent(
  admission: AdmissionEvent,
  { node: { clock }, config }: NodeAdmissions,
  shares: NodeLedger,
  buckets: NodeBuckets,
): string | undefined {
  if (admission.kind === "started" || admission.kind === "refused") return undefined;
  // A request is charged its estimate when admitted, and the difference from its actual cost when
  // answered.
  const { partition, demand, estimate } = admission.of;
  const direction = getCapacityDirection(demand);
  const { table } = demand;
  const share = computeEvenShare(shares, partition, table, direction);
  const nodeRate = direction === "read" ? config.nodeReadCapacity : config.nodeWriteCapacity;
  const allocated = getBucket(buckets, table, `${direction} ${partition}`, share, clock);
  const nodeBucket = getBucket(buckets, wholeNode, direction, nodeRate, clock);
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

/** A bucket holds one second of capacity and starts full, as on the nodes. A split lowers its rate. */
function getBucket(
  buckets: NodeBuckets,
  table: string | undefined,
  name: string,
  rate: number,
  at: number,
): ReferenceBucket {
  const group = buckets.get(table) ?? new Map<string, ReferenceBucket>();
  buckets.set(table, group);
  let bucket = group.get(name);
  if (bucket === undefined) {
    bucket = createReferenceBucket({ rate, capacity: rate, level: rate }, at);
    group.set(name, bucket);
  }
  resizeReferenceBucket(bucket, rate, rate, at);
  return bucket;
}

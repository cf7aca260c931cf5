import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { RatesChanged } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { World } from "../../../contracts/property.ts";
import {
  type AdmissionEvent,
  admissionSteps,
  getAdmissionTracker,
  type NodeAdmissions,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import { chargeUsage, type LimitUsage, maxItemUnits } from "../admission/limit-usage.ts";
import { createReferenceBucket, refillReferenceBucket } from "../admission/reference-bucket.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Under static allocation, the shares of a table's partitions never add up to more than its
 * capacity, even after splits. The check counts writes and strongly consistent reads in storage
 * nodes' responses. It skips eventually consistent reads, which three replicas serve with a share
 * each.
 *
 * The limit allows for one second of capacity plus burst capacity on each of a partition's three
 * nodes, the same again for each node restart, and underestimated requests up to the peak
 * concurrency. A capacity increase counts from when the first node learns of it, and a decrease
 * from when the last node does.
 */
export const partitionAllocationsFitTable = defineInvariant({
  name: "partition-allocations-fit-table",
  label: "partition allocations fit the table",
  aspect: "other",
  violation: "partitions served more than the table's capacity",
  statement:
    "With static allocation, a table's partitions together never serve more than its provisioned capacity plus burst.",
  source: "ATC '22, §4: even division; a split halves the parent's allocation",
  watches: [storageNode],
  subscriptions: [admissionSteps],
  appliesTo: usesAdmissionMode("static"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    const usages = new Map<string, TableUsage>();
    return (step) => {
      const admissions = track(step);
      if (admissions?.config.admission !== "static") return undefined;
      if (step.event === undefined) handleRestart(admissions, usages, world);
      for (const update of listCapacityUpdates(step))
        handleCapacityChange(update, admissions, usages, world);
      for (const admission of admissions.events) {
        const usage = findEventUsage(admission, admissions, usages);
        if (usage === undefined) continue;
        count();
        const error = chargeUsage(admission, usage, world.now);
        if (error !== undefined) return error;
      }
      return undefined;
    };
  },
});

/**
 * The write or strongly consistent read usage of one table. The inherited `remaining` is a token bucket
 * of the remaining capacity, and `slack` is how far it may fall below 0.
 */
interface TableUsage extends LimitUsage {
  /** The rate of each node that has received a capacity change or restored one from its disk. */
  readonly rateByNode: Map<string, { readonly version: number; readonly rate: number }>;
  /** The initial provisioned capacity, which all other nodes use. */
  readonly initialCapacity: number;
}

/** Each replica of a partition has its own token buckets. */
const replicasPerPartition = 3;

function findEventUsage(
  admission: AdmissionEvent,
  admissions: NodeAdmissions,
  usages: Map<string, TableUsage>,
): TableUsage | undefined {
  if (admission.kind === "started" || admission.kind === "refused") return undefined;
  const { demand } = admission.of;
  const spec = admissions.node.state.setup.tables.get(demand.table);
  if (spec?.capacity.mode !== "provisioned" || demand.kind === "eventual-read") return undefined;
  return getUsage(spec, getCapacityDirection(demand), admissions.config, usages);
}

function getUsage(
  { name: table, capacity }: TableSpec,
  direction: Direction,
  config: Config,
  usages: Map<string, TableUsage>,
): TableUsage {
  const name = `${direction}s of ${table}`;
  const known = usages.get(name);
  if (known !== undefined) return known;
  const rate = capacity.mode === "provisioned" ? capacity[direction] : 0;
  const burstCapacity = replicasPerPartition * rate * (config.burstSeconds + 1);
  const remaining = createReferenceBucket(
    { rate, capacity: burstCapacity, level: burstCapacity },
    0,
  );
  const counts = {
    slack: maxItemUnits[direction],
    running: 0,
    peakInFlight: 0,
    maxUnderestimate: 0,
  };
  const usage = { name, remaining, ...counts, rateByNode: new Map(), initialCapacity: rate };
  usages.set(name, usage);
  return usage;
}

/** A restarted node has new token buckets, each with one second of capacity. */
function handleRestart(
  { node: { starts, address }, config }: NodeAdmissions,
  usages: Map<string, TableUsage>,
  world: World,
): void {
  if (starts <= 1) return;
  for (const usage of usages.values()) {
    usage.rateByNode.delete(address);
    updateLimit(usage, config, world);
    usage.slack += usage.remaining.rate * (config.burstSeconds + 1);
  }
}

function handleCapacityChange(
  { table, rates }: RatesChanged,
  { config, node: { address, state } }: NodeAdmissions,
  usages: Map<string, TableUsage>,
  world: World,
): void {
  const spec = state.setup.tables.get(table);
  if (spec?.capacity.mode !== "provisioned") return;
  const { version } = rates;
  for (const direction of ["read", "write"] as const) {
    const usage = getUsage(spec, direction, config, usages);
    if (version <= (usage.rateByNode.get(address)?.version ?? 0)) continue;
    usage.rateByNode.set(address, { version, rate: rates[direction] });
    updateLimit(usage, config, world);
  }
}

/** Sets the limit to the highest rate that any node is using. */
function updateLimit(
  { remaining, rateByNode, initialCapacity }: TableUsage,
  { burstSeconds }: Config,
  world: World,
): void {
  const nodes = world.instancesOf(storageNode);
  refillReferenceBucket(remaining, world.now);
  remaining.rate = Math.max(
    ...nodes.map(({ address }) => rateByNode.get(address)?.rate ?? initialCapacity),
  );
  remaining.capacity = replicasPerPartition * remaining.rate * (burstSeconds + 1);
}

import { toSeconds } from "../../../../sim/kernel/time.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step, World } from "../../../contracts/property.ts";
import {
  type AdmissionEvent,
  type AdmissionRequest,
  admissionSteps,
  getAdmissionTracker,
  type NodeAdmissions,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Adaptive capacity boosts a partition with capacity that other partitions leave unused. If they
 * start using it again, the table exceeds its provisioned total until the controller lowers the
 * boosts. Boosts start at no more than the total and shrink by `adaptiveCapacityDecay` per interval, so the
 * excess must end once they have decayed below `tolerance`, plus two intervals to detect it.
 *
 * Stored tokens and large requests can also exceed the total, so an interval counts only if the
 * partitions' allocations exceed it too.
 *
 * The check counts writes and strongly consistent reads in storage nodes' responses. After a change
 * of capacity, the highest capacity so far is the limit.
 */
export const adaptiveCapacityBoostsEnd = defineInvariant({
  name: "adaptive-capacity-boosts-end",
  label: "adaptive capacity boosts end",
  aspect: "other",
  violation: "adaptive capacity kept a boost too long",
  statement:
    "When a table exceeds its provisioned capacity, adaptive capacity lowers its boosts within a bounded time.",
  source: "ATC '22, §4.1.2",
  watches: [storageNode],
  subscriptions: [admissionSteps],
  appliesTo: usesAdmissionMode("adaptive"),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    const usages = new Map<string, TableUsage>();
    const peakCapacity = new Map<string, number>();
    return (step) => {
      recordCapacityChanges(step, peakCapacity);
      const admissions = track(step);
      if (admissions?.config.admission !== "adaptive") return undefined;
      // An "answered" event carries the units that a request consumed.
      for (const admission of admissions.events) {
        if (admission.kind !== "answered") continue;
        const usage = getUsage(admission, admissions, usages);
        if (usage === undefined) continue;
        const total = Math.max(usage.total, peakCapacity.get(usage.name) ?? 0);
        // An on-demand table has no provisioned total to exceed.
        if (total === Number.POSITIVE_INFINITY) continue;
        usage.burstUnits +=
          replicasPerPartition * (total - usage.total) * (admissions.config.burstSeconds + 1);
        usage.total = total;
        count();
        const error = chargeInterval(usage, admission.units, admissions.config, world);
        if (error !== undefined) return error;
        recordAllocation(usage, admission.of, admissions);
      }
      return undefined;
    };
  },
});

/** The write or strongly consistent read usage of one table. */
interface TableUsage {
  readonly name: string;
  /** The provisioned capacity, in units per second. */
  total: number;
  /** The number of the current interval. */
  interval: number;
  /** The capacity consumed in the current interval. */
  units: number;
  /** The highest allocation of each partition that responded in the current interval. */
  readonly allocations: Map<string, number>;
  /** Unused capacity from earlier intervals, up to the burst limit. */
  burstUnits: number;
  /** Counts consecutive intervals only. */
  intervalsAboveLimit: number;
}

/** The fraction by which usage may exceed the provisioned capacity. */
const tolerance = 0.05;
/** Each replica of a partition accumulates its own burst capacity. */
const replicasPerPartition = 3;

function recordCapacityChanges(step: Step, peakCapacity: Map<string, number>): void {
  for (const { table, rates } of listCapacityUpdates(step.by(storageNode)!)) {
    for (const direction of ["read", "write"] as const) {
      const name = `${direction}s of ${table}`;
      const total = rates.onDemand ? Number.POSITIVE_INFINITY : rates[direction];
      peakCapacity.set(name, Math.max(total, peakCapacity.get(name) ?? 0));
    }
  }
}

function getUsage(
  { of: { demand } }: Extract<AdmissionEvent, { readonly kind: "answered" }>,
  { node, config }: NodeAdmissions,
  usages: Map<string, TableUsage>,
): TableUsage | undefined {
  const spec = node.state.setup.tables.get(demand.table);
  if (spec === undefined || demand.kind === "eventual-read") return undefined;
  const direction = getCapacityDirection(demand);
  const name = `${direction}s of ${demand.table}`;
  const known = usages.get(name);
  if (known !== undefined) return known;
  const created = createUsage(name, spec, direction, config);
  if (created !== undefined) usages.set(name, created);
  return created;
}

function createUsage(
  name: string,
  { capacity }: TableSpec,
  direction: Direction,
  config: Config,
): TableUsage | undefined {
  if (capacity.mode !== "provisioned") return undefined;
  const total = capacity[direction];
  const burstUnits = replicasPerPartition * total * (config.burstSeconds + 1);
  return {
    name,
    total,
    interval: 0,
    units: 0,
    allocations: new Map(),
    burstUnits,
    intervalsAboveLimit: 0,
  };
}

function recordAllocation(
  { allocations }: TableUsage,
  { partition, demand }: AdmissionRequest,
  { node }: NodeAdmissions,
): void {
  const bucket = node.state.admission.partitions.get(partition)?.[getCapacityDirection(demand)];
  // Bucket rates are in micro-units per second.
  const rate = (bucket?.allocated.rate ?? 0) / 1_000_000;
  allocations.set(partition, Math.max(rate, allocations.get(partition) ?? 0));
}

function chargeInterval(
  usage: TableUsage,
  units: number,
  config: Config,
  { now }: World,
): string | undefined {
  const interval = Math.floor(now / config.adaptiveCapacityInterval);
  const violation =
    interval === usage.interval ? undefined : closeInterval(usage, interval, config);
  usage.units += units;
  return violation;
}

/** Ends the current interval and checks whether usage has been above the limit for too long. */
function closeInterval(usage: TableUsage, interval: number, config: Config): string | undefined {
  const provisioned = usage.total * toSeconds(config.adaptiveCapacityInterval);
  const { units } = usage;
  const limit = provisioned * (1 + tolerance) + usage.burstUnits;
  const allocated = [...usage.allocations.values()].reduce((sum, rate) => sum + rate, 0);
  const isBoosted = allocated > usage.total * (1 + tolerance);
  usage.intervalsAboveLimit = units > limit && isBoosted ? usage.intervalsAboveLimit + 1 : 0;
  // The number of whole intervals without any response.
  const idleIntervals = interval - usage.interval - 1;
  if (idleIntervals > 0) usage.intervalsAboveLimit = 0;
  const maxBurstUnits = replicasPerPartition * usage.total * (config.burstSeconds + 1);
  usage.burstUnits = Math.min(
    maxBurstUnits,
    Math.max(0, usage.burstUnits + provisioned - units) + idleIntervals * provisioned,
  );
  usage.interval = interval;
  usage.units = 0;
  usage.allocations.clear();
  const maxIntervals = countIntervalsToLower(config.adaptiveCapacityDecay);
  if (usage.intervalsAboveLimit <= maxIntervals) return undefined;
  return `${usage.name} exceeded ${usage.total} units per second for ${usage.intervalsAboveLimit} consecutive intervals (${units} units in the last), expected at most ${maxIntervals} intervals`;
}

/** Two intervals to detect the excess, plus the intervals that the boosts need to decay. */
function countIntervalsToLower(decay: number): number {
  if (decay === 0) return Number.POSITIVE_INFINITY;
  let remainingBoost = 1;
  let intervals = 2;
  for (; remainingBoost > tolerance; intervals += 1) remainingBoost *= 1 - decay;
  return intervals;
}

/**
 * A storage node's part in managing table capacity. With adaptive capacity, it reports what its
 * partitions consume and throttle (ATC '22, §4.1.2). It also applies changes to provisioned
 * throughput (§4).
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import {
  computeHashSpaceFraction,
  contains,
  type KeyRange,
  pointAt,
} from "../../../parts/items/key-range.ts";
import { capacityReport, onCapacitySet } from "../admission/adaptive-capacity.ts";
import { computeShareDivisor, getCapacityMode } from "../admission/allocation.ts";
import { applyRatesChange, usesPartitionShares } from "../admission/division.ts";
import type { CapacitySet, RatesChanged } from "../admission/messages.ts";
import { getPartitionBuckets } from "../admission/node-admission.ts";
import type { Route } from "../messages/routing.ts";
import { getHostAddress } from "../tables.ts";
import { listHostedPartitions } from "./hosted-replicas.ts";
import { listPartitionsWith } from "./initial-partitions.ts";
import {
  getPartitionRoute,
  hostsPartition,
  type NodeDiskRecord,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";
import { listMemberNodes } from "./routes.ts";

/** Schedules the next capacity report. Reports are only sent if adaptive capacity is enabled. */
export function scheduleCapacityReport({ setup }: NodeState, effects: NodeEffects): void {
  const { control, config } = setup;
  if (control === undefined || config.admission !== "adaptive") return;
  effects.setTimer("capacity", config.adaptiveCapacityInterval, config.adaptiveCapacityInterval);
}

export function onCapacityTimer(state: NodeState, at: LocalTime, effects: NodeEffects): void {
  const { control } = state.setup;
  const report = capacityReport(state.admission, (id) => listMemberNodes(state, id), at);
  // An idle node sends no report.
  if (control !== undefined && report.partitions.length > 0) effects.send(control, report);
  scheduleCapacityReport(state, effects);
}

export function onAllocations(state: NodeState, message: CapacitySet, at: LocalTime): void {
  const findHostedTable = (partition: string): string | undefined =>
    hostsPartition(state, partition) ? getPartitionRoute(state, partition)?.table : undefined;
  onCapacitySet(state.admission, findHostedTable, message, at);
}

export function onRatesChanged(
  state: NodeState,
  message: RatesChanged,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const { admission } = state;
  const { table, rates } = message;
  const current = admission.rates.get(table);
  if (rates.version <= (current?.version ?? -1)) return;
  const spec = admission.tables.get(table);
  const hasPerPartitionLimits = usesPartitionShares(admission);
  // Create the buckets of idle partitions first, so that their burst accrues at the old rate.
  for (const partition of hasPerPartitionLimits ? listHostedPartitions(state) : []) {
    if (getPartitionRoute(state, partition)?.table === table)
      getPartitionBuckets(admission, partition, table);
  }
  applyRatesChange(admission, message, at);
  state.mayNeedThroughputSplit = true;
  effects.mark("table-rates-taken");
  // Under global admission control, a node's decisions depend only on the capacity mode.
  if (hasPerPartitionLimits || getCapacityMode(spec, current) !== getCapacityMode(spec, rates))
    effects.persist(message);
}

/** Restores the persisted capacity updates, and requests those that the node missed while down. */
export function restoreCapacity(
  state: NodeState,
  records: readonly NodeDiskRecord[],
  at: LocalTime,
  effects: NodeEffects,
): void {
  for (const record of records) {
    if (record.kind === "rates-changed") applyRatesChange(state.admission, record, at);
  }
  const { control, canCapacityChange } = state.setup;
  if (control !== undefined && canCapacityChange)
    effects.send(control, { kind: "ask-capacity", life: state.incarnation });
}

/**
 * After a throughput increase, requests a split of each partition led from this node whose share of
 * the table is larger than 1 / `rates.partitions` (§4).
 */
export function requestThroughputSplits(
  state: NodeState,
  control: Address,
  effects: NodeEffects,
): void {
  if (state.admission.rates.size === 0 || !state.setup.config.splitting) return;
  if (!state.mayNeedThroughputSplit) return;
  state.mayNeedThroughputSplit = false;
  for (const route of listLocallyLedRoutes(state)) {
    const rates = state.admission.rates.get(route.table);
    const spec = state.admission.tables.get(route.table);
    if (rates === undefined || spec === undefined || route.leader === undefined) continue;
    if (computeShareDivisor(spec, route.id, route.splits ?? 0) >= rates.partitions) continue;
    state.mayNeedThroughputSplit = true;
    const splitKey = findHashMidpoint(route.range);
    if (splitKey === undefined) {
      effects.mark("split-refused-no-two-keys");
      continue;
    }
    effects.mark("split-wanted-for-throughput");
    const { id: partition, leader } = route;
    effects.send(control, {
      kind: "split-wanted",
      partition,
      leader,
      at: splitKey,
      cause: "throughput",
    });
  }
}

function* listLocallyLedRoutes(state: NodeState): Iterable<Route> {
  for (const id of listPartitionsWith(state, state.routes.keys())) {
    const route = getPartitionRoute(state, id)!;
    if (isLedHere(state, route)) yield route;
  }
}

const isLedHere = ({ self }: NodeState, { leader }: Route): boolean =>
  leader !== undefined && getHostAddress(leader) === self;

/**
 * Returns the midpoint of the range in the hash space, or undefined if the range covers at most one
 * hash value.
 */
function findHashMidpoint(range: KeyRange): string | undefined {
  const startFraction = computeHashSpaceFraction({ from: "", to: range.from });
  const middle = pointAt(startFraction + computeHashSpaceFraction(range) / 2);
  return middle > range.from && contains(range, middle) ? middle : undefined;
}

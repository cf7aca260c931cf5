/**
 * The control plane's handling of tables that are created, updated and deleted during a run. It
 * places the partitions, persists the change, and notifies every role that tracks tables. No
 * published source describes this.
 *
 * A change consists of steps, each of which sets or deletes the definition of one table or GSI
 * table. Steps are numbered, so a role that missed some or has restarted can request them. `fleet`
 * is the initial configuration of nodes, tables and routes.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { tableRate } from "../admission/allocation.ts";
import type { TableRates } from "../admission/messages.ts";
import type { Config } from "../config.ts";
import type { ControlEffects, ControlState, FleetSetup } from "../control-plane/control-state.ts";
import { layOut } from "../layout.ts";
import type {
  SetTable,
  TableRecord,
  TableSet,
  TableStep,
  TableStepsRequest,
} from "../messages/tables.ts";
import { applyDefaultPeaks, countPartitionsForCapacity } from "../partitions.ts";
import {
  type Capacity,
  type IndexSpec,
  indexTable,
  isGlobal,
  type TableSpec,
  withIndexTables,
} from "../tables.ts";

export function restoreTableChanges(
  state: ControlState,
  fleet: FleetSetup,
  records: readonly TableRecord[],
): void {
  for (const record of records) applyTableRecord(state, fleet, record);
}

function applyTableRecord(
  state: ControlState,
  fleet: FleetSetup,
  { number: changeNumber, steps }: TableRecord,
): boolean {
  state.tables ??= { number: 0, steps: [], specs: new Map(fleet.tables), placedCount: 0 };
  const { tables } = state;
  if (changeNumber <= tables.number) return false;
  for (const { table, spec, routes } of steps) {
    const previousSpec = getCurrentSpec(state, fleet, table);
    const rates =
      previousSpec && spec && computeChangedRates(previousSpec, spec, changeNumber, fleet.config);
    if (rates !== undefined) state.capacity.rates.set(table, rates);
    if (spec === undefined) {
      state.capacity.rates.delete(table);
      tables.specs.delete(table);
    } else tables.specs.set(table, spec);
    tables.placedCount += routes.length;
  }
  tables.number = changeNumber;
  tables.steps.push(...steps);
  return true;
}

export function onSetTable(
  state: ControlState,
  fleet: FleetSetup,
  request: SetTable,
  at: LocalTime,
  effects: ControlEffects,
): void {
  const { number: changeNumber } = request;
  if (changeNumber <= (state.tables?.number ?? 0)) return recordTableSet(changeNumber, effects);
  effects.persist({
    kind: "table-record",
    number: changeNumber,
    steps: planSteps(state, fleet, request, at),
  });
}

/** Applies and announces a table change once it is on disk. */
export function onTablePersisted(
  state: ControlState,
  fleet: FleetSetup,
  record: TableRecord,
  effects: ControlEffects,
): void {
  const knownStepCount = state.tables?.steps.length ?? 0;
  if (!applyTableRecord(state, fleet, record)) return;
  recordTableSet(record.number, effects);
  effects.mark("table-set");
  const message = { kind: "table-steps", after: knownStepCount, steps: record.steps } as const;
  for (const recipient of listTableTrackers(fleet)) effects.send(recipient, message);
}

function recordTableSet(changeNumber: number, effects: ControlEffects): void {
  const fact: TableSet = { kind: "table-set", number: changeNumber };
  effects.note(fact);
}

/** Returns the storage nodes and the other roles that must be notified of table changes. */
const listTableTrackers = ({ nodes, told: otherTrackers = [] }: FleetSetup): readonly Address[] => [
  ...nodes.map(({ address }) => address),
  ...otherTrackers,
];

/** Periodically announces the number of steps, so that lagging roles request the rest. */
export function announceTableStepCount(
  { tables }: ControlState,
  fleet: FleetSetup,
  effects: ControlEffects,
): void {
  if (tables === undefined) return;
  const message = { kind: "table-steps", after: tables.steps.length, steps: [] } as const;
  for (const recipient of listTableTrackers(fleet)) effects.send(recipient, message);
}

/** Sends the steps that the requester lacks. */
export function onTableStepsRequest(
  { tables }: ControlState,
  from: Address,
  { have: stepCount }: TableStepsRequest,
  effects: ControlEffects,
): void {
  const steps = tables?.steps.slice(stepCount) ?? [];
  if (steps.length > 0) effects.send(from, { kind: "table-steps", after: stepCount, steps });
}

function planSteps(
  state: ControlState,
  fleet: FleetSetup,
  { table, spec: requested }: SetTable,
  at: LocalTime,
): readonly TableStep[] {
  const currentSpec = getCurrentSpec(state, fleet, table);
  const spec =
    requested && currentSpec
      ? scheduleIndexChanges(currentSpec, requested, at as number as Duration)
      : requested;
  if (spec === undefined) {
    const indexes = (currentSpec?.indexes ?? []).filter(isGlobal);
    const names = [table, ...indexes.map(({ name }) => indexTable(table, name))];
    return names.map((name) => ({ table: name, spec: undefined, routes: [] }));
  }
  const steps: TableStep[] = [];
  for (const tableSpec of applyDefaultPeaks(withIndexTables([spec]), fleet.config)) {
    const previousSpec = getCurrentSpec(state, fleet, tableSpec.name);
    if (JSON.stringify(previousSpec) === JSON.stringify(tableSpec)) continue;
    const routes =
      previousSpec === undefined ? placePartitions(state, fleet, tableSpec, steps) : [];
    steps.push({ table: tableSpec.name, spec: tableSpec, routes });
  }
  return steps;
}

function getCurrentSpec(
  { tables }: ControlState,
  fleet: FleetSetup,
  table: string,
): TableSpec | undefined {
  return (tables?.specs ?? fleet.tables).get(table);
}

/** Places new partitions as in the initial layout, continuing after the last one placed. */
function placePartitions(
  { tables }: ControlState,
  { nodes, routes }: FleetSetup,
  spec: TableSpec,
  earlierSteps: readonly TableStep[],
): TableStep["routes"] {
  const earlierCount = earlierSteps.reduce((sum, step) => sum + step.routes.length, 0);
  const machines = new Map<string, number>();
  for (const { zone } of nodes) machines.set(zone, (machines.get(zone) ?? 0) + 1);
  const zones = [...machines].map(([name, machineCount]) => ({ name, machines: machineCount }));
  const placedCount = routes.size + (tables?.placedCount ?? 0) + earlierCount;
  return layOut(zones, [spec], placedCount).routes;
}

// Converts a change of table capacity into rates for admission control (`admission/messages.ts`).

/**
 * Returns the table's new rates, or undefined if its capacity has not changed.
 *
 * @param version increases with each change
 */
function computeChangedRates(
  before: TableSpec,
  after: TableSpec,
  version: number,
  { tableQuota }: Config,
): TableRates | undefined {
  if (JSON.stringify(before.capacity) === JSON.stringify(after.capacity)) return undefined;
  const capacity = withSwitchedFrom(before.capacity, after.capacity);
  const updatedSpec = { ...after, capacity };
  return {
    version,
    read: tableRate(updatedSpec, "read", tableQuota),
    write: tableRate(updatedSpec, "write", tableQuota),
    ...(capacity.mode === "on-demand" ? { onDemand: true } : {}),
    partitions: countPartitionsForCapacity(capacity),
  };
}

/**
 * Records the previous provisioned throughput of a table that switches to on-demand mode, because
 * the table can immediately handle that much.
 */
function withSwitchedFrom(before: Capacity, after: Capacity): Capacity {
  if (before.mode === "on-demand" || after.mode === "provisioned") return after;
  const { read, write } = before;
  return { ...after, switchedFrom: { read, write } };
}

/**
 * Returns the new table definition with its index changes scheduled. An added index gets `now` as
 * its creation time (`from`), and a removed index gets `now` as its deletion time (`until`). See
 * `index-propagation/backfill.ts` and `deletion.ts`.
 *
 * An index that reuses an old name is a separate index. It gets a unique internal name such as
 * "name~2", and `called` holds the name that requests use.
 */
function scheduleIndexChanges(before: TableSpec, after: TableSpec, now: Duration): TableSpec {
  const existing = before.indexes ?? [];
  const requested = after.indexes ?? [];
  const isActive = ({ until }: IndexSpec): boolean => until === undefined;
  const findActiveMatch = ({ name }: IndexSpec): IndexSpec | undefined =>
    existing.findLast((index) => (index.called ?? index.name) === name && isActive(index));
  const updatedExisting = existing.map((index): IndexSpec => {
    if (!isActive(index) || !isGlobal(index)) return index;
    const requestedIndex = requested.find((one) => findActiveMatch(one) === index);
    if (requestedIndex === undefined) return { ...index, until: now };
    return requestedIndex.capacity === undefined
      ? index
      : { ...index, capacity: requestedIndex.capacity };
  });
  const added = requested
    .filter((index) => findActiveMatch(index) === undefined)
    .map((index): IndexSpec => {
      const sameNameCount = existing.filter(
        ({ name, called: publicName = name }) => publicName === index.name,
      ).length;
      const uniqueName =
        sameNameCount === 0
          ? {}
          : { name: `${index.name}~${sameNameCount + 1}`, called: index.name };
      return { ...index, ...uniqueName, from: now };
    });
  const indexes = [...updatedExisting, ...added];
  const { indexes: _requestedIndexes, ...tableWithoutIndexes } = after;
  return indexes.length === 0 ? tableWithoutIndexes : { ...tableWithoutIndexes, indexes };
}

/** The control plane's state. A crash may lose it, because the storage nodes are authoritative. */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { CapacityReport, TableRates } from "../admission/messages.ts";
import type { Config } from "../config.ts";
import type { Route } from "../messages/routing.ts";
import type { TableRecord, TableStep } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import type { TableSpec } from "../tables.ts";
import type { Move } from "./balancing.ts";
import type { TableChange } from "./table-changes.ts";

/** A planned update of a storage machine, which is drained at the given time. */
interface DrainOrder {
  /** A storage node, or a replica that is alone on its machine. */
  readonly replica: Address;
  /** The time since the start of the run. */
  readonly at: Duration;
}

export interface NodeSpec {
  readonly address: Address;
  readonly zone: string;
}

/** The storage nodes and tables that the control plane manages. */
export interface FleetSetup {
  readonly config: Config;
  readonly nodes: readonly NodeSpec[];
  /** The initial route of each partition. All nodes share this map. */
  readonly routes: ReadonlyMap<string, Route>;
  readonly tables: ReadonlyMap<string, TableSpec>;
  /** Planned changes to table throughput. Defaults to none. */
  readonly changes?: readonly TableChange[];
  /** The global admission control servers to notify of changes. Defaults to none. */
  readonly admission?: readonly Address[];
  /** The auto scaling role, which is also notified. Omitted if no table has a policy. */
  readonly scaling?: Address;
  /**
   * The roles, other than storage nodes, to notify when tables are created, updated or deleted.
   * Omitted if tables are fixed.
   */
  readonly told?: readonly Address[];
}

export interface ControlSetup {
  readonly drains: readonly DrainOrder[];
  /** If omitted, the control plane only drains machines for updates. */
  readonly fleet?: FleetSetup;
}

/** A replica that is being built. */
export interface Repair {
  readonly node: Address;
  /** The replica that it replaces. */
  readonly inPlaceOf: Address;
  /** The time of the group leader's latest request for it. */
  readonly requestedAt: LocalTime;
}

/** The state of a control plane without a fleet, which only drains machines for updates. */
export interface UpdatesState {
  readonly drains: readonly DrainOrder[];
}

export interface ControlState extends UpdatesState {
  readonly self: Address;
  readonly setup: ControlSetup;
  /** The time of each storage node's last health report. */
  readonly reports: Map<Address, LocalTime>;
  /** The nodes that were declared dead and have not reported since. */
  readonly dead: Set<Address>;
  /** The replicas being built, keyed by kind ("log" or "storage") and partition. */
  readonly repairs: Map<string, Repair>;
  /** For each node, the `requestedAt` times of its repairs, in ascending order. */
  readonly repairTimes: Map<Address, LocalTime[]>;
  /** The nodes being updated, and the time by which each is expected back. */
  readonly updates: Map<Address, LocalTime>;
  /** The splits in progress, by partition. */
  readonly splits: Map<string, PendingSplit>;
  /** The fraction of its capacity that each storage node last reported using. */
  readonly loads: Map<Address, number>;
  /** The replica moves in progress, by partition. */
  readonly moves: Map<string, PendingMove>;
  readonly capacity: CapacityState;
  /** Undefined until a table is created, updated or deleted. */
  tables?: DecidedTables;
}

interface CapacityState {
  /** The latest capacity of each table that has been changed during the run. */
  readonly rates: Map<string, TableRates>;
  /** The changes accepted during the run, in addition to those in the setup. */
  acceptedChanges?: readonly TableChange[];
  /** For adaptive capacity, each storage node's latest report and its arrival time. */
  readonly reports: Map<Address, { readonly report: CapacityReport; readonly at: LocalTime }>;
  /** True from the first report of a round until allocations are computed. */
  deciding: boolean;
}

/** The control plane persists accepted capacity changes and table definitions. */
export type ControlRecord = TableChange | TableRecord;
export type ControlEffects = Effects<DynamoMessage, ControlRecord>;

export const createControlState = (
  self: Address,
  setup: ControlSetup,
  at: LocalTime,
): ControlState => ({
  self,
  drains: setup.drains,
  setup,
  reports: new Map(setup.fleet?.nodes.map(({ address }) => [address, at])),
  dead: new Set(),
  repairs: new Map(),
  repairTimes: new Map(),
  updates: new Map(),
  splits: new Map(),
  loads: new Map(),
  moves: new Map(),
  capacity: { rates: new Map(), reports: new Map(), deciding: false },
});

export const hasFleet = (state: UpdatesState | ControlState): state is ControlState =>
  "reports" in state;

interface PendingSplit {
  /** The split key from the latest request. */
  at: string;
  leader: Address;
  /** The time of the latest request. */
  requestedAt: LocalTime;
}

export interface PendingMove extends Move {
  /** The nodes of the group's members when the move was decided. One of them is the leader. */
  readonly nodes: readonly Address[];
}

/** The table changes that the control plane has committed so far. */
interface DecidedTables {
  /** The number of the last `SetTable` request. */
  number: number;
  /** All changes in order. Each step creates, updates or deletes one table. */
  readonly steps: TableStep[];
  /** The current definition of each table. */
  readonly specs: Map<string, TableSpec>;
  /** The number of partitions that the steps have placed. */
  placedCount: number;
}

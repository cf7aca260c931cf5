/**
 * Tables that the API creates, updates and deletes while the simulation runs. Each command is resent
 * until the control plane acknowledges it. A reused table name refers to a new table inside the
 * Region, such as "orders~2", so that its items are not confused with those of the old table.
 */

import type { Observer } from "../../sim/kernel/observer.ts";
import type { Address } from "../../sim/kernel/role.ts";
import { between, type SimTime, seconds } from "../../sim/kernel/time.ts";
import type { SetTable, TableSet } from "../../sim/systems/dynamodb/messages/tables.ts";
import {
  type IndexSpec,
  indexTable,
  isGlobal,
  type TableSpec,
} from "../../sim/systems/dynamodb/tables.ts";
import { ledgerTable } from "../../sim/systems/dynamodb/transactions/ledger.ts";
import type { RegionRequest } from "../operations/region-request.ts";

const resendInterval = seconds(1);
const controlPlane = "control-plane" as Address;

type SendCommand = (to: Address, command: SetTable) => void;

interface TableRecord {
  readonly name: string;
  /** Undefined if the table has been deleted. */
  readonly spec: TableSpec | undefined;
  /** The number of tables that have had this name. */
  readonly generation: number;
}

/** The Region has a table of its own: the transaction ledger. */
const toInternalName = (name: string, generation: number): string =>
  generation > 1 || name === ledgerTable ? `${name}~${generation}` : name;

/** @param startTime the start of the simulation in Unix seconds, which is the origin for TTL */
export const toInternalSpec = (
  spec: TableSpec,
  startTime: number,
  name = toInternalName(spec.name, 1),
): TableSpec => ({
  ...spec,
  name,
  ...(spec.expiry && { expiry: { ...spec.expiry, began: startTime } }),
});

export class RunTimeTables {
  readonly observer: Observer = {
    onNote: (_from, fact) => {
      if (fact.kind !== "table-set") return;
      const { number } = fact as TableSet;
      this.unacknowledged = this.unacknowledged.filter((command) => command.number > number);
      this.lastSentAt = undefined;
    },
  };
  private readonly sendCommand: SendCommand;
  private readonly records = new Map<string, TableRecord>();
  /** The unacknowledged commands. The control plane processes them one at a time. */
  private unacknowledged: readonly SetTable[] = [];
  /** When the first unacknowledged command was last sent, or undefined if it has not been sent. */
  private lastSentAt: SimTime | undefined;
  private commandCount = 0;
  /** The number of GSIs that have had each name, keyed by table and index name. */
  private readonly indexGenerations = new Map<string, number>();

  /** The start time of the simulation in Unix seconds. */
  private readonly startTime: number;

  constructor(tables: readonly TableSpec[], startTime: number, sendCommand: SendCommand) {
    this.sendCommand = sendCommand;
    this.startTime = startTime;
    for (const spec of tables) {
      const table = toInternalName(spec.name, 1);
      this.records.set(spec.name, { name: table, spec, generation: 1 });
      for (const { name } of (spec.indexes ?? []).filter(isGlobal)) {
        this.indexGenerations.set(indexTable(table, name), 1);
      }
    }
  }

  /**
   * Queues a command that creates, changes or deletes a table.
   *
   * @param spec the new definition, or undefined to delete the table
   */
  set(name: string, spec: TableSpec | undefined): void {
    const before = this.records.get(name);
    const isNew = spec !== undefined && before?.spec === undefined;
    const generation = (before?.generation ?? 0) + (isNew ? 1 : 0);
    const table = isNew ? toInternalName(name, generation) : (before?.name ?? name);
    this.records.set(name, { name: table, spec, generation });
    const previousIndexes = isNew ? [] : (before?.spec?.indexes ?? []);
    for (const index of (spec?.indexes ?? []).filter(isGlobal)) {
      if (previousIndexes.some((each) => each.name === index.name)) continue;
      const key = indexTable(table, index.name);
      this.indexGenerations.set(key, (this.indexGenerations.get(key) ?? 0) + 1);
    }
    this.commandCount += 1;
    const internalSpec = spec && toInternalSpec(spec, this.startTime, table);
    this.unacknowledged = [
      ...this.unacknowledged,
      { kind: "set-table", number: this.commandCount, table, spec: internalSpec },
    ];
  }

  /** True if the control plane has acknowledged every change of the table. */
  isAcknowledged = (name: string): boolean =>
    this.unacknowledged.every(({ table }) => table !== this.getInternalName(name));

  streamLabel = (name: string): string | undefined => this.records.get(name)?.spec?.stream?.label;

  /** Sends the next command, or resends an unacknowledged one. Call this between events. */
  sendPendingCommand(now: SimTime): void {
    const first = this.unacknowledged[0];
    if (first === undefined) return;
    if (this.lastSentAt !== undefined && between(this.lastSentAt, now) < resendInterval) return;
    this.lastSentAt = now;
    this.sendCommand(controlPlane, first);
  }

  getInternalName = (name: string): string => this.records.get(name)?.name ?? name;

  localIndex(name: string, index: string): IndexSpec | undefined {
    const { indexes = [] } = this.records.get(name)?.spec ?? {};
    return indexes.find((each) => each.name === index && !isGlobal(each));
  }

  /**
   * Returns the internal table that stores a GSI. A recreated index gets a new table, matching the
   * control plane's naming.
   */
  getIndexTableName(name: string, index: string): string {
    const table = this.getInternalName(name);
    const generation = this.indexGenerations.get(indexTable(table, index)) ?? 1;
    return indexTable(table, generation > 1 ? `${index}~${generation}` : index);
  }

  withInternalName = <Target extends { readonly table?: string }>(target: Target): Target => {
    const name = target.table === undefined ? undefined : this.getInternalName(target.table);
    return name === target.table ? target : { ...target, table: name };
  };

  toInternalRequest(request: RegionRequest): RegionRequest {
    const { withInternalName } = this;
    switch (request.kind) {
      case "transact-write":
        return { ...request, actions: request.actions.map(withInternalName) };
      case "transact-get":
        return { ...request, items: request.items.map(withInternalName) };
      default:
        return withInternalName(request);
    }
  }

  /**
   * Rewrites a read as strongly consistent, for the `calm` option. A GSI does not support strong
   * reads, but the internal table that stores it does.
   */
  toStrongRead(request: RegionRequest): RegionRequest {
    if (!("consistency" in request) || request.consistency === "strong") return request;
    if (!("index" in request) || request.index === undefined) {
      return { ...request, consistency: "strong" };
    }
    const { index, table = "", ...page } = request;
    if (this.localIndex(table, index) !== undefined) return { ...request, consistency: "strong" };
    return { ...page, table: this.getIndexTableName(table, index), consistency: "strong" };
  }
}

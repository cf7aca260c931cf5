/** Finds the calls that work only if table changes are immediate, or if Regions share their tables. */

import { asObject, asObjectArray } from "../../scenarios/inputs/parsing.ts";
import { defaultDelays } from "../operations/account.ts";
import type { CallRecord } from "./call-record.ts";
import { accessesItems, getTableName, listTableNames } from "./call-traits.ts";
import { escapeControls } from "./value-text.ts";

interface CrossRegionCall {
  readonly record: CallRecord;
  readonly table: string;
  readonly tableRegion: string;
  /** The program did not create the table, and `tableRegion` is where it first used it. */
  readonly isInitial: boolean;
}

export function findCrossRegionCalls(calls: readonly CallRecord[]): readonly CrossRegionCall[] {
  const homes = new Map<string, { readonly regions: Set<string>; readonly isInitial: boolean }>();
  const found: CrossRegionCall[] = [];
  for (const record of calls) {
    const { operation, region, response } = record;
    if (region === undefined || response === undefined) continue;
    const { TableNames = [] } = asObject(response.body) as { TableNames?: readonly string[] };
    const names = listTableNames(record);
    const isDone = response.status === 200;
    const isInitial = operation !== "CreateTable";
    for (const name of isDone ? names : []) {
      if (!homes.has(name)) homes.set(name, { regions: new Set([region]), isInitial });
      if (!isInitial) homes.get(name)!.regions.add(region);
    }
    const table = [...names, ...TableNames].find(
      (name) => homes.get(name)?.regions.has(region) === false,
    );
    if (table !== undefined) {
      const { regions, isInitial } = homes.get(table)!;
      found.push({ record, table, tableRegion: [...regions][0]!, isInitial });
    }
    if (!isDone || operation !== "DeleteTable") continue;
    const regions = homes.get(getTableName(record))?.regions;
    if (regions?.size === 1) homes.delete(getTableName(record));
    else regions?.delete(region);
  }
  return found;
}

/** A call that did not wait for an earlier change of its table. */
interface EarlyCall {
  readonly record: CallRecord;
  readonly table: string;
  readonly change: CallRecord;
}

const changesState = ({ operation }: CallRecord): boolean =>
  /^(Create|Update|Delete)Table$/.test(operation);

/** A program that describes or lists the table after a change is assumed to wait for it. */
function findEarlyCalls(calls: readonly CallRecord[]): readonly EarlyCall[] {
  const changes = new Map<string, CallRecord>();
  const found: EarlyCall[] = [];
  for (const record of calls) {
    if (record.operation === "ListTables") changes.clear();
    for (const table of changes.size > 0 || changesState(record) ? listTableNames(record) : []) {
      const key = `${record.region} ${table}`;
      const change = changes.get(key);
      if (record.operation === "DescribeTable") changes.delete(key);
      else if (change !== undefined && isTooEarly(record, change))
        found.push({ record, table, change });
      if (changesState(record) && record.response?.status === 200) changes.set(key, record);
    }
  }
  return found;
}

function isTooEarly(record: CallRecord, change: CallRecord): boolean {
  const elapsed = record.sentAt - change.sentAt;
  if (change.operation === "CreateTable") {
    const needsTable = accessesItems(record) || /^(Update|Delete)Table$/.test(record.operation);
    return needsTable && elapsed < defaultDelays.create;
  }
  if (change.operation === "DeleteTable")
    return record.operation === "CreateTable" && elapsed < defaultDelays.delete;
  if (changesState(record)) return elapsed < defaultDelays.update;
  const readsNewIndex = asObjectArray(asObject(change.input).GlobalSecondaryIndexUpdates).some(
    ({ Create }) => Create && asObject(Create).IndexName === asObject(record.input).IndexName,
  );
  return readsNewIndex && elapsed < defaultDelays.createIndex;
}

/** A read of a GSI that is still being built fails with `ValidationException`. */
export const findEarlyRejections = (calls: readonly CallRecord[]): readonly EarlyCall[] =>
  findEarlyCalls(calls).filter(({ record, change }) => {
    const type = String(asObject(record.response?.body).__type).split("#")[1];
    if (changesState(record)) return type === "ResourceInUseException";
    return (
      type ===
      (change.operation === "CreateTable" ? "ResourceNotFoundException" : "ValidationException")
    );
  });

export function noteTableReliance(calls: readonly CallRecord[]): readonly CallRecord[] {
  const notes = new Map<CallRecord, string>();
  for (const { record, table, change } of findEarlyRejections(calls))
    notes.set(record, `the call did not wait for ${change.operation} of ${table} to finish`);
  for (const { record, table, tableRegion, isInitial } of findCrossRegionCalls(calls))
    if (!isInitial)
      notes.set(
        record,
        `table ${table} was created in ${tableRegion}, so on AWS this call to ${record.region} would not see it`,
      );
  return calls.map((record) =>
    notes.has(record) ? { ...record, notes: [...record.notes, notes.get(record)!] } : record,
  );
}

/** Accumulates the first call of each kind in the passing runs. */
export class TableReliance {
  private changesTables = false;
  private early: EarlyCall | undefined;
  private toCreatedTable: CrossRegionCall | undefined;
  private toInitialTable: CrossRegionCall | undefined;

  add(calls: readonly CallRecord[]): void {
    this.changesTables ||= calls.some(changesState);
    this.early ??= findEarlyCalls(calls).find(({ record }) => record.response?.status === 200);
    const crossing = findCrossRegionCalls(calls);
    this.toCreatedTable ??= crossing.find(({ isInitial }) => !isInitial);
    this.toInitialTable ??= crossing.find(({ isInitial }) => isInitial);
  }

  /** Names the differences from AWS that the program relied on. */
  list(isImmediate: boolean, separatesRegions: boolean): readonly string[] {
    return [
      ...(isImmediate && this.early ? ["immediate table changes"] : []),
      ...(this.describeRegions(separatesRegions) ? ["tables that all Regions share"] : []),
    ];
  }

  /** Applies to runs whose table changes were immediate. */
  describeStates(advice: string): string | undefined {
    if (!this.changesTables) return undefined;
    const { early } = this;
    const evidence =
      early &&
      `: call #${early.record.call} (${early.record.operation}) did not wait for ${early.change.operation} of ${early.table}`;
    return escapeControls(`table states such as CREATING${evidence ?? ""} (${advice})`);
  }

  describeRegions(separatesRegions: boolean): string | undefined {
    const first = (separatesRegions ? undefined : this.toCreatedTable) ?? this.toInitialTable;
    if (first === undefined) return undefined;
    const { record, table, tableRegion, isInitial } = first;
    const advice = isInitial
      ? "all Regions share the initial tables"
      : "strict faults separate them";
    return escapeControls(
      `separate Regions: call #${record.call} (${record.operation}) to ${record.region} reached table ${table} of ${tableRegion} (${advice})`,
    );
  }
}

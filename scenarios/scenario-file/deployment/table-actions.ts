/** Reads the timeline entries that are not faults, and applies those that change the table. */

import type { Duration } from "../../../sim/kernel/time.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { DeployedTable, DescribedCapacity } from "../../engine/described-table.ts";
import { omitDisabledChanges } from "../../engine/timeline.ts";
import { isObject } from "../../inputs/parsing.ts";
import { readUnits } from "../../inputs/workload/option-values.ts";
import type { Entry } from "../entry.ts";
import { limits } from "../limits.ts";
import { operationSchemas } from "../schema/fault-schema.ts";
import { capacityChangeSchema, tableActionSchemas } from "../schema/table-schema.ts";
import { readIndex, withOwnCapacity } from "./indexes.ts";

const actionSchemas = { ...tableActionSchemas, ...operationSchemas };

export interface TableAction {
  readonly at: Duration;
  readonly kind: keyof typeof actionSchemas;
  readonly value: Entry;
  readonly streaming?: Entry | undefined;
  /** The fields that the action's entry in the timeline has, whatever its kind. */
  readonly step: { readonly at: Duration; readonly disabled?: true };
}

const kinds = Object.keys(actionSchemas) as readonly TableAction["kind"][];

const findKind = ({ value }: Entry) => kinds.find((kind) => isObject(value) && kind in value);

export const isTableAction = (entry: Entry): boolean => findKind(entry) !== undefined;

/** Returns the actions in time order, with one for each node that joins or is removed. */
export const readTableActions = (entries: readonly Entry[]): readonly TableAction[] =>
  entries
    .flatMap((entry) => {
      const kind = findKind(entry)!;
      const fields = entry.fields<string>(actionSchemas[kind]);
      const time = fields.at ?? entry.fail(`${kind} has no time: add one, such as at: 30s`);
      const at = time.value === 0 ? 0 : time.duration();
      if (at === 0) time.expected("a time after 0s; describe the initial state outside faults");
      const { [kind]: value, every, streaming } = fields;
      const isList = kind === "join" || kind === "remove";
      const values = isList
        ? value!.oneOrMore("a node or a list of nodes", limits.nodes)
        : [value!];
      if (values.length === 1) every?.fail("every needs a list of several nodes", "key");
      const interval = every?.value === 0 ? 0 : (every?.duration() ?? 0);
      const disabled = fields.disabled?.boolean() === true;
      return values.map((value, index) => {
        const step = { at: (at + index * interval) as Duration, ...(disabled && { disabled }) };
        return { at: step.at, kind, value, streaming, step };
      });
    })
    .sort((one, other) => one.at - other.at);

export const changesTable = ({ kind }: TableAction): boolean => kind in tableActionSchemas;

export const applyTableActions = (table: DeployedTable, actions: readonly TableAction[]) =>
  actions
    .filter(({ kind }) => kind !== "drain-node")
    .reduce(
      (current, action) => (action.kind === "add-index" ? addIndex : updateTable)(current, action),
      table,
    );

function addIndex(table: DeployedTable, { step, value }: TableAction): DeployedTable {
  const { at: addedAt, ...flags } = step;
  const index = readIndex(value, table);
  if (index.kind === "local")
    value.fail("an LSI can only be created with its table: add partitionKey for a GSI");
  return {
    ...table,
    indexes: [...table.indexes, { ...withOwnCapacity(index, value), addedAt, ...flags }],
  };
}

function updateTable(table: DeployedTable, { at, step, value }: TableAction): DeployedTable {
  const what = "on-demand, or a capacity such as {wcu: 500}";
  if (value.value !== "on-demand" && !isObject(value.value)) value.expected(what);
  const fields = isObject(value.value) ? value.fields(capacityChangeSchema) : {};
  const index = fields.index && findGlobalIndex(table, fields.index, at);
  // A disabled change passes on no capacity, but the timeline must also be valid with it.
  const current = findCapacity(omitDisabledChanges(table), at, index?.name);
  const { mode } = findCapacity(table, at);
  const units = fields.wcu ?? fields.rcu;
  const isOnDemand = value.value === "on-demand" || fields.onDemand?.boolean() === true;
  if (isOnDemand === (units !== undefined)) value.expected(what);
  if (index !== undefined && (isOnDemand || mode === "on-demand"))
    fields.index!.fail("a GSI has its table's capacity mode: change the table's mode instead");
  if (isOnDemand && mode === "on-demand")
    value.fail(`the table is already in on-demand mode at ${formatDuration(at)}`);
  const [write, read] = [fields.wcu, fields.rcu].map(
    (entry) =>
      entry && (readUnits(entry.scalar(what)) ?? entry.expected("a whole number from 1 to 1G")),
  );
  const update = isOnDemand
    ? { ...step, onDemand: true as const }
    : { ...step, write: write ?? current.write ?? read!, read: read ?? current.read ?? write! };
  const updates = [...(table.updates ?? []), { ...update, ...(index && { index: index.name }) }];
  return { ...table, updates: updates.sort((one, other) => one.at - other.at) };
}

function findGlobalIndex({ indexes }: DeployedTable, entry: Entry, at: Duration) {
  const name = entry.string("the name of a GSI");
  if (indexes.some((index) => index.name === name && index.kind === "local"))
    entry.fail(`${name} is an LSI, which shares the table's capacity: remove index`);
  const globals = indexes.filter(({ kind, addedAt = 0 }) => kind === "global" && addedAt < at);
  const names = globals.map((index) => index.name);
  return (
    globals.find((index) => index.name === name) ??
    entry.fail(`the table has no GSI "${name}"${names.length === 0 ? "" : didYouMean(name, names)}`)
  );
}

/** Returns the capacity of the table or of a GSI after the earlier updates. */
function findCapacity(table: DeployedTable, at: Duration, index?: string): DescribedCapacity {
  const last = table.updates?.findLast((each) => each.at <= at && each.index === index);
  if (last === undefined)
    return table.indexes.find(({ name }) => name === index)?.capacity ?? table.capacity;
  return "onDemand" in last
    ? { mode: "on-demand" }
    : { mode: "provisioned", read: last.read, write: last.write };
}

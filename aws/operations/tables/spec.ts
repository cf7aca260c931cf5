/**
 * Converts an API table to the specification that the simulated Region uses. `locals` and `globals`
 * are the LSIs and GSIs, and an index's `work` is its control plane operation in progress.
 */

import type { Capacity, IndexSpec, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { splitKeySchema } from "../reading/schema.ts";
import type { GlobalIndex, LocalIndex, Table, Throughput } from "./table.ts";

export function toTableSpec(table: Table): TableSpec {
  const { name, keys, billing, locals, globals, stream, expiry } = table;
  const activeGlobals = globals.filter(({ work }) => work?.status !== "DELETING");
  return {
    name,
    documents: true,
    capacity: toCapacity(table, billing.throughput, table.onDemand),
    ...(keys.length > 1 ? { sorted: true } : {}),
    indexes: [
      ...locals.map((index): IndexSpec => ({ kind: "local", ...toIndexSpec(table, index) })),
      ...activeGlobals.map(
        (index): IndexSpec => ({
          ...toIndexSpec(table, index),
          capacity: toCapacity(table, index.ProvisionedThroughput, index.OnDemandThroughput),
        }),
      ),
    ],
    // The Region always records both images, because keys are read from them.
    // `streams/get-records.ts` applies the table's view type.
    ...(stream?.isOn === true ? { stream: { view: "new-and-old-images" } } : {}),
    ...(expiry?.isOn === true ? { expiry: { attribute: expiry.attribute } } : {}),
  };
}

function toCapacity(
  { billing }: Table,
  throughput: Throughput | undefined,
  onDemand: Table["onDemand"],
): Capacity {
  if (billing.mode === "PROVISIONED") {
    const { ReadCapacityUnits: read, WriteCapacityUnits: write } = throughput ?? billing.throughput;
    return { mode: "provisioned", read, write };
  }
  // In the API, -1 means that there is no maximum.
  const { MaxReadRequestUnits: maxRead = -1, MaxWriteRequestUnits: maxWrite = -1 } = onDemand ?? {};
  return {
    mode: "on-demand",
    ...(maxRead > 0 ? { maxRead } : {}),
    ...(maxWrite > 0 ? { maxWrite } : {}),
  };
}

/** Converts an index definition. `shows` lists the projected attributes. */
function toIndexSpec(
  { keys, definitions }: Table,
  { IndexName: name, KeySchema, Projection }: LocalIndex | GlobalIndex,
): IndexSpec {
  const { partition, sort } = splitKeySchema(KeySchema);
  const typed = (attribute: string) => ({
    name: attribute,
    type: definitions.find(({ AttributeName }) => AttributeName === attribute)!.AttributeType,
  });
  const projectedNames = [
    ...partition,
    ...sort,
    ...keys.map(({ AttributeName }) => AttributeName),
    ...(Projection.NonKeyAttributes ?? []),
  ];
  return {
    name,
    documents: {
      partition: partition.map(typed),
      sort: sort.map(typed),
      shows: Projection.ProjectionType === "ALL" ? "all" : [...new Set(projectedNames)],
    },
  };
}

/**
 * Rebuilds a table from its `DescribeTable` output. A sequence of updates can reach a state that
 * `CreateTable` rejects, such as an attribute definition left by a deleted index, so the table and
 * each of its GSIs are validated separately.
 */

import { crc32 } from "node:zlib";
import { createInitialTables } from "../../../aws/live/tables.ts";
import type { Table } from "../../../aws/operations/tables/table.ts";
import { settleTable } from "../../../aws/storage/table-settings.ts";
import { asObject, asObjectArray, type JsonObject } from "../../../scenarios/inputs/parsing.ts";

/** @throws RangeError if the description is invalid */
export async function convertDescription(
  description: JsonObject,
  startTime: number,
): Promise<Table> {
  const { GlobalSecondaryIndexes, SSEDescription, TableClassSummary, ...rest } = description;
  const tableClass = asObject(TableClassSummary).TableClass;
  const base = {
    ...rest,
    ...(SSEDescription === undefined ? {} : { SSESpecification: { Enabled: true } }),
    ...(tableClass === undefined ? {} : { TableClass: tableClass }),
  };
  let table = await createTable(base, startTime);
  for (const index of asObjectArray(GlobalSecondaryIndexes)) {
    if (index.IndexStatus === "DELETING") continue;
    // An index has no throughput of its own if its table was switched to provisioned mode.
    const hasThroughput = Number(asObject(index.ProvisionedThroughput).ReadCapacityUnits) > 0;
    const { ProvisionedThroughput } = hasThroughput ? index : description;
    const indexes = { GlobalSecondaryIndexes: [{ ...index, ProvisionedThroughput }] };
    const { globals: gsis, definitions } = await createTable({ ...base, ...indexes }, startTime);
    const known = new Set(table.definitions.map(({ AttributeName }) => AttributeName));
    const added = definitions.filter(({ AttributeName }) => !known.has(AttributeName));
    table = {
      ...table,
      globals: [...table.globals, ...gsis],
      definitions: [...table.definitions, ...added],
    };
  }
  return withIdentity(table, description);
}

/** Creates the table with only the first definition of each attribute that a key uses. */
async function createTable(definition: JsonObject, startTime: number): Promise<Table> {
  const { LocalSecondaryIndexes: locals, GlobalSecondaryIndexes: globals } = definition;
  const unmatched = new Set(
    [definition, ...asObjectArray(locals), ...asObjectArray(globals)]
      .flatMap(({ KeySchema }) => asObjectArray(KeySchema))
      .map(({ AttributeName }) => AttributeName),
  );
  const AttributeDefinitions = asObjectArray(definition.AttributeDefinitions).filter(
    ({ AttributeName }) => unmatched.delete(AttributeName),
  );
  // The seed gives each table its own ID.
  const seed = crc32(String(definition.TableName));
  const request = JSON.stringify({ ...definition, AttributeDefinitions }, dropRepeatedNames);
  const { account } = await createInitialTables([JSON.parse(request)], startTime, {
    seed,
  });
  const [table] = account.tables.values();
  return settleTable(account, table!)!;
}

/** Earlier releases accepted a projection that repeats a name. */
const dropRepeatedNames = (field: string, value: unknown): unknown =>
  field === "NonKeyAttributes" && Array.isArray(value) ? [...new Set(value)] : value;

/** Restores the identifiers and timestamps, which `CreateTable` does not accept. */
function withIdentity(table: Table, description: JsonObject): Table {
  const { TableId: id, CreationDateTime: created } = description;
  const { LatestStreamArn: arn, LatestStreamLabel: label } = description;
  const { LastUpdateToPayPerRequestDateTime: switched = table.billing.switched && created } =
    asObject(description.BillingModeSummary);
  // Earlier releases gave every table that they loaded the same ID of zeros.
  const hasId = typeof id === "string" && !id.startsWith("00000000-0000-");
  const hasStream = typeof arn === "string" && typeof label === "string";
  return {
    ...table,
    ...(hasId && { id }),
    ...(typeof created === "number" && { created: created * 1000 }),
    ...(typeof switched === "number" && {
      billing: { ...table.billing, switched: switched * 1000 },
    }),
    ...(hasStream && table.stream && { stream: { ...table.stream, arn, label } }),
  };
}

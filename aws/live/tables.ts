/** The account state and table specifications for the tables that exist when a Region opens. */

import type { JsonObject } from "../../scenarios/inputs/parsing.ts";
import type { TableSpec } from "../../sim/systems/dynamodb/tables.ts";
import { type Account, createAccount, noDelays } from "../operations/account.ts";
import { call } from "../operations/call.ts";
import type { Region } from "../region.ts";

export interface InitialTables {
  readonly account: Account;
  readonly specs: readonly TableSpec[];
}

/**
 * Creates the initial tables from definitions in `CreateTable` format.
 *
 * @throws RangeError with AWS's message for a table that DynamoDB would reject
 */
export async function createInitialTables(
  tables: readonly object[],
  began: number,
): Promise<InitialTables> {
  const setupAccount = createAccount({ delays: noDelays });
  const specs = new Map<string, TableSpec>();
  const region: Region<never> = {
    now: () => began,
    ask: () =>
      Promise.reject(
        new Error("items cannot be accessed while the initial tables are being created"),
      ),
    readStream: async () => undefined,
    wait: async () => {},
    pick: () => 0,
    createTable: (spec) => void specs.set(spec.name, spec),
    changeTable: (spec) => void specs.set(spec.name, spec),
    deleteTable: (name) => void specs.delete(name),
    figures: () => ({ items: 0, bytes: 0 }),
    isFilled: () => true,
  };
  for (const table of tables.map(toCreateTableRequest)) {
    const { status, body } = await call("CreateTable", table, region, setupAccount);
    if (status === 200) continue;
    const { TableName: name = "(unnamed)" } = table as { readonly TableName?: string };
    const { message } = body as { readonly message?: string };
    throw new RangeError(`table ${name}: ${message}`);
  }
  return {
    account: { ...createAccount(), tables: setupAccount.tables },
    specs: [...specs.values()],
  };
}

/** Converts a `DescribeTable` response or a template resource to a `CreateTable` request. */
function toCreateTableRequest(table: object): JsonObject {
  const { BillingModeSummary, ...definition } = table as JsonObject;
  const summary = BillingModeSummary as JsonObject | undefined;
  const mode = definition.BillingMode ?? summary?.BillingMode;
  const isProvisioned =
    mode === "PROVISIONED" || (mode === undefined && definition.ProvisionedThroughput);
  const normalizeThroughput = (resource: JsonObject): JsonObject => {
    const { ProvisionedThroughput, ...rest } = resource;
    return isProvisioned && ProvisionedThroughput !== undefined
      ? { ...rest, ProvisionedThroughput: parseThroughput(ProvisionedThroughput as JsonObject) }
      : rest;
  };
  const stream = definition.StreamSpecification as JsonObject | undefined;
  const indexes = definition.GlobalSecondaryIndexes as readonly JsonObject[] | undefined;
  return {
    ...normalizeThroughput(definition),
    BillingMode: isProvisioned ? "PROVISIONED" : "PAY_PER_REQUEST",
    ...(stream && { StreamSpecification: { StreamEnabled: true, ...stream } }),
    ...(indexes && { GlobalSecondaryIndexes: indexes.map(normalizeThroughput) }),
  };
}

/** Templates may write numbers as strings. */
const parseThroughput = ({ ReadCapacityUnits, WriteCapacityUnits }: JsonObject): JsonObject => ({
  ReadCapacityUnits: Number(ReadCapacityUnits),
  WriteCapacityUnits: Number(WriteCapacityUnits),
});

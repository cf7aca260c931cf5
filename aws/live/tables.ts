/** The account state and table specifications for the tables that exist when a Region opens. */

import { asObject, type JsonObject } from "../../scenarios/inputs/parsing.ts";
import {
  isFalse,
  isUnresolved,
  toPlaceholderText,
} from "../../scenarios/inputs/tables/table-resource.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import type { TableSpec } from "../../sim/systems/dynamodb/tables.ts";
import { type Account, createAccount, defaultDelays, noDelays } from "../operations/account.ts";
import { call } from "../operations/call.ts";
import type { Leniency } from "../operations/leniency.ts";
import type { Region } from "../operations/region.ts";

export interface InitialTables {
  readonly account: Account;
  readonly specs: readonly TableSpec[];
}

interface InitialTablesOptions {
  /** Makes later control plane operations complete immediately, as in DynamoDB Local. */
  readonly calm?: boolean | undefined;
  /** Applies to the tables that are created later. All Regions share the initial tables. */
  readonly separatesRegions?: boolean | undefined;
  /** Determines the table IDs, together with the start time. */
  readonly seed?: number;
  readonly leniency?: Leniency | undefined;
}

/**
 * Creates the initial tables from definitions in `CreateTable` format, which may also have
 * CloudFormation's `TimeToLiveSpecification` and `PointInTimeRecoverySpecification`.
 *
 * @throws RangeError with AWS's message for a table that DynamoDB would reject
 */
export async function createInitialTables(
  tables: readonly object[],
  startTime: number,
  { calm = false, seed = 0, leniency, separatesRegions }: InitialTablesOptions = {},
): Promise<InitialTables> {
  const setupAccount = { ...createAccount(noDelays), leniency };
  const specs = new Map<string, TableSpec>();
  const random = createStreams(seed)(`initial-tables/${startTime}`);
  const region: Region<never> = {
    now: () => startTime,
    send: () =>
      Promise.reject(
        new Error("items cannot be accessed while the initial tables are being created"),
      ),
    readStream: async () => undefined,
    wait: async () => {},
    pick: (count) => random.below(count),
    createTable: (spec) => void specs.set(spec.name, spec),
    changeTable: (spec) => void specs.set(spec.name, spec),
    deleteTable: (name) => void specs.delete(name),
    getTableStats: () => ({ items: 0, bytes: 0 }),
    listPartitionRanges: () => [],
    isBackfilled: () => true,
    isReady: () => true,
    streamProgress: () => ({ version: 0, isCurrent: true }),
  };
  for (const table of tables as readonly JsonObject[]) {
    const { TableName } = table;
    for (const [operation, input] of listSetupCalls(table)) {
      const { status, body } = await call(operation, { ...input, TableName }, region, setupAccount);
      if (status === 200) continue;
      const { message, Message } = body as JsonObject;
      throw new RangeError(`table ${TableName ?? "(unnamed)"}: ${message ?? Message}`);
    }
  }
  return {
    account: { ...setupAccount, separatesRegions, delays: calm ? noDelays : defaultDelays },
    specs: [...specs.values()],
  };
}

function* listSetupCalls(table: JsonObject): Generator<readonly [string, JsonObject]> {
  yield ["CreateTable", toCreateTableRequest(JSON.parse(JSON.stringify(table, fillUnresolved)))];
  const { TimeToLiveSpecification: ttl } = table;
  const { Enabled = true, AttributeName } = asObject(ttl);
  if (ttl !== undefined && !isFalse(Enabled)) {
    yield ["UpdateTimeToLive", { TimeToLiveSpecification: { Enabled: true, AttributeName } }];
  }
  const { PointInTimeRecoverySpecification } = table;
  if (PointInTimeRecoverySpecification !== undefined) {
    yield ["UpdateContinuousBackups", { PointInTimeRecoverySpecification }];
  }
}

const assumedValues: JsonObject = {
  AttributeType: "S",
  ProjectionType: "ALL",
  StreamEnabled: true,
  StreamViewType: "NEW_AND_OLD_IMAGES",
};

/**
 * A JSON replacer for template parameters that have no value. An attribute takes the parameter's
 * name, an optional setting is omitted, and other settings come from `assumedValues`.
 */
function fillUnresolved(field: string, value: unknown): unknown {
  const toName = (name: unknown): unknown =>
    isUnresolved(name) ? toPlaceholderText(name).replaceAll(/\$\{([^}]*)\}/g, "$1") : name;
  if (field === "AttributeName") return toName(value);
  if (field === "NonKeyAttributes" && value) return [value].flat().map(toName);
  if (!isUnresolved(value)) return value;
  return omittedFields.test(field) ? undefined : (assumedValues[field] ?? value);
}

const omittedFields = /^(BillingMode|TableClass|StreamSpecification|OnDemandThroughput)$/;

/** Converts a `DescribeTable` response or a template resource to a `CreateTable` request. */
function toCreateTableRequest({ BillingModeSummary, ...definition }: JsonObject): JsonObject {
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

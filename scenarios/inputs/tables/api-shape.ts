/** Parses a table definition in the format of the DynamoDB API. */

import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
  StreamView,
} from "../../engine/described-table.ts";
import { asObject, asObjectArray, InputError, isObject, type JsonObject } from "../parsing.ts";

/**
 * Validates an API table definition (`shape`) and converts it to a table description. `where` names
 * the input in error messages.
 *
 * @throws InputError that names the invalid or missing field
 */
export function parseTableDefinition(shape: JsonObject, where: string): DescribedTable {
  const name = sanitizeName(shape.TableName) ?? "my-table";
  const at = `${where}, ${name}`;
  const keys = parseKeySchema(shape.KeySchema);
  if (keys.partitionKey === undefined) {
    throw new InputError(
      `${at}: the table has no partition key: expected a KeySchema with a HASH key`,
    );
  }
  const mode = parseBillingMode(shape);
  const capacity = parseCapacity(shape, mode, at);
  const bytes = parseOptionalNumber(shape.TableSizeBytes, "TableSizeBytes", at);
  const stream = parseStreamView(shape.StreamSpecification);
  const expiry = parseTtlAttribute(shape.TimeToLiveSpecification);
  return {
    name,
    partitionKey: keys.partitionKey,
    ...(keys.sortKey === undefined ? {} : { sortKey: keys.sortKey }),
    capacity,
    indexes: [
      ...asObjectArray(shape.GlobalSecondaryIndexes).map((index) =>
        parseIndex(index, "global", mode, at),
      ),
      ...asObjectArray(shape.LocalSecondaryIndexes).map((index) =>
        parseIndex(index, "local", mode, at),
      ),
    ],
    ...(bytes === undefined ? {} : { bytes }),
    ...(stream === undefined ? {} : { stream }),
    ...(expiry === undefined ? {} : { expiry }),
    ...parseRegions(shape),
  };
}

/**
 * Converts a value to a name that AWS allows. Unresolved template variables, as in
 * "${Stage}-orders", are removed.
 */
export function sanitizeName(value: unknown): string | undefined {
  const filled = asNonEmptyString(value)?.replaceAll(/\$\{[^}]*\}/g, "");
  return asNonEmptyString(filled?.replaceAll(/[^\w.-]+/g, "-").replaceAll(/^[-.]+|[-.]+$/g, ""));
}

export const asNonEmptyString = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : undefined;

/** Also accepts numeric strings, which templates may use. */
export function parseOptionalNumber(value: unknown, name: string, at: string): number | undefined {
  if (value === undefined || value === null) return undefined;
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  if (typeof number === "number" && Number.isFinite(number)) return number;
  throw new InputError(
    `${at}: invalid ${name} ${JSON.stringify(value).slice(0, 60)}: expected a number, or a parameter with a default`,
  );
}

function parseKeySchema(schema: unknown): { partitionKey?: string; sortKey?: string } {
  // An index key may consist of several attributes of each key type.
  const named = (type: string): string | undefined =>
    asObjectArray(schema)
      .filter(({ KeyType }) => KeyType === type)
      .map(({ AttributeName }) => AttributeName)
      .join("+") || undefined;
  const [partitionKey, sortKey] = [named("HASH"), named("RANGE")];
  return { ...(partitionKey && { partitionKey }), ...(sortKey && { sortKey }) };
}

type Mode = DescribedCapacity["mode"];

/**
 * The API's default billing mode is PROVISIONED, but a table without provisioned throughput must be
 * on demand.
 */
function parseBillingMode(shape: JsonObject): Mode {
  const billingMode = shape.BillingMode ?? asObject(shape.BillingModeSummary).BillingMode;
  if (billingMode !== undefined)
    return billingMode === "PAY_PER_REQUEST" ? "on-demand" : "provisioned";
  return isObject(shape.ProvisionedThroughput) ? "provisioned" : "on-demand";
}

function parseCapacity(shape: JsonObject, mode: Mode, at: string): DescribedCapacity {
  const warm = asObject(shape.WarmThroughput);
  const limits: Record<string, number | undefined> = {
    warmRead: parseOptionalNumber(warm.ReadUnitsPerSecond, "ReadUnitsPerSecond", at),
    warmWrite: parseOptionalNumber(warm.WriteUnitsPerSecond, "WriteUnitsPerSecond", at),
  };
  if (mode === "provisioned") {
    const provisioned = asObject(shape.ProvisionedThroughput);
    limits.read = parseOptionalNumber(provisioned.ReadCapacityUnits, "ReadCapacityUnits", at);
    limits.write = parseOptionalNumber(provisioned.WriteCapacityUnits, "WriteCapacityUnits", at);
    if (!(limits.read! >= 1 && limits.write! >= 1)) {
      throw new InputError(
        `${at}: provisioned capacity is missing: expected ReadCapacityUnits and WriteCapacityUnits of at least 1`,
      );
    }
  } else {
    const maxThroughput = asObject(shape.OnDemandThroughput);
    limits.maxRead = parseOptionalNumber(
      maxThroughput.MaxReadRequestUnits,
      "MaxReadRequestUnits",
      at,
    );
    limits.maxWrite = parseOptionalNumber(
      maxThroughput.MaxWriteRequestUnits,
      "MaxWriteRequestUnits",
      at,
    );
  }
  // Drop the values that are absent or not positive. The API uses -1 for no maximum.
  const known = Object.entries(limits).filter(([, units]) => units !== undefined && units > 0);
  return { mode, ...Object.fromEntries(known) };
}

/** A GSI has the same capacity mode as its table. */
function parseIndex(
  index: JsonObject,
  kind: DescribedIndex["kind"],
  mode: Mode,
  at: string,
): DescribedIndex {
  const name = sanitizeName(index.IndexName) ?? "index";
  const { partitionKey, sortKey } = parseKeySchema(index.KeySchema);
  return {
    name,
    kind,
    ...(kind === "local" || partitionKey === undefined ? {} : { partitionKey }),
    ...(sortKey === undefined ? {} : { sortKey }),
    projection: parseProjection(asObject(index.Projection)),
    ...(kind === "local" ? {} : { capacity: parseCapacity(index, mode, `${at}, ${name}`) }),
  };
}

function parseProjection({
  ProjectionType,
  NonKeyAttributes,
}: JsonObject): DescribedIndex["projection"] {
  if (ProjectionType === "KEYS_ONLY") return "keys-only";
  if (ProjectionType !== "INCLUDE") return "all";
  return Array.isArray(NonKeyAttributes) ? NonKeyAttributes.map(String) : [];
}

function parseStreamView(specification: unknown): StreamView | undefined {
  const { StreamEnabled = true, StreamViewType } = asObject(specification);
  if (StreamEnabled === false) return undefined;
  return views[String(StreamViewType)];
}

const views: Readonly<Record<string, StreamView>> = {
  KEYS_ONLY: "keys-only",
  NEW_IMAGE: "new-image",
  OLD_IMAGE: "old-image",
  NEW_AND_OLD_IMAGES: "new-and-old-images",
};

function parseTtlAttribute(specification: unknown): string | undefined {
  const { Enabled = true, AttributeName } = asObject(specification);
  return Enabled === false || Enabled === "false" ? undefined : asNonEmptyString(AttributeName);
}

function parseRegions(shape: JsonObject): Pick<DescribedTable, "regions" | "strong"> {
  // The Region is the fourth field of the ARN:
  // "arn:aws:dynamodb:eu-west-1:000000000000:table/orders".
  const homeRegion = asNonEmptyString(shape.TableArn)?.split(":")[3];
  const named = (parts: unknown) =>
    asObjectArray(parts).flatMap(({ RegionName }) => asNonEmptyString(RegionName) ?? []);
  const [witness] = named(shape.GlobalTableWitnesses);
  const regions = [
    ...new Set([
      ...(homeRegion ? [homeRegion] : []),
      ...named(shape.Replicas),
      ...(witness ? [witness] : []),
    ]),
  ];
  if (regions.length < 2) return {};
  if (shape.MultiRegionConsistency !== "STRONG") return { regions };
  return { regions, strong: witness === undefined ? {} : { witness } };
}

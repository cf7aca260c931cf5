/**
 * A table as DynamoDB's API has it: what `describe-table` prints and `create-table` takes, and what a
 * CloudFormation template writes down. Other formats are brought into this shape first.
 */

import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
  StreamView,
} from "../../engine/described-table.ts";
import { InputError, isObject, type Part, partOf, partsIn } from "../parsing.ts";

/** @throws InputError for a part that is there and cannot be read, by its name */
export function tableOfShape(shape: Part, where: string): DescribedTable {
  const name = nameIn(shape.TableName) ?? "my-table";
  const at = `${where}, ${name}`;
  const keys = keysIn(shape.KeySchema);
  if (keys.partitionKey === undefined) {
    throw new InputError(`${at}: it has no partition key: expected a KeySchema with one of HASH`);
  }
  const mode = modeOf(shape);
  const capacity = capacityOf(shape, mode, at);
  const bytes = numberOf(shape.TableSizeBytes, "TableSizeBytes", at);
  const stream = streamOf(shape.StreamSpecification);
  const expiry = expiryOf(shape.TimeToLiveSpecification);
  return {
    name,
    partitionKey: keys.partitionKey,
    ...(keys.sortKey === undefined ? {} : { sortKey: keys.sortKey }),
    capacity,
    indexes: [
      ...partsIn(shape.GlobalSecondaryIndexes).map((index) => indexOf(index, "global", mode, at)),
      ...partsIn(shape.LocalSecondaryIndexes).map((index) => indexOf(index, "local", mode, at)),
    ],
    ...(bytes === undefined ? {} : { bytes }),
    ...(stream === undefined ? {} : { stream }),
    ...(expiry === undefined ? {} : { expiry }),
    ...regionsOf(shape),
  };
}

/** A name as AWS allows it: what a template could not fill in, as in "${Stage}-orders", is left out. */
export function nameIn(value: unknown): string | undefined {
  const filled = textOf(value)?.replaceAll(/\$\{[^}]*\}/g, "");
  return textOf(filled?.replaceAll(/[^\w.-]+/g, "-").replaceAll(/^[-.]+|[-.]+$/g, ""));
}

export const textOf = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : undefined;

/** Templates write numbers as texts, too. */
export function numberOf(value: unknown, name: string, at: string): number | undefined {
  if (value === undefined || value === null) return undefined;
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  if (typeof number === "number" && Number.isFinite(number)) return number;
  throw new InputError(
    `${at}: ${name} is ${JSON.stringify(value).slice(0, 60)}: expected a number, or a parameter with a default`,
  );
}

function keysIn(schema: unknown): { partitionKey?: string; sortKey?: string } {
  // An index may have several attributes of each kind.
  const named = (type: string): string | undefined =>
    partsIn(schema)
      .filter(({ KeyType }) => KeyType === type)
      .map(({ AttributeName }) => AttributeName)
      .join("+") || undefined;
  const [partitionKey, sortKey] = [named("HASH"), named("RANGE")];
  return { ...(partitionKey && { partitionKey }), ...(sortKey && { sortKey }) };
}

type Mode = DescribedCapacity["mode"];

/** Nothing said is PROVISIONED to the API; without units it cannot be. */
function modeOf(shape: Part): Mode {
  const said = shape.BillingMode ?? partOf(shape.BillingModeSummary).BillingMode;
  if (said !== undefined) return said === "PAY_PER_REQUEST" ? "on-demand" : "provisioned";
  return isObject(shape.ProvisionedThroughput) ? "provisioned" : "on-demand";
}

function capacityOf(shape: Part, mode: Mode, at: string): DescribedCapacity {
  const warm = partOf(shape.WarmThroughput);
  const found: Record<string, number | undefined> = {
    warmRead: numberOf(warm.ReadUnitsPerSecond, "ReadUnitsPerSecond", at),
    warmWrite: numberOf(warm.WriteUnitsPerSecond, "WriteUnitsPerSecond", at),
  };
  if (mode === "provisioned") {
    const bought = partOf(shape.ProvisionedThroughput);
    found.read = numberOf(bought.ReadCapacityUnits, "ReadCapacityUnits", at);
    found.write = numberOf(bought.WriteCapacityUnits, "WriteCapacityUnits", at);
    if (!(found.read! >= 1 && found.write! >= 1)) {
      throw new InputError(
        `${at}: it is provisioned, and its units are missing: expected ReadCapacityUnits and WriteCapacityUnits from 1`,
      );
    }
  } else {
    const most = partOf(shape.OnDemandThroughput);
    found.maxRead = numberOf(most.MaxReadRequestUnits, "MaxReadRequestUnits", at);
    found.maxWrite = numberOf(most.MaxWriteRequestUnits, "MaxWriteRequestUnits", at);
  }
  // -1 says that there is no maximum.
  const known = Object.entries(found).filter(([, units]) => units !== undefined && units > 0);
  return { mode, ...Object.fromEntries(known) };
}

/** A global index has the mode of its table. */
function indexOf(
  index: Part,
  kind: DescribedIndex["kind"],
  mode: Mode,
  at: string,
): DescribedIndex {
  const name = nameIn(index.IndexName) ?? "index";
  const { partitionKey, sortKey } = keysIn(index.KeySchema);
  return {
    name,
    kind,
    ...(kind === "local" || partitionKey === undefined ? {} : { partitionKey }),
    ...(sortKey === undefined ? {} : { sortKey }),
    projection: projectionOf(partOf(index.Projection)),
    ...(kind === "local" ? {} : { capacity: capacityOf(index, mode, `${at}, ${name}`) }),
  };
}

function projectionOf({ ProjectionType, NonKeyAttributes }: Part): DescribedIndex["projection"] {
  if (ProjectionType === "KEYS_ONLY") return "keys-only";
  if (ProjectionType !== "INCLUDE") return "all";
  return Array.isArray(NonKeyAttributes) ? NonKeyAttributes.map(String) : [];
}

function streamOf(specification: unknown): StreamView | undefined {
  const { StreamEnabled = true, StreamViewType } = partOf(specification);
  if (StreamEnabled === false) return undefined;
  return views[String(StreamViewType)];
}

const views: Readonly<Record<string, StreamView>> = {
  KEYS_ONLY: "keys-only",
  NEW_IMAGE: "new-image",
  OLD_IMAGE: "old-image",
  NEW_AND_OLD_IMAGES: "new-and-old-images",
};

function expiryOf(specification: unknown): string | undefined {
  const { Enabled = true, AttributeName } = partOf(specification);
  return Enabled === false || Enabled === "false" ? undefined : textOf(AttributeName);
}

function regionsOf(shape: Part): Pick<DescribedTable, "regions" | "strong"> {
  // "arn:aws:dynamodb:eu-west-1:000000000000:table/orders"
  const own = textOf(shape.TableArn)?.split(":")[3];
  const named = (parts: unknown) =>
    partsIn(parts).flatMap(({ RegionName }) => textOf(RegionName) ?? []);
  const [witness] = named(shape.GlobalTableWitnesses);
  const regions = [
    ...new Set([...(own ? [own] : []), ...named(shape.Replicas), ...(witness ? [witness] : [])]),
  ];
  if (regions.length < 2) return {};
  if (shape.MultiRegionConsistency !== "STRONG") return { regions };
  return { regions, strong: witness === undefined ? {} : { witness } };
}

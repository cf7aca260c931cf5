/** Tables of a CloudFormation template: written by hand, for SAM, or synthesised by the CDK. */

import { isObject } from "../stored-parts.ts";
import { type Part, partOf, partsIn } from "./api-shape.ts";
import { resolverOf } from "./intrinsics.ts";

/** A table in the shape of the API, and the name by which its file knows it. */
export interface FoundTable {
  readonly id: string;
  readonly shape: Part;
}

export function tablesInTemplate(template: Part): readonly FoundTable[] {
  const resolve = resolverOf(template);
  return Object.entries(partOf(template.Resources)).flatMap(([id, resource]) => {
    const { Type, Properties } = partOf(resource);
    const shapeOf = shapes[String(Type)];
    if (shapeOf === undefined) return [];
    const properties = partOf(resolve(Properties));
    const shape = shapeOf(properties);
    const named = typeof shape.TableName === "string" ? {} : { TableName: id };
    return [{ id, shape: { ...shape, ...named } }];
  });
}

const shapes: Readonly<Record<string, (properties: Part) => Part>> = {
  "AWS::DynamoDB::Table": (properties) => properties,
  "AWS::DynamoDB::GlobalTable": globalTable,
  "AWS::Serverless::SimpleTable": ({ PrimaryKey, ...properties }) => {
    const { Name = "id", Type = "String" } = partOf(PrimaryKey);
    return {
      ...properties,
      // SAM writes String, Number and Binary for S, N and B.
      AttributeDefinitions: [{ AttributeName: Name, AttributeType: String(Type)[0] }],
      KeySchema: [{ AttributeName: Name, KeyType: "HASH" }],
    };
  },
};

/** Writes are the table's, reads those of its first replica; of auto scaling, the least. */
function globalTable(properties: Part): Part {
  const { GlobalSecondaryIndexes, Replicas, ...rest } = properties;
  const replicas = partsIn(Replicas);
  const [first = {}] = replicas;
  const readsOf = (name: unknown): Part =>
    partsIn(first.GlobalSecondaryIndexes).find(({ IndexName }) => IndexName === name) ?? {};
  return {
    ...rest,
    ...throughputOf(properties, first),
    ...(GlobalSecondaryIndexes === undefined
      ? {}
      : {
          GlobalSecondaryIndexes: partsIn(GlobalSecondaryIndexes).map((index) => ({
            ...index,
            ...throughputOf(index, readsOf(index.IndexName)),
          })),
        }),
    Replicas: replicas.map(({ Region }) => ({ RegionName: Region })),
    GlobalTableWitnesses: partsIn(properties.GlobalTableWitnesses).map(({ Region }) => ({
      RegionName: Region,
    })),
  };
}

function throughputOf(writes: Part, reads: Part): Part {
  const written = partOf(writes.WriteProvisionedThroughputSettings);
  const read = partOf(reads.ReadProvisionedThroughputSettings);
  const least = (scaling: unknown): unknown => partOf(scaling).MinCapacity;
  const WriteCapacityUnits = least(written.WriteCapacityAutoScalingSettings);
  const ReadCapacityUnits = read.ReadCapacityUnits ?? least(read.ReadCapacityAutoScalingSettings);
  const most = {
    ...partOf(writes.WriteOnDemandThroughputSettings),
    ...partOf(reads.ReadOnDemandThroughputSettings),
  };
  return {
    ...(isObject(writes.WriteProvisionedThroughputSettings)
      ? { ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } }
      : {}),
    OnDemandThroughput: most,
  };
}

/**
 * Extracts tables from a Terraform plan or state, as printed by `terraform show -json` or stored in
 * a state file.
 */

import { asObject, asObjectArray, type JsonObject } from "../parsing.ts";
import type { TableResource } from "./cloudformation.ts";

export const isTerraform = (document: JsonObject): boolean =>
  "terraform_version" in document || "planned_values" in document;

export function findTerraformTables(document: JsonObject): readonly TableResource[] {
  const { planned_values: planned, values, resources } = document;
  const found: readonly JsonObject[] =
    resources === undefined
      ? listResources(asObject(asObject(planned ?? values).root_module))
      : asObjectArray(resources).flatMap((resource) =>
          asObjectArray(resource.instances).map((instance) => ({
            ...resource,
            values: instance.attributes,
          })),
        );
  return found
    .filter(({ type, mode = "managed" }) => type === "aws_dynamodb_table" && mode === "managed")
    .map(({ name, values: attributes }) => ({
      id: String(name),
      shape: convertTable(asObject(attributes), String(name)),
    }));
}

const listResources = (module: JsonObject): readonly JsonObject[] => [
  ...asObjectArray(module.resources),
  ...asObjectArray(module.child_modules).flatMap(listResources),
];

function convertTable(table: JsonObject, name: string): JsonObject {
  const [ttl] = asObjectArray(table.ttl);
  const replicas = asObjectArray(table.replica);
  const isStrong = replicas.some(({ consistency_mode: mode }) => mode === "STRONG");
  return {
    TableName: table.name ?? name,
    TableArn: table.arn,
    ...convertCommonFields(table),
    AttributeDefinitions: asObjectArray(table.attribute).map((each) => ({
      AttributeName: each.name,
      AttributeType: each.type,
    })),
    BillingMode: table.billing_mode ?? "PROVISIONED",
    GlobalSecondaryIndexes: asObjectArray(table.global_secondary_index).map(convertIndex),
    LocalSecondaryIndexes: asObjectArray(table.local_secondary_index).map((index) =>
      convertIndex({ hash_key: table.hash_key, ...index }),
    ),
    StreamSpecification: {
      StreamEnabled: table.stream_enabled === true,
      StreamViewType: table.stream_view_type,
    },
    TimeToLiveSpecification: { Enabled: ttl?.enabled === true, AttributeName: ttl?.attribute_name },
    Replicas: replicas.map(({ region_name: RegionName }) => ({ RegionName })),
    ...(isStrong ? { MultiRegionConsistency: "STRONG" } : {}),
    GlobalTableWitnesses: asObjectArray(table.global_table_witness).map(
      ({ region_name: RegionName }) => ({
        RegionName,
      }),
    ),
  };
}

const convertIndex = (index: JsonObject): JsonObject => ({
  IndexName: index.name,
  ...convertCommonFields(index),
  Projection: {
    ProjectionType: index.projection_type,
    NonKeyAttributes: index.non_key_attributes ?? [],
  },
});

/** Converts the fields that tables and indexes have in common. */
function convertCommonFields(resource: JsonObject): JsonObject {
  const [warm] = asObjectArray(resource.warm_throughput);
  const [maxThroughput] = asObjectArray(resource.on_demand_throughput);
  const key = (name: unknown, KeyType: string): readonly JsonObject[] =>
    name ? [{ AttributeName: name, KeyType }] : [];
  const listed = asObjectArray(resource.key_schema).map((each) => ({
    AttributeName: each.attribute_name,
    KeyType: each.key_type,
  }));
  return {
    KeySchema:
      listed.length > 0
        ? listed
        : [...key(resource.hash_key, "HASH"), ...key(resource.range_key, "RANGE")],
    ProvisionedThroughput: {
      ReadCapacityUnits: resource.read_capacity,
      WriteCapacityUnits: resource.write_capacity,
    },
    WarmThroughput: {
      ReadUnitsPerSecond: warm?.read_units_per_second,
      WriteUnitsPerSecond: warm?.write_units_per_second,
    },
    OnDemandThroughput: {
      MaxReadRequestUnits: maxThroughput?.max_read_request_units,
      MaxWriteRequestUnits: maxThroughput?.max_write_request_units,
    },
  };
}

/** Tables of Terraform, as `terraform show -json` has a plan or a state, or as a state file keeps them. */

import { type Part, partOf, partsIn } from "../parsing.ts";
import type { FoundTable } from "./cloudformation.ts";

export const isTerraform = (document: Part): boolean =>
  "terraform_version" in document || "planned_values" in document;

export function tablesInTerraform(document: Part): readonly FoundTable[] {
  const { planned_values: planned, values, resources } = document;
  const found: readonly Part[] =
    resources === undefined
      ? resourcesIn(partOf(partOf(planned ?? values).root_module))
      : partsIn(resources).flatMap((resource) =>
          partsIn(resource.instances).map((instance) => ({
            ...resource,
            values: instance.attributes,
          })),
        );
  return found
    .filter(({ type, mode = "managed" }) => type === "aws_dynamodb_table" && mode === "managed")
    .map(({ name, values: attributes }) => ({
      id: String(name),
      shape: shapeOf(partOf(attributes), String(name)),
    }));
}

const resourcesIn = (module: Part): readonly Part[] => [
  ...partsIn(module.resources),
  ...partsIn(module.child_modules).flatMap(resourcesIn),
];

function shapeOf(table: Part, name: string): Part {
  const [ttl] = partsIn(table.ttl);
  const replicas = partsIn(table.replica);
  const isStrong = replicas.some(({ consistency_mode: mode }) => mode === "STRONG");
  return {
    TableName: table.name ?? name,
    TableArn: table.arn,
    ...commonOf(table),
    AttributeDefinitions: partsIn(table.attribute).map((each) => ({
      AttributeName: each.name,
      AttributeType: each.type,
    })),
    BillingMode: table.billing_mode ?? "PROVISIONED",
    GlobalSecondaryIndexes: partsIn(table.global_secondary_index).map(indexOf),
    LocalSecondaryIndexes: partsIn(table.local_secondary_index).map((index) =>
      indexOf({ hash_key: table.hash_key, ...index }),
    ),
    StreamSpecification: {
      StreamEnabled: table.stream_enabled === true,
      StreamViewType: table.stream_view_type,
    },
    TimeToLiveSpecification: { Enabled: ttl?.enabled === true, AttributeName: ttl?.attribute_name },
    Replicas: replicas.map(({ region_name: RegionName }) => ({ RegionName })),
    ...(isStrong ? { MultiRegionConsistency: "STRONG" } : {}),
    GlobalTableWitnesses: partsIn(table.global_table_witness).map(
      ({ region_name: RegionName }) => ({
        RegionName,
      }),
    ),
  };
}

const indexOf = (index: Part): Part => ({
  IndexName: index.name,
  ...commonOf(index),
  Projection: {
    ProjectionType: index.projection_type,
    NonKeyAttributes: index.non_key_attributes ?? [],
  },
});

/** What a table and an index have alike. */
function commonOf(of: Part): Part {
  const [warm] = partsIn(of.warm_throughput);
  const [most] = partsIn(of.on_demand_throughput);
  const key = (name: unknown, KeyType: string): readonly Part[] =>
    name ? [{ AttributeName: name, KeyType }] : [];
  const listed = partsIn(of.key_schema).map((each) => ({
    AttributeName: each.attribute_name,
    KeyType: each.key_type,
  }));
  return {
    KeySchema:
      listed.length > 0 ? listed : [...key(of.hash_key, "HASH"), ...key(of.range_key, "RANGE")],
    ProvisionedThroughput: {
      ReadCapacityUnits: of.read_capacity,
      WriteCapacityUnits: of.write_capacity,
    },
    WarmThroughput: {
      ReadUnitsPerSecond: warm?.read_units_per_second,
      WriteUnitsPerSecond: warm?.write_units_per_second,
    },
    OnDemandThroughput: {
      MaxReadRequestUnits: most?.max_read_request_units,
      MaxWriteRequestUnits: most?.max_write_request_units,
    },
  };
}

/** Converts Terraform's resources to tables in the format of the DynamoDB API. */

import { asObjectArray, type JsonObject } from "../parsing.ts";
import { createEventSourceFinder, type UnreadReceiver } from "./event-sources/terraform-events.ts";
import { type AddNote, labelOwnRegion, noImpact, noteIgnored, warnIgnored } from "./notes.ts";
import { selectScalingRules } from "./scalable-targets.ts";
import { isOn, isUnresolved, type TableResource } from "./table-resource.ts";
import { isLegacyReplica, listAttachments, mergeAttachments } from "./terraform-attachments.ts";
import { auditResource } from "./terraform-fields.ts";
import {
  findRegion,
  firstBlock,
  getTableName,
  type TerraformResource,
  tableType,
} from "./terraform-resource.ts";
import { listScalableTargets, selectTargets } from "./terraform-scaling.ts";

/** Converts the tables among `candidates`, with their GSIs, replicas and auto scaling. */
export function convertResources(
  resources: readonly TerraformResource[],
  candidates = resources,
  receivers: readonly UnreadReceiver[] = [],
): readonly TableResource[] {
  const tables = resources.filter(({ type }) => type === tableType);
  const names = tables.map(getTableName);
  const attachments = listAttachments(resources, tables);
  const targets = listScalableTargets(resources);
  const ignoredResources = resources.filter(({ type }) => ignoredResourceTypes.test(type));
  const destinations = resources.filter(
    ({ type }) => type === "aws_dynamodb_kinesis_streaming_destination",
  );
  const listEventSources = createEventSourceFinder(resources, receivers);

  return candidates
    .filter(({ type }) => type === tableType)
    .map((table) => {
      const attached = attachments.flatMap((each) =>
        each.tables.includes(table) ? [each.resource] : [],
      );
      const notes = [...(table.notes ?? []), ...[table, ...attached].flatMap(auditResource)];
      const note: AddNote = (each) => notes.push(each);
      const values = mergeAttachments(table, attachments, note);
      for (const { type, name, tables: addresses } of ignoredResources) {
        if (addresses?.includes(table.address) === false) continue;
        note(
          warnIgnored(
            `${type}.${name}`,
            `Ignored the resource ${type}.${name}: it is not simulated or billed.`,
            noImpact,
          ),
        );
      }
      const isOwn = ({ tables: addresses }: TerraformResource) =>
        addresses?.includes(table.address);
      const destination = destinations.find(
        (each) =>
          isOwn(each) ?? (tables.length === 1 || each.values.table_name === getTableName(table)),
      );
      const shape = {
        ...convertTable(values, table.name),
        ...(destination && {
          KinesisStreamSpecification: { StreamArn: destination.values.stream_arn },
        }),
      };
      const own = selectTargets(targets, table, asObjectArray(values.replica).length > 0, note);
      const listUnset = (part: "key" | "capacity") =>
        [table, ...attached].flatMap(({ unset }) => unset?.[part] ?? []);
      return {
        id: table.name,
        shape: { ...shape, Replicas: listReplicas(table, values, note) },
        eventSources: listEventSources(table, shape, destination),
        scaling: selectScalingRules(own, [getTableName(table)], names, note),
        notes,
        unset: { key: listUnset("key"), capacity: listUnset("capacity") },
        isReplica: isLegacyReplica(table, attachments),
      };
    });
}

/** Features of a table that consume none of its capacity, and that the bill does not include. */
const ignoredResourceTypes = /^aws_dynamodb_contributor_/;

/** An unresolved value is kept, so that it is reported. */
const toBoolean = (value: unknown): unknown => (isUnresolved(value) ? value : isOn(value));

/** Lists a table's replicas. Its own Region is added first, unless an ARN already names it. */
function listReplicas(
  table: TerraformResource,
  { replica, listsOwnRegion, arn }: JsonObject,
  note: AddNote,
): readonly JsonObject[] {
  const region = findRegion(table);
  const listed = asObjectArray(replica).map((each) => ({
    RegionName: each.region_name,
    ...convertRecovery(each.point_in_time_recovery),
  }));
  const others = listed.filter(({ RegionName }) => RegionName !== region);
  if (arn || (listsOwnRegion && others.length === listed.length)) return others;
  if (!listsOwnRegion && others.length < listed.length)
    note(
      noteIgnored(
        "replica",
        `Ignored the replica in ${region}: it is the table's own Region.`,
        noImpact,
      ),
    );
  if (others.length === 0) return region && !isUnresolved(region) ? [{ RegionName: region }] : [];
  return [{ RegionName: region ?? labelOwnRegion(note) }, ...others];
}

const convertRecovery = (enabled: unknown): JsonObject =>
  isOn(enabled)
    ? { PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: toBoolean(enabled) } }
    : {};

function convertTable(table: JsonObject, name: string): JsonObject {
  // A capacity simulation does not need the types, so an incomplete list is left out.
  const attributes = [table.attribute].flat().some(isUnresolved)
    ? []
    : asObjectArray(table.attribute);
  const witnesses = asObjectArray(table.global_table_witness);
  const [ttl] = asObjectArray(table.ttl);
  const replicas = asObjectArray(table.replica);
  const consistency = replicas.find(({ consistency_mode: mode }) => mode)?.consistency_mode;
  return {
    TableName: table.name ?? name,
    TableArn: table.arn,
    ...convertCommonFields(table),
    AttributeDefinitions: attributes.map(({ name, type }) => ({
      AttributeName: name,
      AttributeType: type,
    })),
    BillingMode: table.billing_mode ?? "PROVISIONED",
    GlobalSecondaryIndexes: asObjectArray(table.global_secondary_index).map(convertIndex),
    LocalSecondaryIndexes: asObjectArray(table.local_secondary_index).map((index) =>
      convertIndex({ hash_key: table.hash_key, ...index }),
    ),
    StreamSpecification: {
      StreamEnabled: toBoolean(table.stream_enabled),
      StreamViewType: table.stream_view_type,
    },
    TimeToLiveSpecification: {
      Enabled: toBoolean(ttl?.enabled),
      AttributeName: ttl?.attribute_name,
    },
    ...(consistency ? { MultiRegionConsistency: consistency } : {}),
    ...(table.table_class ? { TableClass: table.table_class } : {}),
    ...convertRecovery(asObjectArray(table.point_in_time_recovery)[0]?.enabled),
    GlobalTableWitnesses: witnesses.map((each) => ({ RegionName: each.region_name })),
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

function convertCommonFields(resource: JsonObject): JsonObject {
  const warm = firstBlock(resource.warm_throughput);
  const maxThroughput = firstBlock(resource.on_demand_throughput);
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
      ReadUnitsPerSecond: warm.read_units_per_second,
      WriteUnitsPerSecond: warm.write_units_per_second,
    },
    OnDemandThroughput: {
      MaxReadRequestUnits: maxThroughput.max_read_request_units,
      MaxWriteRequestUnits: maxThroughput.max_write_request_units,
    },
  };
}

/**
 * Converts an AWS::DynamoDB::GlobalTable, which has write settings per table and read settings per
 * replica.
 */

import { asObject, asObjectArray, type JsonObject } from "../parsing.ts";
import { describeReplicaSetting, type ReplicaSetting, replicaReason } from "./api-fields.ts";
import { convertTracking, trackingFields } from "./cloudformation-scaling.ts";
import {
  auditFields,
  evaluated,
  type FieldRules,
  irrelevant,
  nested,
  notBilled,
} from "./field-audit.ts";
import { type AddNote, labelOwnRegion, warnIgnored } from "./notes.ts";
import { regionParameter } from "./parameters.ts";
import {
  quote,
  type ScalingRule,
  type TableResource,
  toPlaceholderText,
} from "./table-resource.ts";

const autoScaling = nested({
  ...evaluated("MinCapacity MaxCapacity"),
  ...irrelevant("SeedCapacity"),
  TargetTrackingScalingPolicyConfiguration: nested(trackingFields),
});

const writeFields: FieldRules = {
  WriteProvisionedThroughputSettings: nested({ WriteCapacityAutoScalingSettings: autoScaling }),
  WriteOnDemandThroughputSettings: nested(evaluated("MaxWriteRequestUnits")),
};

const readFields: FieldRules = {
  ReadProvisionedThroughputSettings: nested({
    ...evaluated("ReadCapacityUnits"),
    ReadCapacityAutoScalingSettings: autoScaling,
  }),
  ReadOnDemandThroughputSettings: nested(evaluated("MaxReadRequestUnits")),
  ContributorInsightsSpecification: notBilled,
};

const replicaFields: FieldRules = {
  ...readFields,
  ...evaluated("Region TableClass PointInTimeRecoverySpecification"),
  ...irrelevant("Tags SSESpecification DeletionProtectionEnabled ResourcePolicy"),
  ...irrelevant("ReplicaStreamSpecification GlobalTableSettingsReplicationMode"),
  GlobalSecondaryIndexes: nested({ ...readFields, ...evaluated("IndexName") }),
  KinesisStreamSpecification: notBilled,
};

/** Read capacity and the table class come from the first replica. */
export function convertGlobalTable(
  properties: JsonObject,
  note: AddNote,
): Pick<TableResource, "shape" | "scaling"> {
  const { GlobalSecondaryIndexes, Replicas, GlobalTableWitnesses } = properties;
  const replicas = asObjectArray(Replicas);
  const [firstReplica = {}] = replicas;
  // With one Region, the replica's Kinesis destination is the table's, and is reported as such.
  const { KinesisStreamSpecification } = replicas.length === 1 ? firstReplica : {};
  const rules = KinesisStreamSpecification
    ? { ...replicaFields, ...irrelevant("KinesisStreamSpecification") }
    : replicaFields;
  for (const each of auditFields({ Replicas }, { Replicas: nested(rules) })) note(each);
  const simulated = listReplicaSettings(firstReplica);
  for (const replica of replicas) {
    const text = `Ignored the read capacity and table class of the replica ${quote(replica.Region)}: ${replicaReason}.`;
    for (const [setting, value] of listReplicaSettings(replica)) {
      if (value === simulated.get(setting)) continue;
      const impact = describeReplicaSetting(setting);
      note(warnIgnored(String(replica.Region), text, impact, "--rcu, --table-class"));
    }
  }
  const table = convertThroughput(properties, firstReplica, note);
  const indexes = asObjectArray(GlobalSecondaryIndexes).map((index) => {
    const replicaSettings = asObjectArray(firstReplica.GlobalSecondaryIndexes).find(
      ({ IndexName }) => toPlaceholderText(IndexName) === toPlaceholderText(index.IndexName),
    );
    return convertThroughput(index, replicaSettings ?? {}, note);
  });
  const toRegionName = ({ Region }: JsonObject) => ({
    RegionName:
      toPlaceholderText(Region) === `\${${regionParameter}}` ? labelOwnRegion(note) : Region,
  });
  return {
    shape: {
      ...table.shape,
      ...(KinesisStreamSpecification !== undefined && { KinesisStreamSpecification }),
      ...(firstReplica.TableClass === undefined ? {} : { TableClass: firstReplica.TableClass }),
      ...(indexes.length > 0 && { GlobalSecondaryIndexes: indexes.map(({ shape }) => shape) }),
      Replicas: replicas.map((replica) => ({
        ...toRegionName(replica),
        PointInTimeRecoverySpecification: replica.PointInTimeRecoverySpecification,
      })),
      GlobalTableWitnesses: asObjectArray(GlobalTableWitnesses).map(toRegionName),
    },
    scaling: [table, ...indexes].flatMap(({ scaling }) => scaling),
  };
}

/** Returns the JSON of each setting in which replicas can differ. */
function listReplicaSettings(replica: JsonObject): ReadonlyMap<ReplicaSetting, string> {
  const indexes = asObjectArray(replica.GlobalSecondaryIndexes);
  const serialize = (parts: readonly JsonObject[], field: string) =>
    JSON.stringify(parts.flatMap((each) => each[field] ?? []));
  return new Map([
    ["rcu", serialize([replica], "ReadProvisionedThroughputSettings")],
    ["max-rcu", serialize([replica], "ReadOnDemandThroughputSettings")],
    ["index-rcu", serialize(indexes, "ReadProvisionedThroughputSettings")],
    ["index-max-rcu", serialize(indexes, "ReadOnDemandThroughputSettings")],
    ["table-class", JSON.stringify(replica.TableClass ?? "STANDARD")],
  ]);
}

function convertThroughput(resource: JsonObject, replicaSettings: JsonObject, note: AddNote) {
  const { WriteProvisionedThroughputSettings, WriteOnDemandThroughputSettings, ...rest } = resource;
  const writes = { WriteProvisionedThroughputSettings, WriteOnDemandThroughputSettings };
  const prefix = resource.IndexName === undefined ? "" : "GlobalSecondaryIndexes.";
  for (const each of auditFields(writes, writeFields, prefix)) note(each);
  const provisionedReads = asObject(replicaSettings.ReadProvisionedThroughputSettings);
  const scalingSettings = {
    read: asObject(provisionedReads.ReadCapacityAutoScalingSettings),
    write: asObject(asObject(WriteProvisionedThroughputSettings).WriteCapacityAutoScalingSettings),
  };
  const scaling = (["read", "write"] as const).flatMap((kind): ScalingRule[] => {
    const {
      MinCapacity: min,
      MaxCapacity: max,
      TargetTrackingScalingPolicyConfiguration: tracking,
    } = scalingSettings[kind];
    if (min === undefined && max === undefined) return [];
    return [{ index: resource.IndexName, kind, min, max, ...convertTracking(asObject(tracking)) }];
  });
  // SeedCapacity applies only while a table changes its billing mode.
  const shape: JsonObject = {
    ...rest,
    ...(WriteProvisionedThroughputSettings !== undefined && {
      ProvisionedThroughput: {
        ReadCapacityUnits: provisionedReads.ReadCapacityUnits ?? scalingSettings.read.MinCapacity,
        WriteCapacityUnits: scalingSettings.write.MinCapacity,
      },
    }),
    OnDemandThroughput: {
      ...asObject(WriteOnDemandThroughputSettings),
      ...asObject(replicaSettings.ReadOnDemandThroughputSettings),
    },
  };
  return { shape, scaling };
}

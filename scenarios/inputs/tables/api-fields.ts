/** The fields of CreateTable, DescribeTable and AWS::DynamoDB::Table. */

import { type FieldRule, type FieldRules, known, notBilled } from "./field-audit.ts";

const keyName: FieldRule = { fallback: "the variable's name stands for the attribute" };
const regionName: FieldRule = { fallback: "the variable's name stands for the Region" };
export const replicaSetting: FieldRule = {
  ignored: "every Region uses the settings of the first one",
};

const recoveryFallback = {
  fallback: "point-in-time recovery is assumed to be enabled",
  flags: "--pitr",
};
const pointInTimeRecovery: FieldRule = {
  ...recoveryFallback,
  // The price does not depend on the recovery period.
  fields: { PointInTimeRecoveryEnabled: recoveryFallback, RecoveryPeriodInDays: {} },
};

const replicaOverrides: FieldRules = {
  ProvisionedThroughputOverride: replicaSetting,
  OnDemandThroughputOverride: replicaSetting,
  // Warm throughput is the same in every Region.
  WarmThroughput: {},
};

const tableOrIndexFields: FieldRules = {
  KeySchema: { fields: { AttributeName: keyName, KeyType: {} } },
  ProvisionedThroughput: {
    fields: known(
      "ReadCapacityUnits WriteCapacityUnits NumberOfDecreasesToday LastIncreaseDateTime LastDecreaseDateTime",
    ),
  },
  OnDemandThroughput: {
    fields: known("MaxReadRequestUnits MaxWriteRequestUnits"),
    fallback: "no maximum is assumed",
    flags: "--max-wcu, --max-rcu",
  },
  WarmThroughput: { fields: known("ReadUnitsPerSecond WriteUnitsPerSecond Status") },
  ContributorInsightsSpecification: notBilled,
  ItemCount: {},
};

const indexes: FieldRule = {
  fields: {
    ...tableOrIndexFields,
    ...known("IndexSizeBytes IndexArn IndexStatus Backfilling"),
    IndexName: { fallback: "the unresolved part of the name is left out" },
    Projection: {
      fallback: "ALL is assumed",
      flags: "--projection",
      fields: {
        ProjectionType: { fallback: "ALL is assumed", flags: "--projection" },
        NonKeyAttributes: { fallback: "it counts as one attribute" },
      },
    },
  },
};

const tableClass: FieldRule = { fallback: "the Standard class is assumed", flags: "--table-class" };
const stream = "a stream with new and old images is assumed";

export const apiFields: FieldRules = {
  ...tableOrIndexFields,
  ...known("AttributeDefinitions TableSizeBytes TableArn TableId TableStatus CreationDateTime"),
  ...known("LatestStreamArn LatestStreamLabel GlobalTableVersion RestoreSummary ArchivalSummary"),
  ...known("Tags SSESpecification SSEDescription DeletionProtectionEnabled ResourcePolicy"),
  TableName: { fallback: "the unresolved part of the name is left out" },
  BillingMode: {
    fallback: "the mode depends on whether the table has capacity units",
    flags: "--on-demand, --wcu",
  },
  BillingModeSummary: { fields: known("BillingMode LastUpdateToPayPerRequestDateTime") },
  TableClass: tableClass,
  TableClassSummary: { fields: { TableClass: tableClass, LastUpdateDateTime: {} } },
  GlobalSecondaryIndexes: indexes,
  LocalSecondaryIndexes: indexes,
  StreamSpecification: {
    fallback: "no stream is assumed",
    flags: "--function",
    fields: {
      StreamEnabled: { fallback: "the stream is assumed to be enabled" },
      StreamViewType: { fallback: stream },
      ...known("ResourcePolicy Tags"),
    },
  },
  TimeToLiveSpecification: {
    fields: { AttributeName: keyName, Enabled: { fallback: "TTL is assumed to be enabled" } },
  },
  Replicas: {
    fields: {
      RegionName: regionName,
      ...known("ReplicaStatus ReplicaStatusDescription ReplicaStatusPercentProgress ReplicaArn"),
      ...known("KMSMasterKeyId ReplicaInaccessibleDateTime"),
      ...replicaOverrides,
      GlobalSecondaryIndexes: { fields: { ...replicaOverrides, IndexName: {} } },
      ReplicaTableClassSummary: replicaSetting,
      PointInTimeRecoverySpecification: pointInTimeRecovery,
    },
  },
  GlobalTableWitnesses: { fields: { RegionName: regionName, WitnessStatus: {} } },
  MultiRegionConsistency: { fallback: "eventual consistency is assumed" },
  PointInTimeRecoverySpecification: pointInTimeRecovery,
  KinesisStreamSpecification: notBilled,
  ImportSourceSpecification: {
    ignored: "the size of the imported data is unknown",
    flags: "--stored",
  },
};

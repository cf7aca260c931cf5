import test from "ava";
import { askOrders } from "../region.test-helper.ts";

test("tags can be added, overwritten and removed", async (t) => {
  const send = await askOrders();
  const { Table } = (await send("DescribeTable")) as { Table: { TableArn: string } };
  const ResourceArn = Table.TableArn;
  await send("TagResource", {
    ResourceArn,
    Tags: [
      { Key: "team", Value: "a" },
      { Key: "stage", Value: "test" },
    ],
  });
  await send("TagResource", { ResourceArn, Tags: [{ Key: "team", Value: "b" }] });
  await send("UntagResource", { ResourceArn, TagKeys: ["stage"] });
  t.deepEqual(await send("ListTagsOfResource", { ResourceArn }), {
    Tags: [{ Key: "team", Value: "b" }],
  });
});

test("TTL is disabled until it is configured", async (t) => {
  const send = await askOrders();
  t.like(await send("DescribeTimeToLive"), {
    TimeToLiveDescription: { TimeToLiveStatus: "DISABLED" },
  });
  await send("UpdateTimeToLive", {
    TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" },
  });
  t.like(await send("DescribeTimeToLive"), { TimeToLiveDescription: { AttributeName: "expires" } });
});

test("point-in-time recovery is disabled, and an unknown table is an error", async (t) => {
  const send = await askOrders();
  t.like(await send("DescribeContinuousBackups"), {
    ContinuousBackupsDescription: {
      PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus: "DISABLED" },
    },
  });
  t.regex(
    (await send("DescribeContinuousBackups", { TableName: "missing" })).__type!,
    /#TableNotFoundException/,
  );
});

test("point-in-time recovery can be enabled with a recovery period", async (t) => {
  const send = await askOrders();
  await send("UpdateContinuousBackups", {
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: 7 },
  });
  t.like(await send("DescribeContinuousBackups"), {
    ContinuousBackupsDescription: {
      PointInTimeRecoveryDescription: {
        PointInTimeRecoveryStatus: "ENABLED",
        RecoveryPeriodInDays: 7,
      },
    },
  });
});

test("warm throughput starts at the default and does not decrease with capacity", async (t) => {
  const send = await askOrders({ WarmThroughput: { WriteUnitsPerSecond: 9_000 } });
  const WarmThroughput = { ReadUnitsPerSecond: 12_000, WriteUnitsPerSecond: 9_000 };
  t.like(await send("DescribeTable"), {
    Table: { WarmThroughput: { ...WarmThroughput, Status: "ACTIVE" } },
  });
  const ProvisionedThroughput = { ReadCapacityUnits: 5, WriteCapacityUnits: 5 };
  t.like(await send("UpdateTable", { BillingMode: "PROVISIONED", ProvisionedThroughput }), {
    TableDescription: { WarmThroughput },
  });
});

test("invalid and unsupported table requests are rejected with their cause", async (t) => {
  const pk = { AttributeName: "pk", AttributeType: "S" };
  const KeySchema = [{ AttributeName: "pk", KeyType: "HASH" }];
  const table = {
    TableName: "other",
    AttributeDefinitions: [pk],
    KeySchema,
    BillingMode: "PAY_PER_REQUEST",
  };
  const names = (count: number) => Array.from({ length: count }, (_, index) => `name${index}`);
  const Projection = { ProjectionType: "INCLUDE", NonKeyAttributes: names(20) };
  const indexes = names(6).map((IndexName) => ({ IndexName, KeySchema, Projection }));
  const [Create] = indexes;
  const ttl = (Enabled: boolean) => ({ TimeToLiveSpecification: { Enabled, AttributeName: "t" } });
  const send = await askOrders();
  await send("UpdateTimeToLive", ttl(true));
  for (const [operation, input, message] of [
    ["CreateTable", { ...table, AttributeDefinitions: [pk, pk] }, /Duplicate AttributeName: pk/],
    [
      "CreateTable",
      { ...table, Tags: [{ Key: "urgent!", Value: "" }] },
      /Tag Key provided is invalid/,
    ],
    [
      "CreateTable",
      { ...table, Tags: names(51).map((Key) => ({ Key, Value: "" })) },
      /limit of 50/,
    ],
    ["CreateTable", { ...table, GlobalSecondaryIndexes: indexes }, /exceeds limit of 100/],
    ["CreateTable", { ...table, OnDemandThroughput: { MaxReadRequestUnits: 0 } }, /valid range/],
    ["CreateTable", { ...table, SSESpecification: { Enabled: true, SSEType: "AES256" } }, /AES256/],
    [
      "UpdateTable",
      {
        AttributeDefinitions: [{ ...pk, AttributeType: "N" }],
        GlobalSecondaryIndexUpdates: [{ Create }],
      },
      /cannot be redefined/,
    ],
    [
      "UpdateTable",
      { GlobalSecondaryIndexUpdates: [{ Create, Delete: Create }] },
      /Only one .* action/,
    ],
    ["UpdateTable", { WarmThroughput: { ReadUnitsPerSecond: 100 } }, /decreasing WarmThroughput/],
    [
      "UpdateTable",
      { ReplicaUpdates: [{ Create: { RegionName: "eu-west-1" } }] },
      /^ReplicaUpdates is not supported/,
    ],
    ["UpdateTimeToLive", ttl(false), /modified multiple times/],
    ["GetRecords", { ShardIterator: "x", Limit: 1001 }, /less than or equal to 1000/],
    ["ListStreams", { Limit: 101 }, /less than or equal to 100$/],
    ["CreateBackup", {}, /does not support the operation "CreateBackup"/],
  ] as const) {
    t.regex((await send(operation, input)).message ?? "accepted", message);
  }
});

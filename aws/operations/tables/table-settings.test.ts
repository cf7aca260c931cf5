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
    /NotFoundException/,
  );
});

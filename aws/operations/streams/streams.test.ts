import test from "ava";
import { askOrders } from "../region.test-helper.ts";

test("a reader finds its shard and gets the images that the view type selects for each change", async (t) => {
  const Key = { pk: { S: "a" }, sk: { N: "1" } };
  for (const [StreamViewType, images] of [
    ["KEYS_ONLY", {}],
    ["NEW_IMAGE", { NewImage: { ...Key, n: { N: "2" } } }],
    ["OLD_IMAGE", { OldImage: { ...Key, n: { N: "1" } } }],
  ] as const) {
    const ask = await askOrders({ StreamSpecification: { StreamEnabled: true, StreamViewType } });
    for (const n of ["1", "2"]) await ask("PutItem", { Item: { ...Key, n: { N: n } } });
    const { StreamArn } = (await ask("ListStreams")).Streams![0]!;
    const { Shards } = (await ask("DescribeStream", { StreamArn })).StreamDescription!;
    const { ShardIterator } = await ask("GetShardIterator", {
      StreamArn,
      ShardId: Shards[0]!.ShardId,
      ShardIteratorType: "TRIM_HORIZON",
    });
    const { Records = [] } = await ask("GetRecords", { ShardIterator });
    t.deepEqual(
      Records.map(({ eventName }) => eventName),
      ["INSERT", "MODIFY"],
    );
    const { ApproximateCreationDateTime, SizeBytes, SequenceNumber, ...change } = Records[1]!
      .dynamodb as {
      readonly ApproximateCreationDateTime: number;
      readonly SizeBytes: number;
      readonly SequenceNumber: string;
    };
    t.true(SizeBytes > 0 && ApproximateCreationDateTime > 0);
    t.regex(SequenceNumber, /^100000000000002\d{10}$/);
    t.deepEqual(change, {
      Keys: Key,
      ...images,
      StreamViewType,
    });
  }
});

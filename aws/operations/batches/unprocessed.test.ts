import test from "ava";
import { evenRanges } from "../../../sim/parts/items/key-range.ts";
import { call } from "../call.ts";
import { withTable } from "../region.test-helper.ts";

const keys = ["1", "2.50", "3e0"].map((N) => ({ pk: { S: "a" }, sk: { N } }));

/** Calls the operation with every item but the first throttled, and returns the JSON of the response. */
async function callThrottled(operation: string, orders: object) {
  const { region, account } = await withTable();
  await region.wait(60_000);
  let requests = 0;
  const throttled = { kind: "rejected", reason: "throttled" } as Awaited<
    ReturnType<typeof region.send>
  >;
  const send: typeof region.send = async (request) =>
    requests++ === 0 ? region.send(request) : throttled;
  const { body } = await call(
    operation,
    { RequestItems: { orders } },
    { ...region, send },
    account,
  );
  return JSON.parse(JSON.stringify(body));
}

test("UnprocessedItems contains the puts and deletes as they were sent", async (t) => {
  const writes = [
    { PutRequest: { Item: keys[0] } },
    { PutRequest: { Item: { ...keys[1], data: { M: { bytes: { B: "AAE=" } } } } } },
    { DeleteRequest: { Key: keys[2] } },
  ];
  t.deepEqual((await callThrottled("BatchWriteItem", writes)).UnprocessedItems, {
    orders: writes.slice(1),
  });
});

test("UnprocessedKeys contains the keys and options as they were sent", async (t) => {
  const options = {
    ConsistentRead: true,
    ProjectionExpression: "#n",
    ExpressionAttributeNames: { "#n": "name" },
  };
  const { UnprocessedKeys } = await callThrottled("BatchGetItem", { ...options, Keys: keys });
  t.deepEqual(UnprocessedKeys, { orders: { ...options, Keys: keys.slice(1) } });
});

const puts = { RequestItems: { orders: keys.map((Item) => ({ PutRequest: { Item } })) } };

test("a write that is left unprocessed is not written, and one write always is", async (t) => {
  for (const [leaveUnprocessed, written] of [
    [(index: number) => index === 1, [0, 2]],
    [() => true, [0]],
  ] as const) {
    const { region, account, ask } = await withTable();
    await region.wait(60_000);
    const { body } = await call("BatchWriteItem", puts, region, account, { leaveUnprocessed });
    const orders = puts.RequestItems.orders.filter(
      (_, index) => !written.some((at) => at === index),
    );
    t.deepEqual(body, { UnprocessedItems: { orders } });
    t.like((await ask("Scan", { TableName: "orders" })).body, { Count: written.length });
  }
});

test("a batch fails as a whole if the outcome of one write is unknown", async (t) => {
  const { region, account } = await withTable();
  await region.wait(60_000);
  for (const reason of ["no-answer", "leader-changed"]) {
    let requests = 0;
    const send: typeof region.send = async (request) => {
      const response = await region.send(request);
      return requests++ === 1 ? ({ kind: "failed", reason } as typeof response) : response;
    };
    const { status, isUnanswered } = await call(
      "BatchWriteItem",
      puts,
      { ...region, send },
      account,
    );
    t.deepEqual([status, isUnanswered], [500, reason === "no-answer" ? true : undefined]);
  }
});

test("BatchGetItem returns 52 of 100 items of 300 KB [slow]", async (t) => {
  const { region, ask } = await withTable();
  await region.wait(60_000);
  region.listPartitionRanges = () => evenRanges(1_000);
  const Keys = Array.from({ length: 100 }, (_, n) => ({ pk: { S: `${n}` }, sk: { N: "1" } }));
  const text = { S: "x".repeat(300 * 1024) };
  for (const key of Keys) await ask("PutItem", { TableName: "orders", Item: { ...key, text } });
  const { body } = await ask("BatchGetItem", { RequestItems: { orders: { Keys } } });
  t.deepEqual((body as { UnprocessedKeys: object }).UnprocessedKeys, {
    orders: { Keys: Keys.slice(52) },
  });
});

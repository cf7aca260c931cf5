import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { call } from "../call.ts";
import { type Ask, askOrders, withTable } from "../region.test-helper.ts";

const withItems = async (count: number, more?: object): Promise<Ask> => {
  const ask = await askOrders(more);
  for (let index = 0; index < count; index += 1) {
    const Item = { pk: { S: "a" }, sk: { N: String(index) }, third: { N: String(index % 3) } };
    await ask("PutItem", { Item });
  }
  return ask;
};

const ofA = {
  KeyConditionExpression: "pk = :a",
  ExpressionAttributeValues: { ":a": { S: "a" } },
};

test("pagination reaches the end, forward and backward", async (t) => {
  const ask = await withItems(7);
  for (const ScanIndexForward of [true, false]) {
    const seen: unknown[] = [];
    let start: object | undefined;
    do {
      const page = await ask("Query", {
        ...ofA,
        ScanIndexForward,
        Limit: 3,
        ...(start && { ExclusiveStartKey: start }),
      });
      seen.push(...(page.Items as { sk: { N: string } }[]).map(({ sk }) => Number(sk.N)));
      start = page.LastEvaluatedKey;
    } while (start !== undefined);
    const all = [0, 1, 2, 3, 4, 5, 6];
    t.deepEqual(seen, ScanIndexForward ? all : all.toReversed());
  }
});

test("a filter removes items from the result, but they still count toward the limit", async (t) => {
  const ask = await withItems(6);
  const page = await ask("Query", {
    ...ofA,
    FilterExpression: "third = :one",
    ExpressionAttributeValues: { ":a": { S: "a" }, ":one": { N: "1" } },
    ProjectionExpression: "sk",
    Limit: 5,
  });
  t.deepEqual(page as object, {
    Items: [{ sk: { N: "1" } }, { sk: { N: "4" } }],
    Count: 2,
    ScannedCount: 5,
    LastEvaluatedKey: { pk: { S: "a" }, sk: { N: "4" } },
  });
});

const byPlace = {
  AttributeDefinitions: ["pk", "country", "city", "street"]
    .map((AttributeName) => ({ AttributeName, AttributeType: "S" }))
    .concat({ AttributeName: "sk", AttributeType: "N" }),
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-place",
      KeySchema: [
        { AttributeName: "country", KeyType: "HASH" },
        { AttributeName: "city", KeyType: "RANGE" },
        { AttributeName: "street", KeyType: "RANGE" },
      ],
      Projection: { ProjectionType: "KEYS_ONLY" },
    },
  ],
};

const part = fc.string({
  unit: fc.constantFrom("a", "b", "\0", "\x01", "é", "😀"),
  minLength: 1,
  maxLength: 3,
});
const operator = fc.constantFrom("<", "<=", ">", ">=", "=");

const compare = { "<": [-1], "<=": [-1, 0], ">": [1], ">=": [0, 1], "=": [0] } as const;

testProp(
  "a key of several attributes is queried from the left, the last of them by a range",
  [fc.array(fc.tuple(part, part), { maxLength: 12 }), part, part, operator, fc.boolean()],
  async (t, places, city, street, sign, isWhole) => {
    const ask = await askOrders(byPlace);
    for (const [index, [ofCity, ofStreet]] of places.entries()) {
      const Item = {
        pk: { S: "a" },
        sk: { N: String(index) },
        country: { S: "ch" },
        city: { S: ofCity },
        street: { S: ofStreet },
      };
      await ask("PutItem", { Item });
    }
    const found = await ask("Query", {
      IndexName: "by-place",
      KeyConditionExpression: isWhole
        ? `country = :c AND city = :city AND street ${sign} :street`
        : `country = :c AND city ${sign} :city`,
      ExpressionAttributeValues: {
        ":c": { S: "ch" },
        ":city": { S: city },
        ...(isWhole ? { ":street": { S: street } } : {}),
      },
    });
    const order = (one: string, other: string) =>
      Math.sign(Buffer.compare(Buffer.from(one), Buffer.from(other)));
    const isWanted = ([ofCity, ofStreet]: readonly [string, string]) =>
      isWhole
        ? ofCity === city && (compare[sign] as readonly number[]).includes(order(ofStreet, street))
        : (compare[sign] as readonly number[]).includes(order(ofCity, city));
    const expected = places.flatMap((place, index) => (isWanted(place) ? [index] : []));
    const items = found.Items as { sk: { N: string } }[];
    t.deepEqual(
      items.map(({ sk }) => Number(sk.N)).sort((one, other) => one - other),
      expected,
    );
  },
  { numRuns: 60 },
);

test("an invalid key condition is rejected with AWS's message", async (t) => {
  const ask = await withItems(0);
  const messages = {
    "sk = :a": "Query condition missed key schema element: pk",
    "pk = :a OR pk = :a": "Invalid operator used in KeyConditionExpression: OR",
    "pk < :a": "Query key condition not supported",
    "pk = :a AND pk = :a": "KeyConditionExpressions must only contain one condition per key",
  };
  for (const [KeyConditionExpression, message] of Object.entries(messages)) {
    t.is((await ask("Query", { ...ofA, KeyConditionExpression })).message, message);
  }
});

test("a page can be cut short or empty, and the next page continues after it", async (t) => {
  const { region, account, ask } = await withTable();
  await region.wait(60_000);
  const rows = ["1", "2", "3"].map((N) => ({ pk: { S: "a" }, sk: { N } }));
  for (const Item of rows) await ask("PutItem", { TableName: "orders", Item });
  const read = async (maxPageItems: number, ExclusiveStartKey?: object) => {
    const input = { TableName: "orders", ...ofA, ExclusiveStartKey };
    return (await call("Query", input, region, account, { maxPageItems })).body;
  };
  t.like(await read(0), { Count: 1, LastEvaluatedKey: rows[0] });
  t.deepEqual(await read(0, rows[0]), {
    Items: [],
    Count: 0,
    ScannedCount: 0,
    LastEvaluatedKey: rows[0],
  });
  t.deepEqual(await read(5, rows[0]), { Items: rows.slice(1), Count: 2, ScannedCount: 2 });
});

require("quorate/aws/register");
const assert = require("node:assert/strict");
const test = require("node:test");
const { nanoid } = require("nanoid");
const { everySeedPasses } = require("quorate/aws");
const uuid = require("uuid");
const { tables } = require("./tables.js");

for (const sdk of ["sdk315", "sdk450", "sdk716"]) {
  const db = new (require(sdk).DynamoDB)({});

  test(`${sdk}: a seed repeats its IDs and transaction tokens`, async () => {
    const requests = [];
    const record = (next) => (args) => {
      requests.push([args.request.body, args.request.headers["amz-sdk-invocation-id"]].join());
      return next(args);
    };
    db.middlewareStack.add(record, { step: "deserialize" });
    const program = async () => {
      const Item = { id: { S: `${nanoid()} ${uuid.v4()} ${uuid.v4({})}` } };
      await db.transactWriteItems({ TransactItems: [{ Put: { TableName: "things", Item } }] });
    };
    await everySeedPasses(program, { tables, seeds: [7, 8, 7], faults: "none", page: false });
    assert.match(requests.at(-1), /TransactItems.*,[\da-f-]{36}$/);
    assert.equal(requests.at(-1), requests.at(-3));
    assert.notEqual(requests.at(-1), requests.at(-2));
  });

  test(`${sdk}: a retried ADD is found`, async () => {
    const program = async () => {
      const { Attributes } = await db.updateItem({
        TableName: "things",
        Key: { id: { S: "home" } },
        UpdateExpression: "ADD visits :one",
        ExpressionAttributeValues: { ":one": { N: "1" } },
        ReturnValues: "ALL_NEW",
      });
      assert.equal(Attributes.visits.N, "1", "counted twice");
    };
    await assert.rejects(
      everySeedPasses(program, { tables, page: false }),
      /counted twice.*sdk-versions.test.js:31/s,
    );
  });
}

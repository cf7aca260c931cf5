import test from "ava";
import { withTable } from "../region.test-helper.ts";

const [TableName, IndexName] = ["things", "old"];
const key = (AttributeName: string) => [{ AttributeName, KeyType: "HASH" }];
const ProvisionedThroughput = { ReadCapacityUnits: 5, WriteCapacityUnits: 5 };

test("a GSI can still be UPDATING when its table is ACTIVE again", async (t) => {
  for (const isSlow of [false, true]) {
    const { ask, region, account } = await withTable();
    Object.assign(region, { pick: (count: number) => (isSlow ? count - 1 : 0) });
    await ask("CreateTable", {
      TableName,
      BillingMode: "PAY_PER_REQUEST",
      KeySchema: key("id"),
      AttributeDefinitions: ["id", "g"].map((AttributeName) => ({
        AttributeName,
        AttributeType: "S",
      })),
      GlobalSecondaryIndexes: [
        { IndexName, KeySchema: key("g"), Projection: { ProjectionType: "ALL" } },
      ],
    });
    await region.wait(account.delays.create);
    await ask("UpdateTable", {
      TableName,
      BillingMode: "PROVISIONED",
      ProvisionedThroughput,
      GlobalSecondaryIndexUpdates: [{ Update: { IndexName, ProvisionedThroughput } }],
    });
    await region.wait(account.delays.update);
    t.like((await ask("DescribeTable", { TableName })).body, { Table: { TableStatus: "ACTIVE" } });
    const deleteIndex = () =>
      ask("UpdateTable", { TableName, GlobalSecondaryIndexUpdates: [{ Delete: { IndexName } }] });
    if (isSlow) {
      t.regex(JSON.stringify(await deleteIndex()), /Index is being updated/);
      await region.wait(account.delays.update);
    }
    t.is((await deleteIndex()).status, 200);
  }
});

import test from "ava";
import { createInitialTables } from "../live/tables.ts";
import { loadTables } from "./table-files.ts";

const sessions = {
  TableName: "sessions",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  TimeToLiveSpecification: { AttributeName: "expires", Enabled: true },
};

test("the tables option takes template files and CreateTable inputs with a TTL", async (t) => {
  const tables = loadTables([
    "docs/example/tables.yaml#Sessions",
    { ...sessions, TableName: "extra" },
  ]);
  const { account, specs } = await createInitialTables(tables, 0);
  t.like(specs[0], { name: "sessions", expiry: { attribute: "until" } });
  t.like(specs.at(-1), { name: "extra", expiry: { attribute: "expires" } });
  t.is(new Set([...account.tables.values()].map(({ id }) => id)).size, specs.length);
});

test("an invalid tables option is rejected with its cause", async (t) => {
  t.throws(() => loadTables(["missing.yaml"]), { message: /cannot read the table file missing/ });
  t.throws(() => loadTables([7 as never]), { message: /^tables\[0\] is 7/ });
  t.throws(() => loadTables("stack.yaml" as never), { message: /expected a list/ });
  const unnamed = { ...sessions, TimeToLiveSpecification: { Enabled: true } };
  await t.throwsAsync(createInitialTables([unnamed], 0), { message: /attributeName/ });
});

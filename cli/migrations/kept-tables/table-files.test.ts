import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createFolder, defineTable, openFolder } from "../../../aws/storage/store.test-helper.ts";
import { dataFileName } from "../../../aws/storage/table-store.ts";
import type { JsonObject } from "../../../scenarios/inputs/parsing.ts";
import { importTableFiles } from "./table-files.ts";

/** Written by `quorate serve --keep` at commit a6730c8, which cannot load all of them itself. */
const released = "cli/migrations/kept-tables/fixtures/release-a6730c8";

const sortItems = (items: readonly object[]): string[] =>
  items.map((item) => JSON.stringify(item)).sort();

async function importAndOpen(folder: string) {
  const warnings: string[] = [];
  await importTableFiles(folder, Date.UTC(2027, 0, 1), (message) => warnings.push(message));
  const server = await openFolder(folder);
  return { ...server, warnings: [...warnings, ...server.warnings] };
}

const orders = JSON.stringify(defineTable("orders"));

test("a folder from the earlier release opens completely, and its files stay unchanged", async (t) => {
  const folder = createFolder(t);
  cpSync(released, folder, { recursive: true });
  writeFileSync(join(folder, "orders.jsonl.new"), "{ an interrupted save");
  for (const warnings of [1, 0]) {
    const server = await importAndOpen(folder);
    t.is(server.warnings.length, warnings);
    t.is((await server.listTables()).length, 6);
    for (const name of readdirSync(released)) {
      const text = readFileSync(join(released, name), "utf8");
      t.is(readFileSync(join(folder, name), "utf8"), text);
      const [description, ...items] = text.trimEnd().split("\n");
      const saved = JSON.parse(description!) as JsonObject;
      const table = await server.describe(String(saved.TableName));
      const fields = ["TableId", "KeySchema", "CreationDateTime", "ProvisionedThroughput"];
      for (const field of [...fields, "StreamSpecification", "DeletionProtectionEnabled"]) {
        t.deepEqual(table[field], saved[field], `${field} of ${name}`);
      }
      if (saved.BillingModeSummary) t.like(table, { BillingModeSummary: saved.BillingModeSummary });
      t.deepEqual(sortItems(await server.scan(String(saved.TableName))), items.sort());
    }
    t.like(await server.describe("orders"), {
      SSEDescription: { Status: "ENABLED" },
      TableClassSummary: { TableClass: "STANDARD_INFREQUENT_ACCESS" },
    });
    t.like(await server.describe("provisioned"), {
      GlobalSecondaryIndexes: [{ ProvisionedThroughput: { WriteCapacityUnits: 3 } }],
    });
    t.is((await server.scan("orders", "by-g")).length, 3);
    t.is((await server.scan("orders", "by-l")).length, 3);
    t.deepEqual(await server.scan("later-index", "by-g"), [{ id: { S: "a" }, g: { S: "x" } }]);
  }
});

test("a file is imported once, so its table stays changed or deleted", async (t) => {
  const folder = createFolder(t);
  writeFileSync(join(folder, "orders.jsonl"), `${orders}\n{"id":{"S":"a"}}\n`);
  await (await importAndOpen(folder)).put("orders", "b");
  const second = await importAndOpen(folder);
  t.is((await second.scan("orders")).length, 2);
  await second.send("DeleteTable", { TableName: "orders" });
  t.deepEqual(await (await importAndOpen(folder)).listTables(), []);
});

test("a copy of a table is skipped with a warning", async (t) => {
  const folder = createFolder(t);
  writeFileSync(join(folder, "backup.jsonl"), `${orders}\n{"id":{"S":"old"}}\n`);
  writeFileSync(join(folder, "orders.jsonl"), `${orders}\n{"id":{"S":"new"}}\n`);
  const server = await importAndOpen(folder);
  t.regex(server.warnings[0]!, /^backup.jsonl was not loaded/);
  t.deepEqual(await server.scan("orders"), [{ id: { S: "new" } }]);
});

test("a project's own .jsonl and .db files neither stop the server nor cause a warning", async (t) => {
  const folder = createFolder(t);
  writeFileSync(join(folder, "requests.jsonl"), '{"time":0,"key":"a"}\n');
  for (const name of ["empty.jsonl", "app.db"]) writeFileSync(join(folder, name), "");
  t.deepEqual((await importAndOpen(folder)).warnings, []);
});

const invalidFiles: readonly (readonly [string, string | Buffer, RegExp])[] = [
  ["no key", `${orders}\n{}`, /:2: expected an item with the key attribute id of type S/],
  ["null", `${orders}\n\nnull`, /:3: expected an item as a JSON object/],
  ["a cut line", `${orders}\n{"id":`, /:2: expected an item as a JSON object/],
  ["a plain value", `${orders}\n{"id":"a"}`, /:2: expected a value such as .* attribute id/],
  ["Latin-1", Buffer.from(`${orders}\n{"id":{"S":"é"}}`, "latin1"), /:2: expected text in UTF-8/],
  ["no table name", '{"TableName":1}', /:1: expected a table description/],
  ["a cut description", orders.slice(0, -1), /:1: expected a table description/],
  ["no key schema", '{"TableName":"orders"}', /:1: table orders: /],
];
for (const [name, content, message] of invalidFiles) {
  test(`a file with ${name} is reported with its line, and nothing is imported`, async (t) => {
    const folder = createFolder(t);
    writeFileSync(join(folder, "a.jsonl"), JSON.stringify(defineTable("valid")));
    writeFileSync(join(folder, "orders.jsonl"), content);
    const error = await t.throwsAsync(importAndOpen(folder), { instanceOf: RangeError, message });
    t.true(error.message.startsWith(join(folder, "orders.jsonl")));
    t.false(existsSync(join(folder, dataFileName)));
  });
}

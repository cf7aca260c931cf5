/** Each fixture was saved by its release after two puts and a delete. `table-files.test.ts` covers 0.1.0. */

import { cpSync } from "node:fs";
import test from "ava";
import { createFolder, openFolder } from "../../../aws/storage/store.test-helper.ts";
import type { JsonObject } from "../../../scenarios/inputs/parsing.ts";

for (const [version, savedEvents] of [
  ["0.2.0", []],
  ["0.3.0", ["INSERT", "INSERT", "REMOVE"]],
] as const) {
  test(`a folder of ${version} opens with its items, its GSI and any saved stream records`, async (t) => {
    const folder = createFolder(t);
    cpSync(new URL(`fixtures/release-${version}`, import.meta.url), folder, { recursive: true });
    const server = await openFolder(folder);
    t.deepEqual(server.warnings, []);
    const items = [{ id: { S: "a" }, g: { S: "x" } }];
    t.deepEqual([await server.scan("orders"), await server.scan("orders", "by-g")], [items, items]);

    await server.put("orders", "a");
    const { LatestStreamArn: StreamArn } = await server.describe("orders");
    const { StreamDescription } = await server.send("DescribeStream", { StreamArn });
    const [{ ShardId }] = (StreamDescription as { Shards: [JsonObject] }).Shards;
    const position = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
    const { Records } = await server.send(
      "GetRecords",
      await server.send("GetShardIterator", position),
    );
    t.deepEqual(
      (Records as JsonObject[]).map(({ eventName }) => eventName),
      [...savedEvents, "MODIFY"],
    );
  });
}

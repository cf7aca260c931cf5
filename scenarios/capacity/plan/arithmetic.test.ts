/** Checks both models against plain arithmetic on the rules in the DynamoDB Developer Guide. */

import test from "ava";
import type { DescribedIndex } from "../../engine/described-table.ts";
import { runEvents, sumUnits } from "./compare-models.test-helper.ts";
import { type PlanOptions, planCapacity } from "./plan.ts";

const gsi = (projection: DescribedIndex["projection"]): DescribedIndex => ({
  name: "by-owner",
  kind: "global",
  partitionKey: "owner",
  projection,
  capacity: { mode: "on-demand" },
});

const lsi: DescribedIndex = { name: "by-rank", kind: "local", sortKey: "rank", projection: "all" };

const unitRules: readonly (readonly [rule: string, options: PlanOptions, units: number])[] = [
  ["a put of 2.5 KB", { load: { requests: "put", itemBytes: "2560B" } }, 3],
  ["an eventually consistent get of 9 KB", { load: { requests: "get", itemBytes: "9KB" } }, 1.5],
  [
    "a strongly consistent get of 9 KB",
    { load: { requests: "get", itemBytes: "9KB", reads: "strong" } },
    3,
  ],
  ["a get of a missing item", { load: { requests: "get", itemBytes: "9KB", items: "0" } }, 0.5],
  [
    "a query of ten items of 1,000 B",
    { table: { sortKey: "sk" }, load: { requests: "query" } },
    1.5,
  ],
  [
    "a scan of 20 items of 4,000 B",
    { load: { requests: "scan", itemBytes: "4000B", wcu: "999" } },
    10,
  ],
  ["a transaction of two puts", { load: { requests: "transact-put", keys: "1000" } }, 4],
  [
    "a put of 2 KB with a GSI",
    { table: { indexes: [gsi("all")] }, load: { writes: "1", itemBytes: "2KB" } },
    4,
  ],
  [
    "an overwrite with a keys-only GSI",
    { table: { indexes: [gsi("keys-only")] }, load: { writes: "1" } },
    1,
  ],
  ["a put with an LSI", { table: { sortKey: "sk", indexes: [lsi] }, load: { writes: "1" } }, 2],
  [
    "a put with a GSI in two Regions",
    {
      table: { indexes: [gsi("all")], regions: ["us-east-1", "us-west-2"] },
      load: { writes: "1" },
    },
    4,
  ],
];

for (const [rule, { table, load }, units] of unitRules) {
  test(`${rule} costs ${units} units in both models`, (t) => {
    const options = { table, load: { rate: "10/s:1s", keys: "20", ...load } };
    const plan = planCapacity(options);
    const events = runEvents(options);
    t.is(plan.requests, 10);
    t.is(sumUnits(plan.usage, "read") + sumUnits(plan.usage, "write"), 10 * units);
    t.is(
      sumUnits(events.usage, "read") + sumUnits(events.usage, "write"),
      events.requests.length * units,
    );
  });
}

const limitRules: readonly (readonly [rule: string, options: PlanOptions, served: number])[] = [
  // A table starts with two seconds of tokens, and a partition with one.
  ["provisioned capacity", { load: { wcu: "20" } }, 20 * 12],
  [
    "burst capacity",
    { load: { wcu: "20", start: "in-service" }, settings: { burstSeconds: "6" } },
    20 * 20,
  ],
  ["an on-demand maximum", { load: { maxWcu: "20" } }, 20 * 12],
  ["twice the previous peak", { settings: { peakWrite: "10" } }, 20 * 12],
  [
    "the partition limit",
    { load: { keys: "1" }, settings: { partitionWriteLimit: "20" } },
    20 * 11,
  ],
];

for (const [rule, { load, settings }, served] of limitRules) {
  test(`${rule} admits ${served} of 600 writes in both models`, (t) => {
    const options = {
      load: { rate: "60/s:10s", writes: "1", keys: "100", ...load },
      settings: { "client.retries": "off", ...settings },
    };
    t.is(planCapacity(options).throttledRequests, 600 - served);
    // Routers can still hold some tokens when the workload ends.
    const inEvents = runEvents(options).served.length;
    t.true(Math.abs(inEvents - served) < 0.12 * served, `${inEvents} served`);
  });
}

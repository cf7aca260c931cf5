/** The indexes of a described table hold the entries, and cost the units, that they would in DynamoDB. */

import test from "ava";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { recorded } from "../../sim/client/workload/workload.ts";
import { perSecond, runTable } from "./described-table.test-helper.ts";
import type { DescribedIndex } from "./described-table.ts";

const gsi = (fields: Partial<DescribedIndex> = {}): DescribedIndex => ({
  name: "gsi",
  kind: "global",
  partitionKey: "mail",
  projection: "all",
  ...fields,
});
const indexes = [gsi()];

for (const keys of [
  { partitionKey: "sk", sortKey: "pk" },
  { partitionKey: "mail", sortKey: "sk" },
  { partitionKey: "pk+mail" },
]) {
  test(`a put also writes a GSI on ${Object.values(keys).join(", ")}`, (t) => {
    const { metrics } = runTable(t, { sortKey: "sk", indexes: [gsi(keys)] }, { writes: 1 });
    t.is(metrics.onDemandCostPerMillion, 1.25);
  });
}

for (const items of [50, 1]) {
  test(`updates write the GSI if ${items} of 50 items are preloaded`, (t) => {
    const { metrics } = runTable(t, { indexes }, { items, requests: { mix: { update: 1 } } });
    t.is(metrics.onDemandCostPerMillion, 1.25);
  });
}

test("a transactional update writes the GSI of an item that it creates", (t) => {
  const requests = {
    mix: { transactWrite: 1 },
    transactions: { items: 1, writes: "update" },
  } as const;
  const { metrics } = runTable(t, { indexes, transactions: true }, { items: 1, requests });
  t.is(metrics.onDemandCostPerMillion, 3 * 0.625);
});

test("puts, updates and deletes in a request log write the GSI", (t) => {
  const log = {
    format: "twitter" as const,
    rejected: [],
    rejectedCount: 0,
    times: [0, 1_000, 2_000],
    keys: [0, 1, 2],
    keyNames: ["a", "b", "c"],
    operations: ["put", "increment", "delete"] as const,
    bytes: [1_024, 1_024, 1_024],
    clients: [-1, -1, -1],
  };
  const { metrics } = runTable(
    t,
    { indexes },
    {},
    { workload: recorded({ log, reads: "strong" }) },
  );
  t.is(metrics.onDemandCostPerMillion, 1.25);
});

test("a sparse GSI is written for its share of the items [slow]", (t) => {
  const load = { writes: 1, items: 1, rate: perSecond(200), keys: uniformKeys({ keys: 1e5 }) };
  const { metrics } = runTable(t, { indexes: [gsi({ coverage: 0.25 })] }, load);
  const share = metrics.onDemandCostPerMillion! / 0.625 - 1;
  t.true(share > 0.15 && share < 0.35, `${share}`);
});

test("queries and scans of a GSI read its preloaded entries", (t) => {
  const table = { sortKey: "sk", indexes: [gsi({ partitionKey: "sk", sortKey: "pk" })] };
  const load = { index: "gsi", itemBytes: 4_096, keys: uniformKeys({ keys: 8 }) };
  // Each of the 10 sort keys has 8 items, and an eventually consistent read of 4 KB is 0.5 RCU.
  const queried = runTable(t, table, { ...load, requests: { mix: { query: 1 } } });
  t.is(queried.metrics.rcuPerQuery, 4);
  const keysOnly = { indexes: [gsi({ projection: "keys-only" })] };
  const scanned = runTable(t, keysOnly, { ...load, requests: { mix: { scan: 1 } } });
  t.true(scanned.metrics.rcuPerScan! <= 2, "8 whole items would be at least 4 RCU");
});

test("queries of a GSI use its own read capacity", (t) => {
  const capacity = { mode: "provisioned", read: 1_000, write: 1_000 } as const;
  const table = { capacity, indexes: [gsi({ capacity: { ...capacity, read: 1 } })] };
  const load = { rate: perSecond(100), requests: { mix: { query: 1 } } };
  t.is(runTable(t, table, load).metrics.requestsServed, 1);
  t.true(runTable(t, table, { ...load, index: "gsi" }).metrics.requestsServed! < 0.6);
});

test("a strongly consistent query reads an LSI", (t) => {
  const lsi = { name: "lsi", kind: "local", sortKey: "date", projection: "all" } as const;
  const load = {
    index: "lsi",
    itemBytes: 4_096,
    reads: "strong",
    requests: { mix: { query: 1, put: 1 } },
  } as const;
  t.is(runTable(t, { sortKey: "sk", indexes: [lsi] }, load).metrics.rcuPerQuery, 10);
});

test("--index is rejected if it cannot apply", (t) => {
  const requests = { mix: { query: 1 } };
  t.throws(() => runTable(t, { indexes }, { index: "gsj", requests }), { message: /gsi/ });
  t.throws(() => runTable(t, { indexes }, { index: "gsi" }), { message: /only to queries/ });
  t.throws(() => runTable(t, { indexes }, { index: "gsi", requests, reads: "strong" }), {
    message: /does not support strongly consistent/,
  });
});

test("the default item size is the table's size divided by its item count", (t) => {
  const { metrics } = runTable(t, { bytes: 20_480_000, itemCount: 1_000 }, { writes: 1 });
  t.is(metrics.onDemandCostPerMillion, 20 * 0.625);
});

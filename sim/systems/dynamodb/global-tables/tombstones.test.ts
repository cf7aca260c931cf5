import test from "ava";
import { seconds } from "../../../kernel/time.ts";
import { lookUp } from "../../../parts/collections/ordered-map.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Replicate } from "../messages/internal-requests.ts";
import { createLeaderHarness } from "../replication-group/leader-harness.test-helper.ts";
import type { TableSpec } from "../tables.ts";

const life = seconds(10);
const regions = ["eu", "us"];
const orders: TableSpec = {
  name: "us:orders",
  capacity: { mode: "on-demand" },
  replica: { region: "us", of: "orders", regions },
};

/** Creates one Region's partition of a global table that keeps tombstones for ten seconds. */
function createRegionPartition() {
  const derived = { table: orders, followers: [], routers: [], streams: [] };
  return createLeaderHarness({ tombstoneRetention: life }, { derived, table: "us:orders" });
}

const replicate = (value: number | undefined, stamp: number): Replicate => ({
  kind: "replicate",
  request: stamp as RequestId,
  key: "k",
  table: "us:orders",
  value,
  bytes: 100,
  version: { stamp, region: "eu" },
  attributes: undefined,
});

const second = 1_000_000;

test("a tombstone is kept for its lifetime and then purged through the log", (t) => {
  const group = createRegionPartition();
  group.answer(replicate(1, second), second);
  group.answer(replicate(undefined, 2 * second), 2 * second);
  group.fire("purge", 11 * second);
  group.settle(11 * second);
  t.truthy(lookUp(group.state.items, "k"), "too early");
  group.fire("purge", 13 * second);
  group.settle(13 * second);
  t.is(lookUp(group.state.items, "k"), undefined);
  t.is(group.state.purging?.tombstoneCount, 0);
});

test("an older write that arrives after the purge does not bring the item back", (t) => {
  const group = createRegionPartition();
  group.answer(replicate(undefined, 2 * second), 2 * second);
  group.fire("purge", 11 * second);
  group.fire("purge", 13 * second);
  group.settle(13 * second);
  t.like(group.answer(replicate(1, second), 14 * second), { kind: "done", value: undefined });
  t.is(lookUp(group.state.items, "k"), undefined);
  t.like(group.answer(replicate(3, 13 * second), 14 * second), { kind: "done", value: 3 });
});

test("an existing item accepts a newer write regardless of the write's age", (t) => {
  const group = createRegionPartition();
  group.answer(replicate(1, second), second);
  t.like(group.answer(replicate(2, 2 * second), 60 * second), { kind: "done", value: 2 });
});

import test from "ava";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Put, Query, RequestId } from "../../../parts/requests/operation.ts";
import type { PagePart } from "../messages/internal-requests.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";
import { createLeaderHarness } from "./leader-harness.test-helper.ts";

const byTotal: IndexSpec = {
  name: "by-total",
  kind: "local",
  sort: "total",
  projection: "keys-only",
};
const orders: TableSpec = {
  name: "orders",
  capacity: { mode: "on-demand" },
  sorted: true,
  indexes: [byTotal],
};

const put = (sort: number): Put => ({
  kind: "put",
  request: sort as RequestId,
  table: "orders",
  key: itemKey("customer", sort),
  value: 10 * sort,
  bytes: 5_000,
  attributes: { total: sort },
  condition: undefined,
});

const query: Query = {
  kind: "query",
  request: 9 as RequestId,
  table: "orders",
  key: itemKey("customer", undefined),
  wanted: { kind: "all" },
  backwards: false,
  consistency: "strong",
  limit: undefined,
  startAfter: undefined,
  index: "by-total",
};

/** Creates three items of 5,000 bytes and a KEYS_ONLY LSI. */
function createPartition() {
  const derived = { table: orders, followers: [], routers: [], streams: [] };
  const group = createLeaderHarness({}, { derived, transactions: [] });
  for (const sort of [1, 2, 3]) group.answer(put(sort));
  return group;
}

test("an LSI query returns the projected attributes and is charged for the index entries", (t) => {
  const answer = createPartition().answer(query);
  if (answer?.kind !== "done") return t.fail(answer?.reason);
  t.is(answer.units, 1);
  t.deepEqual(
    answer.page?.items.map(({ value }) => value),
    ["", "", ""],
  );
});

test("unprojected attributes are fetched from each item, and each fetch is charged", (t) => {
  const answer = createPartition().answer({ ...query, fetches: true });
  if (answer?.kind !== "done") return t.fail(answer?.reason);
  // One RCU for the entries, and two for each item larger than 4 KB.
  t.is(answer.units, 7);
  t.deepEqual(
    answer.page?.items.map(({ value, bytes }) => [value, bytes]),
    [
      [10, 5_000],
      [20, 5_000],
      [30, 5_000],
    ],
  );
});

test("the 1 MB page limit includes bytes read by earlier partitions", (t) => {
  const { index: _, ...whole } = query;
  const itemsOf = (gathered: number): number | undefined => {
    const asked: PagePart = { ...whole, gathered };
    const answer = createPartition().answer(asked);
    return answer?.kind === "done" ? answer.page?.items.length : undefined;
  };
  t.is(itemsOf(1_048_576 - 15_000), 3);
  t.is(itemsOf(1_048_576 - 10_000), 2);
  t.is(itemsOf(1_048_576 - 1), 1);
});

import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { fromEntries } from "../../../parts/collections/ordered-map.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import { pointAt, wholeRange } from "../../../parts/items/key-range.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Item } from "../messages/records.ts";
import { put } from "../request-path/role-harness.test-helper.ts";
import { createLeaderHarness } from "./leader-harness.test-helper.ts";
import { findMiddleKey, measurePartitionBytes } from "./partition-size.ts";

const holding = (weights: Readonly<Record<string, number>>) =>
  fromEntries<Item>(
    Object.entries(weights).map(([key, bytes]) => [key, { value: 1, bytes, lsn: 1 as Lsn }]),
  );

test("without ballast, the split key has half of the item bytes before it", (t) => {
  t.is(findMiddleKey(holding({ "1": 10, "2": 10, "3": 10, "4": 10 }), wholeRange, 0), "3");
  t.is(findMiddleKey(holding({ "1": 90, "2": 10, "3": 10 }), wholeRange, 0), "2");
  t.is(findMiddleKey(holding({ "1": 10, "2": 10, "3": 90 }), wholeRange, 0), "3");
});

test("with only ballast, the split key is in the middle of the range", (t) => {
  t.is(findMiddleKey(holding({}), wholeRange, 1_000), pointAt(0.5));
  t.is(findMiddleKey(holding({}), { from: pointAt(0.5), to: undefined }, 1_000), pointAt(0.75));
});

test("the split key accounts for both ballast and items", (t) => {
  const left = Object.fromEntries(
    Array.from({ length: 100 }, (_, index) => [pointAt(index / 1_000), 10]),
  );
  const middle = findMiddleKey(holding(left), wholeRange, 1_000);
  // The first tenth holds 1,000 bytes of items and 100 of ballast. The total is 2,000.
  t.true(middle !== undefined && middle > pointAt(0.08) && middle < pointAt(0.1), middle);
});

test("an empty or single-item partition cannot be split", (t) => {
  t.is(findMiddleKey(holding({ "5": 10 }), { from: "5", to: "6" }, 0), undefined);
  t.is(findMiddleKey(holding({}), { from: "5", to: "6" }, 0), undefined);
});

test("a partition is reported on the first write that makes it too large, even though it is rarely measured", (t) => {
  const splitSizeThreshold = 100_000_000;
  const place = { node: "storage-a-1" as Address, partition: "orders" };
  const group = createLeaderHarness({ splitSizeThreshold }, place);
  const weighed = new Set<number>();
  // Write small items first, so that no measurement is due for a long time, then items of the
  // maximum size.
  for (let request = 1; request <= 600; request += 1) {
    const at = request * 60_000_000;
    const bytes = request <= 200 ? 100 : 400_000;
    group.ask({ ...put(request, keyHash(String(request))), bytes }, at);
    const told = group.settle(at).some((one) => one.kind === "send" && one.to === place.node);
    t.is(told, measurePartitionBytes(group.state) >= splitSizeThreshold, `after ${request} writes`);
    if (!told) weighed.add(group.state.weighed?.upTo ?? 0);
  }
  t.true(weighed.size < 10, `weighed ${weighed.size} times`);
});

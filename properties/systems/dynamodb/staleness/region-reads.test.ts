import test from "ava";
import type { Invoked } from "../../../../sim/client/facts.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { watchRegionReads } from "./region-reads.ts";

const regions = ["us", "eu"];

function globalTable() {
  const reads = watchRegionReads();
  const commit = (region: string, from: string, stamp: number, now: number): void =>
    reads.committed({ region, of: "orders", regions }, `${region}:orders`, itemKey("k"), {
      version: { stamp, region: from },
      committed: now as SimTime,
    });
  const read = (table: string, now: number): void => {
    const place = { request: 1 as RequestId, key: "k", table };
    const request = { kind: "get", consistency: "strong", ...place } as const;
    const fact: Invoked = {
      ...{ kind: "invoked", client: 0, request },
      ...{ attempt: 0, retryOf: undefined, phase: "load" },
    };
    reads.invoked(fact, now as SimTime);
  };
  return { reads, commit, read };
}

test("a read misses writes that its own Region has not committed yet", (t) => {
  const { reads, commit, read } = globalTable();
  commit("eu", "eu", 5, 50);
  read("eu:orders", 60);
  t.is(reads.curve(), undefined, "no other Region has written");
  commit("us", "us", 10, 1_000);
  read("eu:orders", 2_500);
  commit("eu", "us", 10, 3_000);
  read("eu:orders", 11_000);
  t.deepEqual(reads.curve(), {
    reads: "region",
    items: 2,
    visibility: [
      [1_330, 1, 0],
      [10_000, 1, 1],
    ],
    behind: [1, 1],
  });
});

test("a newer local write makes a read fresh, and other tables are ignored", (t) => {
  const { reads, commit, read } = globalTable();
  commit("us", "us", 10, 1_000);
  commit("eu", "eu", 11, 1_200);
  read("eu:orders", 2_000);
  read("orders", 2_000);
  t.deepEqual(reads.curve()?.behind, [1]);
});

test("missed versions are counted by timestamp, not by commit order", (t) => {
  const { reads, commit, read } = globalTable();
  for (const [now, stamp] of [30, 10, 40, 5].entries()) commit("us", "us", stamp, now);
  commit("eu", "eu", 20, 10);
  read("eu:orders", 20);
  t.deepEqual(reads.curve()?.behind, [0, 0, 1]);
});

test("a read examines few of its item's writes", (t) => {
  const { reads, commit, read } = globalTable();
  commit("eu", "eu", 0, 0);
  let accesses = 0;
  for (let stamp = 1; stamp <= 5_000; stamp += 1) {
    reads.committed({ region: "us", of: "orders", regions }, "us:orders", itemKey("k"), {
      version: { stamp, region: "us" },
      get committed() {
        accesses += 1;
        return (stamp * 1_000) as SimTime;
      },
    });
  }
  read("eu:orders", 5e6);
  t.is(reads.curve()?.items, 1);
  // One binary search for each of at most 41 age intervals.
  t.true(accesses <= 41 * 14, `${accesses}`);
});

import test from "ava";
import { keyHash } from "../../parts/items/key-hash.ts";
import { findInitialLeaderNode } from "./leading-node.ts";

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 2 }));
const capacity = { mode: "on-demand" } as const;

test("the leader node for a key leads the partition that contains the key's hash", (t) => {
  const tables = [{ name: "t", capacity, partitions: 2 }];
  const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
  const [lower, upper] = [true, false].map((half) =>
    keys.filter((key) => keyHash(key) < "8" === half),
  );
  const nodesOf = (some: readonly string[]) =>
    new Set(some.map((key) => findInitialLeaderNode(zones, tables, { table: "t", key })));
  const [one, other] = [[...nodesOf(lower!)], [...nodesOf(upper!)]];
  t.is(one.length, 1);
  t.is(other.length, 1);
  t.not(one[0], other[0]);
});

test("an unknown table produces an error that names it", (t) => {
  const error = t.throws(() => findInitialLeaderNode(zones, [], { table: "t", key: "k" }), {
    instanceOf: RangeError,
  });
  t.regex(error.message, /unknown table "t"/);
});

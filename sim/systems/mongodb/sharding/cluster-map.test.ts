import test from "ava";
import { keyHash } from "../../../parts/items/key-hash.ts";
import {
  createInitialMap,
  findShardForHash,
  getShardVersion,
  listShardRanges,
  listShardsWithChunks,
} from "./cluster-map.ts";

test("every key belongs to one shard, and keys are spread about evenly", (t) => {
  const map = createInitialMap(["one", "two", "three"]);
  const counts = new Map<string, number>();
  for (let key = 0; key < 3_000; key += 1) {
    const hash = keyHash(`key-${key}`);
    const shard = findShardForHash(map, hash);
    counts.set(shard, (counts.get(shard) ?? 0) + 1);
    const [range] = listShardRanges(map, shard);
    t.true(range!.from <= hash && (range!.to === undefined || hash < range!.to));
  }
  t.deepEqual([...counts.keys()].sort(), ["one", "three", "two"]);
  t.true(Math.min(...counts.values()) > 900);
});

test("a shard with no ranges has version 0 and gets no requests", (t) => {
  const map = createInitialMap(["one", "two"]);
  t.deepEqual(listShardsWithChunks(map), ["one", "two"]);
  t.is(getShardVersion(map, "two"), 1);
  t.is(getShardVersion(map, "three"), 0);
});

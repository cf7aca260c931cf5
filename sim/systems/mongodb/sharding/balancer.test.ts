import test from "ava";
import { planMoves } from "./balancer.ts";
import {
  type ClusterMap,
  createInitialMap,
  findShardForHash,
  getShardVersion,
  withMoves,
  withoutMove,
} from "./cluster-map.ts";

const megabyte = 1_048_576;
const range = 128 * megabyte;

/** Creates shards with these sizes in MB, named by their index. */
const sized = (...sizes: readonly number[]): ReadonlyMap<string, number> =>
  new Map(sizes.map((size, index) => [`s${index + 1}`, size * megabyte]));

const mapOf = (count: number): ClusterMap =>
  createInitialMap(Array.from({ length: count }, (_, index) => `s${index + 1}`));

const pairs = (map: ClusterMap, sizes: ReadonlyMap<string, number>): readonly string[] =>
  planMoves(map, sizes, range).map(({ donor, recipient }) => `${donor} to ${recipient}`);

test("a range moves only when two shards differ by 384 MB", (t) => {
  t.deepEqual(pairs(mapOf(2), sized(1_390, 1_000)), ["s1 to s2"]);
  t.deepEqual(pairs(mapOf(2), sized(1_384, 1_000)), ["s1 to s2"]);
  t.deepEqual(pairs(mapOf(2), sized(1_383, 1_000)), []);
});

test("a shard takes part in one migration at a time, so five shards run at most two", (t) => {
  const map = mapOf(5);
  const sizes = sized(9_000, 0, 5_000, 8_000, 1_000);
  t.deepEqual(pairs(map, sizes), ["s1 to s2", "s4 to s5"]);
  const moving = withMoves(map, planMoves(map, sizes, range).slice(0, 1));
  t.deepEqual(pairs(moving, sizes), ["s4 to s5"]);
});

test("a range belongs to its donor until it has moved, and then both shards get a new version", (t) => {
  const map = mapOf(3);
  const moving = withMoves(map, planMoves(map, sized(900, 500, 100), range));
  const [move] = moving.moves;
  t.like(move, { from: "", donor: "s1", recipient: "s3" });
  t.is(findShardForHash(moving, "0"), "s1");
  t.is(getShardVersion(moving, "s1"), 1);
  const part = withoutMove(moving, move!, { until: "2" });
  t.deepEqual(
    ["0", "1f", "2", "3"].map((hash) => findShardForHash(part, hash)),
    ["s3", "s3", "s1", "s1"],
  );
  t.deepEqual(
    ["s1", "s2", "s3"].map((shard) => getShardVersion(part, shard)),
    [3, 1, 3],
  );
  const none = withoutMove(moving, move!, "nothing");
  t.deepEqual([none.chunks, none.moves, none.version], [map.chunks, [], 3]);
});

test("adjacent ranges of one shard are merged", (t) => {
  const map = mapOf(2);
  const [half] = map.chunks.slice(1);
  const move = { from: half!.from, to: undefined, donor: "s2", recipient: "s1" };
  const moving = withMoves(map, [move]);
  const whole = withoutMove(moving, moving.moves[0]!, { until: undefined });
  t.deepEqual(whole.chunks, [{ from: "", shard: "s1" }]);
});

import test from "ava";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, seconds } from "../../../kernel/time.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import { type KeyRange, wholeRange } from "../../../parts/items/key-range.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import { observe } from "../admission/partition-admission.ts";
import { type Config, configure } from "../config.ts";
import type { Route } from "../messages/routing.ts";
import type { DynamoMessage } from "../messages.ts";
import { marks, sent } from "../request-path/role-harness.test-helper.ts";
import { replicaOn } from "../tables.ts";
import { onFollow } from "./delegated-leases.ts";
import { createNodeState, type NodeEffects, type NodeState } from "./node-state.ts";
import { onPartitionSize, onSplitWatch } from "./split-watch.ts";

const self = "storage-a" as Address;
const control = "auto-admin" as Address;
const leader = replicaOn("p1", self);
const route: Route = {
  table: "orders",
  id: "p1",
  range: wholeRange,
  version: 0,
  members: [leader],
  leader,
};

function node(changes: Partial<Config> = {}, range: KeyRange = wholeRange): NodeState {
  const config = configure(changes);
  const routes = new Map([["p1", { ...route, range }]]);
  const setup = {
    config,
    peers: [],
    sharedGroups: new Map(),
    metadata: [],
    control,
    routes,
    tables: new Map(),
  };
  return createNodeState(self, setup, false, 0 as LocalTime);
}

/** Sends `perSecond` one-unit writes per second for the given time. */
function write(
  state: NodeState,
  perSecond: number,
  length: number,
  key: (index: number) => string,
): LocalTime {
  const demand = { table: "orders", kind: "write" as const, bytes: 100, partition: "p1" };
  for (let index = 0; index < perSecond * length; index += 1) {
    const at = Math.floor((index * seconds(1)) / perSecond) as LocalTime;
    observe(state.admission, demand, key(index), 1, at);
  }
  return seconds(length) as unknown as LocalTime;
}

function look(state: NodeState, at: LocalTime) {
  const buffer = new EffectBuffer();
  onSplitWatch(state, at, buffer as NodeEffects);
  return structuredClone(buffer.effects()) as unknown as Parameters<typeof marks>[0];
}

/** Returns pseudorandom keys that are the same in every run. */
const scattered = (index: number): string => keyHash(String(index % 5_000));

test("a partition above 80% of its limit for two minutes requests a split in the middle of its traffic", (t) => {
  const state = node();
  const asked = look(state, write(state, 900, 185, scattered));
  const [wanted] = sent(asked, "split-wanted");
  t.like(wanted, { to: control, message: { partition: "p1", leader, cause: "consumption" } });
  const { at = "" } = wanted?.message ?? {};
  t.true(at > "7" && at < "9", at);
});

/** Serves `perSecond` eventually consistent reads per second, for long enough to cause a split. */
function read(state: NodeState, perSecond: number): LocalTime {
  const demand = { table: "orders", kind: "eventual-read" as const, bytes: 100, partition: "p1" };
  // Each call stands for 100 reads of half a unit.
  for (let index = 0; index < (perSecond / 100) * 185; index += 1) {
    const at = Math.floor((index * seconds(100)) / perSecond) as LocalTime;
    observe(state.admission, demand, scattered(index), 50, at);
  }
  return seconds(185) as unknown as LocalTime;
}

test("a replica above 80% of its limit of 2,000 eventually consistent reads requests a split", (t) => {
  const busy = node();
  t.is(sent(look(busy, read(busy, 1_800)), "split-wanted").length, 1);
  const quiet = node();
  t.deepEqual(sent(look(quiet, read(quiet, 1_500)), "split-wanted"), []);
});

test("a follower's split request names the current leader, although its route is older", (t) => {
  const state = node();
  const other = "storage-b" as Address;
  onFollow(state, { kind: "follow", partition: "p1", leader: other }, 0 as LocalTime);
  const [wanted] = sent(look(state, read(state, 1_800)), "split-wanted");
  t.is(wanted?.message.leader, replicaOn("p1", other));
});

test("no split is requested below the threshold or after too short a time above it", (t) => {
  const young = node();
  t.deepEqual(sent(look(young, write(young, 900, 100, scattered)), "split-wanted"), []);
  const quiet = node();
  t.deepEqual(sent(look(quiet, write(quiet, 780, 185, scattered)), "split-wanted"), []);
});

test("a split halves the traffic instead of the range [slow]", (t) => {
  const state = node();
  const asked = look(
    state,
    write(state, 900, 185, (index) => `f${scattered(index)}`),
  );
  const { at = "" } = sent(asked, "split-wanted")[0]?.message ?? {};
  t.true(at > "f7" && at < "f9", at);
});

test("a hot item is isolated by one split before it and one after it [slow]", (t) => {
  const item = itemKey("hot");
  const asked = (range: KeyRange) => {
    const state = node({}, range);
    const keys = (index: number): string => (index % 10 < 6 ? item : scattered(index));
    return look(state, write(state, 900, 185, keys));
  };
  const behind = `${item}\x01`;
  const cutAt = (range: KeyRange) => sent(asked(range), "split-wanted")[0]?.message.at;
  t.is(cutAt(wholeRange), item);
  t.is(cutAt({ from: item, to: undefined }), behind);
  t.deepEqual(marks(asked({ from: item, to: behind })), ["split-refused-one-hot-key"]);
});

test("under the paper's rule, neither a single hot item nor sequential access causes a split", (t) => {
  const hot = node({ isolateHotItems: false });
  const oneKey = (index: number): string => (index % 10 < 6 ? "hot" : scattered(index));
  const refused = look(hot, write(hot, 900, 185, oneKey));
  t.deepEqual(marks(refused), ["split-refused-one-hot-key"]);
  t.deepEqual(sent(refused, "split-wanted"), []);
  const moving = node();
  const inOrder = (index: number): string => String(index).padStart(9, "0");
  t.deepEqual(marks(look(moving, write(moving, 900, 185, inOrder))), [
    "split-refused-moving-front",
  ]);
});

test("keys are sampled only while a partition is above the threshold", (t) => {
  const sampleOf = (state: NodeState) => state.admission.monitors.get("p1")?.sample;
  const quiet = node();
  write(quiet, 780, 70, scattered);
  t.is(sampleOf(quiet), undefined);
  const busy = node();
  const end = write(busy, 900, 70, scattered);
  t.true((sampleOf(busy)?.accesses ?? 0) > 0);
  // A minute later, the average is well below the threshold.
  const demand = { table: "orders", kind: "write" as const, bytes: 100, partition: "p1" };
  observe(busy.admission, demand, "x", 1, (end + 60 * seconds(1)) as LocalTime);
  t.is(sampleOf(busy), undefined);
});

test("an idle partition stops being tracked once its history no longer matters", (t) => {
  const state = node();
  const end = write(state, 10, 5, scattered);
  const later = (length: number) => (end + length * seconds(1)) as LocalTime;
  look(state, later(59));
  t.true(state.admission.monitors.has("p1"));
  look(state, later(62));
  t.false(state.admission.monitors.has("p1"));
});

test("no split is requested if splitting is off", (t) => {
  const state = node({ splitting: false });
  t.deepEqual(sent(look(state, write(state, 900, 185, scattered)), "split-wanted"), []);
});

test("a busy node reports its load, and offers replicas only above the threshold", (t) => {
  const quiet = node({ nodeWriteCapacity: 1_500, splitting: false });
  const [load] = sent(look(quiet, write(quiet, 900, 61, scattered)), "node-load");
  t.like(load?.message, { used: 0.6, offers: [] });
  const busy = node({ nodeWriteCapacity: 1_000, splitting: false });
  const [cry] = sent(look(busy, write(busy, 900, 61, scattered)), "node-load");
  t.deepEqual(cry?.message.offers, [{ partition: "p1", share: 0.9, nodes: [self] }]);
});

test("an idle node sends no reports", (t) => {
  t.deepEqual(sent(look(node(), seconds(10) as unknown as LocalTime), "node-load"), []);
});

test("a partition that is too large is reported with the key that halves it", (t) => {
  const buffer = new EffectBuffer();
  const size: Extract<DynamoMessage, { kind: "partition-size" }> = {
    kind: "partition-size",
    partition: "p1",
    bytes: 9_500_000_000,
    middle: "8",
  };
  onPartitionSize(node(), leader, size, buffer as NodeEffects);
  const asked = buffer.effects() as unknown as Parameters<typeof marks>[0];
  t.like(sent(asked, "split-wanted")[0]?.message, { at: "8", leader, cause: "size" });
});

import test from "ava";
import { configure } from "../config.ts";
import { computeShareDivisor } from "./allocation.ts";
import { applyRatesChange, noteNewReplica, noteSplits } from "./division.ts";
import { evenShare, getPartitionBuckets, nodeAdmission } from "./node-admission.ts";
import { at, provisioned, tablesOf } from "./world.test-helper.ts";

const nodeWith = (admission: "static" | "gac", partitions = 4) =>
  nodeAdmission(
    configure({ admission, burstSeconds: 10 }),
    tablesOf(provisioned(400, 800, partitions)),
    at(0),
  );

const toRates = (write: number, version = 1) =>
  ({
    kind: "rates-changed",
    table: "t",
    rates: { version, read: 400, write, partitions: 4 },
  }) as const;

test("each split halves the parent's share, and the total never grows (§4)", (t) => {
  const spec = provisioned(400, 800, 4);
  // t-00001 was split three times, and its first child once.
  const family = { "t-00001": 3, "t-00001.1": 1, "t-00001.1.1": 0, "t-00001.2": 0, "t-00001.3": 0 };
  const parts = Object.entries(family).map(([id, splits]) => computeShareDivisor(spec, id, splits));
  t.deepEqual(parts, [32, 16, 16, 16, 32]);
  t.is(
    parts.reduce((sum, count) => sum + 1 / count, 0),
    1 / 4,
  );
});

test("the sole partition of a table is distinguished from its children for any table name", (t) => {
  const spec = { ...provisioned(400, 800), name: "orders.2024" };
  t.is(computeShareDivisor(spec, "orders.2024", 0), 1);
  t.is(computeShareDivisor(spec, "orders.2024.2", 0), 4);
});

test("after a split, the partition and its child each have half of the share", (t) => {
  const node = nodeWith("static");
  t.is(getPartitionBuckets(node, "t-00001", "t").write.allocated.rate, 200_000_000);
  noteSplits(node, "t-00001", "t", 1, at(1_000));
  noteNewReplica(node, "t-00001.1", "t", at(1_000));
  t.is(getPartitionBuckets(node, "t-00001", "t").write.allocated.rate, 100_000_000);
  const child = getPartitionBuckets(node, "t-00001.1", "t").write;
  t.is(child.allocated.rate, 100_000_000);
  t.is(child.burst.level, 0, "what it may burst with is counted from now");
});

test("a capacity update is divided among the partitions, and an older update is ignored", (t) => {
  const node = nodeWith("static");
  const rate = () => getPartitionBuckets(node, "t-00002", "t").write.allocated.rate / 1_000_000;
  t.is(rate(), 200);
  t.true(applyRatesChange(node, toRates(900, 2), at(1_000)));
  t.is(rate(), 225);
  t.false(applyRatesChange(node, toRates(500, 1), at(2_000)));
  t.is(rate(), 225);
  t.is(evenShare(node, "t-00003", "t", "write"), 225, "also where nobody has asked yet");
});

test("with global admission control, a partition's allocation is its limit regardless of capacity or splits", (t) => {
  const node = nodeWith("gac");
  applyRatesChange(node, toRates(100), at(1_000));
  noteSplits(node, "t-00001", "t", 2, at(1_000));
  t.is(getPartitionBuckets(node, "t-00001", "t").write.allocated.rate, 1_000_000_000);
});

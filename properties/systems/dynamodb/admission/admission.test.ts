import test from "ava";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { LocalTime } from "../../../../sim/kernel/time.ts";
import type { AdmissionBug } from "../../../../sim/systems/dynamodb/admission/bugs.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { burstsUseSpareCapacity } from "../invariants/bursts-use-spare-capacity.ts";
import { partitionsWithinLimits } from "../invariants/partitions-within-limits.ts";
import { tablesWithinCapacity } from "../invariants/tables-within-capacity.ts";
import { throttledOnlyAtTheLimit } from "../invariants/throttled-only-at-the-limit.ts";
import {
  observeStep,
  restartServer,
  type Stage,
  sendThroughRouter,
  sendToNode,
  stageOf,
} from "./admission.test-helper.ts";

const table = (read: number, write: number, partitions = 1): TableSpec => ({
  name: "t",
  capacity: { mode: "provisioned", read, write },
  partitions,
});

const second = 1_000_000;

/** Sends requests from each of three routers at `perSecond`. */
function load(stage: Stage, perSecond: number, [from, until]: readonly [number, number]): void {
  const gap = second / perSecond;
  for (let at = from * second; at < until * second; at += gap) {
    for (let router = 0; router < 3; router += 1) {
      sendThroughRouter(stage, router, { kind: "write" }, Math.round(at));
    }
  }
}

function overloaded(bugs: readonly AdmissionBug[]): Stage {
  const stage = stageOf(tablesWithinCapacity, table(0, 100), { burstSeconds: 20, bugs });
  load(stage, 100, [0, 40]);
  restartServer(stage, 40 * second);
  load(stage, 100, [40, 60]);
  return stage;
}

test("an overloaded table stays within its capacity, even when the admission server restarts [slow]", (t) => {
  const stage = overloaded([]);
  t.is(stage.wrong, undefined);
  t.true(stage.watcher.checked > 6_000);
});

const tokenBugs = ["spent-tokens-given-back", "gac-ignores-other-routers"] as const;
for (const bug of tokenBugs) {
  test(`${bug} is caught by tables-within-capacity [slow]`, (t) => {
    t.regex(
      overloaded([bug]).wrong ?? "",
      /^writes of t exceeded the limit of 100 units per second plus burst by \d+ units/,
    );
  });
}

test("bucket-full-after-restart is caught by tables-within-capacity [slow]", (t) => {
  const bugs = ["bucket-full-after-restart"] as const;
  const stage = stageOf(tablesWithinCapacity, table(0, 100), { burstSeconds: 60, bugs });
  load(stage, 100, [0, 20]);
  restartServer(stage, 20 * second);
  load(stage, 100, [20, 60]);
  t.regex(stage.wrong ?? "", /exceeded the limit of 100 units per second/);
});

/** Sends strongly consistent reads that cost `units` each, at `perSecond`, for 3 s. */
function reads(stage: Stage, perSecond: number, units: number): number {
  let admitted = 0;
  for (let index = 0; index < perSecond * 3; index += 1) {
    const at = Math.round((index * second) / perSecond);
    if (sendToNode(stage, { kind: "strong" }, at, units)) admitted += 1;
  }
  return admitted;
}

test("a partition stays within its limit when reads cost more than estimated", (t) => {
  const stage = stageOf(partitionsWithinLimits, table(9_000, 3_000));
  t.true(reads(stage, 500, 25) < 500);
  t.is(stage.wrong, undefined);
});

test("debt-forgotten is caught by partitions-within-limits", (t) => {
  const bugs = ["debt-forgotten"] as const;
  const stage = stageOf(partitionsWithinLimits, table(9_000, 3_000), { bugs });
  reads(stage, 500, 25);
  t.regex(stage.wrong ?? "", /^node admitted a 1-unit strong-read to p, which had only -/);
});

test("eventually consistent reads have their own limit per replica", (t) => {
  const stage = stageOf(partitionsWithinLimits, table(9_000, 3_000));
  let admitted = 0;
  for (let index = 0; index < 20_000; index += 1) {
    if (sendToNode(stage, { kind: "eventual" }, index * 100)) admitted += 1;
  }
  t.is(stage.wrong, undefined);
  t.true(admitted >= 5_995 && admitted <= 6_000, `${admitted} in 2 s: 2,000 at hand, 4,000 more`);
});

test("a partition throttles only at its limit [slow]", (t) => {
  const stage = stageOf(throttledOnlyAtTheLimit, table(9_000, 3_000));
  t.is(reads(stage, 1_500, 1), 4_500);
  t.is(stage.watcher.checked, 0);
  t.true(reads(stage, 8_000, 1) < 24_000);
  t.true(stage.watcher.checked > 0);
  t.is(stage.wrong, undefined);
});

test("reads-charged-to-writes is caught by throttled-only-at-the-limit", (t) => {
  const bugs = ["reads-charged-to-writes"] as const;
  const stage = stageOf(throttledOnlyAtTheLimit, table(9_000, 3_000), { bugs });
  reads(stage, 1_500, 1);
  t.regex(stage.wrong ?? "", /^node throttled a 1-unit strong-read to p, which still had [1-9]/);
});

/**
 * Two partitions are idle for 10 s. Then each receives 300 writes per second on a node that can
 * serve 150.
 */
function bursts(bugs: readonly AdmissionBug[]): Stage {
  const changes = {
    admission: "static",
    nodeTokenBuckets: true,
    nodeWriteCapacity: 150,
    bugs,
  } as const;
  const stage = stageOf(burstsUseSpareCapacity, table(0, 100, 2), changes);
  for (let index = 0; index < 300 * 5; index += 1) {
    const at = Math.round(10 * second + (index * second) / 300);
    for (const partition of ["p", "q"]) sendToNode(stage, { kind: "write", partition }, at);
  }
  return stage;
}

test("partitions burst only while their node has spare capacity", (t) => {
  const stage = bursts([]);
  t.is(stage.wrong, undefined);
  t.true(stage.watcher.checked >= 150 * 5 && stage.watcher.checked <= 150 * 6 + 50);
});

test("burst-without-node-check is caught by bursts-use-spare-capacity", (t) => {
  t.regex(
    bursts(["burst-without-node-check"]).wrong ?? "",
    /^node let [pq] exceed its write allocation/,
  );
});

test("a capacity change of table t does not reset what bursts-use-spare-capacity knows of table t2", (t) => {
  const bugs = ["burst-without-node-check"] as const;
  const changes = {
    admission: "static",
    nodeTokenBuckets: true,
    nodeWriteCapacity: 50,
    bugs,
  } as const;
  const stage = stageOf(burstsUseSpareCapacity, { ...table(0, 100), name: "t2" }, changes);
  for (let version = 1; version <= 300; version += 1) {
    const at = (10 * second + version) as LocalTime;
    sendToNode(stage, { kind: "write", partition: "t2" }, at, 3);
    const rates = { version, read: 1, write: 1, partitions: 1 };
    const message = { kind: "rates-changed", table: "t", rates } as const;
    observeStep(
      stage,
      storageNode,
      { kind: "message", from: "control" as Address, message, at },
      [],
    );
  }
  t.regex(stage.wrong ?? "", /^node let t2 exceed its write allocation/);
});

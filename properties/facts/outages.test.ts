import test from "ava";
import { createShortHistory } from "../../reports/sample/short-history.ts";
import type { Operation, OutageScopes } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/client/operation.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { measureOutages } from "./outages.ts";

type Attempts = Parameters<typeof createShortHistory>[0];

const measure = (attempts: Attempts, scopes: OutageScopes = {}, usualLatency = 1_000) =>
  measureOutages(
    { operations: createShortHistory(attempts), scopes },
    { loadEnds: 5_000_000 as SimTime, usualLatency },
  );

/** Creates a served write every 10 ms in [from, until). */
const served = (from: number, until: number, rest: Attempts[number] = {}): Attempts =>
  Array.from({ length: (until - from) / 10_000 }, (_, index) => {
    const invoked = from + index * 10_000;
    return { invoked, completed: invoked + 1_000, ...rest };
  });

const failed = { outcome: "fail", error: "no-leader" } as const;
const merge = (...lists: Attempts[]): Attempts =>
  lists.flat().sort((one, other) => one.invoked! - other.invoked!);
const around = (middle: Attempts): Attempts =>
  merge(served(0, 1_000_000), middle, served(3_000_000, 5_000_000));

test("neither failed writes nor reads end an outage", (t) => {
  const { outage } = measure(
    around([
      { invoked: 1_010_000, outcome: "info", error: "time-out", completed: 2_010_000 },
      { invoked: 2_100_000, completed: 2_101_000, kind: "get", consistency: "eventual" },
      { invoked: 2_500_000, completed: 2_501_000, ...failed },
    ]),
  );
  t.deepEqual(outage, { from: 1_010_000, until: 2_501_000 });
});

test("idle time is no outage, not even after a failed write", (t) => {
  t.is(measure(around([])).outage, undefined);
  t.is(measure(around(served(1_000_000, 1_010_000, failed))).outage, undefined);
});

const twoFailures = [
  { invoked: 1_010_000, completed: 1_600_000, ...failed },
  { invoked: 2_500_000, completed: 2_800_000, ...failed },
];
const joined = { from: 1_010_000, until: 3_001_000 };
const separate = (total: number) => ({ ...joined, until: 1_600_000, series: { count: 2, total } });
const withFirstFaultUntil = (until: number, next = 2_400_000): OutageScopes => ({
  faults: [
    { from: 1_000_000, until },
    { from: next, until: 2_900_000 },
  ],
});

test("a gap between failing writes counts, unless they failed in separate faults", (t) => {
  const attempts = around(twoFailures);
  t.deepEqual(measure(attempts).outage, joined);
  t.deepEqual(measure(attempts, withFirstFaultUntil(2_900_000)).outage, joined);
  t.deepEqual(measure(attempts, withFirstFaultUntil(1_100_000, 1_700_000)).outage, joined);
  t.deepEqual(measure(attempts, withFirstFaultUntil(1_500_000)).outage, separate(1_091_000));
});

test("a gap does not count if the next write is served in less time than it lasted", (t) => {
  const attempts = around([twoFailures[0]!, { invoked: 2_500_000, completed: 2_900_000 }]);
  t.deepEqual(measure(attempts).outage, separate(990_000));
});

test("throttling neither hides the outage of one fault nor joins those of two", (t) => {
  const throttled = served(1_000_000, 3_000_000, { outcome: "fail", error: "throttled" });
  const attempts = around([...twoFailures, ...throttled]);
  t.deepEqual(measure(attempts).outage, joined);
  t.deepEqual(measure(attempts, withFirstFaultUntil(2_900_000)).outage, separate(1_091_000));
});

test("throttled, aborted and rejected writes and failed conditions are no outage", (t) => {
  for (const error of ["throttled", "deadlock", "item-too-large", "condition-failed"]) {
    const attempts = around(served(1_000_000, 3_000_000, { outcome: "fail", error }));
    t.is(measure(attempts).outage, undefined, error);
  }
});

test("a write that is no slower than usual is no outage", (t) => {
  const slow = [{ invoked: 2_500_000, completed: 2_900_000 }];
  t.is(measure(slow, {}, 300_000).outage, undefined);
  t.deepEqual(measure(slow).outage, { from: 2_500_000, until: 2_900_000 });
});

test("an outage is a lower bound if the workload ends during it", (t) => {
  const { outage, metrics } = measure(served(0, 5_000_000, failed));
  t.deepEqual(outage, { from: 0, until: 4_991_000, isUnfinished: true });
  t.is(metrics.unfinishedOutages?.value, 1);
});

test("a write that is later rolled back does not end an outage", (t) => {
  const attempts = merge(
    [{ invoked: 1_000_000, completed: 3_000_000 }],
    served(1_010_000, 3_000_000),
  );
  const requests = createShortHistory(attempts).map(({ request }) => request as RequestId);
  t.is(measure(attempts).outage, undefined);
  t.deepEqual(measure(attempts, { rolledBack: new Set(requests.slice(1)) }).outage, {
    hasRolledBackWrites: true,
    from: 1_000_000,
    until: 3_000_000,
  });
});

const isMarked = ({ key }: Operation): boolean => key === "marked";
const oneKeyFails = merge(
  served(0, 5_000_000),
  served(1_000_000, 3_000_000, { key: "marked", process: "isolated", ...failed }),
);

const isolatedSides = [
  { from: 1_000_000, until: 3_000_000, hasOtherClients: true, clients: new Set(["isolated"]) },
];

test("an isolated side has its own outage, which the other side does not end", (t) => {
  const { outage, minorityOutage } = measure(oneKeyFails, { isolatedSides });
  t.is(outage, undefined);
  t.deepEqual(minorityOutage, { from: 1_000_000, until: 2_991_000, isUnfinished: true });
});

test("a side's outage lasts from its last served write to its next, not just the partition", (t) => {
  const isolated = { process: "isolated" };
  const attempts = merge(
    served(0, 1_000_000, isolated),
    [{ invoked: 100_000, completed: 1_500_000, outcome: "info", ...isolated }],
    served(1_000_000, 4_000_000, { ...isolated, ...failed }),
    served(4_000_000, 5_000_000, isolated),
  );
  t.deepEqual(measure(attempts, { isolatedSides }).minorityOutage, {
    from: 991_000,
    until: 4_001_000,
  });
});

test("a table partition has its own outage, which the other partitions do not end", (t) => {
  const findPartition = (attempt: Operation) => (isMarked(attempt) ? "p1" : "p2");
  t.like(measure(oneKeyFails, { findPartition }).outage, {
    from: 1_000_000,
    until: 2_991_000,
    partitions: { affected: 1, total: 2 },
  });
});

test("one delayed write among prompt ones is no outage of its partition", (t) => {
  const findPartition = (attempt: Operation) => (isMarked(attempt) ? "p1" : "p2");
  const attempts = merge(served(0, 5_000_000), [
    { invoked: 1_000_000, completed: 3_000_000, key: "marked", outcome: "info" },
    { invoked: 2_500_000, completed: 2_501_000, key: "marked" },
  ]);
  t.is(measure(attempts, { findPartition }).outage, undefined);
});

test("a read-modify-write is pending while its read is", (t) => {
  const read = { invoked: 1_000_000, completed: 3_000_000, kind: "get", outcome: "info" } as const;
  t.is(measure(around([read])).outage, undefined);
  t.like(measure(around([read]), { startsWrite: () => true }).outage, { from: 1_000_000 });
});

test("writes from before the leader failed start no outage, even if they are rolled back", (t) => {
  const attempts = around(served(1_000_000, 3_000_000, { key: "marked" }));
  const marked = createShortHistory(attempts).filter(isMarked);
  const rolledBack = new Set(marked.map(({ request }) => request));
  const precedesFailure = (time: number) => time < 2_000_000;
  t.like(measure(attempts, { rolledBack, precedesFailure }).outage, { from: 2_000_000 });
});

test("prompt reads neither start nor divide an outage", (t) => {
  const reads = served(1_000_000, 3_000_000, { kind: "get" });
  const scopes = { startsWrite: () => true };
  t.is(measure(around(reads), scopes).outage, undefined);
  t.deepEqual(measure(around([...reads, ...twoFailures]), scopes).outage, joined);
});

test("a served read of a read-modify-write does not show when a write outage began", (t) => {
  const failures = served(2_500_000, 3_000_000, failed);
  const attempts = around([...served(1_000_000, 2_500_000, { kind: "get" }), ...failures]);
  const scopes = { faults: [{ from: 1_000_000, until: 3_000_000 }], startsWrite: () => true };
  t.true(measure(attempts, scopes).outage!.isLowerBound);
});

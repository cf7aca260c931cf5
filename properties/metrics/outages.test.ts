import test from "ava";
import { createShortHistory } from "../../reports/test/sample/short-history.ts";
import type { Operation, OutageScopes } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { measureOutages } from "./outages.ts";

type Attempts = Parameters<typeof createShortHistory>[0];

const measure = (attempts: Attempts, scopes: OutageScopes = {}, loadEnds = 5_000_000) =>
  measureOutages({ operations: createShortHistory(attempts), scopes }, { loadEnds });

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
  t.deepEqual(outage, { from: 1_010_000, until: 2_501_000, maxLength: 2_010_000 });
});

test("idle time is no outage, not even after a failed write", (t) => {
  t.is(measure(around([])).outage, undefined);
  t.is(measure(around(served(1_000_000, 1_010_000, failed))).outage, undefined);
});

const twoFailures = [
  { invoked: 1_010_000, completed: 1_600_000, ...failed },
  { invoked: 2_500_000, completed: 2_800_000, ...failed },
];
const joined = { from: 1_010_000, until: 2_800_000, maxLength: 2_010_000 };

test("failures without a success between them are one outage, whatever the faults", (t) => {
  const faults = [
    { from: 1_000_000, until: 1_500_000 },
    { from: 2_400_000, until: 2_900_000 },
  ];
  t.deepEqual(measure(around(twoFailures)).outage, joined);
  t.deepEqual(measure(around(twoFailures), { faults }), measure(around(twoFailures)));
});

test("a silence of over 5 s divides the lower bound, but not the upper one", (t) => {
  const measureUntil = (next: number) =>
    measure(
      merge(served(0, 1e6), served(1e6, 2e6, failed), served(next, 8e6, failed), served(8e6, 9e6)),
      {},
      9e6,
    ).metrics.longestOutage;
  t.like(measureUntil(6.99e6), { lower: 6_991, upper: 7_010 });
  t.like(measureUntil(7e6), { lower: 991, upper: 7_010 });
});

test("throttling does not hide an outage", (t) => {
  const throttled = served(1_000_000, 3_000_000, { outcome: "fail", error: "throttled" });
  t.deepEqual(measure(around([...twoFailures, ...throttled])).outage, joined);
});

test("throttled, aborted and rejected writes and failed conditions are no outage", (t) => {
  for (const error of ["throttled", "deadlock", "item-too-large", "condition-failed"]) {
    const attempts = around(served(1_000_000, 3_000_000, { outcome: "fail", error }));
    t.is(measure(attempts).outage, undefined, error);
  }
});

test("a write that is no slower than usual is no outage", (t) => {
  const slow = [{ invoked: 1_500_000, completed: 2_900_000 }];
  t.is(measure(slow).outage, undefined);
  t.is(measure(slow).metrics.longestOutage!.value, 1_400);
  t.like(measure(around(slow)).outage, { from: 1_500_000, until: 2_900_000 });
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
  t.like(measure(attempts, { rolledBack: new Set(requests.slice(1)) }).outage, {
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
const clientPlaces = new Map([["isolated", { zone: "c", region: undefined }]]);

test("a zone has its own outage, which the other zones do not end", (t) => {
  const { outage, localOutage, metrics } = measure(oneKeyFails, { clientPlaces });
  t.is(outage, undefined);
  t.like(localOutage, { from: 1_000_000, until: 2_991_000, places: { names: ["c"] } });
  t.like(metrics.longestOutage, { lower: 1_991, upper: null });
});

test("an isolated side has its own outage, which the other side does not end", (t) => {
  const { outage, minorityOutage } = measure(oneKeyFails, { isolatedSides, clientPlaces });
  t.is(outage, undefined);
  t.like(minorityOutage, { from: 1_000_000, until: 2_991_000, isUnfinished: true });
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
    from: 1_000_000,
    until: 3_991_000,
    maxLength: 3_010_000,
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

test("a partition's recovery bounds only the outages of those that were down with it", (t) => {
  const measureAt = (time: number) =>
    measure(
      merge(
        served(1e6, 1.1e6, { key: "one", ...failed }),
        served(time, time + 1e5, { key: "other", ...failed }),
        served(9e6, 9.1e6, { key: "one" }),
      ),
      { findPartition: ({ key }) => key },
      10e6,
    ).metrics.longestOutage!.upper;
  t.deepEqual([measureAt(2e6), measureAt(8e6)], [9_001, null]);
});

test("a silent zone does not join two outages of a partition that another zone tells apart", (t) => {
  const clientPlaces = new Map(["a", "b"].map((zone) => [zone, { zone, region: undefined }]));
  const fail = (process: string, time: number) =>
    served(time, time + 5e5, { key: "rare", process, ...failed });
  const measureLower = (failuresOfB: readonly number[], busy: Attempts = []) =>
    measure(
      merge(
        ...[1e6, 4e6].map((time) => fail("a", time)),
        ...failuresOfB.map((time) => fail("b", time)),
        ...[0, 2e6, 5e6].map((time) => served(time, time + 5e5, { key: "rare", process: "b" })),
        served(2e6, 3e6, { key: "busy", process: "a" }),
        busy,
      ),
      { findPartition: ({ key }) => key, clientPlaces },
      6e6,
    ).metrics.longestOutage!.value;
  t.is(measureLower([1e6, 4e6]), 491);
  // Otherwise zone a alone may have been cut off from the partition all the time.
  for (const failuresOfB of [[], [1e6], [4e6]]) t.is(measureLower(failuresOfB), 3_491);
  t.is(measureLower([], served(1e6, 1.5e6, { key: "busy", process: "a", ...failed })), 3_491);
});

test("the upper bound leaves out the time before a stopped client restarted", (t) => {
  const attempts = around(served(2_500_000, 3_000_000, failed));
  t.is(measure(attempts, { findClientRestart: () => 2_400_000 }).outage!.maxLength, 601_000);
});

test("the nines count every outage", (t) => {
  const outages = [1e6, 4e6].map((from) => ({ invoked: from, completed: from + 1e6 }));
  t.is(measure(outages, {}, 20e6).metrics.ninesPerMonth!.value, 1);
});

test("a read-modify-write is pending while its read is", (t) => {
  const read = { invoked: 1_000_000, completed: 3_000_000, kind: "get", outcome: "info" } as const;
  t.is(measure(around([read])).outage, undefined);
  t.like(measure(around([read]), { startsWrite: () => true }).outage, { from: 1_000_000 });
});

test("a read-modify-write whose read waits at the workload's end leaves the outage open", (t) => {
  const endWith = (invoked: number, startsWrite = true) => {
    const reads = [0, 1_000].map((delay) => ({ invoked: invoked + delay, completed: 5_200_000 }));
    const attempts = merge(
      served(0, invoked - (invoked % 10_000)),
      reads.map((each) => ({ ...each, kind: "get" })),
    );
    return measure(attempts, { startsWrite: () => startsWrite }).metrics.longestOutage;
  };
  t.like(endWith(4_300_000), { lower: 700, upper: null });
  t.deepEqual(endWith(4_300_000, false), { value: 1, unit: "ms" });
  t.deepEqual(endWith(4_900_000), { value: 1, unit: "ms" });
});

test("rolled-back writes count as failed", (t) => {
  const attempts = around(served(1_000_000, 3_000_000, { key: "marked" }));
  const marked = createShortHistory(attempts).filter(isMarked);
  const rolledBack = new Set(marked.map(({ request }) => request));
  t.like(measure(attempts, { rolledBack }).outage, { from: 1_000_000 });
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
  const scopes = { startsWrite: () => true };
  t.true(measure(attempts, scopes).outage!.isLowerBound);
});

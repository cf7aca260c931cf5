import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { readSample } from "../../checks/samples/read-sample.test-helper.ts";
import type { QueryFacts } from "../../results/case-facts.ts";
import { toValues } from "../attempts.test-helper.ts";
import { testRule } from "../rule-table.test-helper.ts";
import { computeStalenessMetrics, measureStaleShares } from "./staleness-metrics.ts";

/** Creates operations with the versions that their responses carried. */
function versioned(...lines: readonly (readonly [string, number])[]): Operation[] {
  const text = ["# by hand", ...lines.map(([line]) => line)].join("\n");
  return readSample(text).history.operations.map((operation, index) => ({
    ...operation,
    version: lines[index]![1],
  }));
}

const writes = [
  ["client-1 put k=1 0..5 ok", 1],
  ["client-1 put k=2 6..10 ok", 2],
  ["client-1 put k=3 11..20 ok", 3],
] as const;

test("a read is as stale as the oldest acknowledged write that it missed", (t) => {
  const load = versioned(
    ...writes,
    ["client-2 get k -> 1 eventual 30..31 ok", 1],
    ["client-2 get k -> 3 eventual 32..33 ok", 3],
  );
  t.deepEqual(computeStalenessMetrics(load), {
    staleEventualReadShare: { value: 0.5, unit: "share of eventual reads" },
    stalenessP50: { value: 20, unit: "ms" },
    stalenessP99: { value: 20, unit: "ms" },
  });
});

test("a write acknowledged after the read began does not count as missed", (t) => {
  const load = versioned(...writes, ["client-2 get k -> 2 eventual 15..25 ok", 2]);
  t.is(computeStalenessMetrics(load).staleEventualReadShare?.value, 0);
  t.is(computeStalenessMetrics(load).stalenessP99?.value, 0);
});

test("out-of-order acknowledgments are ordered by version", (t) => {
  const load = versioned(
    ["client-1 put k=1 0..9 ok", 1],
    ["client-2 put k=2 0..5 ok", 2],
    ["client-3 get k -> 2 eventual 12..13 ok", 2],
    ["client-3 get k -> 1 eventual 15..16 ok", 1],
  );
  t.is(computeStalenessMetrics(load).staleEventualReadShare?.value, 0.5);
  t.is(computeStalenessMetrics(load).stalenessP50?.value, 10);
});

test("quantiles cover only the stale reads", (t) => {
  const load = versioned(
    ...writes,
    ["client-2 get k -> nothing eventual 6..7 ok", 0],
    ["client-2 get k -> 2 eventual 22..23 ok", 2],
    ["client-2 get k -> 2 eventual 60..61 ok", 2],
    ["client-2 get k -> 3 eventual 62..63 ok", 3],
  );
  t.is(computeStalenessMetrics(load).staleEventualReadShare?.value, 0.75);
  t.is(computeStalenessMetrics(load).stalenessP50?.value, 2);
  t.is(computeStalenessMetrics(load).stalenessP99?.value, 40);
});

test("other keys, strong reads and reads without a response are ignored", (t) => {
  const others = versioned(
    ...writes,
    ["client-2 get k -> 1 30..31 ok", 1],
    ["client-2 get k 30..31 info", 0],
  );
  t.deepEqual(computeStalenessMetrics(others), {});
  const elsewhere = versioned(...writes, ["client-2 get j -> nothing eventual 30..31 ok", 0]);
  t.is(computeStalenessMetrics(elsewhere).staleEventualReadShare?.value, 0);
});

test("a read that finds no item observes the last delete, even an unacknowledged one", (t) => {
  const read = ["client-2 get k -> nothing eventual 10..12 ok", 0] as const;
  const shareAfter = (...before: readonly (readonly [string, number])[]) =>
    computeStalenessMetrics(versioned(...before, read)).staleEventualReadShare?.value;
  const put = ["client-1 put k=1 0..5 ok", 1] as const;
  t.is(shareAfter(put), 1);
  t.is(shareAfter(put, ["client-1 delete k 6..9 ok", 2]), 0);
  t.is(shareAfter(put, ["client-1 delete k 6..20 ok", 2]), 0);
  t.is(shareAfter(put, ["client-1 delete k 13..20 ok", 2]), 1);
  t.is(shareAfter(put, ["client-1 delete k 6..7 ok", 2], ["client-1 put k=3 8..9 ok", 3]), 1);
});

const queried = {
  total: 50,
  stale: 15,
  outdated: 5,
  incomplete: 10,
  withoutOwnWrite: 0,
  unchecked: 10,
};

testRule(
  "each stale share has its own denominator",
  (total: number, queries: QueryFacts[]) =>
    toValues(
      measureStaleShares({ total, eventual: 0, hasPositions: true, stale: Array(1) }, queries),
    ),
  [
    [0, [], {}],
    [1, [], { staleReads: 1 }],
    [
      8,
      [
        { ...queried, source: "table", total: 100 },
        { ...queried, source: "index" },
      ],
      { staleReads: 0.125, staleQueries: 0.2, indexQueriesMissingItems: 0.25 },
    ],
  ],
);

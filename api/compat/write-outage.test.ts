import test from "ava";
import type { Script } from "../../scenarios/engine/shrinking/script.ts";
import type { Operation } from "../../sim/client/history.ts";
import { hasOnlyWrites, isChange, measureWriteOutage } from "./write-outage.ts";

/** The times are in milliseconds. */
const createAttempt = (kind: Operation["kind"], from: number, until: number, error?: string) =>
  ({
    request: from,
    kind,
    key: "key",
    phase: "load",
    attempt: 0,
    invoked: from * 1_000,
    completed: until * 1_000,
    outcome: error === undefined ? "ok" : "fail",
    error,
  }) as Operation;

const loadEnds = 10_000_000;

test("the outage lasts from the first failed write until the next acknowledgment", (t) => {
  const operations = [
    createAttempt("put", 100, 102),
    createAttempt("put", 1_000, 2_000, "no-leader"),
    createAttempt("get", 1_500, 1_501),
    createAttempt("put", 1_900, 3_500),
  ];
  t.deepEqual(measureWriteOutage(operations, loadEnds, false), {
    longestOutage: { value: 2_500, unit: "ms" },
  });
});

test("a read counts as a pending write only if it starts one", (t) => {
  const operations = [createAttempt("get", 1_000, 4_000, "no-leader")];
  t.deepEqual(measureWriteOutage(operations, loadEnds, false), {});
  t.is(measureWriteOutage(operations, loadEnds, true).longestOutage?.value, 3_000);
});

test("a system that does not support the writes has no outage", (t) => {
  const operations = [createAttempt("update", 100, 102, "unsupported")];
  t.deepEqual(measureWriteOutage(operations, loadEnds, false), {});
});

test("a script has only writes if each of its reads is a step of a transfer", (t) => {
  const createScript = (...calls: readonly object[]) =>
    ({ operations: calls.map((call) => ({ call })) }) as unknown as Script;
  t.true(hasOnlyWrites(createScript({ kind: "put" }, { kind: "get", move: {} })));
  t.false(hasOnlyWrites(createScript({ kind: "put" }, { kind: "get" })));
  t.true(isChange({ kind: "transact-write" }));
  t.false(isChange({ kind: "batch" }));
});

import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { ms } from "../../sim/kernel/time.ts";
import { formatCall } from "./call-text.ts";
import { findFailureMoment } from "./failure-moment.ts";
import { listRequestEntries } from "./request-entries.ts";

const attempt = (request: number, more: object = {}) => ({
  request,
  process: "client-a-1",
  kind: "put",
  key: "k",
  argument: 1,
  attempt: 0,
  phase: "load",
  invoked: request,
  outcome: "ok",
  ...more,
});

function listTexts(attempts: readonly object[], reason: string): string[] {
  const operations = attempts as readonly Operation[];
  const result = { kind: "history", reason, operations: [] };
  const { cited } = findFailureMoment(result as never, undefined, { operations } as never);
  const entries = listRequestEntries(operations, cited, ms(1));
  return entries.map(({ text }) => text);
}

test("of many attempts, the first, the last and the cited ones are listed", (t) => {
  const retries = Array.from({ length: 20 }, (_, index) =>
    attempt(index + 2, { retryOf: 1, attempt: index + 1, outcome: "info", error: "time-out" }),
  );
  const reads = [30, 31].map((id) => attempt(id, { kind: "get", phase: "audit" }));
  t.deepEqual(
    listTexts([attempt(1), ...retries, ...reads], "put r9 …; read r31 returned nothing"),
    [
      "client-a-1 r1 put k=1: ok",
      "client-a-1 r9 (attempt 9 of r1) put k=1: timed out",
      "client-a-1 r21 (attempt 21 of r1) put k=1: timed out",
      "client-a-1 r31 (final read) get k → nothing: ok",
    ],
  );
});

test("a transaction and a batch show their actions and conditions", (t) => {
  const actions = [
    { kind: "update", key: "a", argument: -5, add: -5, condition: { kind: "at-least", value: 5 } },
    { kind: "condition-check", key: "b", condition: { kind: "exists" } },
  ];
  const operations = [
    attempt(1, { kind: "transact-write", parts: actions }),
    attempt(3, { batch: 2 }),
    attempt(4, { batch: 2, kind: "delete", outcome: "fail", error: "throttled" }),
  ];
  t.deepEqual(listTexts(operations, ""), [
    "client-a-1 r1 transact-write update a -5 if at-least 5, condition-check b if it exists: ok",
    "client-a-1 batch r2: r3 put k=1: ok; r4 delete k: failed, throttled",
  ]);
  t.is(
    formatCall({ kind: "transact-write", actions } as never),
    "transact-write update a if at-least 5, condition-check b if it exists",
  );
});

import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { isLegalInLoggedOrder } from "./logged-order.ts";
import { createPart } from "./part.ts";

/** An acknowledged increment, an unanswered one, and then a read. */
function isLegal(read: number | undefined, logged: readonly number[]): boolean {
  const calls = [
    { request: 1, kind: "update", argument: 1, outcome: "ok", result: 1 },
    { request: 2, kind: "update", argument: 1, outcome: "info" },
    { request: 3, kind: "get", outcome: "ok", result: read },
  ] as Operation[];
  const timed = calls.map((call, index) => ({
    call,
    invoked: 10 * index,
    returned: call.outcome === "ok" ? 10 * index + 1 : Infinity,
  }));
  const writes = logged.map((request, index) => ({
    request,
    version: index + 1,
    value: index + 1,
  }));
  return isLegalInLoggedOrder(createPart("x", timed), writes, new Map());
}

test("the log decides whether an unanswered write took effect", (t) => {
  t.true(isLegal(1, [1]));
  t.true(isLegal(1, [1, 2]));
  t.true(isLegal(2, [1, 2]));
});

test("no log excuses a stale read, a lost write or a write that ran twice", (t) => {
  t.false(isLegal(undefined, [1, 2]));
  t.false(isLegal(undefined, []));
  t.false(isLegal(3, [1, 2, 2]));
});

import test from "ava";
import type {
  CassandraRejectionReason,
  CassandraTimeoutReason,
} from "../systems/cassandra/errors.ts";
import type { DynamoDbRejectionReason } from "../systems/dynamodb/errors.ts";
import type { SqlErrorReason } from "../systems/relational/errors.ts";
import type { Operation, PartOperation } from "./history.ts";
import {
  type causesByError,
  classifyFailure,
  classifyRequest,
  isServed,
  isThrottled,
  mayWrite,
} from "./request-classes.ts";

type BuiltInError = Exclude<
  CassandraRejectionReason | CassandraTimeoutReason | DynamoDbRejectionReason | SqlErrorReason,
  "condition-failed"
>;

/** The type checker names any error of a built-in system that `causesByError` lacks. */
const toClassifiedError = (error: BuiltInError): keyof typeof causesByError => error;

test("each kind of request has its own class", (t) => {
  const expected: Record<Operation["kind"], readonly [name: string, mayWrite: boolean]> = {
    put: ["writes", true],
    update: ["writes", true],
    delete: ["writes", true],
    get: ["strong reads", false],
    query: ["queries and scans", false],
    scan: ["queries and scans", false],
    "transact-write": ["write transactions", true],
    "transact-get": ["read transactions", false],
    transaction: ["interactive transactions", true],
  };
  for (const kind of Object.keys(expected) as Operation["kind"][]) {
    const name: string = classifyRequest({ kind, consistency: "strong" });
    t.deepEqual([name, mayWrite({ kind })], [...expected[kind]], kind);
  }
});

test("a read is classified by the guarantee of its level", (t) => {
  t.is(classifyRequest({ kind: "get", consistency: "eventual" }), "eventual reads");
  t.is(
    classifyRequest({ kind: "get", consistency: "SERIAL", promised: "linearizable" }),
    "strong reads",
  );
});

test("an interactive transaction is a read only if it committed without writing", (t) => {
  const check = (outcome: Operation["outcome"], ...kinds: PartOperation["kind"][]): boolean =>
    mayWrite({
      kind: "transaction",
      outcome,
      parts: kinds.map((kind) => ({ kind }) as PartOperation),
    });
  t.false(check("ok", "get", "condition-check"));
  t.true(check("ok", "get", "update"));
  t.true(check("fail", "get"));
  t.true(check("info"));
});

test("a success and a failed condition are served", (t) => {
  for (const response of [
    { outcome: "ok", error: undefined },
    { outcome: "fail", error: "condition-failed" },
  ] as const) {
    t.true(isServed(response));
    t.is(classifyFailure(response), undefined);
  }
});

test("an error of a built-in system has the cause that its manual gives", (t) => {
  const findCause = (error: BuiltInError) =>
    classifyFailure({ outcome: "fail", error: toClassifiedError(error) })?.cause;
  t.is(findCause("throttled"), "throttled");
  t.is(findCause("deadlock"), "aborted");
  t.is(findCause("transaction-conflict"), "aborted");
  t.is(findCause("item-too-large"), "rejected");
  t.is(findCause("unavailable"), "failed");
});

test("an unknown error or a missing response counts as failed", (t) => {
  for (const error of ["disk-full", "constructor"])
    t.deepEqual(classifyFailure({ outcome: "fail", error }), { cause: "failed", reason: error });
  t.deepEqual(classifyFailure({ outcome: "info", error: undefined }), {
    cause: "failed",
    reason: "time-out",
  });
});

test("a throttled request names the limit that it exceeded", (t) => {
  const reason = "IndexWriteProvisionedThroughputExceeded";
  const throttle = { exception: "ThrottlingException", reason, resource: "by-day" };
  t.deepEqual(classifyFailure({ outcome: "fail", error: "throttled", throttle }), {
    cause: "throttled",
    reason,
  });
});

test("a canceled transaction is classified by its cancellation reasons", (t) => {
  const cancel = (...reasons: string[]) =>
    ({ outcome: "fail", error: "transaction-canceled", reasons }) as const;
  t.true(isThrottled(cancel("None", "ProvisionedThroughputExceeded")));
  t.true(isThrottled(cancel("TransactionConflict", "ThrottlingError")));
  t.is(classifyFailure(cancel("ValidationError", "None"))?.cause, "rejected");
  t.is(classifyFailure(cancel("None", "TransactionConflict"))?.cause, "aborted");
});

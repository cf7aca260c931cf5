import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import {
  causalReads,
  neverBackInTime,
  writesKeepSessionOrder,
} from "../checks/histories/never-back-in-time.ts";
import { checkSessionGuarantees } from "./session-reads.ts";

let requests = 0;

/** Builds a successful operation of client 0 on item "x", lasting from `from` to `until`. */
function operation(
  kind: "put" | "get",
  from: number,
  until: number,
  version: number,
  changes: Partial<Operation> = {},
): Operation {
  requests += 1;
  return {
    request: requests as RequestId,
    client: 0,
    process: "client-a-1",
    kind,
    key: "x",
    consistency: kind === "get" ? "strong" : undefined,
    argument: undefined,
    condition: undefined,
    attempt: 0,
    retryOf: undefined,
    phase: "load",
    invoked: from as SimTime,
    completed: until as SimTime,
    outcome: "ok",
    result: version,
    version,
    units: 1,
    error: undefined,
    ...changes,
  };
}

const eventual = { consistency: "eventual" } as const;

/** Builds a GSI page that returns the given version of "x". */
const indexPage = (from: number, until: number, version: number): Operation =>
  operation("get", from, until, 0, {
    kind: "query",
    key: "customer-1",
    ...eventual,
    item: { key: "customer-1" },
    range: {
      wanted: { kind: "all" },
      index: "by-customer",
      backwards: false,
      limit: undefined,
      startAfter: undefined,
      pageOf: undefined,
    },
    page: {
      items: [
        {
          key: "customer-1",
          sort: undefined,
          value: 1,
          bytes: 1,
          of: { key: "x", sort: undefined },
          version,
        },
      ],
      last: undefined,
    },
  });

/** Lists the violations of the session guarantees, excluding causal ones. */
const inSession = (history: readonly Operation[]) =>
  checkSessionGuarantees(history).found.filter(({ guarantee }) => guarantee !== "causal");

test("a read after its client's own write must return that write", (t) => {
  const history = [operation("put", 0, 10, 5), operation("get", 11, 20, 4, eventual)];
  t.deepEqual(
    inSession(history).map(({ guarantee, type, version, known }) => [
      ...[guarantee, type, version, known],
    ]),
    [["read-your-writes", "eventual", 4, 5]],
  );
  t.is(neverBackInTime("eventual").check({ operations: history }).verdict, "broken");
});

test("a read that began before the write was acknowledged may return an older version", (t) => {
  const history = [operation("put", 0, 10, 5), operation("get", 9, 20, 4, eventual)];
  history.push(operation("get", 21, 22, 5, eventual));
  t.deepEqual(checkSessionGuarantees(history).found, []);
  t.is(neverBackInTime("eventual").check({ operations: history }).verdict, "holds");
});

test("a read must not return an older version than an earlier read of the same type", (t) => {
  const history = [indexPage(0, 10, 7), indexPage(11, 20, 6)];
  t.deepEqual(
    inSession(history).map(({ guarantee, type }) => [guarantee, type]),
    [["monotonic-reads", "index"]],
  );
});

test("a slow read is checked against what its client had seen when it began", (t) => {
  const later = Array.from({ length: 20 }, (_, at) =>
    operation("put", 30 + 10 * at, 35 + 10 * at, 10 + at),
  );
  const puts = [operation("put", 0, 10, 5), operation("put", 11, 20, 6), ...later];
  t.deepEqual(inSession([...puts, operation("get", 11, 900, 5, eventual)]), []);
  t.deepEqual(
    inSession([...puts, operation("get", 21, 900, 5, eventual)]).map(({ known }) => known),
    [6],
  );
});

test("an index read is not checked against other types of read or other clients' writes", (t) => {
  const others = operation("put", 0, 10, 9, { client: 1 });
  t.deepEqual(inSession([others, operation("get", 0, 10, 9), indexPage(11, 20, 6)]), []);
});

test("a write is ordered after its client's earlier writes and reads", (t) => {
  const late = [
    operation("put", 0, 10, 5),
    operation("get", 11, 12, 8, eventual),
    operation("put", 13, 20, 4),
  ];
  t.deepEqual(
    inSession(late).map(({ guarantee, type, known }) => [guarantee, type, known]),
    [
      ["monotonic-writes", undefined, 5],
      ["writes-follow-reads", "eventual", 8],
    ],
  );
  t.is(writesKeepSessionOrder.check({ operations: late }).verdict, "broken");
  const rightly = [...late.slice(0, 2), operation("put", 13, 20, 9)];
  t.is(writesKeepSessionOrder.check({ operations: rightly }).verdict, "holds");
  t.is(writesKeepSessionOrder.check({ operations: late.slice(0, 1) }).verdict, "unknown");
});

test("a client that reads a write depends on everything its writer had seen", (t) => {
  const story = (begun: number) => [
    // Client 0 writes x and then y. Client 1 reads y and then the old value of x.
    operation("put", 0, 10, 5),
    operation("put", begun, begun + 5, 6, { key: "y" }),
    operation("get", 30, 31, 6, { key: "y", client: 1 }),
    operation("get", 32, 33, 4, { client: 1, ...eventual }),
  ];
  const { verdict, reason } = causalReads("eventual").check({ operations: story(11) });
  t.is(verdict, "broken");
  t.regex(reason, /1 of 1 read .* version 4 after version 5 violates causal/);
  t.is(neverBackInTime("eventual").check({ operations: story(11) }).verdict, "holds");
  // The second write began before the first was acknowledged, so neither caused the other.
  t.is(causalReads("eventual").check({ operations: story(9) }).verdict, "holds");
});

test("causality passes through a third client, via an unacknowledged write", (t) => {
  const nobodyKnows = { completed: undefined, outcome: "info", version: 0, position: 7 } as const;
  const story = [
    operation("put", 0, 10, 5),
    operation("get", 11, 12, 5, { client: 1 }),
    operation("put", 13, 14, 0, { key: "y", client: 1, ...nobodyKnows }),
    operation("get", 20, 21, 7, { key: "y", client: 2 }),
    operation("get", 22, 23, 4, { client: 2 }),
  ];
  t.is(causalReads("strong").check({ operations: story }).verdict, "broken");
  t.is(causalReads("strong").check({ operations: story.toSpliced(3, 1) }).verdict, "holds");
});

test("the verdict is unknown for a type of read that never occurs", (t) => {
  const { verdict } = neverBackInTime("index").check({ operations: [operation("get", 0, 1, 1)] });
  t.is(verdict, "unknown");
});

test("causality is not checked with too many clients and requests", (t) => {
  const crowd = [operation("put", 0, 1, 1), operation("get", 2, 3, 1, { client: 6_000_000 })];
  t.is(causalReads("strong").check({ operations: crowd }).verdict, "unknown");
  t.is(neverBackInTime("strong").check({ operations: crowd }).verdict, "holds");
});

import test from "ava";
import type { Operation } from "../../../../sim/client/history.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { keepTheirReads, keepTheirWrites } from "./sessions-across-regions.ts";

const reads = keepTheirReads({ name: "roaming", tenants: ["us", "eu"] });
const writes = keepTheirWrites({ name: "roaming", tenants: ["us", "eu"] });

let requests = 0;

/** Creates an operation in which customer 1 writes or reads item x in a Region. It takes 10 µs. */
function createOperation(
  region: "us" | "eu",
  kind: "put" | "get",
  value: number | undefined,
  from: number,
  changes: Partial<Operation> = {},
): Operation {
  requests += 1;
  return {
    request: requests as RequestId,
    client: region === "us" ? 0 : 7,
    process: `client-${region}-${region}-a-1`,
    tenant: region,
    kind,
    key: `${region}:orders/x`,
    item: { table: `${region}:orders`, key: "x" },
    consistency: kind === "get" ? "strong" : undefined,
    argument: kind === "put" ? value : undefined,
    condition: undefined,
    attempt: 0,
    retryOf: undefined,
    phase: "load",
    invoked: from as SimTime,
    completed: (from + 10) as SimTime,
    outcome: "ok",
    result: value,
    version: 1,
    units: 1,
    error: undefined,
    ...changes,
  };
}

/** Attributes an operation to the customer with this number. */
const byCustomer = (number: number) => ({ process: `client-us-us-a-${number}` });

test("a customer who wrote in one Region must read that write in another", (t) => {
  const old = createOperation("eu", "put", 1, 0, byCustomer(2));
  const wrote = createOperation("us", "put", 2, 20);
  const found = (value: number | undefined) =>
    reads.check({ operations: [old, wrote, createOperation("eu", "get", value, 40)] });
  t.is(found(2).verdict, "holds");
  t.like(found(1), { verdict: "broken", checked: 1 });
  t.regex(
    found(1).reason,
    /^1 of 1 read returned an older value .* 1 of them missed the customer's own write/,
  );
  t.is(found(undefined).verdict, "broken");
});

test("a customer who read in one Region must not read an older value in another", (t) => {
  const [old, late] = [
    createOperation("us", "put", 1, 0, byCustomer(2)),
    createOperation("us", "put", 2, 20, byCustomer(2)),
  ];
  const read = createOperation("us", "get", 2, 40);
  const found = (value: number) =>
    reads.check({ operations: [old, late, read, createOperation("eu", "get", value, 60)] }).verdict;
  t.is(found(1), "broken");
  t.is(found(2), "holds");
});

test("neither of two concurrent puts counts as older", (t) => {
  const other = createOperation("eu", "put", 1, 15, byCustomer(2));
  const operations = [
    other,
    createOperation("us", "put", 2, 20),
    createOperation("eu", "get", 1, 40),
  ];
  t.is(reads.check({ operations }).verdict, "holds");
});

test("reads are not checked against other customers' sessions or for unseen items", (t) => {
  const operations = [
    createOperation("us", "put", 2, 20, byCustomer(2)),
    createOperation("eu", "get", undefined, 40),
  ];
  t.is(reads.check({ operations }).verdict, "unknown");
  t.is(writes.check({ operations }).verdict, "unknown");
});

test("a missing item is not a violation if the history has deletes", (t) => {
  const gone = createOperation("us", "put", undefined, 20, { kind: "delete" });
  const operations = [
    createOperation("us", "put", 1, 0),
    gone,
    createOperation("eu", "get", undefined, 40),
  ];
  t.is(reads.check({ operations }).verdict, "unknown");
  t.is(writes.check({ operations }).verdict, "unknown");
});

test("a value that a customer overwrote must not reappear in that Region", (t) => {
  const first = createOperation("us", "put", 1, 0);
  const second = createOperation("eu", "put", 2, 20);
  const left = (value: number) =>
    writes.check({
      operations: [first, second, createOperation("eu", "get", value, 40, byCustomer(3))],
    });
  t.like(left(2), { verdict: "holds", checked: 1 });
  t.like(left(1), { verdict: "broken", operations: [second.request, requests] });
});

test("a value that the customer read must not overwrite their write, but an unseen value may", (t) => {
  const [seen, unseen] = [
    createOperation("us", "put", 1, 0, byCustomer(2)),
    createOperation("us", "put", 3, 22, byCustomer(2)),
  ];
  const session = [createOperation("us", "get", 1, 11), createOperation("eu", "put", 2, 30)];
  const left = (value: number) =>
    writes.check({
      operations: [
        seen,
        unseen,
        ...session,
        createOperation("eu", "get", value, 50, byCustomer(3)),
      ],
    }).verdict;
  t.is(left(1), "broken");
  t.is(left(3), "holds");
});

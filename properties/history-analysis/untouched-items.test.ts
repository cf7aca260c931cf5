import test from "ava";
import type { FinalState, Operation } from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { findUntouchedItems, omitUnobservedItems, omitUntouchedItems } from "./untouched-items.ts";

const template = readSample("# by hand\nclient-1 put k=0 0..0 ok").history.operations[0]!;

const initialPut = (request: number, key: string, table?: string): Operation => ({
  ...template,
  request: request as RequestId,
  phase: "service",
  key: table ? `${table}/${key}` : key,
  ...(table && { item: { table, key } }),
});
const request = (kind: Operation["kind"], key: string): Operation => ({
  ...template,
  kind,
  key,
});
const intact: FinalState = { at: 9 as SimTime, read: () => [0] };
const listUntouched = (operations: readonly Operation[], finalState = intact) => [
  ...(findUntouchedItems(operations, finalState)?.puts ?? []),
];
const initial = [initialPut(-2, "a"), initialPut(-3, "b")];

test("a request, a part of a transaction or the system's own write touches an item", (t) => {
  t.deepEqual(listUntouched(initial), [-2, -3]);
  t.deepEqual(listUntouched([...initial, request("get", "a")]), [-3]);
  const transaction = { ...request("transact-get", "c"), parts: [request("get", "b")] } as never;
  t.deepEqual(listUntouched([...initial, transaction]), [-2]);
  const serviceWrites = [request("delete", "a")];
  t.deepEqual(listUntouched(initial, { ...intact, serviceWrites }), [-3]);
});

test("an item that is missing, changed, in conflict or unreadable is not untouched", (t) => {
  for (const values of [[undefined], [1], [0, 1], []]) {
    const read: FinalState["read"] = ({ key }) => (key === "a" ? values : [0]);
    t.deepEqual(listUntouched(initial, { ...intact, read }), [-3], `${values}`);
  }
});

test("an item of a global table is untouched only if it is so in every Region", (t) => {
  const puts = [
    initialPut(-2, "a", "us:orders"),
    initialPut(-3, "a", "eu:orders"),
    initialPut(-4, "b", "us:orders"),
    initialPut(-5, "b", "eu:orders"),
  ];
  const read: FinalState["read"] = ({ key, table }) =>
    key === "a" && table === "eu:orders" ? [undefined] : [0];
  t.deepEqual(findUntouchedItems(puts, { ...intact, read }), { count: 1, puts: new Set([-4, -5]) });
});

test("a query can observe an untouched item", (t) => {
  const count = (omit: typeof omitUntouchedItems, kind: Operation["kind"]) => {
    const operations = [...initial, request(kind, "c")];
    const untouched = findUntouchedItems(operations, intact)!;
    return omit({ operations, untouched }).operations.length;
  };
  t.is(count(omitUntouchedItems, "query"), 1);
  t.is(count(omitUnobservedItems, "get"), 1);
  t.is(count(omitUnobservedItems, "query"), 3);
});

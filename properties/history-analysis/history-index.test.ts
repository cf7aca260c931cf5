import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { storedList } from "../../sim/parts/collections/stored-list.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import {
  defineSelection,
  defineView,
  groupByItem,
  groupWritesByItem,
  indexByRequest,
  listByCompletion,
  sealOperations,
} from "./history-index.ts";

const { operations: sample } = readSample(`# a slow write, a rejected write and a fast write
client-1  put b=1         0..50     ok
client-2  put a=2         10..12    fail
client-3  put b=3         20..22    ok`).history;
const [slow, rejected, fast] = sample as [Operation, Operation, Operation];
const read: Operation = { ...fast, request: 9 as Operation["request"], kind: "get", key: "c" };

const listPuts = defineSelection(({ kind }) => kind === "put");

test("groups operations by item and by request, and orders the successes by response", (t) => {
  const operations = [...sample, read];
  const writes = { b: [slow, fast], a: [rejected] };
  t.deepEqual([...groupWritesByItem(operations)], Object.entries(writes));
  t.deepEqual([...groupByItem(operations)], Object.entries({ ...writes, c: [read] }));
  t.is(indexByRequest(operations).get(rejected.request), rejected);
  t.deepEqual(listByCompletion(operations), [fast, read, slow]);
});

test("computes each view of a sealed list once, including the views of its views", (t) => {
  const operations = sealOperations([...sample, read]);
  t.is(groupByItem(operations), groupByItem(operations));
  t.is(listByCompletion(listPuts(operations)), listByCompletion(listPuts(operations)));
});

test("follows a history in progress, whose operations complete in place", (t) => {
  const pending: Operation = { ...slow, outcome: "info", completed: undefined };
  const operations = [pending, fast];
  const puts = listPuts(operations);
  t.deepEqual(listByCompletion(operations), [fast]);
  t.deepEqual(listByCompletion(puts), [fast]);
  Object.assign(pending, slow);
  t.deepEqual(listByCompletion(operations), [fast, slow]);
  t.deepEqual(listByCompletion(puts), [fast, slow]);
  operations.push(rejected);
  t.is(listPuts(operations).length, 3);
});

test("keeps only the selections of a long history", (t) => {
  const operations = sealOperations(storedList({ length: 300_000, at: () => read }));
  const view = defineView(() => ({}));
  t.not(view(operations), view(operations));
  const puts = listPuts(operations);
  t.true(listPuts(operations) === puts);
});

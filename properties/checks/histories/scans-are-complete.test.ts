import test from "ava";
import type { Operation, PageRange } from "../../../sim/client/history.ts";
import { at, ms } from "../../../sim/kernel/time.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { scansAreComplete } from "./scans-are-complete.ts";

const [base] = readSample("# an operation\nclient-1 put k=1 0..1 ok").history.operations;

let count = 0;
function operation([from, until]: readonly [number, number], about: Partial<Operation>): Operation {
  count += 1;
  const times = { invoked: at(ms(from)), completed: at(ms(until)) };
  return { ...base!, request: count as RequestId, ...times, outcome: "ok", ...about };
}

const place = (key: string) => {
  const item = { key, table: "t" };
  return { key: itemName(item), item };
};

const put = (key: string, from: number, until: number): Operation =>
  operation([from, until], { kind: "put", ...place(key), argument: 1, result: 1 });

const remove = (key: string, from: number, until: number): Operation =>
  operation([from, until], {
    kind: "delete",
    ...place(key),
    argument: undefined,
    result: undefined,
  });

/** Builds a page from one-letter keys, followed by its end key if there are more pages: "ab |b". */
function page(text: string, from: number, asked: Partial<PageRange> = {}): Operation {
  const [keys = "", last] = text.split(" |");
  const items = [...keys].map((key) => ({ key, sort: undefined, value: 1, bytes: 10 }));
  const range = { wanted: undefined, backwards: false, limit: undefined, startAfter: undefined };
  return operation([from, from + 1], {
    kind: "scan",
    key: "t/",
    item: { key: "", table: "t" },
    consistency: "strong",
    argument: undefined,
    result: undefined,
    page: { items, last },
    range: { ...range, pageOf: undefined, ...asked },
  });
}

const evaluate = (...operations: readonly Operation[]) => scansAreComplete.check({ operations });
const here = ["a", "b", "c"].map((key) => put(key, 0, 1));

test("a scan that returns every item passes, in one page or several", (t) => {
  t.is(evaluate(...here, page("abc", 5)).verdict, "holds");
  const first = page("ab |b", 5);
  const second = page("c", 7, { pageOf: first.request, startAfter: "b" });
  const found = evaluate(...here, first, second);
  t.is(found.verdict, "holds");
  t.is(found.reason, "checked 1 scan with 2 pages; no item is missing");
});

test("an item that existed throughout the scan must be returned", (t) => {
  const found = evaluate(...here, page("ac", 5));
  t.is(found.verdict, "broken");
  t.regex(found.reason, /omitted t\/b, which existed throughout the scan/);
});

test("an item created or deleted during the scan may be omitted", (t) => {
  const first = page("a |a", 5);
  const second = page("c", 9, { pageOf: first.request, startAfter: "a" });
  t.is(evaluate(...here, remove("b", 7, 8), first, second).verdict, "holds");
  const without = here.filter(({ item }) => item?.key !== "b");
  t.is(evaluate(...without, put("b", 7, 8), first, second).verdict, "holds");
  t.is(evaluate(...here, remove("b", 2, 3), page("ac", 5)).verdict, "holds");
});

test("no item is returned twice, and no page exceeds its limit", (t) => {
  const first = page("ab |b", 5);
  const second = page("bc", 7, { pageOf: first.request, startAfter: "b" });
  t.regex(evaluate(...here, first, second).reason, /returned t\/b twice/);
  t.regex(evaluate(...here, page("abc", 5, { limit: 2 })).reason, /a page of 3 items/);
});

test("incomplete and eventually consistent scans are not checked", (t) => {
  t.is(evaluate(...here, page("a |a", 5)).verdict, "unknown");
  t.is(evaluate(...here, { ...page("a", 5), consistency: "eventual" }).verdict, "unknown");
});

test("items of other tables do not count as missing", (t) => {
  const item = { key: "z", table: "u" };
  const other = { ...put("z", 0, 1), key: itemName(item), item };
  t.is(evaluate(...here, other, page("abc", 5)).verdict, "holds");
});

test("a scan may not return a deleted item or one that was never written", (t) => {
  const deleted = [put("a", 0, 1), remove("a", 2, 3), page("a", 10)];
  t.is(scansAreComplete.check({ operations: deleted }).verdict, "broken");
  t.is(scansAreComplete.check({ operations: [put("a", 0, 1), page("ab", 10)] }).verdict, "broken");
});

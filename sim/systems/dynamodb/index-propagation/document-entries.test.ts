import test from "ava";
import { formatEntryLocation } from "../../../../properties/systems/dynamodb/indexes/entry-place.ts";
import { computeExpectedEntry } from "../../../../properties/systems/dynamodb/indexes/expected-entry.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Document } from "../documents/document.ts";
import { documentSize } from "../documents/item-size.ts";
import type { DocumentKeys, IndexSpec } from "../tables.ts";
import { findIndexKeyError } from "./document-entries.ts";
import { computeEntryChange, countEntryWrites, type Image, projectIndexEntry } from "./entries.ts";

const item = itemKey("order-1");
const image = (document: Document): Image => ({
  value: JSON.stringify(document),
  bytes: documentSize(document),
});
const byCustomer = (about: Partial<DocumentKeys>): IndexSpec => ({
  name: "by-customer",
  documents: {
    partition: [{ name: "customer", type: "S" }],
    sort: [{ name: "total", type: "N" }],
    projection: "all",
    ...about,
  },
});

const order = {
  id: { S: "order-1" },
  note: { S: "fragile" },
  total: { N: "12.5" },
  customer: { S: "ann" },
} as const;

test("an entry has the keys extracted from the item and the projected attributes", (t) => {
  const whole = projectIndexEntry(byCustomer({}), item, image(order));
  t.like(whole, { partition: "ann", value: JSON.stringify(order) });
  const cheaper = projectIndexEntry(byCustomer({}), item, image({ ...order, total: { N: "9" } }));
  t.true(String(cheaper?.sort) < String(whole?.sort));
  const keys = byCustomer({ projection: ["id", "customer", "total"] });
  const { note: _, ...kept } = order;
  t.like(projectIndexEntry(keys, item, image(order)), {
    value: JSON.stringify(kept),
    bytes: documentSize(kept),
  });
  t.is(
    countEntryWrites(
      computeEntryChange(keys, item, image(order), image({ ...order, note: { S: "" } })),
    ),
    0,
  );
});

test("an item whose key attribute is missing or has the wrong type has no entry", (t) => {
  const { total: _, ...free } = order;
  t.is(projectIndexEntry(byCustomer({}), item, image(free)), undefined);
  t.is(
    projectIndexEntry(byCustomer({}), item, image({ ...order, customer: { N: "7" } })),
    undefined,
  );
});

test("multi-attribute keys sort by the first attribute, then by the next", (t) => {
  const index = byCustomer({
    sort: [
      { name: "total", type: "N" },
      { name: "id", type: "S" },
    ],
  });
  const sortOf = (total: string, id: string): string =>
    String(
      projectIndexEntry(index, item, image({ ...order, total: { N: total }, id: { S: id } }))?.sort,
    );
  const inOrder = [sortOf("9", "z"), sortOf("12", "a"), sortOf("12", "a\0"), sortOf("12", "b")];
  t.deepEqual([...inOrder].sort(), inOrder);
});

test("the checker's independent implementation computes the same entries", (t) => {
  for (const index of [byCustomer({}), byCustomer({ projection: ["total", "id", "customer"] })]) {
    const shown = projectIndexEntry(index, item, image(order))!;
    t.like(computeExpectedEntry(index, item, { ...image(order), extras: {} }), {
      place: formatEntryLocation(String(shown.partition), shown.sort, item),
      projected: shown.value,
    });
  }
});

test("an update that produces an invalid index key is rejected with the API's message", (t) => {
  const why = (document: Document) => findIndexKeyError([byCustomer({})], JSON.stringify(document));
  t.is(why(order), undefined);
  t.regex(why({ ...order, total: { S: "12" } }) ?? "", /to unsupported type$/);
  t.regex(why({ ...order, customer: { S: "" } }) ?? "", /an empty string value\.$/);
});

test("the index and its checker both leave out an item with an empty or oversized key", (t) => {
  for (const [length, isIndexed] of [
    [0, false],
    [2048, true],
    [2049, false],
  ] as const) {
    const stored = image({ ...order, customer: { S: "x".repeat(length) } });
    const { value, bytes } = stored;
    t.is(projectIndexEntry(byCustomer({}), item, stored) !== undefined, isIndexed);
    t.is(computeExpectedEntry(byCustomer({}), item, { value, bytes }) !== undefined, isIndexed);
  }
});

test("a projection also applies under its earlier name", (t) => {
  const { projection: _, ...keys } = byCustomer({}).documents!;
  const [projection, index] = [["id", "customer", "total"], byCustomer({})];
  t.deepEqual(
    projectIndexEntry({ ...index, documents: { ...keys, projection } }, item, image(order)),
    projectIndexEntry(byCustomer({ projection }), item, image(order)),
  );
});

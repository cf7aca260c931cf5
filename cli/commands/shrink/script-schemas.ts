/** Schemas for the operations, zones and tenants in a shrunk scenario file. */

import * as v from "valibot";
import { drawKinds, windowLength } from "../../../scenarios/engine/shrinking/draw.ts";
import { isObject } from "../../../scenarios/inputs/parsing.ts";
import {
  count,
  flag,
  integerInRange,
  listOf,
  looseObjectSchema,
  oneOfThese,
  text,
} from "../../files/file-schemas.ts";

const value = v.union([v.string(), v.number()], "a string or a number");
/** Any string is accepted here, because each system validates its own consistency levels. */
const consistency = text;
const item = {
  key: text,
  sort: v.optional(value),
  table: v.optional(text),
};
const sizedItem = { ...item, bytes: count };

const condition = v.optional(
  v.union(
    [
      v.literal("unchanged"),
      looseObjectSchema({ kind: v.picklist(["exists", "absent"]) }),
      looseObjectSchema({ kind: v.literal("equals"), value }),
      looseObjectSchema({ kind: v.picklist(["below", "at-least"]), value: v.number() }),
    ],
    '"unchanged" or a condition such as {"kind":"absent"}',
  ),
);

const attributes = v.optional(
  v.custom(
    (input) => isObject(input) && Object.values(input).every((each) => v.is(value, each)),
    "an object whose values are strings or numbers",
  ),
);

const number = v.number("a number");
const kind = <const Name extends string>(name: Name) => v.literal(name);
/** The fields of queries and scans. With `follow`, the client reads all remaining pages. */
const page = {
  ...sizedItem,
  consistency,
  limit: v.optional(integerInRange(1)),
  startAfter: v.optional(text),
  follow: flag,
  filter: v.optional(looseObjectSchema({ attribute: text, equals: value })),
  projection: v.optional(count),
};

const sortKeyCondition = v.variant(
  "kind",
  [
    looseObjectSchema({ kind: kind("all") }),
    looseObjectSchema({
      kind: v.picklist(["equals", "before", "at-most", "after", "at-least"]),
      value,
    }),
    looseObjectSchema({ kind: kind("between"), low: value, high: value }),
    looseObjectSchema({ kind: kind("begins-with"), prefix: text }),
  ],
  'a sort key condition such as {"kind":"all"}',
);

const action = v.variant(
  "kind",
  [
    looseObjectSchema({
      ...sizedItem,
      kind: kind("put"),
      condition,
      value: v.optional(value),
      attributes,
    }),
    looseObjectSchema({ ...sizedItem, kind: kind("update"), condition, add: number }),
    looseObjectSchema({ ...item, kind: kind("delete"), condition }),
    looseObjectSchema({ ...item, kind: kind("condition-check"), condition }),
  ],
  'an action with a "kind"',
);

/**
 * For a put whose key is first allocated from a counter. `becomes` says which part of the key
 * receives the ID.
 */
const idFrom = v.optional(
  looseObjectSchema({
    counter: looseObjectSchema(item),
    becomes: oneOfThese(["key", "sort"]),
    prefix: text,
  }),
);

/** A money transfer that the request belongs to. */
const move = v.optional(
  looseObjectSchema({
    from: looseObjectSchema(item),
    to: looseObjectSchema(item),
    amount: number,
    bytes: count,
    readConsistency: v.optional(v.string()),
  }),
);

const writeOptions = {
  condition,
  consistency: v.optional(consistency),
  idFrom,
  lockingRound: v.optional(count),
  readConsistency: v.optional(v.string()),
};

const step = v.variant(
  "kind",
  [
    looseObjectSchema({ kind: kind("get"), item: looseObjectSchema(item) }),
    looseObjectSchema({
      kind: kind("put"),
      item: looseObjectSchema(item),
      adds: number,
      bytes: count,
    }),
  ],
  'a step with a "kind"',
);

const singleItemCalls = [
  looseObjectSchema({ ...sizedItem, kind: kind("get"), consistency, move }),
  looseObjectSchema({
    ...sizedItem,
    ...writeOptions,
    kind: kind("put"),
    attributes,
    adds: v.optional(number),
    value: v.optional(value),
    move,
  }),
  looseObjectSchema({ ...sizedItem, ...writeOptions, kind: kind("update"), add: number }),
  looseObjectSchema({ ...sizedItem, ...writeOptions, kind: kind("delete") }),
] as const;

const batched = looseObjectSchema({
  call: v.variant("kind", singleItemCalls, "a get, put or delete"),
  attempt: count,
});

const call = v.variant(
  "kind",
  [
    ...singleItemCalls,
    looseObjectSchema({ ...sizedItem, kind: kind("batch"), calls: listOf(batched) }),
    looseObjectSchema({ ...page, kind: kind("query"), wanted: sortKeyCondition, backwards: flag }),
    looseObjectSchema({
      ...page,
      kind: kind("scan"),
      segment: v.optional(looseObjectSchema({ index: count, of: integerInRange(1) })),
    }),
    looseObjectSchema({
      ...sizedItem,
      kind: kind("transact-write"),
      actions: listOf(action),
      token: flag,
    }),
    looseObjectSchema({
      ...sizedItem,
      kind: kind("transact-get"),
      items: listOf(looseObjectSchema(item)),
    }),
    looseObjectSchema({
      ...sizedItem,
      kind: kind("transaction"),
      isolation: v.optional(consistency),
      think: v.optional(v.tuple([count, count], "a minimum and a maximum time")),
      steps: listOf(step),
    }),
  ],
  'a request with a "kind"',
);

/** A request sent at time `at`. `seat` is the client's 1-based number within its zone. */
export const operation = looseObjectSchema({
  tenant: v.optional(text),
  zone: text,
  seat: integerInRange(1),
  at: count,
  call,
  ids: v.optional(listOf(count)),
});

/** A random draw with a fixed value. It belongs to either a request or a time window. */
export const pinnedDraw = v.pipe(
  looseObjectSchema({
    request: v.optional(count),
    window: v.optional(v.pipe(count, v.multipleOf(windowLength, `a multiple of ${windowLength}`))),
    kind: oneOfThese(drawKinds),
    subject: text,
    index: count,
    value: count,
  }),
  v.check(
    (draw) => (draw.request === undefined) !== (draw.window === undefined),
    'a draw with either "request" or "window"',
  ),
);

/** A larger number of machines or clients is probably a typo and would exhaust memory. */
const maxCount = 100_000;

export const zone = looseObjectSchema({
  name: text,
  machines: integerInRange(0, maxCount),
  clients: v.optional(integerInRange(0, maxCount)),
});

export const tenant = looseObjectSchema({
  name: text,
  zones: v.custom<Readonly<Record<string, number>>>(
    (input) =>
      isObject(input) &&
      Object.values(input).every((each) => v.is(integerInRange(0, maxCount), each)),
    "an object with the number of clients in each zone",
  ),
});

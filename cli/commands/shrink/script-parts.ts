/** What operations and places of a shrunk scenario look like in its file. */

import * as v from "valibot";
import { drawKinds, windowLength } from "../../../scenarios/engine/shrinking/draw.ts";
import { isObject } from "../../../scenarios/inputs/parsing.ts";
import {
  count,
  flag,
  listOf,
  objectOf,
  oneOfThese,
  text,
  wholeFrom,
} from "../../reading/stored-parts.ts";

const value = v.union([v.string(), v.number()], "a text or a number");
/** Which there are, the system says: an unknown one is refused with its list. */
const consistency = text;
const item = {
  key: text,
  sort: v.optional(value),
  table: v.optional(text),
};
const aimed = { ...item, bytes: count };

const condition = v.optional(
  v.union(
    [
      v.literal("unchanged"),
      objectOf({ kind: v.picklist(["exists", "absent"]) }),
      objectOf({ kind: v.literal("equals"), value }),
      objectOf({ kind: v.picklist(["below", "at-least"]), value: v.number() }),
    ],
    '"unchanged" or a condition such as {"kind":"absent"}',
  ),
);

const attributes = v.optional(
  v.custom(
    (given) => isObject(given) && Object.values(given).every((each) => v.is(value, each)),
    "an object of texts and numbers",
  ),
);

const number = v.number("a number");
const kind = <const Name extends string>(name: Name) => v.literal(name);
const page = {
  ...aimed,
  consistency,
  limit: v.optional(wholeFrom(1)),
  startAfter: v.optional(text),
  follow: flag,
  filter: v.optional(objectOf({ attribute: text, equals: value })),
  projection: v.optional(count),
};

const wanted = v.variant(
  "kind",
  [
    objectOf({ kind: kind("all") }),
    objectOf({ kind: v.picklist(["equals", "before", "at-most", "after", "at-least"]), value }),
    objectOf({ kind: kind("between"), low: value, high: value }),
    objectOf({ kind: kind("begins-with"), prefix: text }),
  ],
  'sort keys such as {"kind":"all"}',
);

const action = v.variant(
  "kind",
  [
    objectOf({ ...aimed, kind: kind("put"), condition, value: v.optional(value), attributes }),
    objectOf({ ...aimed, kind: kind("update"), condition, add: number }),
    objectOf({ ...item, kind: kind("delete"), condition }),
    objectOf({ ...item, kind: kind("condition-check"), condition }),
  ],
  'an action with a "kind"',
);

const idFrom = v.optional(
  objectOf({ counter: objectOf(item), becomes: oneOfThese(["key", "sort"]), prefix: text }),
);

const move = v.optional(
  objectOf({ from: objectOf(item), to: objectOf(item), amount: number, bytes: count }),
);

const written = { condition, consistency: v.optional(consistency), idFrom };

const step = v.variant(
  "kind",
  [
    objectOf({ kind: kind("get"), item: objectOf(item) }),
    objectOf({ kind: kind("put"), item: objectOf(item), adds: number, bytes: count }),
  ],
  'a step with a "kind"',
);

const singles = [
  objectOf({ ...aimed, kind: kind("get"), consistency, move }),
  objectOf({
    ...aimed,
    ...written,
    kind: kind("put"),
    attributes,
    adds: v.optional(number),
    value: v.optional(value),
    move,
  }),
  objectOf({ ...aimed, ...written, kind: kind("update"), add: number }),
  objectOf({ ...aimed, ...written, kind: kind("delete") }),
] as const;

const batched = objectOf({
  call: v.variant("kind", singles, "a get, put or delete"),
  attempt: count,
});

const call = v.variant(
  "kind",
  [
    ...singles,
    objectOf({ ...aimed, kind: kind("batch"), calls: listOf(batched) }),
    objectOf({ ...page, kind: kind("query"), wanted, backwards: flag }),
    objectOf({
      ...page,
      kind: kind("scan"),
      segment: v.optional(objectOf({ index: count, of: wholeFrom(1) })),
    }),
    objectOf({ ...aimed, kind: kind("transact-write"), actions: listOf(action), token: flag }),
    objectOf({ ...aimed, kind: kind("transact-get"), items: listOf(objectOf(item)) }),
    objectOf({
      ...aimed,
      kind: kind("transaction"),
      isolation: v.optional(consistency),
      think: v.optional(v.tuple([count, count], "a shortest and a longest time")),
      steps: listOf(step),
    }),
  ],
  'a request with a "kind"',
);

export const operation = objectOf({
  tenant: v.optional(text),
  zone: text,
  seat: wholeFrom(1),
  at: count,
  call,
  ids: v.optional(listOf(count)),
});

export const pinnedDraw = v.pipe(
  objectOf({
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

/** More machines or clients than this are a slip of the keyboard, and would take all memory. */
const most = 100_000;

export const zone = objectOf({
  name: text,
  machines: wholeFrom(0, most),
  clients: v.optional(wholeFrom(0, most)),
});

export const tenant = objectOf({
  name: text,
  zones: v.custom<Readonly<Record<string, number>>>(
    (given) =>
      isObject(given) && Object.values(given).every((each) => v.is(wholeFrom(0, most), each)),
    "an object with the number of clients in each zone",
  ),
});

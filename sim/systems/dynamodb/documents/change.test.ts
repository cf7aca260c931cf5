import test from "ava";
import { changeDocument, type DocumentChange, type DocumentChangeResult } from "./change.ts";
import type { AttributeValue, Document } from "./document.ts";
import type { Condition, NewValue, Path, UpdateAction } from "./expression.ts";
import { documentSize } from "./item-size.ts";
import { readDocument } from "./read-value.ts";

const key = { id: { S: "a" } };
const item: Document = {
  ...key,
  count: { N: "7" },
  tags: { SS: ["red", "blue"] },
  list: { L: [{ N: "0" }, { N: "1" }, { N: "2" }] },
  map: { M: { inner: { M: { deep: { S: "x" } } }, other: { BOOL: true } } },
};

const written = (left: Document | undefined): DocumentChangeResult => ({
  kind: "written",
  item: left,
  bytes: left === undefined ? 0 : documentSize(left),
});

const value = (given: AttributeValue): NewValue => ({ kind: "value", value: given });
const set = (path: Path, given: NewValue): UpdateAction => ({ kind: "set", path, value: given });
const update = (...actions: UpdateAction[]): DocumentChange => ({
  write: { kind: "update", key, actions },
});

test("put, delete and condition check return the resulting item", (t) => {
  t.deepEqual(changeDocument({ write: { kind: "put", item } }, undefined), written(item));
  t.deepEqual(changeDocument({ write: { kind: "delete" } }, item), written(undefined));
  t.deepEqual(changeDocument({ write: { kind: "check" } }, item), written(item));
});

const isNew: Condition = { kind: "attribute_not_exists", path: ["id"] };

test("a condition is evaluated against the existing item or its absence", (t) => {
  const change: DocumentChange = { condition: isNew, write: { kind: "put", item: key } };
  t.deepEqual(changeDocument(change, undefined), written(key));
  t.deepEqual(changeDocument(change, item), { kind: "condition-failed" });
});

test("an update creates a missing item from its key", (t) => {
  t.deepEqual(
    changeDocument(update(set(["n"], value({ N: "1" }))), undefined),
    written({ ...key, n: { N: "1" } }),
  );
});

const updates: readonly (readonly [
  what: string,
  actions: readonly UpdateAction[],
  left: Document,
])[] = [
  [
    "actions see the item as it was found, whatever their order",
    [
      set(["count"], {
        kind: "+",
        left: { kind: "path", path: ["count"] },
        right: value({ N: "1" }),
      }),
      set(["before"], { kind: "path", path: ["count"] }),
    ],
    { count: { N: "8" }, before: { N: "7" } },
  ],
  [
    "if_not_exists takes what is there first",
    [
      set(["count"], { kind: "if_not_exists", path: ["count"], otherwise: value({ N: "0" }) }),
      set(["new"], { kind: "if_not_exists", path: ["new"], otherwise: value({ N: "0" }) }),
    ],
    { new: { N: "0" } },
  ],
  [
    "maps are changed in depth, and nothing beside",
    [set(["map", "inner", "deep"], value({ S: "y" })), { kind: "remove", path: ["map", "other"] }],
    { map: { M: { inner: { M: { deep: { S: "y" } } } } } },
  ],
  [
    "positions of a list are those of before; behind its end there are no gaps",
    [
      { kind: "remove", path: ["list", 0] },
      set(["list", 9], value({ S: "last" })),
      set(["list", 5], value({ S: "first" })),
      set(["list", 1], value({ S: "one" })),
      { kind: "remove", path: ["list", 7] },
    ],
    { list: { L: [{ S: "one" }, { N: "2" }, { S: "first" }, { S: "last" }] } },
  ],
  [
    "lists are joined",
    [
      set(["list"], {
        kind: "list_append",
        left: value({ L: [{ S: "a" }] }),
        right: { kind: "path", path: ["list"] },
      }),
    ],
    { list: { L: [{ S: "a" }, { N: "0" }, { N: "1" }, { N: "2" }] } },
  ],
  [
    "ADD adds numbers and elements, to nothing as well",
    [
      { kind: "add", path: ["count"], value: { N: "-10" } },
      { kind: "add", path: ["tags"], value: { SS: ["blue", "green"] } },
      { kind: "add", path: ["sum"], value: { N: "1.5" } },
    ],
    { count: { N: "-3" }, tags: { SS: ["red", "blue", "green"] }, sum: { N: "1.5" } },
  ],
  [
    "DELETE takes elements that are there",
    [{ kind: "delete", path: ["tags"], value: { SS: ["blue", "green"] } }],
    { tags: { SS: ["red"] } },
  ],
  [
    "names that JavaScript knows are names like any other",
    [
      set(["__proto__"], value({ S: "p" })),
      set(["constructor"], value({ S: "c" })),
      { kind: "remove", path: ["toString"] },
    ],
    JSON.parse('{"__proto__":{"S":"p"},"constructor":{"S":"c"}}'),
  ],
];

for (const [what, actions, left] of updates) {
  test(`an update: ${what}`, (t) => {
    const before = JSON.stringify(item);
    const changed = changeDocument(update(...actions), item);
    t.is(changed.kind, "written");
    if (changed.kind !== "written") return;
    t.deepEqual(Object.entries(changed.item!), Object.entries({ ...item, ...left }));
    t.is(JSON.stringify(item), before);
  });
}

test("an emptied set is removed, as is any attribute named in REMOVE", (t) => {
  const actions: UpdateAction[] = [
    { kind: "delete", path: ["tags"], value: { SS: ["red", "blue"] } },
    { kind: "remove", path: ["list"] },
    { kind: "remove", path: ["map"] },
    { kind: "remove", path: ["never"] },
  ];
  t.deepEqual(changeDocument(update(...actions), item), written({ ...key, count: { N: "7" } }));
});

const refused: readonly (readonly [message: RegExp, action: UpdateAction])[] = [
  [/refers to an attribute that does not exist/, set(["a"], { kind: "path", path: ["b"] })],
  [/incorrect data type/, { kind: "add", path: ["count"], value: { SS: ["a"] } }],
  [/incorrect data type/, { kind: "add", path: ["tags"], value: { N: "1" } }],
  [/incorrect data type/, { kind: "delete", path: ["tags"], value: { NS: ["1"] } }],
  [/path provided .* invalid for update/, set(["never", "inner"], value({ N: "1" }))],
  [/path provided .* invalid for update/, set(["list", "name"], value({ N: "1" }))],
  [/path provided .* invalid for update/, set(["map", 0], value({ N: "1" }))],
  [/path provided .* invalid for update/, set(["count", "inner"], value({ N: "1" }))],
  [
    /refers to an attribute that does not exist/,
    set(["c"], {
      kind: "if_not_exists",
      path: ["count"],
      otherwise: { kind: "path", path: ["b"] },
    }),
  ],
  [
    /^Type mismatch for attribute to update$/,
    { kind: "add", path: ["count"], value: { SS: ["a"] }, isOlder: true },
  ],
  [/exceeded the maximum allowed size/, set(["big"], value({ S: "x".repeat(409_600) }))],
  [
    /Number overflow/,
    set(["n"], {
      kind: "+",
      left: value({ N: `9${"0".repeat(125)}` }),
      right: value({ N: `1${"0".repeat(125)}` }),
    }),
  ],
];

for (const [message, action] of refused) {
  test(`an invalid update is rejected: ${action.kind} ${action.path.join(".")}: ${message.source}`, (t) => {
    const changed = changeDocument(update(action), item);
    t.is(changed.kind, "invalid");
    if (changed.kind === "invalid") t.regex(changed.message, message);
  });
}

test("repeatedly nesting an item in itself stops at the nesting limit", (t) => {
  const deeper = update(set(["map", "again"], { kind: "path", path: ["map"] }));
  let found: Document = { ...key, map: { M: { leaf: { S: "x" } } } };
  let depth = 1;
  for (;;) {
    const changed = changeDocument(deeper, found);
    if (changed.kind !== "written") {
      t.deepEqual(changed, {
        kind: "invalid",
        message: "Nesting Levels have exceeded supported limits",
      });
      break;
    }
    found = changed.item!;
    depth += 1;
  }
  t.is(depth, 31);
  t.deepEqual(readDocument(found), found);
});

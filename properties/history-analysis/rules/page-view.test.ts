import { fc, test, testProp } from "@fast-check/ava";
import type { PageRequest } from "../../../sim/parts/requests/operation.ts";
import { matchesSortCondition } from "../sort-order.ts";
import { comparePage } from "./expected-page.ts";
import { PageView } from "./page-view.ts";

const key = fc.constantFrom("x", "y");
const sort = fc.constantFrom("a", "b", "ba", "bb", "c");
const wanted = fc.oneof(
  fc.constant({ kind: "all" as const }),
  fc.record({ kind: fc.constant("begins-with"), prefix: sort }),
  fc.record({ kind: fc.constant("between"), low: sort, high: sort }),
  fc.record({
    kind: fc.constantFrom("equals", "before", "at-most", "after", "at-least"),
    value: sort,
  }),
);
const write = fc.record({
  of: fc.record({ key, sort }),
  value: fc.option(fc.nat(9), { nil: undefined }),
  attributes: fc.record({ color: key }),
});
const token = fc.tuple(key, sort).map((parts) => parts.join(""));
const read = fc.record({
  key,
  wanted,
  backwards: fc.boolean(),
  startAfter: fc.option(token, { nil: undefined, freq: 2 }),
});
const toToken = ({ key, sort }: { key: string; sort?: unknown }) => `${key}${sort}`;

testProp(
  "a view lists the same items as a filter over the whole table",
  [
    fc.constantFrom("scan", "query", "index"),
    fc.array(fc.tuple(fc.array(write), read), { minLength: 1 }),
  ],
  (t, mode, steps) => {
    const kind = mode === "scan" ? "scan" : "query";
    const view = new PageView(
      { kind } as PageRequest,
      mode === "index" ? "color" : undefined,
      toToken,
    );
    const table = new Map<string, (typeof steps)[0][0][0]>();
    for (const [writes, request] of steps) {
      for (const each of writes) {
        table.set(toToken(each.of), each);
        view.set(toToken(each.of), each);
      }
      const { key, wanted, startAfter } = request;
      const backwards = kind === "query" && request.backwards;
      const expected = [...table]
        .filter(([, { value }]) => value !== undefined)
        .filter(([, { attributes }]) => mode !== "index" || attributes.color === key)
        .filter(
          ([, { of }]) =>
            mode !== "query" || (of.key === key && matchesSortCondition(wanted, of.sort)),
        )
        .filter(([name]) => !startAfter || (backwards ? name < startAfter : name > startAfter))
        .map(([name, { value }]) => `${name} ${value}`)
        .sort();
      const actual = Array.from(
        view.listMatches({ kind, ...request } as PageRequest),
        ({ token, value }) => `${token} ${value}`,
      );
      t.is(actual.join(), (backwards ? expected.reverse() : expected).join());
    }
  },
);

test("a page fails if it skips an item, ends early or lacks its pagination token", (t) => {
  const request = { kind: "scan", limit: 2 } as PageRequest;
  const view = new PageView(request, undefined, ({ key }) => key);
  for (const name of "cab") view.set(name, { value: 1 });
  const check = (keys: string, last?: string) => {
    const items = [...keys].map((key) => ({ key, sort: undefined, value: 1, bytes: 1 }));
    return comparePage({ items, last }, request, view, { maxItems: 100 });
  };
  t.is(check("ab", "b"), undefined);
  t.is(check("ac", "c"), "item 2 of the page is c = 1, expected b = 1");
  t.is(check("a", "a"), "item 2 of the page is missing, expected b = 1");
  t.regex(check("ab")!, /^more items match/);
});

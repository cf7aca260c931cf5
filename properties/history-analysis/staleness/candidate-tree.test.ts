import test from "ava";
import * as fc from "fast-check";
import type { SortKeyCondition } from "../../../sim/parts/requests/operation.ts";
import { compareSortKeys, matchesSortCondition } from "../sort-order.ts";
import { buildCandidateTree, listCandidates } from "./candidate-tree.ts";

const text = fc.constantFrom("a", "b", "ba", "bb", "c");
const sort = fc.oneof(text, fc.nat(3));
const lists = fc.array(fc.record({ sort, from: fc.nat(5), until: fc.nat(15) }), { minLength: 1 });
const conditions: fc.Arbitrary<SortKeyCondition> = fc.record({
  kind: fc.constantFrom(
    "all",
    "begins-with",
    "between",
    "equals",
    "before",
    "at-most",
    "after",
    "at-least",
  ),
  prefix: text,
  low: sort,
  high: sort,
  value: sort,
});

test("the tree yields the same candidates as a scan", async (t) => {
  await fc.assert(
    fc.property(lists, fc.nat(8), conditions, fc.boolean(), (items, at, wanted, backwards) => {
      items.sort((one, other) => compareSortKeys(one.sort, other.sort));
      t.deepEqual(
        [...listCandidates(buildCandidateTree(items), at, wanted, backwards)],
        (backwards ? items.toReversed() : items).filter(
          (each) => each.from < at && each.until >= at && matchesSortCondition(wanted, each.sort),
        ),
      );
    }),
    { numRuns: 300 },
  );
});

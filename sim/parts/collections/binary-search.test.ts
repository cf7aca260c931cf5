import test from "ava";
import { countLeading } from "./binary-search.ts";

test("counts the leading items below every limit, including duplicates and an empty list", (t) => {
  for (const items of [[], [2], [1, 2, 2, 2, 4, 5]]) {
    for (let limit = 0; limit <= 6; limit += 1) {
      const isBefore = (item: number) => item < limit;
      t.is(countLeading(items, isBefore), items.filter(isBefore).length);
    }
  }
});

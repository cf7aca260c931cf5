import test from "ava";
import type { LocalTime } from "../../kernel/time.ts";
import { createDuplicateFilter, isDuplicate } from "./duplicate-filter.ts";

test("a duplicate is recognized after a burst, and a late original is admitted", (t) => {
  const filter = createDuplicateFilter();
  const at = 5 as LocalTime;
  for (let id = 2; id < 1_000; id += 1) isDuplicate(filter, id, at);
  t.true(isDuplicate(filter, 2, at));
  t.false(isDuplicate(filter, 1, at));
});

test("memory stays bounded in a long run", (t) => {
  const filter = createDuplicateFilter();
  for (let id = 0; id < 10_000; id += 1) isDuplicate(filter, id, (id * 10_000) as LocalTime);
  t.true(filter.recent.size + filter.older.size <= 200);
});

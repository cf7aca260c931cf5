import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { QueryFacts } from "../results/case-facts.ts";
import { queries } from "./cases.test-helper.ts";
import { describeQueryCounts, describeStaleQueries } from "./query-text.ts";

testRule("the share of missed items covers only checked queries", describeStaleQueries, [
  [queries("index", { stale: 10 }), "20 % of index reads missed an item"],
  [
    queries("index", { total: 41, stale: 10, unchecked: 1 }),
    "25 % of checked index reads missed an item",
  ],
  [queries("table", { stale: 10, outdated: 1 }), "20 % of queries and scans stale"],
  [
    queries("transaction", { stale: 10, outdated: 1, unchecked: 1 }),
    "at least 20 % of read transactions stale",
  ],
]);

testRule(
  "only the nonzero counts of queries are listed",
  (rest: Partial<QueryFacts>) => describeQueryCounts(queries("index", rest)),
  [
    [{ unchecked: 1 }, "0 of 50 stale; 1 not checked for missing items"],
    [
      { stale: 2, incomplete: 1, outdated: 1 },
      "2 of 50 stale; 1 missed an acknowledged item; 1 returned an outdated or deleted item",
    ],
    [{ stale: 1, unchecked: 1 }, /^at least 1 of 50/],
    [
      { stale: 9, incomplete: 5, withoutOwnWrite: 1, outdated: 4 },
      "9 of 50 stale; 5 missed an acknowledged item (1 written by the same client); 4 returned an outdated or deleted item",
    ],
  ],
);

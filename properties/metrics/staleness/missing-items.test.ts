import type { Operation } from "../../../sim/client/history.ts";
import {
  eventual,
  get,
  noLeader,
  numberAttempts,
  put,
  toValues,
  version,
} from "../attempts.test-helper.ts";
import { like, testRule } from "../rule-table.test-helper.ts";
import { computeStaleness } from "./curves.ts";

const item = { item: { table: "orders", key: "k" }, key: "orders/k" };
const written = put(0, 1, item, version(1));
const emptyQuery = get(2, 3, eventual, {
  kind: "query",
  item: { table: "orders", key: "today" },
  range: { index: "byDate", wanted: { kind: "all" } },
  page: { items: [] },
});
const index = {
  table: "orders",
  name: "byDate",
  findEntry: () => ({ key: "today", sort: undefined }),
};
const absent = { ...item, version: 0 };

testRule(
  "a read that lacks an item counts in the curves and the session metrics",
  (read: Operation) => {
    const { metrics, curves } = computeStaleness({ operations: numberAttempts([written, read]) }, [
      index,
    ]);
    return { ...toValues(metrics), curves };
  },
  [
    [
      emptyQuery,
      like({
        staleQueries: 1,
        indexOwnWriteMissRate: 1,
        curves: [{ reads: "index", items: 1, visibility: [[1_000, 1, 0]], behind: [0, 1] }],
      }),
    ],
    [
      get(2, 3, eventual, absent),
      like({ staleReads: 1, stalenessP50: 1, eventualReadYourWritesViolations: 1 }),
    ],
    [
      get(2, 3, eventual, absent, { client: 1, process: "b" }),
      like({ eventualReadYourWritesViolations: 0 }),
    ],
    [get(2, 3, eventual, absent, noLeader), { curves: [], monotonicWritesViolations: 0 }],
    [get(2, 3, eventual, absent, { phase: "audit" }), { curves: [] }],
  ],
);

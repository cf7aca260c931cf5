import type { Operation } from "../../sim/client/history.ts";
import { testRule } from "../metrics/rule-table.test-helper.ts";
import { formatOperation, formatRequest } from "./operation-text.ts";

const create = (rest: object) =>
  ({
    request: 4,
    process: "client",
    kind: "get",
    key: "k",
    outcome: "ok",
    attempt: 0,
    invoked: 1e6,
    completed: 3e6,
    ...rest,
  }) as Operation;
const parts = [
  { kind: "put", key: "a", argument: 7, condition: { kind: "exists" } },
  { kind: "update", key: "b", argument: 2 },
  { kind: "delete", key: "c" },
  { kind: "get", key: "d", result: 3 },
  { kind: "get", key: "e" },
];

testRule(
  "a request shows its arguments, and its result only if it succeeded",
  (rest: object) => formatRequest(create(rest)),
  [
    [{}, "get k → nothing"],
    [{ result: 0 }, "get k → 0"],
    [{ result: 1, siblings: [1, 2] }, "get k → 1 beside 2"],
    [{ outcome: "fail" }, "get k"],
    [{ result: "\u05d0" }, "get k → \u2068\u05d0\u2069"],
    [{ kind: "put", argument: 7, condition: { kind: "absent" } }, "put k=7 if it is absent"],
    [
      { kind: "update", argument: 0, condition: { kind: "below", value: 5 } },
      "update k +0 if below 5",
    ],
    [{ kind: "update", argument: -1 }, "update k -1"],
    [{ kind: "update" }, "update k +0"],
    [{ kind: "delete" }, "delete k"],
    [
      { kind: "transaction", parts },
      "transaction put a=7 if it exists, update b +2, delete c, get d → 3, get e → nothing",
    ],
    [{ kind: "transact-get", parts: parts.slice(3), outcome: "info" }, "transact-get get d, get e"],
    [{ kind: "scan", page: { items: [1, 2], last: "b" } }, "scan k → 2 items, more available"],
    [{ kind: "scan", page: { items: [1] } }, "scan k → 1 item"],
    [{ kind: "scan", page: { items: [] }, outcome: "fail" }, "scan k"],
  ],
);

testRule(
  "a query shows its range",
  (range: object) => formatRequest(create({ kind: "query", range })),
  [
    [{ wanted: { kind: "all" } }, "query k"],
    [{ wanted: { kind: "between", low: 1, high: 5 } }, "query k, between 1 and 5"],
    [{ wanted: { kind: "begins-with", prefix: "a" } }, "query k, beginning with a"],
    [
      { wanted: { kind: "at-least", value: 7 }, backwards: true, limit: 10 },
      "query k, at least 7, backwards, limit 10",
    ],
    [{ startAfter: "b" }, "query k, after b"],
  ],
);

testRule(
  "an operation has its attempt, its guaranteed level and its outcome",
  (rest: object) => formatOperation(create(rest)),
  [
    [{}, "op 4, client: get k → nothing; sent at 1.000 s; ok after 2 s"],
    [{ attempt: 1, consistency: "QUORUM" }, /client, attempt 2: QUORUM get/],
    [{ consistency: "eventual", promised: "linearizable" }, /: strong get/],
    [{ consistency: "strong", promised: "eventual" }, /: eventual get/],
    [
      { outcome: "fail", error: "throttled", throttle: { reason: "Hot", resource: "orders" } },
      /; failed: throttled \(Hot, orders\) after 2 s$/,
    ],
    [{ outcome: "info", error: "time-out" }, /; unknown: time-out after 2 s$/],
    [{ outcome: "info", completed: undefined }, /; no response$/],
  ],
);

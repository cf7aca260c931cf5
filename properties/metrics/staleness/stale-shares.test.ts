import type { CheckDescription } from "../../results/verdict.ts";
import { eventual, get, numberAttempts, put } from "../attempts.test-helper.ts";
import { testRule } from "../rule-table.test-helper.ts";
import { checkLimit, findStaleShare } from "./stale-shares.ts";

const reads = {
  strong: get(0, 1),
  eventual: get(0, 1, eventual),
  scan: get(0, 1, eventual, { kind: "scan" }),
  index: get(0, 1, { kind: "query", range: { index: "byDate" } }),
  transaction: get(0, 1, { kind: "transact-get" }),
};

testRule(
  "an upper limit on a stale share covers its own kinds of read",
  (limit: CheckDescription) => {
    const share = findStaleShare(limit);
    return (
      share && Object.entries(reads).flatMap(([name, read]) => (share.counts(read) ? name : []))
    );
  },
  [
    [{ metric: "staleReads" }, undefined],
    [{ metric: "lost", upperLimit: 0 }, undefined],
    [{ metric: "staleReads", upperLimit: 0 }, ["strong", "eventual"]],
    [{ metric: "staleEventualReadShare", upperLimit: 0 }, ["eventual"]],
    [{ metric: "staleQueries", upperLimit: 0 }, ["scan", "index", "transaction"]],
    [{ metric: "indexQueriesMissingItems", upperLimit: 0 }, ["index"]],
  ],
);

const pass = () => ({ verdict: "holds", checked: 1, reason: "" });

testRule(
  "a share of 0 meets its limit only if a read could have been stale",
  (metric: string, value: number, key: string) =>
    checkLimit({ metric, upperLimit: 0.5, check: pass } as never, {
      measures: { [metric]: { value, unit: "share" } },
      others: new Map(),
      history: { operations: numberAttempts([put(0, 1), get(2, 3, { key })]) },
    }).verdict,
  [
    ["staleReads", 0, "k", "holds"],
    ["staleReads", 0, "unwritten", "unknown"],
    ["staleReads", 0.1, "unwritten", "holds"],
    ["staleEventualReadShare", 0, "k", "unknown"],
    ["lost", 0, "unwritten", "holds"],
  ],
);

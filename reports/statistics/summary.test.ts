import test from "ava";
import { createShortHistory } from "../test/sample/short-history.ts";
import { summarizeOperations } from "./summary.ts";

test("requests are classified by whether they need a quorum, the leader, any replica or a coordinator", (t) => {
  const operations = createShortHistory([
    { kind: "put" },
    { kind: "delete" },
    { kind: "get", consistency: "strong" },
    { kind: "get", consistency: "eventual" },
    { kind: "transact-write" },
    { kind: "transact-get", consistency: "strong" },
  ]);
  const { classes } = summarizeOperations(operations);
  t.deepEqual(
    classes.map(({ name, attempted }) => [name, attempted]),
    [
      ["writes", 2],
      ["strong reads", 1],
      ["eventual reads", 1],
      ["write transactions", 1],
      ["read transactions", 1],
    ],
  );
});

test("only successful requests have a latency, and the others are counted by error, most frequent first", (t) => {
  const operations = createShortHistory([
    { invoked: 0, completed: 2_000 },
    { invoked: 0, completed: 900_000, outcome: "info", error: "time-out" },
    { invoked: 0, completed: 500, outcome: "fail", error: "no-leader" },
    { invoked: 0, completed: 500, outcome: "fail", error: "no-leader" },
    { invoked: 0, completed: undefined, outcome: "info" },
  ]);
  const [writes] = summarizeOperations(operations).classes;
  t.like(writes, { attempted: 5, ok: 1, unknown: 2, failed: 2 });
  t.is(writes?.latency?.max, 2_000);
  t.deepEqual(writes?.errors, [
    { error: "no-leader", outcome: "fail", count: 2 },
    { error: "no answer", outcome: "info", count: 1 },
    { error: "time-out", outcome: "info", count: 1 },
  ]);
});

test("the final reads after the workload are counted separately", (t) => {
  const audit = { phase: "audit", kind: "get", consistency: "strong" } as const;
  const { classes, finalReads } = summarizeOperations(createShortHistory([{}, audit]));
  t.is(finalReads, 1);
  t.deepEqual(
    classes.map(({ name }) => name),
    ["writes"],
  );
});

test("a run without requests has an empty summary", (t) => {
  t.deepEqual(summarizeOperations([]), {
    classes: [],
    retries: 0,
    finalReads: 0,
  });
});

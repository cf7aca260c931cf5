import test from "ava";
import { createShortHistory } from "./sample/short-history.ts";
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
  const { classes } = summarizeOperations(operations, 1_000_000);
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
  const [writes] = summarizeOperations(operations, 1_000_000).classes;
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
  const { classes, finalReads } = summarizeOperations(createShortHistory([{}, audit]), 1_000_000);
  t.is(finalReads, 1);
  t.deepEqual(
    classes.map(({ name }) => name),
    ["writes"],
  );
});

const every = (step: number, until: number, but: (instant: number) => boolean) =>
  Array.from({ length: until / step }, (_, index) => index * step)
    .filter((invoked) => !but(invoked))
    .map((invoked) => ({ invoked, completed: invoked + 1_000 }));

const gone = every(10_000, 5_000_000, (at) => at > 1_000_000 && at < 3_000_000);

test("an outage lasts until a write is acknowledged, and neither failed writes nor reads end it", (t) => {
  const operations = createShortHistory([
    ...gone.slice(0, 101),
    { invoked: 1_010_000, outcome: "info", error: "time-out", completed: 2_010_000 },
    { invoked: 2_000_000, outcome: "fail", error: "no-leader" },
    { invoked: 2_100_000, kind: "get", consistency: "eventual" },
    ...gone.slice(101),
  ]);
  const { outage } = summarizeOperations(operations, 5_000_000);
  t.deepEqual(outage, { from: 1_010_000, until: 3_001_000 });
});

test("there is no outage while no client tries to write", (t) => {
  t.is(summarizeOperations(createShortHistory(gone), 5_000_000).outage, undefined);
});

test("a pause shorter than twice the median write latency is not an outage", (t) => {
  const slowest = { invoked: 2_500_000, completed: 2_900_000 };
  const took = (length: number) =>
    every(1_000_000, 5_000_000, () => false).map(({ invoked }) => ({
      invoked,
      completed: invoked + length,
    }));
  const outageBeside = (usual: number) =>
    summarizeOperations(createShortHistory([...took(usual), slowest]), 5_000_000).outage;
  t.is(outageBeside(300_000), undefined);
  t.deepEqual(outageBeside(3_000), { from: 2_500_000, until: 2_900_000 });
});

test("a workload whose writes all fail is a single outage from start to end", (t) => {
  const failed = every(10_000, 2_000_000, () => false).map((entry) => ({
    ...entry,
    outcome: "fail" as const,
  }));
  t.deepEqual(summarizeOperations(createShortHistory(failed), 2_000_000).outage, {
    from: 0,
    until: 2_000_000,
  });
});

test("a run without requests has an empty summary", (t) => {
  t.deepEqual(summarizeOperations([], 1_000_000), {
    classes: [],
    retries: 0,
    finalReads: 0,
    outage: undefined,
  });
});

import test from "ava";
import type { History, Operation } from "../../sim/client/history.ts";
import { causalReads, neverBackInTime } from "../checks/histories/never-back-in-time.ts";
import { noStaleReads } from "../checks/histories/no-stale-reads.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { computeStaleness } from "../metrics/staleness/curves.ts";
import { renumberReusedPositions } from "./reused-positions.ts";

/** @param positions the log position of each value */
function parseHistory(positions: Record<number, number>, ...lines: string[]): History {
  const { operations } = readSample(["# by hand", ...lines].join("\n")).history;
  return {
    operations: operations.map((each) => ({
      ...each,
      version:
        each.outcome === "ok" ? positions[Number(each.argument ?? each.result)]! : each.version,
    })),
  };
}

const writes = ["client-1 put k=1 0..5 ok", "client-1 put k=2 10..15 ok"];
const readAfterWrites = (value: number, positions: Record<number, number>) =>
  parseHistory(positions, ...writes, `client-1 get k -> ${value} eventual 20..22 ok`);

/** Replaces the last get with a query of the table. */
function withQuery({ operations }: History): History {
  const read = operations.at(-1)!;
  const query = {
    ...read,
    kind: "query",
    result: undefined,
    version: undefined,
    range: { wanted: { kind: "all" }, backwards: false },
    page: { items: [{ key: "k", value: read.result, version: read.version }] },
  } as unknown as Operation;
  return { operations: operations.with(-1, query) };
}

for (const [name, positions] of Object.entries({
  lower: { 1: 9, 2: 4 },
  equal: { 1: 4, 2: 4 },
  higher: { 1: 4, 2: 9 },
})) {
  test(`only a read of the earlier write is stale if the position of the later is ${name}`, (t) => {
    for (const [value, stale] of [
      [2, 0],
      [1, 1],
    ] as const) {
      const history = readAfterWrites(value, positions);
      const verdict = stale ? "broken" : "holds";
      for (const check of [noStaleReads, neverBackInTime("eventual"), causalReads("eventual")])
        t.is(check.check(history).verdict, verdict, check.name);
      const { metrics, curves } = computeStaleness(history);
      t.is(metrics.staleReads!.value, stale);
      t.is(metrics.eventualReadYourWritesViolations!.value, stale);
      t.deepEqual(curves, computeStaleness(readAfterWrites(value, { 1: 1, 2: 2 })).curves);
      t.is(computeStaleness(withQuery(history)).staleQueries.length, stale);
      t.is(noStaleReads.check(withQuery(history)).verdict, verdict);
    }
  });
}

test("a write on a log that lacks the client's earlier write still violates monotonic writes", (t) => {
  const { metrics } = computeStaleness(readAfterWrites(2, { 1: 9, 2: 4 }));
  t.is(metrics.monotonicWritesViolations!.value, 1);
});

test("overlapping writes of the new leader keep their log order", (t) => {
  const check = (value: number) =>
    noStaleReads.check(
      parseHistory(
        { 1: 9, 2: 4, 3: 5 },
        "client-1 put k=1 0..5 ok",
        "client-2 put k=3 4..16 ok",
        "client-1 put k=2 10..15 ok",
        `client-1 get k -> ${value} eventual 20..22 ok`,
      ),
    ).verdict;
  t.deepEqual([1, 2, 3].map(check), ["broken", "broken", "holds"]);
});

test("a write is newer than an unacknowledged one that a read had already returned", (t) => {
  const history = parseHistory(
    { 1: 9, 2: 4 },
    "client-2 put k=1 0..5 info",
    "client-1 get k -> 1 eventual 2..4 ok",
    "client-2 put k=2 10..15 ok",
    "client-1 get k -> 2 eventual 20..22 ok",
  );
  t.is(neverBackInTime("eventual").check(history).verdict, "holds");
});

test("positions stay if they agree with real time", (t) => {
  const ordered = readAfterWrites(2, { 1: 4, 2: 9 });
  t.is(renumberReusedPositions(ordered), ordered);
});

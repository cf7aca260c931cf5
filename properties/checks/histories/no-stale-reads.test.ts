import test from "ava";
import type { History } from "../../../sim/client/history.ts";
import { at, ms } from "../../../sim/kernel/time.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { noStaleReads } from "./no-stale-reads.ts";

/** Builds a history in which each put's and each read's value is also its log version. */
function parseVersionedHistory(...lines: string[]): History {
  const { history } = readSample(["# by hand", ...lines].join("\n"));
  return {
    operations: history.operations.map((operation) => ({
      ...operation,
      version: Number((operation.kind === "get" ? operation.result : operation.argument) ?? 0),
    })),
  };
}

test("a read that returns the acknowledged write or a newer one is not stale", (t) => {
  const finding = noStaleReads.check(
    parseVersionedHistory(
      "client-1 put k=1 0..5 ok",
      "client-1 put k=2 6..9 ok",
      "client-2 get k -> 1 eventual 8..12 ok",
      "client-2 get k -> 2 eventual 10..12 ok",
      "client-2 get k -> 3 13..14 ok",
    ),
  );
  t.is(finding.verdict, "holds");
  t.is(finding.checked, 3);
});

test("a read that misses a previously acknowledged write is stale at any consistency level", (t) => {
  for (const kind of ["", " eventual"]) {
    const finding = noStaleReads.check(
      parseVersionedHistory(
        "client-1 put k=1 0..5 ok",
        "client-1 put k=2 6..9 ok",
        `client-2 get k -> 1${kind} 10..12 ok`,
      ),
    );
    t.is(finding.verdict, "broken");
    t.is(finding.at, at(ms(12)));
    t.deepEqual(finding.operations, [3]);
  }
});

test("an older write that is acknowledged late does not make a newer value stale", (t) => {
  const finding = noStaleReads.check(
    parseVersionedHistory(
      "client-1 put k=2 0..5 ok",
      "client-2 put k=1 0..9 ok",
      "client-2 get k -> 2 10..12 ok",
    ),
  );
  t.is(finding.verdict, "holds");
});

test("other keys and unknown outcomes are ignored, and the verdict is unknown without reads", (t) => {
  const lines = ["client-1 put other=5 0..5 ok", "client-1 put k=2 6.. info"];
  t.is(noStaleReads.check(parseVersionedHistory(...lines)).verdict, "unknown");
  t.is(
    noStaleReads.check(
      parseVersionedHistory(
        ...lines,
        "client-2 get k 10..12 ok",
        "client-2 get other -> 5 13..14 ok",
      ),
    ).verdict,
    "holds",
  );
});

/** Each read lists the values that it returned, after the writes. No response has a version. */
function checkOverlap(writes: readonly string[], ...reads: (readonly number[])[]) {
  const lines = reads.map((_, index) => `client-9 get k ${50 + 2 * index}..${51 + 2 * index} ok`);
  const operations = parseVersionedHistory(...writes, ...lines).operations.map((each, index) => {
    const values = reads[index - writes.length];
    const returned = values && (values.length > 1 ? { siblings: values } : { result: values[0] });
    return { ...each, ...returned, version: undefined };
  });
  return noStaleReads.check({ operations });
}

const overlapping = ["client-1 put k=1 0..9 ok", "client-2 put k=2 1..4 ok"];

test("reads after overlapping writes are fresh only if they agree on an order", (t) => {
  t.like(checkOverlap(overlapping, [1], [1]), { verdict: "holds", checked: 2 });
  t.is(checkOverlap(overlapping, [2], [2]).verdict, "holds");
  t.like(checkOverlap(overlapping, [1], [2]), { verdict: "broken", operations: [3, 4] });
});

test("a read must return both overlapping writes if the database keeps both", (t) => {
  t.is(checkOverlap(overlapping, [1, 2], [1, 2]).verdict, "holds");
  t.like(checkOverlap(overlapping, [1], [1, 2]), { verdict: "broken", operations: [3] });
});

test("a read may miss an unacknowledged write that an earlier read returned", (t) => {
  t.is(checkOverlap([...overlapping, "client-3 put k=3 5..90 ok"], [3], [1]).verdict, "holds");
});

test("a value that no write explains, or that a conditional write replaced, does not pass", (t) => {
  t.like(checkOverlap(overlapping, [7]), { verdict: "unknown", isIncomplete: true });
  const conditional = ["client-1 put k=1 if absent 0..9 ok", overlapping[1]!];
  t.is(checkOverlap(conditional, [2]).verdict, "holds");
  t.is(checkOverlap(conditional, [1]).verdict, "unknown");
});

import test from "ava";
import { checkText } from "./check-text.ts";

type Operation = readonly [name: string, key: string, value: unknown];

/**
 * Returns the strongest level that holds for sequential transactions, each given as `[client,
 * ...operations]`.
 */
function strongestOf(...transactions: readonly (readonly [number, ...Operation[]])[]): string {
  const lines = transactions.flatMap(([process, ...value]) => [
    JSON.stringify({ process, type: "invoke", value }),
    JSON.stringify({ process, type: "ok", value }),
  ]);
  const [found] = checkText(lines.join("\n"), {});
  const { outcome } = found!;
  const levels = "levels" in outcome ? Object.entries(outcome.levels) : [];
  return levels.findLast(([, verdict]) => verdict === "holds")?.[0] ?? "none";
}

test("a client that misses its own write satisfies only read committed, for lists and registers", (t) => {
  t.is(strongestOf([0, ["append", "x", 1]], [0, ["r", "x", null]]), "read-committed");
  t.is(strongestOf([0, ["w", "x", 1]], [0, ["r", "x", null]]), "read-committed");
});

test("another client that misses the write has a stale read", (t) => {
  t.is(strongestOf([0, ["append", "x", 1]], [1, ["r", "x", null]]), "serializable");
  t.is(strongestOf([0, ["w", "x", 1]], [1, ["r", "x", null]]), "serializable");
});

test("no level allows a transaction to read a value that it writes later", (t) => {
  t.is(strongestOf([0, ["r", "x", [1]], ["append", "x", 1]]), "none");
  t.is(strongestOf([0, ["r", "x", 1], ["w", "x", 1]]), "none");
});

for (const first of [0, 7]) {
  test(`an unwritten ${first} that existed before the history counts as the first version`, (t) => {
    const [x, y]: readonly Operation[] = [
      ["r", "x", first],
      ["r", "y", first],
    ];
    t.is(strongestOf([0, x!, ["w", "x", 1]], [1, x!, ["w", "x", 2]]), "causal");
    t.is(strongestOf([0, x!], [1, ["w", "x", 1]], [2, x!]), "serializable");
    t.is(strongestOf([0, x!, y!, ["w", "x", 1]], [1, x!, y!, ["w", "y", 2]]), "snapshot-isolation");
  });
}

test("an unwritten value that appears only after a write makes every level unknown, unless it is 0", (t) => {
  t.is(strongestOf([0, ["w", "x", 1]], [1, ["r", "x", 7]]), "none");
  t.is(strongestOf([0, ["w", "x", 1]], [1, ["r", "x", 0]]), "serializable");
});

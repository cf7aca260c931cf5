/**
 * Recorded histories of real systems with the verdicts of other checkers: Porcupine, Knossos, Elle,
 * AWDIT, PolySI. They are not part of this project; the tests are skipped without them.
 */

import { readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { checkerData } from "../../scripts/requirements.js";
import { checkText } from "./check-text.ts";
import type { Level } from "./judged-transactions.ts";

type Row = readonly string[];

/** Judges the files that a table names; `judge` is told the row of each and the text. */
function compare(
  t: ExecutionContext,
  table: string,
  folder: string,
  judge: (row: Row, text: string) => void,
): void {
  const file = new URL(`verdicts/${table}.tsv`, checkerData);
  const rows = readFileSync(file, "utf8").trim().split("\n").slice(1);
  for (const row of rows.map((line) => line.split("\t"))) {
    judge(row, readFileSync(new URL(folder + row[0]!, checkerData), "utf8"));
  }
  t.log(`${rows.length} histories`);
}

/** Other checkers accept these. The first has no read result; the second reads a value that was never written. */
const undecidable = ["elle-cli/jepsen/counter.edn", "elle-cli/elle/rw-register.edn"];

for (const [table, folder] of [
  ["porcupine", "porcupine/"],
  ["knossos", "knossos/"],
  ["elle-cli-other", ""],
] as const) {
  test(`histories of ${table} are judged as recorded [needs checker-data]`, (t) => {
    const verdicts = new Set<string>();
    compare(t, table, folder, ([file, , isValid], text) => {
      const [found] = checkText(text, {});
      const { verdict } = found!.outcome;
      // To the others a history in which nothing succeeded is valid.
      const valid =
        /:type :ok|:ok\s/.test(text) && !undecidable.includes(file!) ? "holds" : "unknown";
      t.is(verdict, isValid === "yes" ? valid : "broken", file);
      verdicts.add(verdict);
    });
    t.true(verdicts.size > 1);
  });
}

/** Columns of a table and the levels that they stand for. */
type Columns = Readonly<Record<number, Level>>;

function compareLevels(t: ExecutionContext, table: string, folder: string, columns: Columns): void {
  let compared = 0;
  compare(t, table, folder, (row, text) => {
    const [found] = checkText(text, {});
    const { outcome } = found!;
    const levels: Readonly<Partial<Record<Level, string>>> =
      "level" in outcome ? outcome.levels : {};
    for (const [column, level] of Object.entries(columns)) {
      const recorded = row[Number(column)]!;
      if (recorded !== "ok" && recorded !== "violation") continue;
      const valid = undecidable.includes(row[0]!) ? "unknown" : "holds";
      t.is(levels[level], recorded === "ok" ? valid : "broken", `${row[0]}, ${level}`);
      compared += 1;
    }
  });
  t.log(`${compared} verdicts`);
}

test("transactions of AWDIT's tests have the levels recorded [needs checker-data]", (t) => {
  compareLevels(t, "awdit", "awdit/", { 1: "read-committed", 2: "read-atomic", 3: "causal" });
});

test("transactions of real databases have the levels recorded [needs checker-data]", (t) => {
  compareLevels(t, "polysi-isovista", "", {
    3: "read-committed",
    4: "read-atomic",
    5: "causal",
    6: "snapshot-isolation",
    7: "serializable",
  });
});

test("transactions of Elle's examples have the levels recorded [needs checker-data]", (t) => {
  compareLevels(t, "elle", "", {
    2: "read-committed",
    3: "snapshot-isolation",
    4: "serializable",
    5: "strict-serializable",
  });
});

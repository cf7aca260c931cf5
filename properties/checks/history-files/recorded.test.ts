/**
 * Compares our verdicts on recorded histories of real systems with those of Porcupine, Knossos,
 * Elle, AWDIT and PolySI. The histories are not part of this project, and the tests are skipped
 * without them.
 */

import { readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { checkerData } from "../../../scripts/requirements.js";
import { checkText } from "./check-text.ts";
import type { ReportedIsolationLevel } from "./transaction-verdict.ts";

type Row = readonly string[];

/** Checks each file that a table lists. The callback receives the file's row and text. */
function compare(
  t: ExecutionContext,
  table: string,
  folder: string,
  evaluate: (row: Row, text: string) => void,
): void {
  const file = new URL(`verdicts/${table}.tsv`, checkerData);
  const rows = readFileSync(file, "utf8").trim().split("\n").slice(1);
  for (const row of rows.map((line) => line.split("\t"))) {
    evaluate(row, readFileSync(new URL(folder + row[0]!, checkerData), "utf8"));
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
  test(`histories in ${table} get the recorded verdicts [needs checker-data]`, (t) => {
    const verdicts = new Set<string>();
    compare(t, table, folder, ([file, , isValid], text) => {
      const [found] = checkText(text, {});
      const { verdict } = found!.outcome;
      // The other checkers accept a history in which no operation succeeded.
      const valid =
        /:type :ok|:ok\s/.test(text) && !undecidable.includes(file!) ? "holds" : "unknown";
      t.is(verdict, isValid === "yes" ? valid : "broken", file);
      verdicts.add(verdict);
    });
    t.true(verdicts.size > 1);
  });
}

/** Maps table columns to isolation levels. */
type Columns = Readonly<Record<number, ReportedIsolationLevel>>;

function compareLevels(t: ExecutionContext, table: string, folder: string, columns: Columns): void {
  let compared = 0;
  compare(t, table, folder, (row, text) => {
    const [found] = checkText(text, {});
    const { outcome } = found!;
    const levels: Readonly<Partial<Record<ReportedIsolationLevel, string>>> =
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

test("AWDIT's test histories have the recorded isolation levels [needs checker-data]", (t) => {
  compareLevels(t, "awdit", "awdit/", { 1: "read-committed", 2: "read-atomic", 3: "causal" });
});

test("histories of real databases have the recorded isolation levels [needs checker-data]", (t) => {
  compareLevels(t, "polysi-isovista", "", {
    3: "read-committed",
    4: "read-atomic",
    5: "causal",
    6: "snapshot-isolation",
    7: "serializable",
  });
});

test("Elle's examples have the recorded isolation levels [needs checker-data]", (t) => {
  compareLevels(t, "elle", "", {
    2: "read-committed",
    3: "snapshot-isolation",
    4: "serializable",
    5: "strict-serializable",
  });
});

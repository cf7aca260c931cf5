/**
 * Compares our verdicts with those of other checkers on AWDIT's tests
 * (github.com/lassemoldrup/AWDIT, `histories/tests`) and on real database bugs from PolySI and
 * IsoVista. The histories are not part of this project, and the tests are skipped without them.
 */

import { readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { checkerData } from "../../../scripts/requirements.js";
import { readAwdit, readPlume } from "./recorded-histories.test-helper.ts";
import { checkRegisters } from "./registers.ts";
import type { RegisterHistory, TransactionModel } from "./transaction-history.ts";

test("AWDIT's histories get the same verdicts as in AWDIT [needs checker-data]", (t) => {
  compare(t, "verdicts/awdit.tsv", "awdit/", readAwdit);
});

test("known violations in real databases are detected [needs checker-data]", (t) => {
  compare(t, "verdicts/polysi-isovista.tsv", "", readPlume);
});

test("AWDIT and Plume histories are parsed line by line", (t) => {
  const awdit = readAwdit("w 0 1\nr 1 2\n-----\nr 0 1\n=====\nw 1 2");
  t.deepEqual(
    awdit.transactions.map(({ process, operations }) => [process, operations.length]),
    [
      [0, 2],
      [0, 1],
      [1, 1],
    ],
  );
  const plume = readPlume("r(7,0,0,0)\nw(7,3,0,0)\nr(7,3,1,4)\nw(8,0,1,-1)\nr(8,0,2,5)");
  t.deepEqual(
    plume.transactions.map(({ process, status, operations }) => [
      process,
      status,
      ...operations.map(({ kind, key, value }) => `${kind} ${key} ${value}`),
    ]),
    [
      [0, "ok", "read 7 null", "write 7 3"],
      [1, "ok", "read 7 3"],
      [1, "fail", "write 8 0"],
      [2, "ok", "read 8 0"],
    ],
  );
});

const columns: Readonly<Record<string, TransactionModel>> = {
  read_committed: "read-committed",
  read_atomic: "read-atomic",
  causal: "causal",
  snapshot_isolation: "snapshot-isolation",
  serializable: "serializable",
};

/**
 * Compares the verdicts for each file in a table with its columns, which say "ok" or "violation".
 */
function compare(
  t: ExecutionContext,
  table: string,
  folder: string,
  read: (text: string) => RegisterHistory,
): void {
  const [head, ...rows] = readFileSync(new URL(table, checkerData), "utf8")
    .trim()
    .split("\n")
    .map((line) => line.split("\t"));
  let compared = 0;
  for (const row of rows) {
    const history = read(readFileSync(new URL(`${folder}${row[0]}`, checkerData), "utf8"));
    const { models, anomalies } = checkRegisters(history, { unwritten: "violation" });
    head!.forEach((column, place) => {
      const model = columns[column];
      if (model === undefined) return;
      const expected = row[place] === "ok" ? "holds" : "broken";
      t.is(models[model], expected, `${row[0]} ${model}: ${anomalies[0]?.proof}`);
      compared += 1;
    });
  }
  t.log(`${rows.length} files, ${compared} verdicts`);
  t.true(compared > 0);
}

/** The work gate. Unlike times, these counts are the same on a slow or busy machine. */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { type Counts, countWork } from "./count-work.test-helper.ts";

const file = new URL("work-counts.json", import.meta.url);
const committed: { commands: Record<string, Counts> } = JSON.parse(readFileSync(file, "utf8"));
const tags = "[check] [needs pinned-node]";

/** A lower count fails too, because a gain that is not committed would hide the next regression. */
const listChanges = (before: Counts, after: Counts) =>
  Object.keys({ ...before, ...after }).flatMap((name) => {
    const percent = (100 * (after[name]! - before[name]!)) / before[name]!;
    return Math.abs(percent) < 2 ? [] : `${name} ${percent > 0 ? "+" : ""}${percent.toFixed(1)}%`;
  });

for (const command of Object.keys(committed.commands)) {
  test.serial(`${command} does the committed amount of work ${tags}`, (t) => {
    const counts = countWork(t, command);
    t.log(JSON.stringify(counts));
    if (process.env.UPDATE_WORK === "1") {
      committed.commands[command] = counts;
      writeFileSync(file, `${JSON.stringify(committed, undefined, 2)}\n`);
    }
    const advice =
      "if this is intended, run `UPDATE_WORK=1 npm run bench:work` and commit the counts alone";
    t.deepEqual(listChanges(committed.commands[command]!, counts), [], advice);
  });
}

for (const recorder of ["startHistory(assembled)", "recordFingerprint()"]) {
  test.serial(`the gate fails with a second ${recorder} ${tags}`, (t) => {
    const edit = [/\[history,\s*unsent,/, `$&${recorder},`] as const;
    const [command, counts] = Object.entries(committed.commands)[0]!;
    // Only calls are compared, because editing the bundle allocates a copy of it.
    t.regex(listChanges(counts, countWork(t, command, { edit })).join(), /calls \+/i);
  });
}

test("a change of 2% fails, and so does a missing count", (t) => {
  t.deepEqual(listChanges({ calls: 1000, bytes: 1000 }, { calls: 1019, bytes: 981 }), []);
  t.deepEqual(listChanges({ calls: 1000, bytes: 1000 }, { calls: 1020, bytes: 0 }), [
    "calls +2.0%",
    "bytes -100.0%",
  ]);
  t.is(listChanges({ calls: 1000 }, { bytes: 1000 }).length, 2);
});

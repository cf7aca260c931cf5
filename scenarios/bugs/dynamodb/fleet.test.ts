/**
 * Every fleet bug must be caught by its check on the seeds listed in the stored table, and the same
 * scenario must pass without the bug. `npm run hunts fleet` generates the table.
 */

import test from "ava";
import { buildReproduction } from "../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../engine/bug-search/run-reproduction.ts";
import { fleetBugCatalog } from "./fleet.ts";
import { storedCatches } from "./stored-catches.test-helper.ts";

const rows = storedCatches("fleet-hunts.tsv");

test("the table has a row for every bug, and every bug is caught", (t) => {
  t.deepEqual(
    [...rows.keys()],
    fleetBugCatalog.map(({ name }) => name),
  );
  for (const [bug, { catches }] of rows) {
    t.is(catches.length, 20, bug);
    t.true(catches.includes("1"), `${bug} is never caught`);
  }
});

for (const bug of fleetBugCatalog) {
  const { name, statement, caughtBy } = bug;
  const row = rows.get(name);
  const first = (row?.catches ?? "").indexOf("1") + 1;

  test(`${name} is caught by ${caughtBy.name}: ${statement} [slow]`, (t) => {
    t.is(row?.caughtBy, caughtBy.name);
    const { caught } = runReproduction(buildReproduction(bug, true), caughtBy.name, first);
    t.true(caught, `seed ${first}`);
  });

  test(`the same scenario passes without ${name} [slow]`, (t) => {
    t.deepEqual(runReproduction(buildReproduction(bug, false), caughtBy.name, first).broken, []);
  });
}

/**
 * Every replication group bug must be caught by its check on the seeds listed in the stored table,
 * and the same scenario must pass without the bug. `npm run hunts` generates the table.
 */

import test from "ava";
import { buildReproduction } from "../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../engine/bug-search/run-reproduction.ts";
import { groupBugCatalog } from "./group.ts";
import { storedCatches } from "./stored-catches.test-helper.ts";

/** Number of the table's 200 seeds that are rerun here. */
const seedsToRerun = 3;

const rows = storedCatches("hunts.tsv");

test("the table has a row for every bug, and every bug is caught within 200 seeds", (t) => {
  t.deepEqual(
    [...rows.keys()],
    groupBugCatalog.map(({ name }) => name),
  );
  for (const [bug, { catches }] of rows) {
    t.is(catches.length, 200, bug);
    t.true(catches.includes("1"), `${bug} is never caught`);
  }
});

test("the canary is caught on every seed of the table", (t) => {
  t.false(rows.get(groupBugCatalog[0]!.name)?.catches.includes("0"));
});

for (const bug of groupBugCatalog) {
  const { name, statement, caughtBy } = bug;
  const { catches = "" } = rows.get(name) ?? {};
  const first = catches.indexOf("1") + 1;

  test(`${name} is caught by ${caughtBy.name}: ${statement} [slow]`, (t) => {
    t.is(rows.get(name)?.caughtBy, caughtBy.name);
    const scenario = buildReproduction(bug, true);
    const seeds = new Set([
      first,
      ...Array.from({ length: seedsToRerun }, (_, index) => index + 1),
    ]);
    for (const seed of seeds) {
      const { caught } = runReproduction(scenario, caughtBy.name, seed);
      t.is(caught, catches[seed - 1] === "1", `seed ${seed}`);
    }
  });

  test(`the same scenario passes without ${name} [slow]`, (t) => {
    t.deepEqual(runReproduction(buildReproduction(bug, false), caughtBy.name, first).broken, []);
  });
}

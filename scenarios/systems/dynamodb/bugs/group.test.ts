/**
 * Every bug of a replication group is caught by the check that it names, on the seeds that the stored
 * table says; without the bug the same scenario holds. `npm run hunts` makes the table.
 */

import test from "ava";
import { reproductionOf } from "../../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../../engine/bug-search/run-reproduction.ts";
import { bugsOfAGroup } from "./group.ts";
import { storedCatches } from "./stored-catches.test-helper.ts";

/** Of the 200 seeds of the table, how many are run again here. */
const again = 3;

const rows = storedCatches("hunts.tsv");

test("the table has a row for every bug, none without a catch in 200 seeds", (t) => {
  t.deepEqual(
    [...rows.keys()],
    bugsOfAGroup.map(({ name }) => name),
  );
  for (const [bug, { catches }] of rows) {
    t.is(catches.length, 200, bug);
    t.true(catches.includes("1"), `${bug} is never caught`);
  }
});

test("the canary is caught on every seed of the table", (t) => {
  t.false(rows.get(bugsOfAGroup[0]!.name)?.catches.includes("0"));
});

for (const bug of bugsOfAGroup) {
  const { name, statement, caughtBy } = bug;
  const { catches = "" } = rows.get(name) ?? {};
  const first = catches.indexOf("1") + 1;

  test(`${name} is caught by ${caughtBy.name}: ${statement} [long]`, (t) => {
    t.is(rows.get(name)?.caughtBy, caughtBy.name);
    const scenario = reproductionOf(bug, true);
    const seeds = new Set([first, ...Array.from({ length: again }, (_, index) => index + 1)]);
    for (const seed of seeds) {
      const { caught } = runReproduction(scenario, caughtBy.name, seed);
      t.is(caught, catches[seed - 1] === "1", `seed ${seed}`);
    }
  });

  test(`without ${name} nothing breaks in the same scenario`, (t) => {
    t.deepEqual(runReproduction(reproductionOf(bug, false), caughtBy.name, first).broken, []);
  });
}

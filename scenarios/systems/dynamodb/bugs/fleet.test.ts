/**
 * Every bug that takes a fleet to show is caught by the check that it names, on the seeds that the
 * stored table says; without the bug the same scenario holds. `npm run hunts fleet` makes the table.
 */

import test from "ava";
import { reproductionOf } from "../../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../../engine/bug-search/run-reproduction.ts";
import { bugsOfAFleet } from "./fleet.ts";
import { storedCatches } from "./stored-catches.test-helper.ts";

const rows = storedCatches("fleet-hunts.tsv");

test("the table has a row for every bug, none without a catch", (t) => {
  t.deepEqual(
    [...rows.keys()],
    bugsOfAFleet.map(({ name }) => name),
  );
  for (const [bug, { catches }] of rows) {
    t.is(catches.length, 20, bug);
    t.true(catches.includes("1"), `${bug} is never caught`);
  }
});

for (const bug of bugsOfAFleet) {
  const { name, statement, caughtBy } = bug;
  const row = rows.get(name);
  const first = (row?.catches ?? "").indexOf("1") + 1;

  test(`${name} is caught by ${caughtBy.name}: ${statement}`, (t) => {
    t.is(row?.caughtBy, caughtBy.name);
    const { caught } = runReproduction(reproductionOf(bug, true), caughtBy.name, first);
    t.true(caught, `seed ${first}`);
  });

  test(`without ${name} nothing breaks in the same scenario [long]`, (t) => {
    t.deepEqual(runReproduction(reproductionOf(bug, false), caughtBy.name, first).broken, []);
  });
}

/**
 * Each system's bug catalog must list every bug that its protocol can inject, with the same check
 * as the bug's switch. This file also catches every bug except DynamoDB's, which have their own
 * tables and tests.
 */

import { existsSync, readdirSync } from "node:fs";
import test from "ava";
import { type BugCatalog, buildReproduction } from "./injected-bug.ts";
import { runReproduction } from "./run-reproduction.ts";
import { createIndependentRunner, runSearches } from "./search.ts";

type Switches = Readonly<Record<string, { readonly mistake: string; readonly caughtBy: string }>>;

const protocols = new URL("../../../sim/systems/", import.meta.url);
const catalogues = new URL("../../bugs/", import.meta.url);
const systems = readdirSync(protocols).filter((name) =>
  existsSync(new URL(`${name}/bugs.ts`, protocols)),
);

const catalogueOf = async (system: string): Promise<BugCatalog> =>
  (await import(new URL(`${system}/catalog.ts`, catalogues).href)).default;

for (const system of systems) {
  test(`the catalog of ${system} lists every injectable bug`, async (t) => {
    const { bugs } = await import(new URL(`${system}/bugs.ts`, protocols).href);
    const catalogue = await catalogueOf(system);
    const listed = catalogue.map(({ name, statement, caughtBy }) => [
      name,
      { mistake: statement, caughtBy: caughtBy.name },
    ]);
    t.is(listed.length, Object.keys(bugs).length);
    t.deepEqual(Object.fromEntries(listed), { ...(bugs as Switches) });
  });

  if (system === "dynamodb") continue;

  test(`every bug of ${system} is caught within 20 seeds, and no check fails without the bug [slow]`, async (t) => {
    const [canary, ...others] = await catalogueOf(system);
    for (const bug of [canary, ...others]) {
      const caughtBy = bug.caughtBy.name;
      const most = bug === canary ? 1 : 20;
      const run = () => createIndependentRunner(buildReproduction(bug, true), caughtBy);
      const { found } = runSearches(run, { count: 1, most });
      t.true(found?.caught, `${bug.name} is not caught by ${caughtBy}`);
      const sound = runReproduction(buildReproduction(bug, false), caughtBy, found?.seed ?? 1);
      t.deepEqual(sound.broken, [], bug.name);
    }
  });
}

test("repeated searches report medians, and stop if the first finds nothing", async (t) => {
  const [canary] = await catalogueOf("single-copy");
  const caughtBy = canary.caughtBy.name;
  const effort = { count: 3, most: 2 };
  const found = runSearches(
    () => createIndependentRunner(buildReproduction(canary, true), caughtBy),
    effort,
  );
  t.is(found.seeds, 1);
  t.is(found.found?.seed, 1);
  t.deepEqual(found.broken, [caughtBy]);
  const nothing = runSearches(
    () => createIndependentRunner(buildReproduction(canary, false), caughtBy),
    effort,
  );
  t.deepEqual(nothing, { seeds: undefined, events: undefined, found: undefined, broken: [] });
});

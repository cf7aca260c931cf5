import test from "ava";
import { groupBugCatalog } from "../../bugs/dynamodb/group.ts";
import { withBug } from "./injected-bug.ts";
import { createGuidedRunner, createIndependentRunner, type SeedRunner } from "./search.ts";

// This holds for these seeds only. Neither search is faster for every bug.
const seeds = Array.from({ length: 12 }, (_, index) => 100_001 + index);
const findsIn = (run: SeedRunner): boolean => seeds.some((seed) => run(seed).broken.length > 0);

test("a guided search finds a bug that random faults miss on the same seeds [slow]", (t) => {
  const bug = groupBugCatalog.find(({ name }) => name === "elect-without-catching-up")!;
  const scenario = withBug(bug, bug.underRandomFaults!());
  t.false(findsIn(createIndependentRunner(scenario, bug.caughtBy.name)));
  t.true(findsIn(createGuidedRunner(scenario, bug.caughtBy.name)));
});

test("a guided search catches the canary bug and reports nothing without it [slow]", (t) => {
  const bug = groupBugCatalog[0]!;
  const scenario = bug.underRandomFaults!();
  t.true(findsIn(createGuidedRunner(withBug(bug, scenario), bug.caughtBy.name)));
  t.deepEqual(createGuidedRunner(scenario, bug.caughtBy.name)(1).broken, []);
});

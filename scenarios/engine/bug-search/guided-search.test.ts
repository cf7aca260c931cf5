import test from "ava";
import { bugsOfAGroup } from "../../systems/dynamodb/bugs/group.ts";
import { guidedByCoverage } from "./guided-search.ts";
import { withBug } from "./injected-bug.ts";
import { type SeedRunner, seedBySeed } from "./search.ts";

// Not on all seeds: over many searches it takes half as many runs (docs/injected-bugs.md).
const seeds = Array.from({ length: 12 }, (_, index) => 100_001 + index);
const findsIn = (run: SeedRunner): boolean => seeds.some((seed) => run(seed).broken.length > 0);

test("a guided search finds what random faults of the same seeds do not show [long]", (t) => {
  const bug = bugsOfAGroup.find(({ name }) => name === "elect-without-catching-up")!;
  const scenario = withBug(bug, bug.underRandomFaults!());
  t.false(findsIn(seedBySeed(scenario, bug.caughtBy.name)));
  t.true(findsIn(guidedByCoverage(scenario, bug.caughtBy.name)));
});

test("a guided search catches the canary bug, and nothing without it", (t) => {
  const bug = bugsOfAGroup[0]!;
  const scenario = bug.underRandomFaults!();
  t.true(findsIn(guidedByCoverage(withBug(bug, scenario), bug.caughtBy.name)));
  t.deepEqual(guidedByCoverage(scenario, bug.caughtBy.name)(1).broken, []);
});

/** What the search for a legal order catches, the log's own order catches as well, on the same seeds. */

import test from "ava";
import { linearizable } from "../../../../properties/histories/linearizable.ts";
import { linearizableInTheLog } from "../../../../properties/histories/linearizable-in-the-log.ts";
import type { GroupBug } from "../../../../sim/systems/dynamodb/bugs.ts";
import { reproductionOf } from "../../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../../engine/bug-search/run-reproduction.ts";
import { bugsOfAGroup } from "./group.ts";

const seeds: Readonly<Partial<Record<GroupBug, number>>> = {
  "read-without-lease": 1,
  "lease-from-receipt": 1,
  "elect-without-catching-up": 2,
  "serve-before-own-ballot": 3,
  "read-uncommitted": 1,
  "condition-on-uncommitted": 1,
  "no-duplicate-filter": 1,
};

const isCaught = (name: string, isOn: boolean, seed: number, property: typeof linearizable) => {
  const bug = { ...bugsOfAGroup.find((each) => each.name === name)!, caughtBy: property };
  return runReproduction(reproductionOf(bug, isOn), property.name, seed).caught;
};

for (const [bug, seed] of Object.entries(seeds)) {
  test(`${bug} breaks the log's own order, and without it the order is legal [long]`, (t) => {
    t.true(isCaught(bug, true, seed, linearizableInTheLog));
    t.true(isCaught(bug, true, seed, linearizable));
    t.false(isCaught(bug, false, seed, linearizableInTheLog));
  });
}

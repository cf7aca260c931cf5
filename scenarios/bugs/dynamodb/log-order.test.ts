/**
 * The log-order check must catch the same bugs as the linearizability search, on the same seeds.
 */

import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { logOrderIsLinearizable } from "../../../properties/checks/histories/log-order-is-linearizable.ts";
import type { GroupBug } from "../../../sim/systems/dynamodb/bugs.ts";
import { buildReproduction } from "../../engine/bug-search/injected-bug.ts";
import { runReproduction } from "../../engine/bug-search/run-reproduction.ts";
import { groupBugCatalog } from "./group.ts";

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
  const bug = { ...groupBugCatalog.find((each) => each.name === name)!, caughtBy: property };
  return runReproduction(buildReproduction(bug, isOn), property.name, seed).caught;
};

for (const [bug, seed] of Object.entries(seeds)) {
  test(`${bug} fails the log-order check, which passes without the bug [slow]`, (t) => {
    t.true(isCaught(bug, true, seed, logOrderIsLinearizable));
    t.true(isCaught(bug, true, seed, linearizable));
    t.false(isCaught(bug, false, seed, logOrderIsLinearizable));
  });
}

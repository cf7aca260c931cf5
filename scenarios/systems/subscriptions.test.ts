/**
 * A subscription may only save time. Each run is repeated with every step delivered to every
 * invariant and recorder, and must give the same counts of checks, verdicts, metrics and charts.
 */

import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { logsAgree } from "../../properties/systems/dynamodb/invariants/logs-agree.ts";
import { StepRouter } from "../../sim/kernel/step-router.ts";
import { subscribe } from "../../sim/kernel/subscription.ts";
import { replica } from "../../sim/systems/dynamodb/replication-group/replica.ts";
import cassandraBugs from "../bugs/cassandra/catalog.ts";
import dynamoBugs from "../bugs/dynamo/catalog.ts";
import bugCatalog from "../bugs/dynamodb/catalog.ts";
import { storedCatches } from "../bugs/dynamodb/stored-catches.test-helper.ts";
import mongodbBugs from "../bugs/mongodb/catalog.ts";
import relationalBugs from "../bugs/relational/catalog.ts";
import { buildReproduction } from "../engine/bug-search/injected-bug.ts";
import { createIndependentRunner, runSearches } from "../engine/bug-search/search.ts";
import { fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { type RunOptions, runScenario } from "../engine/run.ts";
import type { Scenario } from "../engine/scenario.ts";
import { fuzzGenerators } from "./registry/fuzz-generators.ts";

/** Lists the parts of the recordings that differ. ava compares such large values very slowly. */
function listDifferences(scenario: Scenario, seed: number, options: Partial<RunOptions> = {}) {
  const run = () =>
    runScenario(scenario, { seed, mode: "fast", record: false, ...options }).recording.cases;
  const subscribed = run();
  const { assignBit } = StepRouter.prototype;
  StepRouter.prototype.assignBit = function () {
    return assignBit.call(this, undefined);
  };
  try {
    return run().flatMap((full, index) =>
      (Object.keys({ ...full, ...subscribed[index] }) as (keyof typeof full)[]).filter(
        (part) => !isDeepStrictEqual(full[part], subscribed[index]![part]),
      ),
    );
  } finally {
    StepRouter.prototype.assignBit = assignBit;
  }
}

/** A rerun for a cause runs no recorder, so it only takes time. */
const recorded = { record: true, testsCauses: false };

test("the comparison detects a subscription that omits steps [slow]", (t) => {
  const subscriptions = [subscribe(replica, { receives: ["heartbeat"] })];
  const property = { ...logsAgree, name: "wrongly-subscribed", subscriptions };
  const scenario = buildReproduction(bugCatalog[0], false);
  const cases = scenario.cases.map((each) => ({
    ...each,
    expect: [{ property, expected: "holds" as const, because: "replicas agree" }],
  }));
  t.deepEqual(listDifferences({ ...scenario, cases }, 1), ["result"]);
  t.deepEqual(listDifferences(scenario, 1), []);
});

for (const first of [1, 11]) {
  test(`subscriptions do not change the recordings of DynamoDB's fuzz seeds ${first} to ${first + 9} [slow]`, (t) => {
    const scenario = fuzzScenario("dynamodb", fuzzGenerators.get("dynamodb")!);
    for (let seed = first; seed < first + 10; seed += 1)
      t.deepEqual(listDifferences(scenario, seed, recorded), [], `seed ${seed}`);
  });
}

test("subscriptions do not change the findings for any injected bug of DynamoDB [slow]", (t) => {
  const rows = new Map([...storedCatches("hunts.tsv"), ...storedCatches("fleet-hunts.tsv")]);
  for (const bug of bugCatalog) {
    const seed = rows.get(bug.name)!.catches.indexOf("1") + 1;
    t.deepEqual(listDifferences(buildReproduction(bug, true), seed), [], bug.name);
  }
});

const otherDatabases = [
  ["dynamo", dynamoBugs],
  ["cassandra", cassandraBugs],
  ["mongodb", mongodbBugs],
  ["relational", relationalBugs],
] as const;

for (const [name, bugs] of otherDatabases) {
  test(`subscriptions do not change the recordings of ${name}'s fuzz seeds [slow]`, (t) => {
    const scenario = fuzzScenario(name, fuzzGenerators.get(name)!);
    for (let seed = 1; seed <= 8; seed += 1)
      t.deepEqual(listDifferences(scenario, seed, recorded), [], `seed ${seed}`);
  });

  test(`subscriptions do not change the findings for any injected bug of ${name} [slow]`, (t) => {
    for (const bug of bugs) {
      const scenario = buildReproduction(bug, true);
      const run = () => createIndependentRunner(scenario, bug.caughtBy.name);
      // Some bugs cause a storm of messages, so the run stops where the search stopped.
      const { seed, events } = runSearches(run, { count: 1, most: 20 }).found!;
      t.deepEqual(listDifferences(scenario, seed, { maxEvents: events }), [], bug.name);
    }
  });
}

test("subscriptions do not change the findings if each step creates a new state object [slow]", (t) => {
  for (const bugs of [dynamoBugs, mongodbBugs])
    t.deepEqual(listDifferences(buildReproduction(bugs[0], false), 1, { mode: "check" }), []);
});

import test from "ava";
import { backfillsAreComplete } from "../../../../properties/dynamodb/detailed-invariants/backfills-are-complete.ts";
import type { Invariant } from "../../../../properties/property.ts";
import { getSystemChecks, underTest } from "../../../../properties/system-checks.ts";
import { dynamodbDriver } from "../../../../sim/systems/dynamodb/driver.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { fuzzScenario } from "../../../engine/fuzz/fuzz-scenario.ts";
import { runScenario } from "../../../engine/run.ts";
import { drawDynamodbRun } from "../fuzz.ts";

/** Sees the run as if the GSI had never committed an entry. */
const withoutIndexCommits: Invariant = {
  ...backfillsAreComplete,
  name: "without-index-commits",
  concerns: (step) => step.by(replica)?.who.state.setup.table === "orders",
};

test("a backfill passes its check only if the index has committed the entries", (t) => {
  const scenario = fuzzScenario("dynamodb", (random) => {
    const run = drawDynamodbRun(random);
    const checks = getSystemChecks(run.system);
    const invariants = [...checks.invariants, withoutIndexCommits];
    return { ...run, system: underTest(run.system, { ...checks, invariants }, dynamodbDriver) };
  });
  // This seed creates a GSI on a table that already has items.
  const { result } = runScenario(scenario, {
    seed: 7,
    changes: {},
    mode: "fast",
    record: false,
  }).recording;
  const verdicts = new Map(result.cases[0]!.properties.map(({ name, verdict }) => [name, verdict]));
  t.is(verdicts.get(backfillsAreComplete.name), "holds");
  t.is(verdicts.get(withoutIndexCommits.name), "broken");
});

import test from "ava";
import { underTest } from "../../../../properties/contracts/system-checks.ts";
import { dynamodbChecks } from "../../../../properties/systems/dynamodb/checks.ts";
import { readTransactionsAreValidated } from "../../../../properties/systems/dynamodb/detailed-invariants/read-transactions-are-validated.ts";
import { dynamodbDriver } from "../../../../sim/systems/dynamodb/driver.ts";
import { fuzzScenario } from "../../../engine/fuzz/fuzz-scenario.ts";
import { runScenario } from "../../../engine/run.ts";
import { drawTransactionRun } from "./transaction-run.ts";

const checks = { ...dynamodbChecks, invariants: [readTransactionsAreValidated] };

const scenario = fuzzScenario("dynamodb", (random) => {
  const run = drawTransactionRun(random);
  return { ...run, system: underTest(run.system, checks, dynamodbDriver) };
});

function checkValidation(changes: Record<string, string>): string | undefined {
  const { result } = runScenario(scenario, {
    seed: 1,
    settings: { oneRoundReadTransactions: "false", ...changes },
    mode: "fast",
    record: false,
  }).recording;
  return result.cases[0]!.properties.find(({ name }) => name === readTransactionsAreValidated.name)
    ?.verdict;
}

test("a read transaction that skips its second round is not validated [slow]", (t) => {
  t.is(checkValidation({}), "holds");
  t.is(checkValidation({ bug: "reads-once" }), "broken");
});

import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { createTestCli } from "../../cli/commands.test-helper.ts";
import { runScenario } from "../engine/run.ts";
import type { Scenario } from "../engine/scenario.ts";
import { scenarioFiles } from "../test/baselines/scenario-names.test-helper.ts";

const scenarios = new URL("../catalog/", import.meta.url);

for (const [system, name, message, status] of [
  ["cassandra", "two-writes-at-one-instant", /ask \w+ /, "serving"],
  ["mongodb", "mongodb-failover", /batch \d+\.\d+/, "secondary"],
  ["relational", "standby-query-conflicts", /received \d+, on disk \d+/, "standby"],
  ["dns-2025", "dns-outage-of-2025", /newest plan \d+/, "no address"],
  ["metadata-2015", "metadata-storm-of-2015", /: answer \d+/, "serving"],
] as const) {
  test(`a trace of ${system} describes its messages [slow]`, async (t) => {
    const { out } = await createTestCli(t)
      .with({ scenarios })
      .type("trace", name, "--seed", "1", "--until", "10s");
    t.true(message.test(out), out.slice(0, 1_000));
    t.false(/undefined|\[object Object\]/.test(out));
  });

  test(`a recording of ${system} is plain data and has the status of its nodes [slow]`, async (t) => {
    const scenario: Scenario = (await import(scenarioFiles.get(name)!.href)).default;
    const { recording } = runScenario(
      { ...scenario, cases: scenario.cases.slice(0, 1) },
      { seed: 1, mode: "fast", record: true },
    );
    const statuses = new Set(recording.cases[0]!.postures.map(({ as }) => as));
    t.true(statuses.has(status), [...statuses].join(", "));
    // A case that ran on a worker thread reaches the report as such a copy.
    t.true(isDeepStrictEqual(structuredClone(recording), recording));
  });
}

import test from "ava";
import * as v from "valibot";
import { fuzzScenario } from "../../../scenarios/engine/fuzz/fuzz-scenario.ts";
import { prepare } from "../../../scenarios/engine/runner/prepare/prepare.ts";
import { recordScript } from "../../../scenarios/engine/shrinking/script-recorder.ts";
import { simulate } from "../../../scenarios/engine/testing/simulate.ts";
import { fuzzGenerators } from "../../../scenarios/systems/registry/fuzz-generators.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { parseScenarioFile } from "./read-scenario-file.ts";
import { replayScenario } from "./replay-scenario.ts";
import { formatScenarioFile } from "./scenario-file.ts";
import { operation } from "./script-schemas.ts";
import { shrinkFailure } from "./shrink-failure.ts";

for (const [database, bug, property] of [
  ["dynamodb", "stream-shows-uncommitted", "stream-has-each-change-once"],
  ["dynamo", "context-ignored", "dynamo-vector-clocks-match-context"],
  ["cassandra", "answer-one-short", "cassandra-writes-meet-consistency-level"],
  ["mongodb", "transactions-overwrite-what-is-newer", "transactions-serializable"],
  ["relational", "half-a-commit-is-replayed", "relational-servers-converge"],
] as const) {
  test(`a fuzz failure of ${database} becomes a small file that fails only with the bug [slow]`, (t) => {
    const scenario = fuzzScenario(database, fuzzGenerators.get(database)!);
    const changes = { bug };
    for (let seed = 1; seed <= 100; seed += 1) {
      const { name, properties, virtualTime } = simulate(scenario, { seed, settings: changes })
        .cases[0]!;
      const found = properties.find((each) => each.name === property && each.verdict === "broken");
      if (found === undefined) continue;
      const failure = { seed, case: name, property, at: found.at ?? virtualTime };
      const shrunk = shrinkFailure(scenario, { changes }, failure, 1_500_000)!;
      const file = parseScenarioFile(formatScenarioFile(shrunk), "shrunk.json");
      t.true(file.operations.length <= 10 && file.faults.length <= 3);
      t.true(replayScenario(scenario, file).identical);
      t.false(replayScenario(scenario, { ...file, changes: {} }).reproduced);
      return;
    }
    t.fail("no seed found the bug");
  });

  test(`the file format accepts the requests that fuzzing generates for ${database} [slow]`, (t) => {
    const scenario = fuzzScenario(database, fuzzGenerators.get(database)!);
    for (let seed = 1; seed <= 30; seed += 1) {
      const { assembled } = prepare(scenario, { seed, changes: {} })[0]!;
      const { operations } = recordScript(assembled, seed, [], ms(700), ms(0));
      t.is(
        operations.find((each) => !v.is(operation, JSON.parse(JSON.stringify(each)))),
        undefined,
      );
    }
  });
}

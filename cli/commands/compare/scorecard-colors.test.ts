import test from "ava";
import { describeOutcome } from "../../../properties/outcome/outcome.ts";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import cassandraPartition from "../../../scenarios/catalog/consistency/cassandra-network-partition.ts";
import leaderCrash from "../../../scenarios/catalog/generated/leader-crash.generated.ts";
import networkPartition from "../../../scenarios/catalog/generated/network-partition.generated.ts";
import { compare } from "../../../scenarios/comparison/compare.ts";
import { loadContenders } from "../../../scenarios/comparison/contenders.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";

/** Only a guarantee of consistency or durability is blue. Each database's levels go from weak to strong. */
const expectedTones = {
  "dynamodb:eventual": "other good",
  "dynamodb:strong": "good good",
  "cassandra:ONE": "other other",
  "cassandra:QUORUM": "other other",
  "mongodb:w:1+local": "other other",
  "mongodb:majority+local": "other good",
  "postgres:local": "other other",
};

for (const { compared: _, ...source } of [networkPartition, leaderCrash]) {
  test(`the blue cells of ${source.name} do not depend on the seed [slow]`, async (t) => {
    const scenario = applyScenarioOptions(source, { load: { rate: "15/s" } });
    const contenders = await loadContenders(scenario, Object.keys(expectedTones));
    const exactClocks = contenders.map((each) =>
      each.system.name === "cassandra" ? { ...each, settings: { clockError: "0s" } } : each,
    );
    const [first, second, exact] = [contenders, contenders, exactClocks].map((columns, index) => {
      const scorecard = createScorecard(compare(scenario, columns, { seed: index + 1 }));
      const first = scorecard.columns.indexOf("Consistency");
      return scorecard.rows.map(({ cells }) =>
        cells.slice(first, first + 2).map((cell) => (cell?.tone === "good" ? "good" : "other")),
      );
    });
    t.deepEqual(
      first!.map((tones) => tones.join(" ")),
      Object.values(expectedTones),
    );
    t.deepEqual(second, first);
    // With exact clocks and no power loss, Cassandra guarantees that a write at QUORUM survives.
    const durability = source.name === "network-partition" ? "good" : "other";
    t.deepEqual(exact, first!.with(3, ["other", durability]));
  });
}

test("the default columns include the defaults of DynamoDB and MongoDB", async (t) => {
  const listNames = async (specs?: readonly string[]) =>
    (await loadContenders(networkPartition, specs)).map(({ name }) => name);
  const names = await listNames();
  t.deepEqual(names.slice(0, 2), ["dynamodb", "dynamodb:eventual"]);
  t.true(names.includes("mongodb:majority+local"));
  t.deepEqual(await listNames(["dynamodb"]), ["dynamodb"]);
});

test("a run does not color Cassandra at QUORUM worse than at ONE [slow]", (t) => {
  const options = { seed: 1, mode: "fast", record: false } as const;
  const { result } = runScenario(cassandraPartition, options).recording;
  const quorum = result.cases[1]!.properties.find(({ name }) => name === "linearizable");
  t.is(quorum?.verdict, "broken");
  t.like(describeOutcome(result).cases, [{ tone: "degraded" }, { tone: "degraded" }]);
});

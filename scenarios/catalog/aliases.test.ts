import test from "ava";
import { findScenario } from "../../cli/catalog/catalog.ts";
import { createTestCli } from "../../cli/commands.test-helper.ts";
import { scenarioNames } from "../test/baselines/scenario-names.test-helper.ts";
import { scenarioAliases } from "./aliases.ts";

const scenarios = new URL("./", import.meta.url);

test("every old scenario name loads the scenario under its present name [slow]", async (t) => {
  for (const [alias, name] of scenarioAliases) {
    t.true(scenarioNames.includes(name) && !scenarioNames.includes(alias), alias);
    const current = await findScenario({ scenarios }, name);
    t.like(await findScenario({ scenarios }, alias), { name, question: current.question });
  }
});

test("an old name works without the word run, and gives the same fingerprint [slow]", async (t) => {
  const run = async (name: string) =>
    JSON.parse(
      (
        await createTestCli(t)
          .with({ scenarios })
          .type(name, "--seed", "1", "--for", "1s", "--no-report", "--json")
      ).out,
    );
  const { fingerprint } = await run("network-partition");
  t.like(await run("minority-cut"), { scenario: "network-partition", fingerprint });
});

import test from "ava";
import { findScenario } from "../../cli/catalog/catalog.ts";
import { createTestCli } from "../../cli/commands.test-helper.ts";
import { scenarioNames } from "../test/baselines/scenario-names.test-helper.ts";
import { scenarioAliases } from "./aliases.ts";

const scenarios = new URL("./", import.meta.url);

test("every released scenario name loads its renamed scenario and keeps the released name [slow]", async (t) => {
  for (const [alias, name] of scenarioAliases) {
    t.true(scenarioNames.includes(name) && !scenarioNames.includes(alias), alias);
    const current = await findScenario({ scenarios }, name);
    t.like(await findScenario({ scenarios }, alias), { name: alias, question: current.question });
  }
});

test("a released name works without the word run, and gives the same fingerprint [slow]", async (t) => {
  const run = async (name: string) =>
    JSON.parse(
      (
        await createTestCli(t)
          .with({ scenarios })
          .type(name, "--seed", "1", "--for", "1s", "--no-report", "--json")
      ).out,
    );
  const { fingerprint } = await run("network-partition");
  t.like(await run("minority-cut"), { scenario: "minority-cut", fingerprint });
});

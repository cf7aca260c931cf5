/** Replays shrunk failures. Each must fail with its injected bug and pass without it. */

import { readdirSync, readFileSync } from "node:fs";
import test from "ava";
import { bugs } from "../sim/systems/dynamodb/bugs.ts";
import { findScenario } from "./catalog/catalog.ts";
import { parseScenarioFile } from "./commands/shrink/read-scenario-file.ts";
import { replayScenario } from "./commands/shrink/replay-scenario.ts";

const scenarios = new URL("../scenarios/catalog/", import.meta.url);
const folder = new URL("../test/regressions/", scenarios);
const files = readdirSync(folder).filter((name) => name.endsWith(".json"));

test("the corpus covers several bugs, with one file named after each", (t) => {
  t.true(files.length >= 8);
  for (const file of files) t.true(Object.hasOwn(bugs, file.replace(".json", "")), file);
});

for (const name of files) {
  const file = parseScenarioFile(readFileSync(new URL(name, folder), "utf8"), name);

  test(`${name}: ${file.breaks.property} is violated with the bug and holds without it`, async (t) => {
    const scenario = await findScenario({ scenarios }, file.scenario, file);
    t.deepEqual(file.changes, { bug: name.replace(".json", "") });
    const again = replayScenario(scenario, file);
    t.true(again.reproduced, again.sentence);
    t.true(file.events < 1_000, "small enough to replay in milliseconds");
    const without = replayScenario(scenario, { ...file, changes: {} });
    t.false(without.reproduced, without.sentence);
  });
}

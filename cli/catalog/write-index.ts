/** A build step. It runs inside the bundle, which loads much faster than the compiled modules. */

import { rmSync, writeFileSync } from "node:fs";
import { describeScenarios } from "./describe-scenarios.ts";
import { scenarioIndexUrl } from "./listed-scenario.ts";

export async function writeScenarioIndex(scenarios: URL): Promise<void> {
  const file = scenarioIndexUrl(scenarios);
  rmSync(file, { force: true });
  writeFileSync(file, JSON.stringify(await describeScenarios({ scenarios })));
}

/**
 * The scenario index holds the data that `quorate list` shows. The build writes it next to the
 * compiled scenarios, so that listing them does not load any scenario or system.
 */

import { existsSync, readFileSync } from "node:fs";
import type { Io } from "../io.ts";
import type { ListedScenario } from "./listed-scenario.ts";

/** Reads the index. If there is no index, as in a source checkout, loads the scenarios instead. */
export async function readScenarioIndex(
  io: Pick<Io, "scenarios">,
): Promise<readonly ListedScenario[]> {
  const file = scenarioIndexUrl(io.scenarios);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as readonly ListedScenario[];
  const { describeScenarios } = await import("./describe-scenarios.ts");
  return describeScenarios(io);
}

export const scenarioIndexUrl = (scenarios: URL): URL => new URL("index.json", scenarios);

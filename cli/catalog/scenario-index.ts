/**
 * The scenario index holds the data that `quorate list` shows. The build writes it next to the
 * compiled scenarios, so that listing them does not load any scenario or system.
 */

import type { Io } from "../terminal/io.ts";
import { type ListedScenario, readBuiltIndex } from "./listed-scenario.ts";

/** Reads the index. If there is no index, as in a source checkout, loads the scenarios instead. */
export async function readScenarioIndex(
  io: Pick<Io, "scenarios">,
): Promise<readonly ListedScenario[]> {
  const built = readBuiltIndex(io.scenarios);
  if (built !== undefined) return built;
  const { describeScenarios } = await import("./describe-scenarios.ts");
  return describeScenarios(io);
}

/**
 * What `quorate list` says of scenarios, as plain data. The build writes it down beside the compiled
 * scenarios, so that a list loads none of them, and none of the systems that they run.
 */

import { existsSync, readFileSync } from "node:fs";
import type { Io } from "../io.ts";
import type { ListedScenario } from "./listed-scenario.ts";

/** From the index, or where there is none, as in a checkout, from the scenarios themselves. */
export async function listedScenarios(
  io: Pick<Io, "scenarios">,
): Promise<readonly ListedScenario[]> {
  const file = indexOf(io.scenarios);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as readonly ListedScenario[];
  const { describeScenarios } = await import("./describe-scenarios.ts");
  return describeScenarios(io);
}

export const indexOf = (scenarios: URL): URL => new URL("index.json", scenarios);

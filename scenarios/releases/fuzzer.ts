import type { CustomTarget } from "../engine/fuzz/custom-target.ts";
import type { FuzzGenerator } from "../engine/fuzz/fuzz-scenario.ts";
import type { Scenario } from "../engine/scenario.ts";

/**
 * Draws runs as one release did. A shrunk scenario stores its requests and faults, but only the seed
 * of its system, client settings and network, so at least these three must stay the same.
 */
export interface Fuzzer {
  readonly databases: ReadonlyMap<string, FuzzGenerator>;
  createCustomGenerator(target: CustomTarget): FuzzGenerator;
  createScenario(target: string, generator: FuzzGenerator): Scenario;
}

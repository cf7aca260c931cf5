import { customGenerator } from "../engine/fuzz/custom-target.ts";
import { fuzzGenerators } from "../engine/fuzz/databases.ts";
import { fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import type { Fuzzer } from "./fuzzer.ts";

export const fuzzer: Fuzzer = {
  databases: fuzzGenerators,
  createCustomGenerator: customGenerator,
  // Without their stream, a generator adds no variations.
  createScenario: (target, generator) =>
    fuzzScenario(target, (random, transport) => generator(random, transport)),
};

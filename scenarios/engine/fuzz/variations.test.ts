import test from "ava";
import { fuzzGenerators } from "../../systems/registry/fuzz-generators.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { fuzzScenario } from "./fuzz-scenario.ts";

for (const [name, generator] of fuzzGenerators) {
  test(`fuzz runs of ${name} start with and without items`, (t) => {
    const { generate } = fuzzScenario(name, generator);
    const hasItems = Array.from({ length: 20 }, (_, seed) => {
      const { randomFaults: _randomFaults, ...scenario } = generate!(seed, {});
      const { stored = [] } = prepare(scenario, { seed, changes: {} })[0]!.assembled.deployment;
      return stored.length > 0;
    });
    t.deepEqual([hasItems.includes(true), hasItems.includes(false)], [true, true]);
  });
}

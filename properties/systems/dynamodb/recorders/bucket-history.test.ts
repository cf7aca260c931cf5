import test from "ava";
import { fuzzScenario } from "../../../../scenarios/engine/fuzz/fuzz-scenario.ts";
import { runWithObservers } from "../../../../scenarios/engine/run.ts";
import { fuzzGenerators } from "../../../../scenarios/systems/registry/fuzz-generators.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import { getAvailableTokens } from "../../../../sim/systems/dynamodb/admission/burst-bucket.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import { million } from "../../../../sim/systems/dynamodb/admission/token-bucket.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { World } from "../../../contracts/property.ts";
import { BucketHistory, type BucketSample } from "./bucket-history.ts";

function readAllBuckets(world: World, direction: Direction): Map<string, BucketSample[]> {
  const samples = new Map<string, BucketSample[]>();
  for (const { state, clock } of world.instancesOf(storageNode)) {
    if (state.admission.config.admission === "none") continue;
    for (const [partition, buckets] of state.admission.partitions) {
      const { allocated, burst } = buckets[direction];
      const tokens = getAvailableTokens(buckets[direction], clock);
      const sample = {
        level: tokens.allocated + tokens.burst,
        perSecond: allocated.rate / million,
        full: (allocated.capacity + burst.capacity) / million,
      };
      samples.set(partition, [...(samples.get(partition) ?? []), sample]);
    }
  }
  return samples;
}

test("gives the same samples as reading every bucket, in random runs with faults [slow]", (t) => {
  const scenario = fuzzScenario("dynamodb", fuzzGenerators.get("dynamodb")!);
  let compared = 0;
  for (let seed = 1; seed <= 30; seed += 1) {
    const history = new BucketHistory();
    const expected: [string, Direction, number, string][] = [];
    const sampler: Observer = {
      onStep({ number }, world) {
        if (number % 47 !== 46) return;
        const sample = history.sample(world);
        for (const direction of ["read", "write"] as const) {
          for (const [partition, buckets] of readAllBuckets(world, direction))
            expected.push([partition, direction, sample, JSON.stringify(buckets)]);
        }
      },
    };
    const options = { seed, mode: "fast", record: false, maxEvents: 20_000 } as const;
    runWithObservers(scenario, options, () => [history.observer, sampler]);
    const wrong = expected.find(
      ([partition, direction, sample, buckets]) =>
        JSON.stringify(history.read(partition, direction, sample)) !== buckets,
    );
    t.is(wrong, undefined, `seed ${seed}`);
    compared += expected.length;
  }
  t.true(compared > 10_000);
});

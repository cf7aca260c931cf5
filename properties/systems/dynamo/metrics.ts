/** Dynamo-specific metrics: siblings, hints and divergent keys. */

import type { History } from "../../../sim/client/history.ts";
import { seconds, toSeconds } from "../../../sim/kernel/time.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { areSameVersions } from "../../../sim/systems/dynamo/versions.ts";
import type { World } from "../../contracts/property.ts";
import type { Recorder } from "../../contracts/system-checks.ts";
import { KeyCount } from "../../recorders/key-count.ts";
import type { Measure, Measures } from "../../results/measure.ts";

/**
 * Records these metrics, as well as counts of hints, handoffs and read repairs:
 * - `divergentKeysPeak`: the most keys on which machines differed, sampled once per second.
 * It includes writes in transit.
 * - `siblingReads`: the number of the workload's reads that returned several values.
 * - `maxSiblingsPerKey`: the most values that one read returned.
 */
export function recordDynamo(): Recorder {
  const divergentKeys = new KeyCount();
  let divergent = 0;
  let nextSampleTime = seconds(1);
  return {
    observer: {
      onStep(_step, world) {
        if (world.now < nextSampleTime) return;
        nextSampleTime = seconds(Math.floor(toSeconds(world.now)) + 1);
        divergent = Math.max(divergent, countDivergentKeys(world, divergentKeys));
      },
    },
    measures({ history, marks }) {
      const countMark = (mark: string): Measure => ({ value: marks.get(mark) ?? 0, unit: "count" });
      return {
        divergentKeysPeak: { value: divergent, unit: "count" },
        siblingReads: { value: countSiblingReads(history), unit: "count" },
        ...measureMaxSiblings(history),
        hintsStored: countMark("hint-kept"),
        hintedHandoffs: countMark("hand-off"),
        readRepairs: countMark("read-repair"),
      };
    },
  };
}

function countDivergentKeys(world: World, count: KeyCount): number {
  const stores = world.instancesOf(node).map(({ state }) => state.keys);
  return count.update(stores, (key) => {
    const copies = stores.map((keys) => keys.get(key)).filter((copy) => copy !== undefined);
    return copies.some(({ versions }) => !areSameVersions(versions, copies[0]!.versions));
  });
}

const countSiblingReads = ({ operations }: History): number =>
  operations.filter(({ phase, siblings }) => phase === "load" && siblings !== undefined).length;

function measureMaxSiblings({ operations }: History): Measures {
  const max = operations.reduce((max, { siblings = [] }) => Math.max(max, siblings.length), 0);
  return max === 0 ? {} : { maxSiblingsPerKey: { value: max, unit: "values" } };
}

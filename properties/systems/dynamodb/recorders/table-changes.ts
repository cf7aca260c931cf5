/** Metrics of changes to table throughput during a run. */

import { controlPlane } from "../../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { hasFleet } from "../../../../sim/systems/dynamodb/control-plane/control-state.ts";
import type { Recorder } from "../../../contracts/system-checks.ts";
import type { Measures } from "../../../results/measure.ts";

/**
 * Reports `capacityChanges`, the number of changes that took effect on tables and indexes, and
 * `lastCapacityChangeTime`, the time of the last one. `provisionedWcu` and `provisionedRcu` are the
 * final provisioned WCU and RCU of the changed tables. Returns no metrics if nothing changed.
 */
export function recordTableChanges(): Recorder {
  let changes = 0;
  let lastChangeTime = 0;
  return {
    observer: {
      onMark(_from, name, now) {
        if (name !== "table-changed") return;
        changes += 1;
        lastChangeTime = now;
      },
    },
    measures({ world }): Measures {
      if (changes === 0) return {};
      const provisioned = { read: 0, write: 0 };
      for (const { state } of world.instancesOf(controlPlane)) {
        if (!hasFleet(state)) continue;
        for (const [table, { onDemand, read, write }] of state.capacity.rates) {
          // Skip on-demand tables and GSIs. A GSI is named "<table>/<index>".
          if (onDemand || table.includes("/")) continue;
          provisioned.read += read;
          provisioned.write += write;
        }
      }
      return {
        capacityChanges: { value: changes, unit: "count" },
        lastCapacityChangeTime: { value: lastChangeTime / 1_000_000, unit: "s" },
        ...(provisioned.write === 0
          ? {}
          : {
              provisionedWcu: { value: provisioned.write, unit: "count" },
              provisionedRcu: { value: provisioned.read, unit: "count" },
            }),
      };
    },
  };
}

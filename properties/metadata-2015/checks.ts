import { itemName } from "../../sim/client/item-key.ts";
import { storageServer } from "../../sim/systems/metadata-2015/storage-server.ts";
import { computeCapacityMetrics } from "../metrics/capacity-metrics.ts";
import type { SystemChecks } from "../system-checks.ts";
import * as pictures from "./visualization.ts";

/**
 * The model of the 2015 metadata service has no default invariants of its own. Its scenario lists
 * the checks.
 */
export const metadata2015Checks: SystemChecks = {
  invariants: [],
  readFinalState({ world }) {
    const servers = world.playing(storageServer).map(({ state }) => state.items);
    return {
      read(item) {
        const values = servers.flatMap((items) => items.get(itemName(item))?.value ?? []);
        return values.length === 0 ? [undefined] : values;
      },
    };
  },
  ...pictures,
  recorders: () => [{ measures: computeCapacityMetrics, isOfHistory: true }],
};

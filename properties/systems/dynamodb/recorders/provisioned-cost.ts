import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { toSeconds } from "../../../../sim/kernel/time.ts";
import { controlPlane } from "../../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { hasFleet } from "../../../../sim/systems/dynamodb/control-plane/control-state.ts";
import type { Recorder } from "../../../contracts/system-checks.ts";
import { billedUnits, priceCapacity, provisionedBill } from "../../../metrics/cost-measures.ts";
import { type CapacityChange, computeBilledCapacity } from "../billing/capacity.ts";
import { getTableName } from "../billing/consumption.ts";
import { listBilledTables, recordChange } from "../billing/meter.ts";

/**
 * Prices the capacity that was provisioned during the workload, without on-demand periods. If none
 * was provisioned, it prices the capacity that the busiest second would need.
 */
export function recordProvisionedCost(loadEnds: number): Recorder {
  const changes: CapacityChange[] = [];
  return {
    observer: {
      subscriptions: [subscribe(controlPlane, { marks: ["table-changed"] })],
      onStep(step, { now }) {
        const state = step.by(controlPlane)?.actor.state;
        if (state === undefined || !hasFleet(state)) return;
        for (const [table, rates] of state.capacity.rates)
          recordChange(changes, { table, rates }, now);
      },
    },
    measures({ history, world }) {
      const tables = listBilledTables(world);
      const { read, write } = computeBilledCapacity(tables, undefined, {
        changes,
        length: loadEnds,
      });
      if (read + write === 0 || loadEnds === 0) return provisionedBill(history);
      const used = { read: 0, write: 0 };
      for (const operation of history.operations) {
        if (operation.invoked >= loadEnds) break;
        const name = getTableName(operation);
        const change = changes.findLast(
          ({ table, at }) => table === name && at <= operation.invoked,
        );
        if (change ? change.rates.onDemand : tables.get(name)?.capacity.mode === "on-demand")
          continue;
        const units = billedUnits(operation);
        used.read += units.read;
        used.write += units.write;
      }
      const seconds = toSeconds(loadEnds);
      return priceCapacity({ read: read * seconds, write: write * seconds }, used);
    },
  };
}

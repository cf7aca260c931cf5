/**
 * Computes the capacity that tables have provisioned or, for on-demand tables, would need to
 * provision.
 */

import type { RatesChanged } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { BilledCapacity } from "../../../results/bills.ts";
import { listBilledReplicas } from "./billed-replicas.ts";
import type { Consumption, Rates, Tables } from "./consumption.ts";

/** The default target utilization of auto scaling, in percent. */
const targetUtilization = 70;

/** The minimum provisioned capacity of a table or index. */
const minCapacity = 1;

/** A change to a table's capacity, with its time in µs from the start of the run. */
export interface CapacityChange extends Pick<RatesChanged, "table" | "rates"> {
  readonly at: number;
}

interface CapacityHistory {
  /** In chronological order. */
  readonly changes: readonly CapacityChange[];
  /** The duration of the workload, in µs. */
  readonly length: number;
}

const noChanges: CapacityHistory = { changes: [], length: 0 };

/**
 * Returns the capacity in units per second. If it changed during the workload, such as by auto
 * scaling, the result is the time-weighted mean. The result's `basis` is "bought" if all tables are
 * provisioned, "needed" if all are on-demand, and "both" for a mix.
 *
 * @param busiest if undefined, a table has no capacity while it is on-demand
 */
export function computeBilledCapacity(
  tables: Tables,
  busiest: Consumption["busiest"] | undefined,
  history: CapacityHistory = noChanges,
): BilledCapacity {
  const sum = { read: 0, write: 0 };
  const modes = new Set<TableSpec["capacity"]["mode"]>();
  for (const table of tables.values()) {
    const { capacity } = table;
    modes.add(capacity.mode);
    for (const replicaName of listReplicaNames(tables, table)) {
      const needed = busiest
        ? computeNeededCapacity(busiest.get(replicaName))
        : { read: 0, write: 0 };
      const { read, write } = computeMeanCapacity(
        capacity.mode === "provisioned" ? capacity : needed,
        needed,
        table.name,
        history,
      );
      sum.read += read;
      sum.write += write;
    }
  }
  const basis = modes.size > 1 ? "both" : modes.has("provisioned") ? "bought" : "needed";
  const isMean = history.changes.some(({ at }) => at < history.length);
  return { ...sum, basis, ...(isMean && { isMean }) };
}

/**
 * Computes the time-weighted mean capacity. `needed` is used for periods in which the table is
 * on-demand.
 */
function computeMeanCapacity(
  initialRates: Rates,
  needed: Rates,
  table: string,
  { changes, length }: CapacityHistory,
): Rates {
  const tableChanges = changes.filter((change) => change.table === table && change.at < length);
  if (tableChanges.length === 0) return initialRates;
  const periods = [
    { at: 0, rates: initialRates },
    ...tableChanges.map(({ at, rates }) => ({ at, rates: rates.onDemand ? needed : rates })),
  ];
  const sum = { read: 0, write: 0 };
  for (const [index, { at, rates }] of periods.entries()) {
    const share = ((periods[index + 1]?.at ?? length) - at) / length;
    sum.read += rates.read * share;
    sum.write += rates.write * share;
  }
  return sum;
}

/**
 * Lists the billed replicas of a table or index. An index is named "<table>/<index>", and the
 * indexes of a multi-Region table exist in all of its Regions.
 */
function listReplicaNames(tables: Tables, { name }: TableSpec): readonly string[] {
  const table = tables.get(name.split("/")[0]!);
  if (table === undefined || table.name === name) return listBilledReplicas(tables.get(name)!);
  return listBilledReplicas(table).map((replicaName) => replicaName.replace(table.name, name));
}

/** Returns the capacity at which the given peak rates would reach the target utilization. */
function computeNeededCapacity({ read, write } = { read: 0, write: 0 }) {
  const units = (used: number): number =>
    Math.max(minCapacity, Math.ceil((used * 100) / targetUtilization));
  return { read: units(read), write: units(write) };
}

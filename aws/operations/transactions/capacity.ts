/**
 * The cost of one item in a transaction. The Region reports only the total, which is split among
 * tables in proportion to these costs.
 */

import type { Done } from "../../../sim/client/operation.ts";
import { type CapacityDetail, describeConsumed, getConsumedUnits } from "../items/capacity.ts";

interface Cost {
  /** The name of the item's table. */
  readonly name: string;
  /** The item's weight relative to the other items. */
  readonly units: number;
}

export function describeTransactionCapacity(
  detail: CapacityDetail,
  costs: readonly Cost[],
  done: Done,
  kind: "ReadCapacityUnits" | "WriteCapacityUnits",
): object {
  if (detail === undefined || detail === "NONE") return {};
  const byTable = new Map<string, number>();
  for (const { name, units } of costs) byTable.set(name, (byTable.get(name) ?? 0) + units);
  const sum = [...byTable.values()].reduce((total, units) => total + units, 0);
  const totalUnits = getConsumedUnits(done);
  const described = [...byTable].map(([name, units]) =>
    describeConsumed(detail, name, { table: Math.round((totalUnits * units) / sum) }, kind),
  );
  return { ConsumedCapacity: described };
}

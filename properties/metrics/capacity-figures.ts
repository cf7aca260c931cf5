/** What requests cost and who was throttled, for systems whose clients pay in capacity units. */

import { type Operation, paysForWrites } from "../../sim/client/history.ts";
import type { Measures } from "../property.ts";
import type { RunSeen } from "../system-checks.ts";
import { throttling } from "./admission-measures.ts";
import { bill, provisionedBill } from "./cost-measures.ts";

export function capacityFigures({ history }: Pick<RunSeen, "history">): Measures {
  const load = history.operations.filter(({ phase }) => phase === "load");
  return { ...consumed(load), ...throttling(load), ...bill(history), ...provisionedBill(history) };
}

function consumed(load: readonly Operation[]): Measures {
  let [read, write] = [0, 0];
  for (const operation of load) {
    const { units = 0 } = operation;
    if (paysForWrites(operation)) write += units;
    else read += units;
  }
  return { readUnits: { value: read, unit: "units" }, writeUnits: { value: write, unit: "units" } };
}

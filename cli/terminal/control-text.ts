import type { RunControl } from "../../properties/results/run-control.ts";
import { oneOf } from "../../sim/parts/text/nearest.ts";

/** For example, "shards=50 (or 1, 2 or 5)". */
export function formatControl({ name, value, values }: RunControl): string {
  const others = values.filter((each) => each !== value);
  return `${name}=${value}${others.length > 0 ? ` (or ${oneOf(others)})` : ""}`;
}

export const formatControls = (controls: readonly RunControl[]): string =>
  `change with --set: ${controls.map(formatControl).join(", ")}`;

import type { Version } from "../../../sim/systems/dynamo/versions.ts";

type Clocked = Pick<Version, "clock">;

/** Whether `later` descends from `earlier`, or is the same: no node has counted further in that one's clock. */
export function hasSeen(later: Clocked, earlier: Clocked): boolean {
  for (const { node, count } of earlier.clock) {
    if ((later.clock.find((entry) => entry.node === node)?.count ?? 0) < count) return false;
  }
  return true;
}

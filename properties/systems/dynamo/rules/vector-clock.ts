import type { Version } from "../../../../sim/systems/dynamo/versions.ts";

type HasVectorClock = Pick<Version, "clock">;

/**
 * Whether `later` descends from or equals `earlier`: no counter in the earlier vector clock exceeds
 * the one in the later clock.
 */
export function descendsFrom(later: HasVectorClock, earlier: HasVectorClock): boolean {
  for (const { node, count } of earlier.clock) {
    if ((later.clock.find((entry) => entry.node === node)?.count ?? 0) < count) return false;
  }
  return true;
}

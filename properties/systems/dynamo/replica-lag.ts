import { getCachedRingPosition } from "../../../sim/parts/replication/hash-ring.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { getHomeReplicas } from "../../../sim/systems/dynamo/preference-list.ts";
import type { Version } from "../../../sim/systems/dynamo/versions.ts";
import type { PermanentFaults } from "../../contracts/guarantee.ts";
import { defineReplicaLag } from "../../metrics/replica-lag.ts";

/** Vector clocks have no total order, so versions are numbered as they first reach a disk. */
export function recordReplicaLag(loadEnds: number, permanent?: PermanentFaults) {
  const numbers = new Map<string, number>();
  const getNumber = (key: string, version: Version): number => {
    // Only the version of an initial item has this count.
    if (version.count === 0) return 0;
    const id = `${version.node} ${version.count} ${key}`;
    return numbers.get(id) ?? numbers.set(id, numbers.size + 1).size;
  };
  return defineReplicaLag(
    node,
    { events: ["persisted"] },
    ({ actor: { state }, event }, report, now) => {
      const usesTime = state.setup.config.conflictResolution === "last-writer-wins";
      const reportItem = (key: string): void => {
        const versions = state.keys.get(key)?.versions ?? [];
        const positions = versions.map((each) => (usesTime ? each.at : getNumber(key, each)));
        report(key, Math.max(0, ...positions), getHomeReplicas(state, getCachedRingPosition(key)));
      };
      if (event === undefined && now > 0) for (const key of state.keys.keys()) reportItem(key);
      if (event?.kind !== "persisted" || event.record.kind !== "keep") return;
      // A hinted version reaches its replica later, but must be numbered before its successors.
      for (const version of event.record.versions) getNumber(event.record.key, version);
      reportItem(event.record.key);
    },
  )(loadEnds, permanent);
}

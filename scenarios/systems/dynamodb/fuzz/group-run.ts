import { pick } from "../../../../properties/generators/draw.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { drawDegradation } from "../../../engine/fuzz/draw-degradation.ts";
import { drawNetwork } from "../../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import { dynamodb } from "../../dynamodb.ts";
import { drawDeployment } from "./planned-faults.ts";
import { drawRequests } from "./requests.ts";
import { drawClientSettings, drawConsensusSettings } from "./settings.ts";

/**
 * Generates a random fuzz scenario for one replication group without tables. These runs are the
 * cheapest, and they test consensus hardest.
 */
export const drawGroupRun: FuzzGenerator = (random) => {
  const zones = ["a", "b", "c", "d", "e"].slice(0, pick(random, [3, 3, 3, 3, 4, 5]));
  const storage = zones.map((zone) => `storage-${zone}`);
  const duration = seconds(pick(random, [2, 4]));
  const { updates, restarts } = drawDeployment(random, storage, duration);
  return {
    system: dynamodb({
      ...drawConsensusSettings(random),
      firstLeader: pick(random, zones),
      drains: updates.map(({ node, at }) => ({ zone: node.slice("storage-".length), at })),
    }),
    topology: {
      zones: zones.map((name, index) => ({ name, machines: 1, clients: index < 3 ? 1 : 0 })),
      ...drawNetwork(random),
    },
    workload: drawRequests(random, {
      count: pick(random, [60, 200]),
      duration,
      partitionKeys: pick(random, [2, 4, 10]),
      sortKeys: 1,
    }),
    client: drawClientSettings(random),
    faults: [...drawDegradation(random, storage, duration), ...restarts],
    // Random faults need not pause while a wiped replica is rebuilt, because that replica waits for
    // all the others before it rejoins.
    randomFaults: { timing: { rebuild: seconds(0) } },
    duration,
  };
};

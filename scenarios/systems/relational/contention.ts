import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { engines, isolationLevels } from "../../../sim/systems/relational/isolation.ts";
import { drawNetwork } from "../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../engine/fuzz/fuzz-scenario.ts";
import { relational } from "../relational.ts";

/**
 * Draws many overlapping transactions on one server that stays up. Some anomalies need three or more concurrent
 * transactions that all commit, which is rare between failovers.
 */
export const drawContentionRun: FuzzGenerator = (random) => {
  const engine = pick(random, engines);
  const isolation = oneIn(random, 4)
    ? pick(random, Object.keys(isolationLevels[engine]))
    : "serializable";
  return {
    system: relational({
      lockService: "shared",
      engine,
      synchronousStandbys: 0,
      leaderLockTtl: ms(600),
      shutdownDuration: ms(30),
      leaderLockRenewalInterval: ms(200),
      healthCheckInterval: ms(250),
      deadlockTimeout: ms(5),
      lockTimeout: ms(100),
      idleInTransactionTimeout: ms(200),
    }),
    topology: { zones: [{ name: "a", machines: 1, clients: 2 }], ...drawNetwork(random) },
    workload: openLoop({
      arrivals: poisson({ perSecond: 200 }),
      mix: { transaction: 6, update: drawInteger(random, 1, 4), delete: random.below(2) },
      keys: uniformKeys({ keys: drawInteger(random, 2, 5) }),
      valueBytes: 20,
      transactions: {
        items: drawInteger(random, 2, 4),
        writes: "upsert",
        randomSteps: true,
        isolation,
        think: [ms(0), ms(pick(random, [2, 5, 10]))],
        ...(oneIn(random, 6) && { locks: true }),
      },
    }),
    client: { timeout: ms(400), attempts: 2 },
    duration: ms(2_000),
    finalReads: ms(600),
    randomFaults: { kinds: ["slow-disk", "reordering", "duplication"] },
  };
};

import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import { drawNetwork } from "../../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import { fleet } from "../../dynamodb.ts";
import {
  combineFeatures,
  drawConsumedStream,
  drawGlobalIndex,
  drawRebalancing,
  drawSplits,
  drawTransactions,
} from "./features.ts";
import { drawFailoverDuringRepair } from "./planned-faults.ts";
import { drawRequests } from "./requests.ts";
import { drawClientSettings, drawFleetSettings } from "./settings.ts";

const duration = ms(1_600);

/** A slow copy of the items keeps a log replica in the group for long enough to vote. */
const slowRepair = { repairRate: 5_000, snapshotChunkBytes: 600 };

/**
 * Generates a random fuzz scenario in which a busy partition keeps changing its leader and its
 * members while it feeds a stream or a GSI, runs transactions or splits. A zone needs two spare nodes for
 * a log replica to precede the new storage replica.
 */
export const drawFailoverRun: FuzzGenerator = (random) => {
  const partitionKeys = pick(random, [6, 20]);
  const stream = drawConsumedStream(random);
  const transactions = drawTransactions(random);
  const { table, options } = combineFeatures(
    { name: "orders", capacity: { mode: "on-demand" }, partitions: 1 },
    [
      ...pick(random, [[stream], [stream], [transactions], [transactions], [stream, transactions]]),
      ...[drawSplits(random, partitionKeys), drawRebalancing(random)].filter(() =>
        oneIn(random, 2),
      ),
      ...(oneIn(random, 4) ? [drawGlobalIndex(random, duration)] : []),
    ],
  );
  const settings = {
    ...drawFleetSettings(random),
    ...options,
    streamShardLifetime: ms(drawInteger(random, 100, 600)),
  };
  const zones = ["a", "b", "c"].map((name) => ({
    name,
    machines: pick(random, [1, 3, 3]),
    clients: 1,
  }));
  const keepsLogReplica = settings.logReplicas === true && zones[1]!.machines === 3;
  return {
    system: fleet({ ...settings, ...(keepsLogReplica && slowRepair), tables: [table] }),
    topology: { zones, ...drawNetwork(random) },
    workload: drawRequests(random, {
      count: 100,
      duration,
      table,
      partitionKeys,
      sortKeys: 1,
      transactions: options.transactions !== undefined,
    }),
    client: drawClientSettings(random),
    faults: keepsLogReplica ? drawFailoverDuringRepair(random) : [],
    randomFaults: { intensity: 2 },
    duration,
  };
};

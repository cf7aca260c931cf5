/** Draws the topology, the settings and the operator's actions. */

import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { type Duration, ms, toMs } from "../../../../sim/kernel/time.ts";
import {
  type ReadLevel,
  readLevels,
  type WriteLevel,
} from "../../../../sim/systems/cassandra/levels.ts";
import { type Config, configure } from "../../../../sim/systems/cassandra/settings.ts";
import type { Topology, Transport } from "../../../engine/scenario.ts";

export function drawCluster(
  random: RandomStream,
  duration: Duration,
): { readonly zones: Topology["zones"]; readonly config: Config } {
  const zoneMapping = pick(random, ["racks", "racks", "none", "data-centers"] as const);
  const isMultiDc = zoneMapping === "data-centers";
  const replicationFactor = pick(random, isMultiDc ? [1, 2, 3, 3] : [1, 2, 3, 3, 3, 3, 4, 5]);
  const joiningNodes = pick(random, [0, 0, 0, 0, 1, 1, 2]);
  const nodeCount = Math.max(3, replicationFactor + random.below(2));
  const nodesPerZone = isMultiDc
    ? [replicationFactor, replicationFactor]
    : [0, 1, 2].map((zone) => Math.ceil((nodeCount - zone) / 3));
  const zones = nodesPerZone.map((size, index) => ({
    name: "abc"[index]!,
    machines: size + (index === nodesPerZone.length - 1 ? joiningNodes : 0),
    clients: 0,
  }));
  const timeout = ms(pick(random, [60, 120]));
  const serialConsistency = oneIn(random, 3) ? "LOCAL_SERIAL" : "SERIAL";
  const canReadSerially = !isMultiDc || serialConsistency === "SERIAL";
  const config = configure({
    zoneMapping,
    replicationFactor,
    serialConsistency,
    numTokens: pick(random, [1, 2, 4]),
    writeConsistency: drawWriteLevel(random, replicationFactor),
    strongReadLevel:
      canReadSerially && oneIn(random, 2) ? "SERIAL" : pick(random, ["QUORUM", "ALL"] as const),
    eventualReadLevel: drawReadLevel(random, replicationFactor),
    paxosVariant: pick(random, ["v1", "v2"] as const),
    timestampSource: pick(random, ["client", "coordinator"] as const),
    clockError: ms(pick(random, [0, 0, 2, 50])),
    readRepair: oneIn(random, 4) ? "NONE" : "BLOCKING",
    speculativeRetry: !oneIn(random, 4),
    writeTimeout: timeout,
    readTimeout: timeout,
    counterWriteTimeout: timeout,
    rangeTimeout: timeout,
    casContentionTimeout: ms(120),
    casMaxBackoff: ms(pick(random, [15, 50])),
    gossipInterval: ms(pick(random, [25, 40])),
    phiConvictThreshold: pick(random, [2, 2, 2, 8]),
    defaultIdempotence: oneIn(random, 2),
    commitlogSync: pick(random, [
      "batch",
      "batch",
      "batch",
      "periodic",
      "periodic",
      "group",
    ] as const),
    commitlogSyncPeriod: ms(pick(random, [30, 300, 10_000])),
    commitlogSyncGroupWindow: ms(10),
    shutdownAnnounceDelay: ms(20),
    heartbeatInterval: ms(400),
    heartbeatTimeout: ms(250),
    reconnectBaseDelay: ms(20),
    reconnectMaxDelay: ms(100),
    // The second data center may have another replication factor, even above its node count.
    ...(isMultiDc &&
      joiningNodes === 0 &&
      oneIn(random, 2) && {
        dataCenterReplication: `a:${replicationFactor},b:${drawInteger(random, 1, replicationFactor + 1)}`,
      }),
    ...drawMaintenance(random, duration),
    ...(joiningNodes > 0 && drawRingChanges(random, joiningNodes, duration)),
  });
  return { zones, config: withDerivedSettings(config) };
}

/** These vary with other settings, because further draws would change the runs of stored seeds. */
const withDerivedSettings = (config: Config): Config => ({
  ...config,
  hintFlushPeriod: ms(config.casMaxBackoff === ms(15) ? 20 : 100),
  ...(config.numTokens === 1 && { hintedHandoffThrottle: 64 << 10 }),
  gossipSettleRounds: config.numTokens === 2 ? 1 : 0,
  restartTime: ms(0),
});

/** With datagrams, token-aware routing and the timeout of internode messages are disabled. */
export const drawConnectionSettings = (
  random: RandomStream,
  transport: Transport,
): Partial<Config> =>
  transport === "datagrams"
    ? { tokenAware: false, internodeTimeout: false }
    : {
        tokenAware: oneIn(random, 2),
        internodeTimeout: oneIn(random, 2),
        internodeTcpUserTimeout: ms(pick(random, [100, 500, 30_000])),
      };

export function drawReadLevel(random: RandomStream, copies: number): ReadLevel {
  const level = oneIn(random, 3) ? "QUORUM" : pick(random, readLevels);
  return (level === "TWO" && copies < 2) || (level === "THREE" && copies < 3) ? "ALL" : level;
}

export const drawWriteLevel = (random: RandomStream, copies: number): WriteLevel =>
  oneIn(random, 8) ? "ANY" : drawReadLevel(random, copies);

/**
 * Draws the hint, repair, TTL and tombstone settings. Hints and repair are each off in some runs,
 * so that neither hides a bug in the other.
 */
function drawMaintenance(random: RandomStream, duration: Duration): Partial<Config> {
  return {
    hintedHandoff: !oneIn(random, 3),
    hintDeliveryInterval: ms(pick(random, [100, 400])),
    repairInterval: ms(pick(random, [0, 600])),
    compactionInterval: ms(150),
    ...(oneIn(random, 6) && { hintWindow: ms(200), hintWindowPersistent: oneIn(random, 2) }),
    ...(oneIn(random, 8) && { timeToLive: ms(pick(random, [100, 500])) }),
    // Tombstones are purged either during the workload or shortly before the final reads.
    ...(oneIn(random, 4) && {
      gcGrace: oneIn(random, 2) ? ms(300) : ((duration + ms(2_200)) as Duration),
    }),
    ...(oneIn(random, 10) && { tombstoneFailureThreshold: 2 }),
  };
}

function drawRingChanges(
  random: RandomStream,
  joiningNodes: number,
  duration: Duration,
): Partial<Config> {
  const joinAfter = drawInteger(random, 50, toMs(duration) / 2);
  return {
    joiningNodes,
    joinAfter: ms(joinAfter),
    ringDelay: ms(pick(random, [150, 250])),
    autoBootstrap: !oneIn(random, 10),
    decommission: !oneIn(random, 10),
    leaveAfter: ms(oneIn(random, 2) ? 0 : drawInteger(random, joinAfter + 200, toMs(duration))),
    leaveInterval: ms(400),
  };
}

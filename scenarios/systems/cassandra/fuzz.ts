/** Draws short Cassandra runs for `quorate fuzz`. */

import { drawInteger, oneIn, pick, shuffled } from "../../../properties/generators/draw.ts";
import {
  computeRecoveryTime,
  computeReplayTime,
} from "../../../properties/systems/cassandra/timing.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds, toMs } from "../../../sim/kernel/time.ts";
import { drawRingDegradation, listStorageMachines } from "../../engine/fuzz/draw-degradation.ts";
import { drawNetwork } from "../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../engine/fuzz/fuzz-scenario.ts";
import {
  addClientZone,
  addReadThenPut,
  getSetting,
  type Variation,
  withVariations,
} from "../../engine/fuzz/variations.ts";
import type { Topology } from "../../engine/scenario.ts";
import { cassandra } from "../cassandra.ts";
import { drawCluster, drawConnectionSettings } from "./fuzz/cluster.ts";
import { drawTenants } from "./fuzz/tenants.ts";

const drawBaseRun: FuzzGenerator = (random, transport = "datagrams") => {
  const duration = ms(pick(random, [1_200, 2_000, 2_500]));
  const { zones, config } = drawCluster(random, duration);
  const tenants = drawTenants(random, zones, config, duration);
  const hasBatches = tenants.some(({ name }) => name === "batches");
  const hasTies = tenants.some(({ name }) => name === "ties");
  const purgeTime = config.gcGrace < seconds(10) ? config.gcGrace + config.timeToLive : 0;
  const settle =
    hasBatches && oneIn(random, 3)
      ? computeReplayTime(config)
      : computeRecoveryTime(config) +
        config.writeTimeout +
        config.hintDeliveryInterval +
        2 * config.repairInterval +
        purgeTime;
  return {
    topology: {
      zones,
      transport,
      ...drawNetwork(random),
      ...(hasTies && { withinZone: constant(ms(0.25)) }),
    },
    tenants,
    client: {
      timeout: ms(pick(random, [150, 400])),
      retryBaseDelay: ms(10),
      attempts: 4,
      ...(oneIn(random, 2) && { retryOnUnknownOutcome: "all" }),
    },
    duration,
    settle: (settle + ms(200)) as Duration,
    finalReads: ms(600),
    faults: oneIn(random, 4)
      ? drawFlakyLinks(random, zones, duration)
      : drawRingDegradation(random, zones, duration),
    randomFaults: {
      timing: { failover: ms(pick(random, [150, 400])), rebuild: ms(1) },
      // In half of the runs, random faults continue to the end of the workload (no `tail`).
      // Otherwise later writes would overwrite the effects of the last faults.
      ...(oneIn(random, 2) && { tail: ms(0) }),
      wildClocks: oneIn(random, 8),
      destructive: oneIn(random, 8),
    },
    system: cassandra({ ...config, ...drawConnectionSettings(random, transport) }),
  };
};

/** Adds a third data center with its own replication factor, or a rack without nodes. */
const addZone: Variation = (run, random) => {
  if (getSetting(run, "zoneMapping") !== "data-centers") return addClientZone(run, random);
  if (getSetting(run, "joiningNodes") !== "0" || !oneIn(random, 3)) return run;
  const zones = [
    ...run.topology.zones,
    { name: "c", machines: drawInteger(random, 1, 2), clients: 0 },
  ];
  const replication = zones.map(({ name, machines }) => `${name}:${machines}`).join(",");
  const system = run.system.with({ dataCenterReplication: replication });
  return { ...run, system, topology: { ...run.topology, zones } };
};

export const drawCassandraRun = withVariations(drawBaseRun, [addZone, addReadThenPut]);

/**
 * Repeatedly isolates a random machine for 40 ms. Such brief failures leave a write or a Paxos
 * proposal on a minority of replicas.
 */
function drawFlakyLinks(
  random: RandomStream,
  zones: Topology["zones"],
  duration: Duration,
): readonly FaultSpec[] {
  const machines = listStorageMachines(zones);
  const faults: FaultSpec[] = [];
  for (let from = 20; from < toMs(duration) - 60; from += drawInteger(random, 30, 70)) {
    const [machine, ...others] = shuffled(random, machines);
    faults.push(
      networkPartition({ groups: [[machine!], others], from: ms(from), until: ms(from + 40) }),
    );
  }
  return faults;
}

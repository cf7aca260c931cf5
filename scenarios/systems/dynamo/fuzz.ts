/** Draws short Dynamo runs for `quorate fuzz`. */

import { getSystemTiming } from "../../../properties/contracts/system-checks.ts";
import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import {
  computeAntiEntropyTime,
  computeGossipTime,
} from "../../../properties/systems/dynamo/timing.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop, openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, toMs, toSeconds } from "../../../sim/kernel/time.ts";
import { type Config, configure } from "../../../sim/systems/dynamo/settings.ts";
import { drawRingDegradation } from "../../engine/fuzz/draw-degradation.ts";
import { drawNetwork } from "../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../engine/fuzz/fuzz-scenario.ts";
import { addClientZone, addReadThenPut, withVariations } from "../../engine/fuzz/variations.ts";
import { dynamo } from "../dynamo.ts";

const drawBaseRun: FuzzGenerator = (random, transport = "datagrams") => {
  const duration = ms(pick(random, [1_000, 1_500]));
  const config = drawConfig(random, duration);
  const machines = Math.max(3, config.replicationFactor + config.joiningNodes + random.below(3));
  const zones = ["a", "b", "c"].map((name, index) => ({
    name,
    machines: Math.ceil((machines - index) / 3),
    clients: drawInteger(random, 1, 2),
  }));
  const system = dynamo(config);
  const settle =
    getSystemTiming(system).recovery +
    (config.joiningNodes > 0 ? computeGossipTime(config, machines) : 0) +
    (config.antiEntropy ? computeAntiEntropyTime(config, machines) : 0);
  return {
    system,
    topology: { zones, transport, ...drawNetwork(random) },
    workload: drawWorkload(random, duration),
    client: {
      timeout: ms(pick(random, [100, 300])),
      retryBaseDelay: ms(10),
      attempts: 4,
      ...(oneIn(random, 2) && { retryOnUnknownOutcome: "all" }),
    },
    duration,
    settle: settle as Duration,
    finalReads: ms(800),
    faults: drawRingDegradation(random, zones, duration),
    randomFaults: {
      timing: { rebuild: ms(1) },
      // In half of the runs, random faults continue to the end of the workload (no `tail`).
      // Otherwise later writes would overwrite the effects of the last faults.
      ...(oneIn(random, 2) && { tail: ms(0) }),
      wildClocks: oneIn(random, 8),
    },
  };
};

export const drawDynamoRun = withVariations(drawBaseRun, [addClientZone, addReadThenPut]);

/**
 * Draws the settings. Read repair and anti-entropy are each off in some runs, so that they cannot
 * hide a bug.
 */
function drawConfig(random: RandomStream, duration: Duration): Config {
  const replicationFactor = pick(random, [1, 2, 3, 3, 3, 4]);
  const writeQuorumSize = drawInteger(random, 1, replicationFactor);
  const joiningNodes = pick(random, [0, 0, 0, 1, 2]);
  return configure({
    replicationFactor,
    writeQuorumSize,
    readQuorumSize: oneIn(random, 3)
      ? drawInteger(random, 1, replicationFactor)
      : replicationFactor + 1 - writeQuorumSize,
    sloppyQuorum: !oneIn(random, 3),
    conflictResolution: oneIn(random, 4) ? "last-writer-wins" : "client",
    dottedVersionVectors: oneIn(random, 3),
    maxVectorClockEntries: pick(random, [3, 10, 100, 100]),
    readRepair: oneIn(random, 2),
    antiEntropy: oneIn(random, 2),
    anyNodeCoordinatesReads: oneIn(random, 2),
    partitioningStrategy: pick(random, [
      "random-tokens",
      "random-tokens-equal-ranges",
      "equal-shares",
    ] as const),
    numTokens: pick(random, [1, 2, 8]),
    peerTimeout: ms(pick(random, [25, 50])),
    coordinatorTimeout: ms(pick(random, [60, 150])),
    peerProbeInterval: ms(pick(random, [40, 150])),
    hintDeliveryInterval: ms(pick(random, [40, 200])),
    antiEntropyInterval: ms(pick(random, [50, 300])),
    gossipInterval: ms(joiningNodes > 0 ? pick(random, [30, 150]) : 1_000),
    joiningNodes,
    joinAfter: ms(random.below(toMs(duration))),
  });
}

function drawWorkload(random: RandomStream, duration: Duration): Workload {
  const load = {
    keys: uniformKeys({ keys: pick(random, [1, 3, 8, 24]) }),
    valueBytes: 20,
    retries: oneIn(random, 2),
    ...(oneIn(random, 6) && { table: "carts" }),
  };
  if (oneIn(random, 5))
    return closedLoop({
      reads: "strong",
      ...load,
      perClient: 1,
      think: constant(ms(25)),
      mix: { addToSet: 1 },
    });
  return openLoop({
    reads: "strong",
    ...load,
    arrivals: poisson({ perSecond: pick(random, [80, 250]) / toSeconds(duration) }),
    mix: {
      get: pick(random, [1, 4, 8]),
      put: 4,
      delete: pick(random, [0, 0, 2]),
      // Dynamo must reject conditions rather than ignore them.
      putIfAbsent: oneIn(random, 8) ? 0.5 : 0,
    },
  });
}

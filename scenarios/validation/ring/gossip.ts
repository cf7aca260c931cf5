import { constant } from "../../../sim/kernel/random/distribution.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, ms, seconds } from "../../../sim/kernel/time.ts";
import { count } from "../../../sim/parts/settings/setting.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { dynamo } from "../../../sim/systems/dynamo/system.ts";
import { estimateMean } from "../estimates.ts";
import type { Model } from "../model.ts";

const settings = {
  machines: count({
    default: 100,
    min: 4,
    meaning: "Number of machines, one of which has just joined the ring.",
    source: "modeling choice",
  }),
};

/**
 * Each sample adds a machine to a full Dynamo model and counts the gossip rounds until every
 * machine knows about it.
 */
export const gossip: Model<typeof settings, Float64Array> = {
  name: "gossip",
  about: "Dynamo machines that spread a membership change by gossip",
  usualSamples: 100,
  settings,
  measured: [],
  refuse: ({ machines }) =>
    machines > 10_000 ? `expected at most 10000 machines, got ${machines}` : undefined,
  run: ({ machines }, { samples, seed }) =>
    Float64Array.from({ length: samples }, (_, index) => countGossipRounds(machines, seed + index)),
  measures: {
    rounds: {
      about: "mean number of gossip rounds until every machine knows about the join",
      unit: "",
      of: estimateMean,
    },
  },
};

function countGossipRounds(machines: number, seed: number): number {
  const delay = constant(ms(1));
  // Machines gossip on each full second. The join falls between two rounds, so the next one counts
  // as round 1.
  const system = dynamo({ joiningNodes: 1, joinAfter: ms(500), antiEntropy: false, numTokens: 1 });
  const deployment = system.deploy({ zones: [{ name: "a", machines }], clients: 1 });
  const simulation = createSimulation({
    seed,
    machines: deployment.machines,
    placements: deployment.placements.filter(({ role }) => role === node),
    network: { withinZone: delay, acrossZones: delay, connections: deployment.connections! },
    faults: [],
    mode: "fast",
  });
  for (let round = 1; ; round += 1) {
    simulation.runUntil(at(seconds(round + 0.4)));
    // `joined` is empty until the node has learned of the new machine.
    if (simulation.world.instancesOf(node).every(({ state }) => state.joined !== "")) return round;
  }
}

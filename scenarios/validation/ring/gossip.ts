import { constant } from "../../../sim/kernel/random/distribution.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, ms, seconds } from "../../../sim/kernel/time.ts";
import { count } from "../../../sim/parts/setting.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { dynamo } from "../../../sim/systems/dynamo/system.ts";
import { meanOf } from "../estimates.ts";
import type { Model } from "../model.ts";

const settings = {
  machines: count({
    default: 100,
    least: 4,
    meaning: "Of which one has just joined the ring.",
    source: "a choice",
  }),
};

/** A join a sample, in a whole Dynamo: after how many rounds of its gossip everybody knows. */
export const gossip: Model<typeof settings, Float64Array> = {
  name: "gossip",
  about: "machines of Dynamo that tell one another who has joined",
  usualSamples: 100,
  settings,
  measured: [],
  refuse: ({ machines }) =>
    machines > 10_000 ? `expected at most 10000 machines, got ${machines}` : undefined,
  run: ({ machines }, { samples, seed }) =>
    Float64Array.from({ length: samples }, (_, index) => roundsOf(machines, seed + index)),
  measures: {
    rounds: { about: "mean number of rounds until all know", unit: "", of: meanOf },
  },
};

function roundsOf(machines: number, seed: number): number {
  const delay = constant(ms(1));
  // All gossip at the full second: joined between two of them, the first round is the next one.
  const system = dynamo({ joining: 1, joinAfter: ms(500), antiEntropy: false, tokens: 1 });
  const deployment = system.deploy({ zones: [{ name: "a", machines }], clients: 1 });
  const simulation = createSimulation({
    seed,
    machines: deployment.machines,
    placements: deployment.placements.filter(({ role }) => role === node),
    network: { withinZone: delay, acrossZones: delay },
    faults: [],
    mode: "fast",
  });
  for (let round = 1; ; round += 1) {
    simulation.runUntil(at(seconds(round + 0.4)));
    if (simulation.world.playing(node).every(({ state }) => state.joined !== "")) return round;
  }
}

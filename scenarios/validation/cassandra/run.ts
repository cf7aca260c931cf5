import type { RequestId } from "../../../sim/client/operation.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, us } from "../../../sim/kernel/time.ts";
import { place } from "../../../sim/kernel/topology.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { cassandra } from "../../../sim/systems/cassandra/system.ts";
import { type Answer, client, type Step } from "./client.ts";

/** One-way delay between nodes. */
export const delay = ms(1);

export interface Trial {
  readonly seed: number;
  readonly nodes: number;
  readonly changes: Partial<Config>;
  readonly until: Duration;
  /** Bytes a second of a link; absent: size does not matter. */
  readonly bandwidth?: number;
  readonly steps?: (nodes: readonly Address[]) => readonly Step[];
  readonly faults?: readonly Fault[];
  readonly observers?: readonly Observer[];
}

/** By number from 1, as the system names its machines. */
export const nodeName = (number: number): Address => `storage-a-${number}` as Address;

/**
 * The nodes of Cassandra as they run in scenarios, on disks that take no time, with exact clocks and a client
 * beside them: all that is left to take time is what they say to one another.
 */
export function runNodes(trial: Trial): ReadonlyMap<RequestId, Answer> {
  const {
    nodes: count,
    changes,
    steps = () => [],
    faults = [],
    observers = [],
    bandwidth = 0,
  } = trial;
  const atOnce = constant(us(0));
  const system = cassandra({ clockError: us(0), ...changes });
  const deployment = system.deploy({ zones: [{ name: "a", machines: count }], clients: 1 });
  const placements = deployment.placements.filter(({ role }) => role === node);
  const nodes = placements.map(({ address }) => address);
  const name = "client" as Address;
  const simulation = createSimulation({
    seed: trial.seed,
    machines: [...nodes.map((each) => ({ name: each, zone: "a" })), { name, zone: "client" }],
    placements: [
      ...placements,
      place({ address: name, machine: name, role: client, setup: { steps: steps(nodes) } }),
    ],
    network: { withinZone: constant(delay), acrossZones: atOnce, bandwidth },
    faults,
    mode: "fast",
    observers,
  });
  simulation.runUntil(at(trial.until));
  return simulation.world.playing(client)[0]!.state.answers;
}

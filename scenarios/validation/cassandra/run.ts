import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, us } from "../../../sim/kernel/time.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { cassandra } from "../../../sim/systems/cassandra/system.ts";
import { placeOnOwnMachine } from "../model.ts";
import { client, type ScheduledRequest, type TimedResponse } from "./client.ts";

/** One-way delay between nodes. */
export const nodeDelay = ms(1);

export interface Trial {
  readonly seed: number;
  readonly nodes: number;
  readonly changes: Partial<Config>;
  readonly until: Duration;
  readonly steps?: (nodes: readonly Address[]) => readonly ScheduledRequest[];
  readonly faults?: readonly Fault[];
  readonly observers?: readonly Observer[];
}

/** Returns the name of the node with this 1-based number. */
export const nodeName = (number: number): Address => `storage-a-${number}` as Address;

/**
 * Runs the same Cassandra nodes as scenarios do, but with instant disks, exact clocks and a
 * zero-latency client. Only messages between nodes take time.
 */
export function runNodes(trial: Trial): ReadonlyMap<RequestId, TimedResponse> {
  const { changes, steps = () => [], faults = [], observers = [] } = trial;
  const noDelay = constant(us(0));
  const system = cassandra({
    writeConsistency: "QUORUM",
    clockError: us(0),
    nodeCpuTimePerRequest: us(0),
    ...changes,
  });
  const deployment = system.deploy({ zones: [{ name: "a", machines: trial.nodes }], clients: 1 });
  const placements = deployment.placements.filter(({ role }) => role === node);
  const nodes = placements.map(({ address }) => address);
  const name = "client" as Address;
  const simulation = createSimulation({
    seed: trial.seed,
    machines: [...nodes.map((each) => ({ name: each, zone: "a" })), { name, zone: "client" }],
    placements: [...placements, placeOnOwnMachine(name, client, { steps: steps(nodes) })],
    network: {
      withinZone: constant(nodeDelay),
      acrossZones: noDelay,
      connections: deployment.connections!,
    },
    faults,
    mode: "fast",
    observers,
  });
  simulation.runUntil(at(trial.until));
  return simulation.world.instancesOf(client)[0]!.state.answers;
}

/**
 * A test deployment with three zones, two load balancers per zone, optional faults and no clients.
 */

import { createFault, type FaultSpec } from "../../faults/schedule.ts";
import { slowLink } from "../../faults/slow-link.ts";
import type { Observer } from "../../kernel/observer.ts";
import { constant } from "../../kernel/random/distribution.ts";
import { createSimulation, type Simulation } from "../../kernel/simulation.ts";
import { at, type Duration, ms, seconds } from "../../kernel/time.ts";
import type { Config } from "./settings.ts";
import { dns2025 } from "./system.ts";

export interface WorldOptions {
  readonly config?: Partial<Config>;
  readonly faults?: readonly FaultSpec[];
  readonly observers?: readonly Observer[];
  readonly mode?: "fast" | "check";
}

/** Runs the simulation with a message latency of 1 ms. */
export function runDns(until: Duration, options: WorldOptions = {}): Simulation {
  const { config = {}, faults = [], observers = [], mode = "fast" } = options;
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 2 }));
  const { machines, placements } = dns2025(config).deploy({ zones, clients: 0 });
  const simulation = createSimulation({
    seed: 1,
    mode,
    machines,
    placements,
    network: { withinZone: constant(ms(1)), acrossZones: constant(ms(1)) },
    faults: faults.map(createFault),
    observers: [...observers],
  });
  simulation.runUntil(at(until));
  return simulation;
}

/**
 * The fault from the incident: messages between an enactor and the DNS service are delayed by
 * `delay` each way.
 */
export const slowEnactor = (zone: string, from: number, until: number, delay: Duration) =>
  slowLink({
    between: [[`enactor-${zone}`], ["dns"]],
    delay,
    jitter: ms(1),
    from: seconds(from),
    until: seconds(until),
  });

/** Returns the number of times a coverage mark was reached. */
export const countMark = ({ marks }: Simulation, name: string): number => marks.get(name) ?? 0;

/**
 * Callers who wait long between their attempts still write when the final reads are over. A write takes a moment
 * to reach all replicas: a run does not end within it, or replicas would seem to differ.
 */

import { client } from "../../../sim/client/client.ts";
import type { LogicalRequest } from "../../../sim/client/client-state.ts";
import type { Simulation } from "../../../sim/kernel/simulation.ts";
import { after, ms } from "../../../sim/kernel/time.ts";

const step = ms(10);
const mostSteps = 100;

export function comeToRest(simulation: Simulation): void {
  if (!callersOf(simulation).some(({ waiting }) => [...waiting.values()].some(isOfLoad))) return;
  for (let steps = 0; steps < mostSteps; steps += 1) {
    simulation.runUntil(after(simulation.now, step));
    const asked = callersOf(simulation).flatMap(({ pending }) => [...pending.values()]);
    if (!asked.some(({ errand }) => isOfLoad(errand))) return;
  }
}

const callersOf = ({ world }: Simulation) => world.playing(client).map(({ state }) => state);

const isOfLoad = ({ phase }: LogicalRequest): boolean => phase === "load";

/** Extends a run for the requests that are unfinished when its workload ends. */

import { client } from "../../../sim/client/client.ts";
import type { ClientState, LogicalRequest } from "../../../sim/client/client-state.ts";
import { isBusy } from "../../../sim/client/final-reads.ts";
import type { Simulation } from "../../../sim/kernel/simulation.ts";
import { after, at, ms } from "../../../sim/kernel/time.ts";
import type { Phases } from "./phases.ts";

const drainStep = ms(100);

/**
 * Runs until every client has finished its workload requests, if the scenario allows for that.
 * Returns the delay of the last client's final reads in µs.
 */
export function drainWorkload(simulation: Simulation, { auditAt, drainEnds }: Phases): number {
  if (drainEnds === undefined) return 0;
  const isDraining = (state: Readonly<ClientState>): boolean =>
    state.audited === 0 && isBusy(state);
  simulation.runUntil(at(auditAt));
  while (simulation.now < drainEnds && listClientStates(simulation).some(isDraining)) {
    simulation.runUntil(after(simulation.now, drainStep));
  }
  return simulation.now - auditAt;
}

/** The amount of virtual time by which `quiesce` extends a run at a time. */
const quiesceStep = ms(10);
const maxSteps = 100;

/**
 * Extends the run until no workload request is in flight, if any client is still waiting to retry
 * one. Clients with long retry delays may still be writing after the final reads. A write takes a
 * moment to reach all replicas, which would otherwise appear to differ.
 */
export function quiesce(simulation: Simulation): void {
  if (
    !listClientStates(simulation).some(({ waiting }) =>
      [...waiting.values()].some(isWorkloadRequest),
    )
  )
    return;
  for (let steps = 0; steps < maxSteps; steps += 1) {
    simulation.runUntil(after(simulation.now, quiesceStep));
    // An attempt's `errand` is the logical request that it belongs to.
    const inFlight = listClientStates(simulation).flatMap(({ pending }) => [...pending.values()]);
    if (!inFlight.some(({ errand }) => isWorkloadRequest(errand))) return;
  }
}

const listClientStates = ({ world }: Simulation) => world.playing(client).map(({ state }) => state);

const isWorkloadRequest = ({ phase }: LogicalRequest): boolean => phase === "load";

/**
 * Ends a run: lets the system settle, makes the final reads (planned for `auditAt`), and waits
 * until the system is quiet, which means that its guarantees of convergence hold or have failed.
 */

import { classifyFinalReads } from "../../../../properties/checks/histories/recovers-after-healing.ts";
import { client } from "../../../../sim/client/client.ts";
import type {
  ClientState,
  FinalReadsCommand,
  LogicalRequest,
} from "../../../../sim/client/client-state.ts";
import { getNextFinalReadItem, isBusy } from "../../../../sim/client/final-reads.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { after, at, type Duration, ms, seconds } from "../../../../sim/kernel/time.ts";
import type { Phases } from "../prepare/phases.ts";
import type { GuaranteeWatch } from "./guarantee-watch.ts";

/** How a run ended. A rerun without the checks needs this to have the same events. */
export interface Ending {
  /** When the final reads began, if they were postponed. */
  postponedUntil?: number;
  /** When clients began their final reads again, because some had failed. */
  repeatedReads?: { readonly time: number; readonly address: Address }[];
  end: number;
}

/** The decision to postpone the final reads must reach the clients before the reads begin. */
export const getDecisionTime = ({ loadEnds, auditAt }: Phases): number =>
  Math.max(loadEnds, auditAt - ms(10));

/**
 * Runs from the end of the workload to the end of the run. A postponement is noted in `ending` at
 * once, because an assertion may stop the run at any time.
 */
export function finishRun(
  simulation: Simulation,
  phases: Phases,
  watch: GuaranteeWatch,
  ending: Omit<Ending, "end">,
): void {
  const { auditAt, end, drainEnds = 0 } = phases;
  // A trial of the shrinker can stop before the final reads.
  if (end < auditAt) return runUntil(simulation, end);
  const isReady = (): boolean => {
    const readsAt = Math.max(auditAt, simulation.now);
    const isDraining = readsAt < drainEnds && listClientStates(simulation).some(isBusy);
    return !isDraining && watch.isReadyForReads(readsAt);
  };
  runUntil(simulation, getDecisionTime(phases));
  if (!isReady()) {
    tellClients(simulation, { kind: "postpone-final-reads" });
    ending.postponedUntil = Number.POSITIVE_INFINITY;
    pollUntil(simulation, isReady);
    ending.postponedUntil = simulation.now;
    tellClients(simulation, startFinalReads);
  }
  const readsEnd = (ending.postponedUntil ?? auditAt) + end - auditAt;
  if (!phases.endsAfterReads) runUntil(simulation, readsEnd);
  else {
    // Even a trial of the shrinker must wait, or it would take an early failed read for a violation.
    const limit = Math.max(readsEnd, 2 * (phases.recoveredAt ?? 0) - phases.loadEnds);
    awaitFinalReads(simulation, limit);
  }
  while (watch.awaitsFinalReads()) {
    repeatFailedReads(simulation, watch, ending);
    // The system has just begun to respond, so the remaining items need their time.
    awaitFinalReads(simulation, simulation.now + end - auditAt);
  }
  quiesce(simulation);
  if (watch.isQuiet()) return;
  pollUntil(simulation, () => watch.isQuiet());
  // Periodic work, such as a scrub, makes converged replicas differ briefly. A check that held
  // earlier therefore gets a few more polls. One that has never held does not.
  for (let steps = 0; watch.hasRelapsed() && steps < maxQuiesceSteps; steps += 1)
    runUntil(simulation, simulation.now + quiesceStep);
}

function awaitFinalReads(simulation: Simulation, limit: number): void {
  do runUntil(simulation, Math.min(limit, simulation.now + ms(100)));
  while (simulation.now < limit && !listClientStates(simulation).every(hasFinished));
}

/** Restarts the final reads of each client that gave up on an item, for as long as the run waits. */
function repeatFailedReads(
  simulation: Simulation,
  watch: GuaranteeWatch,
  ending: Omit<Ending, "end">,
): void {
  ending.repeatedReads ??= [];
  let pause: number = ms(500);
  do {
    const { failed } = classifyFinalReads(watch.describeRun().history);
    for (const { address, state } of simulation.world.instancesOf(client)) {
      if (!hasFinished(state) || !failed.some((read) => read.client === state.setup.index))
        continue;
      ending.repeatedReads.push({ time: simulation.now, address });
      simulation.tell(address, startFinalReads);
    }
    runUntil(simulation, simulation.now + pause);
    pause = Math.min(2 * pause, seconds(10));
  } while (watch.awaitsFinalReads());
}

const startFinalReads: FinalReadsCommand = { kind: "start-final-reads" };

/** Repeats what `finishRun` did, up to the time `until`. */
export function repeatEnding(
  simulation: Simulation,
  phases: Phases,
  { postponedUntil, repeatedReads = [], end }: Ending,
  until: number,
): void {
  const commands = [
    [getDecisionTime(phases), "postpone-final-reads"],
    [postponedUntil!, "start-final-reads"],
  ] as const;
  for (const [time, kind] of postponedUntil === undefined ? [] : commands) {
    if (time > Math.min(until, end)) break;
    runUntil(simulation, time);
    tellClients(simulation, { kind });
  }
  for (const { time, address } of repeatedReads) {
    if (time > until) break;
    // No event may come between the commands of one instant.
    if (time > simulation.now) runUntil(simulation, time);
    simulation.tell(address, startFinalReads);
  }
  runUntil(simulation, Math.min(until, end));
}

/** The steps grow with the wait, because each poll examines every replica. */
function pollUntil(simulation: Simulation, isDone: () => boolean): void {
  const start = simulation.now;
  do {
    const step = Math.max(ms(100), Math.floor((simulation.now - start) / 4));
    runUntil(simulation, simulation.now + step);
  } while (!isDone());
}

const runUntil = (simulation: Simulation, time: number): void =>
  simulation.runUntil(at(time as Duration));

function tellClients(simulation: Simulation, command: FinalReadsCommand): void {
  for (const { address } of simulation.world.instancesOf(client)) simulation.tell(address, command);
}

/** The step by which a run is extended while it waits for replicas to agree. */
const quiesceStep = ms(10);
const maxQuiesceSteps = 100;

/**
 * Extends the run until no workload request is in flight, if any client is still waiting to retry
 * one. Clients with long retry delays may still be writing after the final reads. A write takes a
 * moment to reach all replicas, which would otherwise appear to differ.
 */
function quiesce(simulation: Simulation): void {
  const hasPendingRetry = ({ waiting }: Readonly<ClientState>) =>
    [...waiting.values()].some(isWorkloadRequest);
  if (!listClientStates(simulation).some(hasPendingRetry)) return;
  for (let steps = 0; steps < maxQuiesceSteps; steps += 1) {
    simulation.runUntil(after(simulation.now, quiesceStep));
    const inFlight = listClientStates(simulation).flatMap(({ pending }) => [...pending.values()]);
    if (!inFlight.some(({ logicalRequest }) => isWorkloadRequest(logicalRequest))) return;
  }
}

const listClientStates = ({ world }: Simulation) =>
  world.instancesOf(client).map(({ state }) => state);

const isWorkloadRequest = ({ phase }: LogicalRequest): boolean => phase === "load";

const hasFinished = (state: Readonly<ClientState>): boolean =>
  !isBusy(state) && getNextFinalReadItem(state) === undefined;

/** Reruns a case and records its clients' requests as a script. */

import type { BatchCall } from "../../../sim/client/call.ts";
import { client } from "../../../sim/client/client.ts";
import type {
  ClientState,
  LogicalRequest,
  PendingBatch,
} from "../../../sim/client/client-state.ts";
import { usesOptimisticLocking } from "../../../sim/client/optimistic-locking.ts";
import { runActivity } from "../../../sim/kernel/activity.ts";
import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../sim/kernel/time.ts";
import { truncateFaults } from "../overrides/shorten-scenario.ts";
import type { Assembled } from "../runner/prepare/assemble.ts";
import { toSimulationOptions } from "../runner/prepare/simulation-options.ts";
import type { Script, ScriptClient, ScriptFault, ScriptOperation } from "./script.ts";

/**
 * Records the requests sent in the first `length` of the workload.
 *
 * @param maxEvents the script ends where this limit or an assertion stops the run
 */
export function recordScript(
  assembled: Assembled,
  seed: number,
  zones: Script["zones"],
  length: Duration,
  settle: Duration,
  maxEvents?: number,
): Script {
  const operations: ScriptOperation[] = [];
  const simulation = createSimulation({
    seed,
    ...toSimulationOptions(assembled),
    mode: "fast",
    observers: [createRequestObserver(assembled, operations)],
    ...(maxEvents !== undefined && { maxEvents }),
  });
  try {
    runActivity({ phase: "recording the requests", until: length }, () =>
      simulation.runUntil(at(length)),
    );
  } catch (error) {
    // If a protocol assertion fails, the requests recorded so far are the ones that caused it.
    if (!(error instanceof InvariantViolation)) throw error;
  }
  const end = maxEvents === undefined ? length : (Math.min(length, simulation.now + 1) as Duration);
  return {
    zones,
    tenants: assembled.clientGroups.flatMap(({ tenant, clients }) =>
      tenant === undefined ? [] : [{ name: tenant, zones: countClientsByZone(clients) }],
    ),
    operations: operations.sort((one, other) => one.at - other.at),
    faults: truncateFaults(assembled.schedule, end, end),
    length: end,
    settle,
  };
}

/**
 * Adds the case's steps to a recorded script. It also fills the place of each disabled fault, so
 * that the other faults keep their random streams until their draws are pinned.
 */
export function addTimeline(script: Script, { steps = [], faults, phases }: Assembled): Script {
  const isWhole = script.length === phases.loadEnds;
  const enabled = steps.flatMap(({ at, subject, isDisabled }, position) =>
    !isDisabled && (isWhole || at < script.length) ? { position, at, says: subject } : [],
  );
  const filled: ScriptFault[] = [];
  for (const [index, fault] of script.faults.entries()) {
    while (filled.length < (faults[index]!.position ?? 0))
      filled.push({ ...fault, disabled: true });
    filled.push(fault);
  }
  return { ...script, faults: filled, ...(steps.length > 0 && { steps: enabled }) };
}

function countClientsByZone(clients: readonly { readonly zone: string }[]): Record<string, number> {
  const zones: Record<string, number> = {};
  for (const { zone } of clients) zones[zone] = (zones[zone] ?? 0) + 1;
  return zones;
}

function indexClientsByAddress({ clientGroups }: Assembled): ReadonlyMap<string, ScriptClient> {
  return new Map(
    clientGroups.flatMap(({ tenant, clients }) =>
      clients.map(({ zone, address }) => {
        const clientNumber = Number(address.slice(address.lastIndexOf("-") + 1));
        return [
          address,
          { ...(tenant === undefined ? {} : { tenant }), zone, seat: clientNumber },
        ] as const;
      }),
    ),
  );
}

/**
 * Records each request once, when a client first sends it: an interactive transaction at its
 * "begin", a batch in its first round, and any other request at its first attempt. If a request is
 * the first step of a write, that write is recorded instead.
 *
 * @param omitsReadBacks leaves out the requests whose times depend on the system's responses
 */
export function createRequestObserver(
  assembled: Assembled,
  operations: ScriptOperation[],
  omitsReadBacks = false,
): Observer {
  const clients = indexClientsByAddress(assembled);
  return {
    watches: [client],
    onStep(step) {
      const move = step.by(client);
      const scriptClient = move && clients.get(move.actor.address);
      if (move?.event === undefined || scriptClient === undefined) return;
      for (const effect of move.effects) {
        if (effect.kind !== "send" || !("request" in effect.message)) continue;
        const { pending, sessions, batches } = move.actor.state as ClientState;
        if (effect.message.kind === "begin") {
          const { call } = sessions!.get(effect.message.request)!;
          operations.push({ ...scriptClient, at: move.event.at, call });
          continue;
        }
        const batch = batches?.get(effect.message.request);
        if (batch !== undefined) {
          if (batch.attempt === 0 && batch.round === 1) {
            operations.push({ ...scriptClient, at: move.event.at, call: toOriginalBatch(batch) });
          }
          continue;
        }
        const logicalRequest = pending.get(effect.message.request)?.logicalRequest;
        if (logicalRequest === undefined || !isFirstAttempt(logicalRequest)) continue;
        if (omitsReadBacks && logicalRequest.readsBack !== undefined) continue;
        operations.push({
          ...scriptClient,
          at: move.event.at,
          call: logicalRequest.nextWrite ?? logicalRequest.call,
        });
      }
    },
  };
}

const toOriginalBatch = ({ calls }: PendingBatch): BatchCall => ({
  kind: "batch",
  key: "",
  bytes: calls.reduce((sum, { call }) => sum + call.bytes, 0),
  calls: calls.map(({ call }) => ({ call, attempt: 0 })),
});

/** True unless the request is a retry or a later step of a request that is already recorded. */
function isFirstAttempt({ phase, attempt, pageOf, nextWrite, call }: LogicalRequest): boolean {
  if (phase !== "load" || attempt > 0 || pageOf !== undefined || isLaterStep(call)) return false;
  const write = nextWrite ?? call;
  if (usesOptimisticLocking(write))
    return write.lockingRound === 1 && write.condition === "unchanged";
  const takesSteps = call.kind === "put" && (call.adds ?? call.change ?? call.idFrom) !== undefined;
  return nextWrite !== undefined || !takesSteps;
}

/**
 * True for a later step of a money transfer. A transfer has an ID from its second request onward.
 */
const isLaterStep = (call: LogicalRequest["call"]): boolean =>
  (call.kind === "get" || call.kind === "put") && call.move?.mark !== undefined;

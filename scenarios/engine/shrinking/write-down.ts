/** Runs a case once more and writes down what its clients ask, request by request. */

import type { BatchCall } from "../../../sim/client/call.ts";
import { client } from "../../../sim/client/client.ts";
import type {
  BatchUnderWay,
  ClientState,
  LogicalRequest,
} from "../../../sim/client/client-state.ts";
import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../sim/kernel/time.ts";
import { faultsUntil } from "../overrides/cut-short.ts";
import type { Assembled } from "../runner/assemble.ts";
import { worldOf } from "../runner/world-of.ts";
import type { Script, ScriptClient, ScriptOperation } from "./script.ts";

/** What is asked in the first `length` of the load. */
export function writeDown(
  assembled: Assembled,
  seed: number,
  zones: Script["zones"],
  length: Duration,
  settle: Duration,
): Script {
  const operations: ScriptOperation[] = [];
  const simulation = createSimulation({
    seed,
    ...worldOf(assembled),
    mode: "fast",
    observers: [listener(clientsOf(assembled), operations)],
  });
  try {
    simulation.runUntil(at(length));
  } catch (error) {
    // An assertion of the protocol: what was asked until then is what led to it.
    if (!(error instanceof InvariantViolation)) throw error;
  }
  return {
    zones,
    tenants: assembled.clientGroups.flatMap(({ tenant, clients }) =>
      tenant === undefined ? [] : [{ name: tenant, zones: counted(clients) }],
    ),
    operations: operations.sort((one, other) => one.at - other.at),
    faults: faultsUntil(assembled.schedule, length),
    length,
    settle,
  };
}

function counted(clients: readonly { readonly zone: string }[]): Record<string, number> {
  const zones: Record<string, number> = {};
  for (const { zone } of clients) zones[zone] = (zones[zone] ?? 0) + 1;
  return zones;
}

function clientsOf({ clientGroups }: Assembled): ReadonlyMap<string, ScriptClient> {
  return new Map(
    clientGroups.flatMap(({ tenant, clients }) =>
      clients.map(({ zone, address }) => {
        const seat = Number(address.slice(address.lastIndexOf("-") + 1));
        return [address, { ...(tenant === undefined ? {} : { tenant }), zone, seat }] as const;
      }),
    ),
  );
}

function listener(
  clients: ReadonlyMap<string, ScriptClient>,
  operations: ScriptOperation[],
): Observer {
  return {
    onStep(step) {
      const move = step.by(client);
      const seat = move && clients.get(move.who.address);
      if (move?.event === undefined || seat === undefined) return;
      for (const effect of move.effects) {
        if (effect.kind !== "send" || !("request" in effect.message)) continue;
        const { pending, sessions, batches } = move.who.state as ClientState;
        if (effect.message.kind === "begin") {
          const { call } = sessions!.get(effect.message.request)!;
          operations.push({ ...seat, at: move.event.at, call });
          continue;
        }
        const batch = batches?.get(effect.message.request);
        if (batch !== undefined) {
          if (batch.attempt === 0 && batch.round === 1) {
            operations.push({ ...seat, at: move.event.at, call: asAsked(batch) });
          }
          continue;
        }
        const errand = pending.get(effect.message.request)?.errand;
        if (errand === undefined || !isNew(errand)) continue;
        operations.push({ ...seat, at: move.event.at, call: errand.following ?? errand.call });
      }
    },
  };
}

const asAsked = ({ calls }: BatchUnderWay): BatchCall => ({
  kind: "batch",
  key: "",
  bytes: calls.reduce((sum, { call }) => sum + call.bytes, 0),
  calls: calls.map(({ call }) => ({ call, attempt: 0 })),
});

/** Neither a retry, nor a later step of what has been written down already. */
function isNew({ phase, attempt, pageOf, following, call }: LogicalRequest): boolean {
  if (phase !== "load" || attempt > 0 || pageOf !== undefined || isLaterStep(call)) return false;
  const takesSteps = call.kind === "put" && (call.adds ?? call.change ?? call.idFrom) !== undefined;
  return following !== undefined || !takesSteps;
}

/** A transfer has a number from its second request on. */
const isLaterStep = (call: LogicalRequest["call"]): boolean =>
  (call.kind === "get" || call.kind === "put") && call.move?.mark !== undefined;

/**
 * A draw is one random value that a run uses, such as a message delay. Pinning stores that value in
 * the script, so that it stays the same when other requests or faults are removed.
 */

import { client } from "../../../sim/client/client.ts";
import type { ClientState } from "../../../sim/client/client-state.ts";
import type { Draw } from "./draw.ts";
import type { Script, ScriptOperation } from "./script.ts";
import type { FailingScript, Trials } from "./trial.ts";

/**
 * The maximum number of pinned draws, which bounds memory. Later draws of a very long run get their
 * default values.
 */
const maxPins = 500_000;

/**
 * Runs a script on the original run's random streams, and pins every value and request ID that it uses.
 * Returns undefined if the check does not fail.
 */
export function pinDraws(
  unpinned: Script,
  seed: number,
  trials: Trials,
): FailingScript | undefined {
  const pinned: Draw[] = [];
  const clients = new Set<ClientState>();
  const faults = unpinned.faults.map((fault, index) => ({ ...fault, id: index + 1 }));
  const failure = trials.findFailure(
    { ...unpinned, faults, draws: { seed, pinned: [] } },
    {
      recorder: {
        usesStreams: true,
        onDraw(draw, isDefault) {
          if (!isDefault && pinned.length < maxPins) pinned.push(draw);
        },
        onSend({ role, state }) {
          if (role === client) clients.add(state as ClientState);
        },
      },
    },
  );
  if (failure === undefined) return undefined;
  const operations = addIds(unpinned.operations, clients);
  const script = { ...unpinned, operations, faults, draws: { seed, pinned } };
  // Rerun the pinned script, even if the budget is spent, because the result must come from the
  // script as it is stored. If it no longer fails, try the unpinned script.
  return (
    trials.findFailure(script, { ignoresBudget: true }) ??
    trials.findFailure(unpinned, { ignoresBudget: true })
  );
}

/**
 * Adds to each operation the request IDs that its client used. Operations are matched by tenant and
 * by their index within that tenant's requests.
 */
function addIds(
  operations: readonly ScriptOperation[],
  clients: ReadonlySet<ClientState>,
): ScriptOperation[] {
  const used = new Map<string, readonly number[]>();
  for (const { setup, scriptedIds } of clients) {
    for (const [entry, ids] of scriptedIds!.used) used.set(`${entry} ${setup.tenant ?? ""}`, ids);
  }
  const entries = new Map<string, number>();
  return operations.map((operation) => {
    const { tenant = "" } = operation;
    const entry = entries.get(tenant) ?? 0;
    entries.set(tenant, entry + 1);
    return { ...operation, ids: used.get(`${entry} ${tenant}`) ?? [] };
  });
}

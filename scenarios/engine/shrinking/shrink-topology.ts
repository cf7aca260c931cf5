import { Reduction, type ShrinkPass } from "./reduction.ts";
import type { Script, ScriptOperation } from "./script.ts";

/** Removes clients, idle tenants and machines. */
export const shrinkTopology: ShrinkPass = (failure, _target, trials) => {
  const reduction = new Reduction(failure, trials);
  // Clients do the final reads, so they stay even if no request is left.
  const clientReductions =
    failure.script.operations.length > 0
      ? [useOneClient, useOneClientPerZone, withoutIdleClients]
      : [];
  // Remove machines only for an invariant violation without faults. A smaller cluster tolerates
  // fewer faults, and may have no spare machine to recover with.
  const machineReductions =
    failure.script.faults.length === 0 &&
    !failure.script.steps &&
    failure.found.kind === "invariant"
      ? [useOneMachinePerZone, halveMachines]
      : [];
  for (const change of [...clientReductions, ...machineReductions]) {
    const script = change(reduction.script);
    if (countNodes(script) < countNodes(reduction.script)) reduction.keepIfFailing(script);
  }
  return reduction.best;
};

/** Returns the total number of clients and machines. */
const countNodes = ({ zones, tenants }: Script): number =>
  [
    ...zones.flatMap(({ machines, clients = 0 }) => [machines, clients]),
    ...tenants.flatMap((tenant) => Object.values(tenant.zones)),
  ].reduce((sum, count) => sum + count, 0);

/** Moves all requests of each client group to the group's first active client. */
function useOneClient(script: Script): Script {
  const moved = script.operations.map((operation) => {
    const first = script.operations.find(({ tenant }) => tenant === operation.tenant)!;
    return { ...operation, zone: first.zone, seat: 1 };
  });
  return withoutIdleClients({ ...script, operations: moved });
}

/** Moves all requests of each client group to one client per zone. */
const useOneClientPerZone = (script: Script): Script =>
  withoutIdleClients({
    ...script,
    operations: script.operations.map((operation) => ({ ...operation, seat: 1 })),
  });

/** Removes clients that send no requests and renumbers the rest. */
function withoutIdleClients(script: Script): Script {
  const clients = new Map<string, number>();
  const counts = new Map<string, number>();
  for (const operation of script.operations) {
    const groupKey = toGroupKey(operation);
    const clientKey = `${groupKey} ${operation.seat}`;
    if (clients.has(clientKey)) continue;
    counts.set(groupKey, (counts.get(groupKey) ?? 0) + 1);
    clients.set(clientKey, counts.get(groupKey)!);
  }
  const countClients = (tenant: string | undefined, zone: string): number =>
    counts.get(toGroupKey({ ...(tenant === undefined ? {} : { tenant }), zone })) ?? 0;
  return {
    ...script,
    zones: script.zones.map((zone) => ({ ...zone, clients: countClients(undefined, zone.name) })),
    tenants: script.tenants
      .map(({ name, zones }) => ({
        name,
        zones: Object.fromEntries(
          Object.keys(zones).map((zone) => [zone, countClients(name, zone)] as const),
        ),
      }))
      .filter(({ zones }) => Object.values(zones).some((clients) => clients > 0)),
    operations: script.operations.map((operation) => ({
      ...operation,
      seat: clients.get(`${toGroupKey(operation)} ${operation.seat}`)!,
    })),
  };
}

const toGroupKey = ({ tenant = "", zone }: Pick<ScriptOperation, "tenant" | "zone">): string =>
  JSON.stringify([tenant, zone]);

const useOneMachinePerZone = (script: Script): Script => ({
  ...script,
  zones: script.zones.map((zone) => ({ ...zone, machines: Math.min(1, zone.machines) })),
});

const halveMachines = (script: Script): Script => ({
  ...script,
  zones: script.zones.map((zone) => ({ ...zone, machines: Math.ceil(zone.machines / 2) })),
});

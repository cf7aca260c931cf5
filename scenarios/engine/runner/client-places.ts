/** The clients of a run, one after the other: those of the topology first, then each tenant's. */

import { client } from "../../../sim/client/client.ts";
import type { ClientSetup } from "../../../sim/client/client-state.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import { itemName } from "../../../sim/client/item-key.ts";
import type { RetryPolicy } from "../../../sim/client/retry-policy.ts";
import { withChanges } from "../../../sim/client/sdk.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";
import { type OpenArrivals, withRates } from "../../../sim/client/workload/arrivals.ts";
import {
  comparesWithSeen,
  isRecorded,
  type Workload,
} from "../../../sim/client/workload/workload.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import type { Deployment, Zone } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { type MachineSpec, type Placement, place } from "../../../sim/kernel/topology.ts";
import { counted } from "../../../sim/parts/counted.ts";
import type { Tenant } from "../scenario.ts";
import { finalReadKeys } from "./final-read-keys.ts";
import type { Phases } from "./phases.ts";

/** Clients that share a load. */
export interface ClientGroup {
  /** Undefined: the clients of the topology. */
  readonly tenant: string | undefined;
  readonly workload: Workload;
  readonly settings: ClientSettings;
  readonly from: Duration;
  readonly until: Duration;
  readonly clients: readonly ClientPlace[];
}

interface ClientPlace {
  readonly zone: string;
  readonly machine: string;
  readonly address: Address;
}

interface Asking {
  readonly zones: readonly Zone[];
  readonly workload: Workload | undefined;
  readonly tenants: readonly Tenant[];
  /** Of everybody who says nothing else. */
  readonly settings: ClientSettings;
  readonly retries?: RetryPolicy | undefined;
  readonly loadEnds: Duration;
}

/** Throws a RangeError, whose message is a sentence, where somebody has clients but no load. */
export function clientGroupsOf({
  zones,
  workload,
  tenants,
  settings,
  retries,
  loadEnds,
}: Asking): ClientGroup[] {
  const own = placesOf(undefined, zones, (zone) => zone.clients ?? 0);
  if (own.length > 0 && workload === undefined) {
    throw new RangeError(
      `expected a workload for the ${counted(own.length, "client")} of the zones, got none`,
    );
  }
  refuseDoubles(tenants);
  const whole = { from: 0 as Duration, until: loadEnds };
  return [
    ...(workload === undefined
      ? []
      : [{ ...whole, tenant: undefined, workload, settings, clients: own }]),
    ...tenants.map((tenant) => clientGroupOf(tenant, { zones, settings, retries, loadEnds })),
  ];
}

function refuseDoubles(tenants: readonly Tenant[]): void {
  const names = new Set<string>();
  for (const { name } of tenants) {
    if (names.has(name))
      throw new RangeError(`expected tenants of different names, got ${name} twice`);
    names.add(name);
  }
}

function clientGroupOf(
  tenant: Tenant,
  { zones, settings, retries, loadEnds }: Omit<Asking, "workload" | "tenants">,
): ClientGroup {
  const { name, workload, client: own, rates, from = 0 as Duration, until = loadEnds } = tenant;
  const unknown = Object.keys(tenant.zones).find(
    (zone) => !zones.some((each) => each.name === zone),
  );
  if (unknown !== undefined) {
    throw new RangeError(`tenant ${name} has clients in zone ${unknown}, which there is not`);
  }
  if (!(from < until)) throw new RangeError(`tenant ${name} ends at ${until} µs, before it begins`);
  return {
    tenant: name,
    workload: rates === undefined ? workload : withSteps(name, workload, rates),
    settings: withChanges(settings, own, retries),
    from,
    until: Math.min(until, loadEnds) as Duration,
    clients: placesOf(name, zones, (zone) => tenant.zones[zone.name] ?? 0),
  };
}

function withSteps(name: string, workload: Workload, rates: Tenant["rates"]): Workload {
  if (isRecorded(workload) || workload.arrivals.kind !== "open") {
    throw new RangeError(`tenant ${name} has steps of a rate, but no open arrivals`);
  }
  return { ...workload, arrivals: withRates(workload.arrivals as OpenArrivals, rates) };
}

function placesOf(
  tenant: string | undefined,
  zones: readonly Zone[],
  count: (zone: Zone) => number,
): ClientPlace[] {
  const who = tenant === undefined ? "" : `${tenant}-`;
  return zones.flatMap((zone) =>
    Array.from({ length: count(zone) }, (_, index) => ({
      zone: zone.name,
      machine: `clients-${who}${zone.name}`,
      address: `client-${who}${zone.name}-${index + 1}` as Address,
    })),
  );
}

/** A machine for the clients of each client group in each zone. */
export function machinesOf(clientGroups: readonly ClientGroup[]): MachineSpec[] {
  const machines = new Map<string, MachineSpec>();
  for (const { machine, zone } of clientGroups.flatMap(({ clients }) => clients)) {
    machines.set(machine, { name: machine, zone });
  }
  return [...machines.values()];
}

export function clientPlacements(
  clientGroups: readonly ClientGroup[],
  { entry, stored = [] }: Deployment,
  { auditAt }: Phases,
  driver: Driver,
): Placement[] {
  const clients = clientGroups.reduce((sum, each) => sum + each.clients.length, 0);
  const found = new Map(stored.map((item) => [itemName(item), item.value]));
  let index = 0;
  return clientGroups.flatMap(({ tenant, workload, settings, from, until, clients: places }) => {
    const keys = finalReadKeys(workload, clientGroups.length);
    return places.map(({ zone, machine, address }, peer) => {
      const setup: ClientSetup = {
        index,
        clients,
        peer,
        peers: places.length,
        ...(tenant === undefined ? {} : { tenant }),
        entry: entry[zone]!,
        driver,
        workload,
        settings,
        loadBegins: from,
        loadEnds: until,
        auditAt,
        auditKeys: keys.filter((_, position) => position % places.length === peer),
        ...(found.size > 0 && comparesWithSeen(workload) ? { found } : {}),
      };
      index += 1;
      return place({ address, machine, role: client, setup });
    });
  });
}

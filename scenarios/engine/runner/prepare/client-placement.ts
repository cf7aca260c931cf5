/** Creates and places the clients of a run: first the topology's clients, then each tenant's. */

import { client } from "../../../../sim/client/client.ts";
import type {
  ClientRouting,
  ClientSetup,
  RegionRouting,
} from "../../../../sim/client/client-state.ts";
import type { Driver } from "../../../../sim/client/driver.ts";
import type { RetryPolicy } from "../../../../sim/client/retry-policy.ts";
import { applyClientChanges, type SdkOptions } from "../../../../sim/client/sdk.ts";
import type { ClientSettings } from "../../../../sim/client/settings.ts";
import { type OpenArrivals, withRates } from "../../../../sim/client/workload/arrivals.ts";
import {
  isRecorded,
  needsLastSeenValues,
  type Resolved,
  type Workload,
  withDefaultReads,
} from "../../../../sim/client/workload/workload.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Deployment, Zone } from "../../../../sim/kernel/system.ts";
import type { Duration } from "../../../../sim/kernel/time.ts";
import { type MachineSpec, type Placement, place } from "../../../../sim/kernel/topology.ts";
import { itemName } from "../../../../sim/parts/requests/item-key.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Tenant, Topology } from "../../scenario.ts";
import { listFinalReadKeys, maxFinalReads } from "./final-read-keys.ts";
import type { Phases } from "./phases.ts";
import { setUpReadBack } from "./read-back.ts";

/** Clients that share a workload. */
export interface ClientGroup {
  /** Undefined for the topology's clients. */
  readonly tenant: string | undefined;
  /** Set if the tenant is the clients of this Region. */
  readonly region?: string | undefined;
  readonly workload: Resolved;
  readonly settings: ClientSettings;
  /** The versions that the chosen SDK preset stands for. */
  readonly sdkVersions?: string | undefined;
  readonly from: Duration;
  readonly until: Duration;
  readonly clients: readonly ClientLocation[];
}

interface ClientLocation {
  readonly zone: string;
  readonly machine: string;
  readonly address: Address;
}

interface ClientGroupOptions {
  readonly zones: readonly Zone[];
  readonly workload: Workload | undefined;
  readonly tenants: readonly Tenant[];
  /** The default client settings, which a tenant may override. */
  readonly settings: ClientSettings;
  readonly driver: Driver;
  readonly sdk?: SdkOptions | undefined;
  readonly loadEnds: Duration;
}

/** @throws RangeError with a user-facing message if there are clients but no workload */
export function buildClientGroups({
  zones,
  workload,
  tenants,
  settings,
  driver,
  sdk,
  loadEnds,
}: ClientGroupOptions): ClientGroup[] {
  const own = locateClients(undefined, zones, (zone) => zone.clients ?? 0);
  if (own.length > 0 && workload === undefined) {
    throw new RangeError(
      `the topology has ${counted(own.length, "client")}, but the scenario has no workload`,
    );
  }
  rejectDuplicateTenants(tenants);
  const wholeRun = { from: 0 as Duration, until: loadEnds };
  return [
    ...(workload === undefined
      ? []
      : [
          {
            ...wholeRun,
            tenant: undefined,
            workload: withDefaultReads(workload, driver),
            settings,
            sdkVersions: findSdkVersions(sdk?.isChosen ? settings.sdk : undefined, driver.retries),
            clients: own,
          },
        ]),
    ...tenants.map((tenant) =>
      buildTenantGroup(tenant, { zones, settings, driver, sdk, loadEnds }),
    ),
  ];
}

const findSdkVersions = (name?: string, retries?: RetryPolicy) =>
  name === undefined ? undefined : retries?.sdks?.versions?.[name];

function rejectDuplicateTenants(tenants: readonly Tenant[]): void {
  const names = new Set<string>();
  for (const { name } of tenants) {
    if (names.has(name))
      throw new RangeError(`duplicate tenant name ${name}: tenant names must be unique`);
    names.add(name);
  }
}

function buildTenantGroup(
  tenant: Tenant,
  { zones, settings, driver, sdk, loadEnds }: Omit<ClientGroupOptions, "workload" | "tenants">,
): ClientGroup {
  const { name, workload, client: own, rates, from = 0 as Duration, until = loadEnds } = tenant;
  const { retries } = driver;
  const unknown = Object.keys(tenant.zones).find(
    (zone) => !zones.some((each) => each.name === zone),
  );
  if (unknown !== undefined) {
    throw new RangeError(`tenant ${name} has clients in zone ${unknown}, which does not exist`);
  }
  if (!(from < until))
    throw new RangeError(`tenant ${name} ends at ${until} µs, which is not after its start time`);
  return {
    tenant: name,
    region: tenant.regionName,
    workload: withDefaultReads(rates ? withRateSteps(name, workload, rates) : workload, driver),
    settings: applyClientChanges(settings, own, retries, sdk),
    sdkVersions: findSdkVersions(own?.sdk ?? (sdk?.isChosen ? settings.sdk : undefined), retries),
    from,
    until: Math.min(until, loadEnds) as Duration,
    clients: locateClients(name, zones, (zone) => tenant.zones[zone.name] ?? 0),
  };
}

function withRateSteps(name: string, workload: Workload, rates: Tenant["rates"]): Workload {
  if (isRecorded(workload) || workload.arrivals.kind !== "open") {
    throw new RangeError(`tenant ${name} sets rate steps, which require an open-loop workload`);
  }
  return { ...workload, arrivals: withRates(workload.arrivals as OpenArrivals, rates) };
}

function locateClients(
  tenant: string | undefined,
  zones: readonly Zone[],
  count: (zone: Zone) => number,
): ClientLocation[] {
  const prefix = tenant === undefined ? "" : `${tenant}-`;
  return zones.flatMap((zone) =>
    Array.from({ length: count(zone) }, (_, index) => ({
      zone: zone.name,
      machine: `clients-${prefix}${zone.name}`,
      address: `client-${prefix}${zone.name}-${index + 1}` as Address,
    })),
  );
}

/** Creates one client machine for each client group in each zone. */
export function createClientMachines(clientGroups: readonly ClientGroup[]): MachineSpec[] {
  const machines = new Map<string, MachineSpec>();
  for (const { machine, zone } of clientGroups.flatMap(({ clients }) => clients)) {
    machines.set(machine, { name: machine, zone });
  }
  return [...machines.values()];
}

export function placeClients(
  clientGroups: readonly ClientGroup[],
  { entry, remoteEntries, entryFailover, stored = [] }: Deployment,
  { auditAt, drainEnds, recoveredAt, loadEnds }: Phases,
  driver: Driver,
  readsBackWrites = false,
  routing?: RegionRouting,
  regions: Topology["regions"] = {},
): Placement[] {
  const clients = clientGroups.reduce((sum, each) => sum + each.clients.length, 0);
  // The values of the preloaded items, by name.
  const isNeeded = clientGroups.some(({ workload }) => needsLastSeenValues(workload));
  const found = new Map((isNeeded ? stored : []).map((item) => [itemName(item), item.value]));
  let index = 0;
  const selectEntry = (zone: string): Address => {
    const entries = remoteEntries?.[zone] ?? [entry[zone]!];
    return entries[index % entries.length]!;
  };
  return clientGroups.flatMap((group) => {
    const { tenant, workload, settings, from, until, clients: locations } = group;
    const keys = listFinalReadKeys(workload, clientGroups.length);
    return locations.map(({ zone, machine, address }, peer) => {
      const setup: ClientSetup = {
        index,
        clients,
        peer,
        peers: locations.length,
        ...(tenant === undefined ? {} : { tenant }),
        entry: selectEntry(zone),
        ...(entryFailover && { entryFailover }),
        ...(routing && { routing: routeClient(routing, regions, selectEntry, zone, index) }),
        driver,
        workload,
        ...(workload.readBack && {
          readBack: setUpReadBack(group, peer, clientGroups, regions, loadEnds),
        }),
        settings,
        loadBegins: from,
        loadEnds: until,
        auditAt,
        ...(recoveredAt && { recoveredAt }),
        ...(drainEnds && { drainEnds }),
        ...(readsBackWrites &&
          keys.length * clientGroups.length >= maxFinalReads && { readsBackWrites }),
        auditKeys: keys.filter((_, position) => position % locations.length === peer),
        ...(found.size > 0 && needsLastSeenValues(workload) ? { found } : {}),
      };
      index += 1;
      return place({ address, machine, role: client, setup });
    });
  });
}

/** A client at a site without a replica belongs to the first Region. */
function routeClient(
  routing: RegionRouting,
  regions: NonNullable<Topology["regions"]>,
  selectEntry: (zone: string) => Address,
  zone: string,
  index: number,
): ClientRouting {
  const home = routing.regions.find((name) => regions[name]!.includes(zone)) ?? routing.regions[0]!;
  const endpoints = routing.regions.map((name) => {
    const nearest = name === home ? zone : regions[name]![index % regions[name]!.length]!;
    return [name, { entry: selectEntry(nearest), prefix: `${nearest.split("-")[0]}:` }];
  });
  return { ...routing, home, endpoints: Object.fromEntries(endpoints) };
}

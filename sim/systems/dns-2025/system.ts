/**
 * The deployment for the 2025 DynamoDB DNS incident. Each zone has load balancers, a client
 * connection pool and an enactor, which applies the planner's plans to the DNS records.
 */

import { constant } from "../../kernel/random/distribution.ts";
import type { Address, AnyRole, Role } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../kernel/topology.ts";
import { emptyStore, type ItemStore } from "../../parts/items/item-store.ts";
import { executeMeteredRequest } from "../../parts/items/metered-request.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { bugs } from "./bugs.ts";
import { connectionPool } from "./connection-pool.ts";
import { describe } from "./describe.ts";
import { dnsService } from "./dns-service.ts";
import { enactor } from "./enactor.ts";
import { loadBalancer } from "./load-balancer.ts";
import type { DnsMessage } from "./messages.ts";
import { operator } from "./operator.ts";
import { planner } from "./planner.ts";
import { type Config, configure, settings } from "./settings.ts";

/**
 * The table behind the load balancers. It is a single correct replica, because the incident
 * affected only DNS resolution.
 */

export const table: Role<ItemStore, DnsMessage, never, object> = {
  name: "table",
  describe,
  start: emptyStore,
  handle(state, event, effects) {
    if (event.kind !== "message" || event.message.kind !== "forward") return;
    const { client, pool, request } = event.message;
    const response = executeMeteredRequest(state, request);
    effects.send(event.from, { kind: "reply", client, pool, response });
  },
};

const { shown: listDnsSettings, changed: parseDnsSettings } = settingTexts<Config>(settings, bugs);

/** The name of the DNS service's machine, for use in faults. It is in the first zone. */
export const dnsMachine = "dns";

/** Returns the name of a zone's enactor machine, for use in faults. */
export const enactorMachine = (zone: string): string => `enactor-${zone}`;

export function dns2025(changes: Partial<Config> = {}): System {
  const config = configure(changes);
  return {
    name: "dns-2025",
    settings: listDnsSettings(config),
    deploy: (plan) => deploy(plan, config),
    with: (texts) => dns2025({ ...changes, ...parseDnsSettings(config, texts) }),
  };
}

/** A zone's `machines` is its number of load balancers. */
function deploy({ zones }: Plan, config: Config): Deployment {
  const firstZone = zones[0]!.name;
  const dns = dnsMachine as Address;
  const sites = zones.map(({ name: zone, machines }) => ({
    zone,
    enactor: enactorMachine(zone) as Address,
    pool: `pool-${zone}` as Address,
    balancers: Array.from(
      { length: machines },
      (_, index) => `balancer-${zone}-${index + 1}` as Address,
    ),
  }));
  const balancers = sites.flatMap((site) => site.balancers);
  const enactors = sites.map((site) => site.enactor);
  const [plannerAddress, tableAddress] = ["planner", "table"] as Address[] as [Address, Address];
  const placeOnOwnMachine = <Setup extends object>(
    address: Address,
    role: AnyRole,
    setup: Setup,
  ): Placement => place({ address, machine: address, role, setup });
  const placements = [
    placeOnOwnMachine(dns, dnsService, { balancers, config }),
    placeOnOwnMachine(plannerAddress, planner, { dns, balancers, config }),
    placeOnOwnMachine("operator" as Address, operator, {
      dns,
      automation: [plannerAddress, ...enactors],
      config,
    }),
    placeOnOwnMachine(tableAddress, table, {}),
    ...enactors.map((address, index) =>
      placeOnOwnMachine(address, enactor, { index, enactors: enactors.length, dns, config }),
    ),
    ...balancers.map((address) =>
      placeOnOwnMachine(address, loadBalancer, {
        planner: plannerAddress,
        table: tableAddress,
        config,
      }),
    ),
    ...sites.map(({ pool }) => placeOnOwnMachine(pool, connectionPool, { dns, config })),
  ];
  const zoneByAddress = new Map(
    sites.flatMap((site) =>
      [site.enactor, site.pool, ...site.balancers].map((each) => [each, site.zone]),
    ),
  );
  const machines = placements.map(({ machine }): MachineSpec => {
    const flush = machine === dnsMachine ? { flush: constant(config.dnsWriteLatency) } : {};
    return { name: machine, zone: zoneByAddress.get(machine as Address) ?? firstZone, ...flush };
  });
  const entry = Object.fromEntries(sites.map(({ zone, pool }) => [zone, pool]));
  return { machines, placements, entry };
}

/** The incident's parts, laid out: load balancers and a pool in each zone, an enactor in each. */

import { constant } from "../../kernel/random/distribution.ts";
import type { Address, AnyRole, Role } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../kernel/topology.ts";
import { emptyStore, type ItemStore } from "../../parts/item-store.ts";
import { meteredAnswer } from "../../parts/metered-answer.ts";
import { settingTexts } from "../../parts/setting-texts.ts";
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

/** The table behind the load balancers: one copy, and sound. The incident was about finding it. */

export const table: Role<ItemStore, DnsMessage, never, object> = {
  name: "table",
  describe,
  start: emptyStore,
  handle(state, event, effects) {
    if (event.kind !== "message" || event.message.kind !== "forward") return;
    const { client, pool, request } = event.message;
    const response = meteredAnswer(state, request);
    effects.send(event.from, { kind: "reply", client, pool, response });
  },
};

/** The settings as texts. */
export const { shown, changed } = settingTexts<Config>(settings, bugs);

/** The machine of the DNS service, for faults; it stands in the first zone. */
export const dnsMachine = "dns";

/** The machine of a zone's enactor, for faults. */
export const enactorMachine = (zone: string): string => `enactor-${zone}`;

export function dns2025(changes: Partial<Config> = {}): System {
  const config = configure(changes);
  return {
    name: "dns-2025",
    settings: shown(config),
    deploy: (plan) => deploy(plan, config),
    with: (texts) => dns2025({ ...changes, ...changed(config, texts) }),
  };
}

/** `machines` of a zone is how many load balancers it has. */
function deploy({ zones }: Plan, config: Config): Deployment {
  const first = zones[0]!.name;
  const dns = dnsMachine as Address;
  const sites = zones.map(({ name: zone, machines }) => ({
    zone,
    enactor: enactorMachine(zone) as Address,
    pool: `pool-${zone}` as Address,
    balancers: Array.from({ length: machines }, (_, at) => `balancer-${zone}-${at + 1}` as Address),
  }));
  const balancers = sites.flatMap((site) => site.balancers);
  const enactors = sites.map((site) => site.enactor);
  const [planning, items] = ["planner", "table"] as Address[] as [Address, Address];
  const alone = <Setup extends object>(address: Address, role: AnyRole, setup: Setup): Placement =>
    place({ address, machine: address, role, setup });
  const placements = [
    alone(dns, dnsService, { balancers, config }),
    alone(planning, planner, { dns, balancers, config }),
    alone("operator" as Address, operator, { dns, automation: [planning, ...enactors], config }),
    alone(items, table, {}),
    ...enactors.map((address, index) =>
      alone(address, enactor, { index, enactors: enactors.length, dns, config }),
    ),
    ...balancers.map((address) =>
      alone(address, loadBalancer, { planner: planning, table: items, config }),
    ),
    ...sites.map(({ pool }) => alone(pool, connectionPool, { dns, config })),
  ];
  const zoneOf = new Map(
    sites.flatMap((site) =>
      [site.enactor, site.pool, ...site.balancers].map((each) => [each, site.zone]),
    ),
  );
  const machines = placements.map(({ machine }): MachineSpec => {
    const flush = machine === dnsMachine ? { flush: constant(config.changeTime) } : {};
    return { name: machine, zone: zoneOf.get(machine as Address) ?? first, ...flush };
  });
  const entry = Object.fromEntries(sites.map(({ zone, pool }) => [zone, pool]));
  return { machines, placements, entry };
}

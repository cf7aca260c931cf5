/**
 * Lays out the relational database: one server per zone, one of which is the primary, and a proxy
 * for each zone's clients.
 */

import { lognormal } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { ms } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { didYouMean } from "../../parts/nearest.ts";
import { settingTexts } from "../../parts/setting-texts.ts";
import { bugs } from "./bugs.ts";
import type { IndexSpec } from "./indexes.ts";
import { resolveIsolation } from "./isolation.ts";
import { proxy } from "./proxy.ts";
import { server } from "./server.ts";
import { type Config, configure, settings } from "./settings.ts";
import type { Job } from "./state.ts";

export interface Layout {
  /** An older name for the setting `firstLeader`. */
  readonly firstPrimary?: string;
  /** Zones whose server takes part in the leader lock but has no data. */
  readonly witnesses?: readonly string[];
  /** Zones whose server is never promoted, like Patroni's `nofailover`. */
  readonly neverPromoted?: readonly string[];
  readonly indexes?: readonly IndexSpec[];
  /** Scheduled statements that the primary runs. */
  readonly jobs?: readonly Job[];
}

export type Options = Partial<Config> & Layout;

const { shown, changed } = settingTexts<Config>(settings, bugs);

/** Assumption: a flushed append to a disk with power-loss protection. */
const flushLatency = lognormal({ median: ms(0.1), p99: ms(0.8) });

/** Throws a RangeError if the layout has no valid primary. */
export function relational(options: Options = {}): System {
  const {
    firstPrimary = settings.firstLeader.default,
    witnesses: _witnesses,
    neverPromoted: _never,
    indexes: _indexes,
    jobs: _jobs,
    ...changes
  } = options;
  const config = configure({ firstLeader: firstPrimary, ...changes });
  for (const { isolation } of options.jobs ?? []) resolveIsolation(config.engine, isolation);
  return {
    name: "relational",
    settings: shown(config),
    deploy: (plan) => deploy(plan, config, options),
    with: (texts) => relational({ ...options, ...changed(config, texts) }),
  };
}

/**
 * Each zone gets one server regardless of its machine count, because there is only one primary and
 * more copies would not make it faster.
 */
function deploy({ zones }: Plan, config: Config, layout: Layout): Deployment {
  const { firstPrimary, witnesses = [], neverPromoted = [], indexes = [], jobs = [] } = layout;
  const storage = zones
    .filter(({ machines }) => machines > 0)
    .map(({ name: zone }) => ({ zone, name: `storage-${zone}-1` as Address, flush: flushLatency }));
  const servers = storage.map(({ name: address, zone }) => ({
    address,
    isWitness: witnesses.includes(zone),
    isNeverPromoted: neverPromoted.includes(zone),
  }));
  const dataServers = servers.filter(({ isWitness }) => !isWitness).map(({ address }) => address);
  const { firstLeader } = config;
  const requestedPrimary = storage.find(({ zone }) => zone === firstLeader)?.name;
  // The released option `firstPrimary` may name a zone that a changed topology lacks.
  const mustExist = firstLeader !== settings.firstLeader.default && firstLeader !== firstPrimary;
  if (requestedPrimary === undefined && mustExist) {
    const names = storage.map(({ zone }) => zone);
    throw new RangeError(
      `invalid value "${firstLeader}" for setting firstLeader${didYouMean(firstLeader, names)}`,
    );
  }
  const promotable = servers
    .filter(({ isWitness, isNeverPromoted }) => !isWitness && !isNeverPromoted)
    .map(({ address }) => address);
  const first = requestedPrimary ?? promotable[0];
  if (first === undefined || !promotable.includes(first)) {
    throw new RangeError(
      "no valid first primary: its zone must have a server that is neither a witness nor excluded from promotion",
    );
  }
  const setup = { servers, first, indexes, jobs, config };
  const proxies = zones.map(({ name: zone }) => ({ zone, name: `proxy-${zone}` as Address }));
  return {
    machines: [...storage, ...proxies],
    placements: [
      ...storage.map(({ name: address }) =>
        place({ address, machine: address, role: server, setup }),
      ),
      ...proxies.map(({ name: address, zone }) => {
        const localServer = storage.find((each) => each.zone === zone)?.name;
        const near =
          localServer !== undefined && dataServers.includes(localServer) ? localServer : first;
        const proxySetup = { servers: dataServers, near, config };
        return place({ address, machine: address, role: proxy, setup: proxySetup });
      }),
    ],
    entry: Object.fromEntries(proxies.map(({ zone, name }) => [zone, name])),
  };
}

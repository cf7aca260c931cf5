/** The relational database, laid out: a server in each zone, one of them the primary, and a proxy for the clients of each. */

import { lognormal } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { ms } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { settingTexts } from "../../parts/setting-texts.ts";
import { bugs } from "./bugs.ts";
import type { IndexSpec } from "./indexes.ts";
import { proxy } from "./proxy.ts";
import { server } from "./server.ts";
import { type Config, configure, settings } from "./settings.ts";
import type { Job } from "./state.ts";

export interface Layout {
  /** Where its first primary is; absent: in the first zone. */
  readonly firstPrimary?: string;
  /** Zones whose server keeps the primary's lock and has no data. */
  readonly witnesses?: readonly string[];
  /** Zones whose server never becomes the primary, as Patroni's `nofailover` says of it. */
  readonly neverPromoted?: readonly string[];
  readonly indexes?: readonly IndexSpec[];
  /** What its primary does by itself. */
  readonly jobs?: readonly Job[];
}

export type Options = Partial<Config> & Layout;

const { shown, changed } = settingTexts<Config>(settings, bugs);

/** Assumption: a flushed append to a disk with power-loss protection. */
const flush = lognormal({ median: ms(0.1), p99: ms(0.8) });

/** Throws a RangeError for a layout without a primary. */
export function relational(options: Options = {}): System {
  const {
    firstPrimary: _first,
    witnesses: _witnesses,
    neverPromoted: _never,
    indexes: _indexes,
    jobs: _jobs,
    ...changes
  } = options;
  const config = configure(changes);
  return {
    name: "relational",
    settings: shown(config),
    deploy: (plan) => deploy(plan, config, options),
    with: (texts) => relational({ ...options, ...changed(config, texts) }),
  };
}

/** One server in a zone, however many machines it has: a table has one primary, and more copies do not make it faster. */
function deploy({ zones }: Plan, config: Config, layout: Layout): Deployment {
  const { firstPrimary, witnesses = [], neverPromoted = [], indexes = [], jobs = [] } = layout;
  const storage = zones
    .filter(({ machines }) => machines > 0)
    .map(({ name: zone }) => ({ zone, name: `storage-${zone}-1` as Address, flush }));
  const servers = storage.map(({ name: address, zone }) => ({
    address,
    isWitness: witnesses.includes(zone),
    isNeverPromoted: neverPromoted.includes(zone),
  }));
  const withData = servers.filter(({ isWitness }) => !isWitness).map(({ address }) => address);
  const inZone = storage.find(({ zone }) => zone === firstPrimary)?.name;
  const mayLead = servers
    .filter(({ isWitness, isNeverPromoted }) => !isWitness && !isNeverPromoted)
    .map(({ address }) => address);
  const first = inZone ?? mayLead[0];
  if (first === undefined || !mayLead.includes(first)) {
    throw new RangeError(
      "expected a zone for the first primary whose server has data and may lead, got none",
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
        const own = storage.find((each) => each.zone === zone)?.name;
        const near = own !== undefined && withData.includes(own) ? own : first;
        const about = { servers: withData, near, config };
        return place({ address, machine: address, role: proxy, setup: about });
      }),
    ],
    entry: Object.fromEntries(proxies.map(({ zone, name }) => [zone, name])),
  };
}

/**
 * Lays out the relational database: its servers, one of which is the primary, the lock service, and
 * a proxy for each zone's clients.
 */

import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, Stored, System } from "../../kernel/system.ts";
import { place, withInstantBoot } from "../../kernel/topology.ts";
import { formatItemName } from "../../parts/items/item-name.ts";
import { describeMachine } from "../../parts/settings/machine-settings.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { didYouMean } from "../../parts/text/nearest.ts";
import { bugs } from "./bugs.ts";
import type { IndexSpec } from "./indexes.ts";
import { resolveIsolation } from "./isolation.ts";
import { adjustTimeouts, describeAdjustment } from "./patroni/patroni-timeouts.ts";
import { proxy } from "./proxy.ts";
import type { Change } from "./rows.ts";
import { server } from "./server.ts";
import {
  annotateSetting,
  fitLockDefaults,
  listWarnings,
  validateReplicationMode,
  validateSettings,
  validateStandbyCount,
} from "./setting-checks.ts";
import { type Config, configure, settings } from "./settings.ts";
import { type Job, listLockMembers, type ServerSpec } from "./state.ts";
import { getFullKey } from "./writes.ts";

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

const { shown: listSettings, changed: parseSettings } = settingTexts<Config>(settings, bugs);

/** Throws a RangeError if the layout has no valid primary. */
export const relational = (options: Options = {}): System =>
  createSystem(withModeDefault(configure(), options), []);

function createSystem(options: Options, explicitNames: readonly string[]): System {
  const {
    firstPrimary = settings.firstLeader.default,
    witnesses: _witnesses,
    neverPromoted: _never,
    indexes: _indexes,
    jobs: _jobs,
    ...changes
  } = options;
  const requested = configure({ firstLeader: firstPrimary, ...changes });
  const adjusted = adjustTimeouts(requested, explicitNames);
  const config = fitLockDefaults(adjusted, explicitNames);
  for (const { isolation } of options.jobs ?? []) resolveIsolation(config.engine, isolation);
  validateSettings(config, explicitNames);
  const warnings = [
    ...describeAdjustment(requested, adjusted),
    ...listWarnings(config, changes, explicitNames),
  ];
  return {
    name: config.engine === "mysql" ? "mysql" : "postgres",
    settings: listSettings(config).map((setting) => annotateSetting(setting, config)),
    ...(warnings.length > 0 && { warnings }),
    deploy: (plan) => deploy(plan, config, options, explicitNames),
    with: (texts) =>
      createSystem({ ...options, ...withModeDefault(config, parseSettings(config, texts)) }, [
        ...explicitNames,
        ...Object.keys(texts),
      ]),
  };
}

/** Turning a synchronous mode on selects one standby, which is the default of synchronous_node_count. */
function withModeDefault(config: Config, changes: Options): Options {
  const isTurnedOn =
    (changes.replicationMode ?? "off") !== "off" && config.synchronousStandbys === 0;
  return isTurnedOn ? { synchronousStandbys: 1, ...changes } : changes;
}

/**
 * By default, each zone gets one server regardless of its machine count, because there is only one
 * primary and more copies would not make it faster.
 */
function deploy(
  { zones, stored = [], warmStart, leaderOffset = 0 }: Plan,
  config: Config,
  layout: Layout,
  explicitNames: readonly string[],
): Deployment {
  const { witnesses = [], neverPromoted = [], indexes = [], jobs = [] } = layout;
  const serverZones = zones.filter(({ machines }) => machines > 0);
  const storage = serverZones.flatMap(({ name, machines }) =>
    createMachines("storage", name, config.serversPerZone === "all" ? machines : 1, config),
  );
  const places = storage.flatMap(({ name, zone }) => [zone, name]);
  const nofailover = [...neverPromoted, ...parsePlaces(config, "nofailover", places)];
  const storageZones = serverZones.map(({ name }) => name);
  const witnessZones = [...witnesses, ...parsePlaces(config, "witnessZones", storageZones)];
  const emptyZones = zones.filter(({ machines }) => machines === 0).map(({ name }) => name);
  const lockZones = [
    ...(config.lockService === "dedicated" ? storageZones : []),
    ...parsePlaces(config, "voterZones", emptyZones),
  ];
  const servers = storage.map(({ name: address, zone }) => ({
    address,
    isWitness: witnessZones.includes(zone),
    isNeverPromoted: nofailover.includes(zone) || nofailover.includes(address),
  }));
  const dataServers = servers.filter(({ isWitness }) => !isWitness).map(({ address }) => address);
  const first = chooseFirstPrimary(storage, servers, config, layout, leaderOffset);
  validateReplicationMode(config);
  validateStandbyCount(config, explicitNames, dataServers.length - 1);
  // etcd needs an odd number of members, so the first primary's zone may get a second one.
  const firstZone = storage.find(({ name }) => name === first)!.zone;
  const lockMachines = lockZones.flatMap((name) =>
    createMachines("lock", name, name === firstZone && lockZones.length % 2 === 0 ? 2 : 1, config),
  );
  const lockServers = lockMachines.map(
    ({ name: address }): ServerSpec => ({
      address,
      isWitness: true,
      isNeverPromoted: true,
      isLockServer: true,
    }),
  );
  const initialRows = stored.map(toInitialRow);
  const setup = {
    servers: [...servers, ...lockServers],
    first,
    indexes,
    initialRows,
    jobs,
    config,
    ...(warmStart && { hasRunningLock: true }),
  };
  const proxies = zones.map(({ name: zone }) => ({ zone, name: `proxy-${zone}` as Address }));
  // Every server starts with a control file, so only a server that has lost its disk finds it empty.
  const disk = [{ kind: "control", isShutDown: false }] as const;
  return {
    machines: withInstantBoot([...storage, ...lockMachines, ...proxies], warmStart),
    placements: [
      ...[...storage, ...lockMachines].map(({ name: address }) =>
        place({ address, machine: address, role: server, setup, disk }),
      ),
      ...proxies.map(({ name: address, zone }) => {
        const localServer = storage.find((each) => each.zone === zone)?.name;
        const near =
          localServer !== undefined && dataServers.includes(localServer) ? localServer : first;
        const proxySetup = { servers: dataServers, near, config, ...(warmStart && { first }) };
        return place({ address, machine: address, role: proxy, setup: proxySetup });
      }),
    ],
    voters: listLockMembers(setup).map(({ address }) => address),
    stored,
    connections: config.connectionTimeout === 0 ? {} : { timeout: config.connectionTimeout },
    entry: Object.fromEntries(proxies.map(({ zone, name }) => [zone, name])),
  };
}

function parsePlaces(
  config: Config,
  setting: "nofailover" | `${"voter" | "witness"}Zones`,
  known: string[],
) {
  const names = new Set(config[setting] === "none" ? [] : config[setting].split(","));
  const unknown = [...names].find((name) => !known.includes(name));
  if (unknown === undefined) return names;
  const hint = known.length > 0 ? didYouMean(unknown, known) : ": every zone has a server";
  throw new RangeError(`invalid value "${unknown}" for setting ${setting}${hint}`);
}

function toInitialRow(item: Stored): Change {
  const { value, bytes, attributes } = item;
  return { key: formatItemName(item), value, bytes, of: getFullKey(item), attributes };
}

function chooseFirstPrimary(
  storage: readonly { readonly zone: string; readonly name: Address }[],
  servers: readonly ServerSpec[],
  { firstLeader }: Config,
  { firstPrimary }: Layout,
  leaderOffset: number,
): Address {
  const promotable = servers
    .filter(({ isWitness, isNeverPromoted }) => !isWitness && !isNeverPromoted)
    .map(({ address }) => address);
  const local = storage.filter(({ zone }) => zone === firstLeader).map(({ name }) => name);
  const requested = local.find((name) => promotable.includes(name)) ?? local[0];
  // The released option `firstPrimary` may name a zone that a changed topology lacks.
  const mustExist = firstLeader !== settings.firstLeader.default && firstLeader !== firstPrimary;
  if (requested === undefined && mustExist) {
    const zones = [...new Set(storage.map(({ zone }) => zone))];
    throw new RangeError(
      `invalid value "${firstLeader}" for setting firstLeader${didYouMean(firstLeader, zones)}`,
    );
  }
  const first = requested ?? promotable[leaderOffset % promotable.length];
  if (first !== undefined && promotable.includes(first)) return first;
  throw new RangeError(
    "no valid first primary: its zone must have a server that is neither a witness nor excluded from promotion",
  );
}

const createMachines = (prefix: string, zone: string, length: number, config: Config) =>
  Array.from({ length }, (_, index) => ({
    zone,
    name: `${prefix}-${zone}-${index + 1}` as Address,
    ...describeMachine(config),
  }));

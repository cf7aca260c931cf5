/**
 * MongoDB, laid out: a replica set with a member on each storage machine, and a driver for the clients of each zone; or
 * a sharded cluster, with a router for them.
 */

import { type Distribution, lognormal } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, System } from "../../kernel/system.ts";
import { ms } from "../../kernel/time.ts";
import { type Placement, place } from "../../kernel/topology.ts";
import { settingTexts } from "../../parts/setting-texts.ts";
import { bugs } from "./bugs.ts";
import { clientDriver } from "./client-driver.ts";
import { member } from "./member.ts";
import { type Config, configure, settings } from "./settings.ts";
import { router } from "./sharding/router.ts";
import type { MemberSetup, MemberSpec } from "./state.ts";

/** What the replica set's configuration says of its members, by zone. */
export interface Members {
  /** Where its first primary is; absent: in the first zone. */
  readonly firstPrimary?: string;
  /** Absent: 1. */
  readonly priorities?: Readonly<Record<string, number>>;
  /** Zones whose members vote and have no data. */
  readonly arbiters?: readonly string[];
}

export type Options = Partial<Config> & Members;

const { shown, changed } = settingTexts<Config>(settings, bugs);

/** Assumption: a flushed append to a disk with power-loss protection. */
const flush = lognormal({ median: ms(0.1), p99: ms(0.8) });

/** Throws a RangeError for members that make no replica set. */
export function mongodb(options: Options = {}): System {
  const { firstPrimary, priorities, arbiters, ...changes } = options;
  const config = configure(changes);
  return {
    name: "mongodb",
    settings: shown(config),
    deploy: (plan) => deploy(plan, config, options),
    with: (texts) => mongodb({ ...options, ...changed(config, texts) }),
  };
}

function deploy({ zones }: Plan, config: Config, about: Members): Deployment {
  const storage = zones.map(({ name: zone, machines }) =>
    Array.from({ length: machines }, (_, index) => machineIn(zone, `storage-${zone}-${index + 1}`)),
  );
  const entry = config.shards === 0 ? "driver" : "router";
  const entries = zones.map(({ name: zone }) => ({ zone, name: `${entry}-${zone}` as Address }));
  const drivers = entries.map(({ name }) => name);
  const laidOut =
    config.shards === 0
      ? alone(storage.flat(), drivers, config, about)
      : sharded(storage, drivers, config, about);
  return {
    machines: [...laidOut.machines, ...entries],
    placements: laidOut.placements,
    entry: Object.fromEntries(entries.map(({ zone, name }) => [zone, name])),
  };
}

interface StorageMachine {
  readonly zone: string;
  readonly name: Address;
  readonly flush: Distribution;
}

const machineIn = (zone: string, name: string): StorageMachine => ({
  zone,
  name: name as Address,
  flush,
});

interface LaidOut {
  readonly machines: readonly StorageMachine[];
  readonly placements: readonly Placement[];
}

function alone(
  machines: readonly StorageMachine[],
  drivers: readonly Address[],
  config: Config,
  about: Members,
): LaidOut {
  const set = replicaSet(machines, drivers, config, about);
  const setup = { members: withData(set), config };
  return {
    machines,
    placements: [
      ...placed(set),
      ...drivers.map((address) => place({ address, machine: address, role: clientDriver, setup })),
    ],
  };
}

function replicaSet(
  machines: readonly StorageMachine[],
  drivers: readonly Address[],
  config: Config,
  { firstPrimary, priorities = {}, arbiters = [] }: Members,
  /** Where none is named: its place among those that may be the first primary. */
  turn = 0,
): MemberSetup {
  const members = machines.map(({ name: address, zone }): MemberSpec => {
    const isArbiter = arbiters.includes(zone);
    return { address, isArbiter, priority: isArbiter ? 0 : (priorities[zone] ?? 1) };
  });
  const electable = members.filter(({ priority }) => priority > 0);
  const inZone = machines.find(({ zone }) => zone === firstPrimary)?.name;
  const first = inZone ?? electable[turn % electable.length]?.address;
  if (first === undefined || !electable.some(({ address }) => address === first)) {
    throw new RangeError("expected a first primary with data and a priority above 0, got none");
  }
  return { members, configVersion: 1, first, drivers, config };
}

const withData = ({ members }: MemberSetup): readonly Address[] =>
  members.filter(({ isArbiter }) => !isArbiter).map(({ address }) => address);

const placed = (setup: MemberSetup): readonly Placement[] =>
  setup.members.map(({ address }) => place({ address, machine: address, role: member, setup }));

/** Machines are dealt out in turn, zone by zone, so that a shard's members are far from one another. */
function sharded(
  storage: readonly (readonly StorageMachine[])[],
  routers: readonly Address[],
  config: Config,
  about: Members,
): LaidOut {
  const { shards: count, shardMembers: size } = config;
  const most = Math.max(...storage.map(({ length }) => length));
  const inTurn = Array.from({ length: most }, (_, index) =>
    storage.flatMap((machines) => machines.slice(index, index + 1)),
  ).flat();
  if (inTurn.length < count * size) {
    throw new RangeError(
      `expected ${count * size} storage machines for ${count} shards of ${size}, got ${inTurn.length}`,
    );
  }
  if (config.causalSessions) {
    throw new RangeError("expected no causal sessions in a sharded cluster: this model has none");
  }
  const sets = Array.from({ length: count }, (_, index) => ({
    name: `shard-${index + 1}`,
    set: replicaSet(inTurn.slice(index * size, (index + 1) * size), routers, config, about, index),
  }));
  // An even number of them can lose no more than one less can.
  const zones = storage.length < 3 ? storage.slice(0, 1) : storage.slice(0, 3);
  const servers = zones.map(([first]) => machineIn(first!.zone, `config-${first!.zone}`));
  const cluster = {
    configServers: servers.map(({ name }) => name),
    shards: sets.map(({ name, set }) => ({ name, members: withData(set) })),
  };
  // They hear at once who is the primary.
  const askers = [...cluster.shards.flatMap(({ members }) => members), ...routers];
  const configSet = replicaSet(servers, askers, config, {});
  const setup = { ...cluster, config };
  return {
    machines: [...inTurn, ...servers],
    placements: [
      ...sets.flatMap(({ name, set }) => placed({ ...set, cluster: { ...cluster, shard: name } })),
      ...placed({ ...configSet, cluster: { ...cluster, shard: undefined } }),
      ...routers.map((address) => place({ address, machine: address, role: router, setup })),
    ],
  };
}

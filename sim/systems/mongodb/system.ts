/**
 * Lays out MongoDB: either a replica set with one member per storage machine and a driver per zone,
 * or a sharded cluster with a router per zone.
 */

import type { Distribution } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Deployment, Plan, Stored, System } from "../../kernel/system.ts";
import { type Placement, place, withInstantBoot } from "../../kernel/topology.ts";
import { getCachedKeyHash } from "../../parts/items/key-hash.ts";
import type { SecondaryIndex } from "../../parts/items/secondary-index.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import { describeMachine } from "../../parts/settings/machine-settings.ts";
import type { DisplayedSetting } from "../../parts/settings/setting.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { bugs } from "./bugs.ts";
import { computeChange } from "./document-changes.ts";
import type { Change } from "./documents.ts";
import { clientDriver } from "./driver/client-driver.ts";
import { member } from "./member.ts";
import { checkLayoutNames, createMembers, parseNames } from "./member-layout.ts";
import type { MemberSetup } from "./member-setup.ts";
import type { MongoRecord } from "./messages.ts";
import { getDefaultWriteConcern } from "./oplog-writer.ts";
import { initialOpTime } from "./optime.ts";
import { type Config, configure, settings } from "./settings.ts";
import { findShardForHash } from "./sharding/cluster-map.ts";
import { createFoundingMap } from "./sharding/config-servers.ts";
import { router } from "./sharding/router.ts";

/** The layout settings in structured form. Each name is a zone or a machine. */
export interface Members {
  /** An alias of `firstLeader`. */
  readonly firstPrimary?: string;
  /** Election priorities. Each defaults to 1. */
  readonly priorities?: Readonly<Record<string, number>> | string;
  /** The members that are arbiters. */
  readonly arbiters?: readonly string[] | string;
}

export type Options = Partial<Omit<Config, keyof Members | keyof Plan>> &
  Members & {
    /** Named indexes. A query can also give an attribute as the name of its index. */
    readonly indexes?: readonly SecondaryIndex[];
  };

const { shown: listSettings, changed: parseSettings } = settingTexts<Config>(settings, bugs);

/** Throws a RangeError if the members cannot form a replica set. */
export function mongodb(options: Options = {}): System {
  const { firstPrimary, priorities = {}, arbiters = [], indexes = [], ...changes } = options;
  const config = configure({
    ...(firstPrimary !== undefined && { firstLeader: firstPrimary }),
    priorities:
      typeof priorities === "string"
        ? priorities
        : formatList(Object.entries(priorities).map((entry) => entry.join(":"))),
    arbiters: typeof arbiters === "string" ? arbiters : formatList(arbiters),
    ...changes,
  });
  return {
    name: "mongodb",
    settings: listSettings(config).map(markUnused),
    deploy: (plan) => deploy(plan, config, indexes),
    with: (texts) => mongodb({ ...options, ...parseSettings(config, texts) }),
  };
}

const markUnused = (setting: DisplayedSetting): DisplayedSetting =>
  setting.name === "silentFailures"
    ? { ...setting, unused: "the fault determines whether a member is silent" }
    : setting;

const formatList = (items: readonly string[]): string => items.join(",") || "none";

function deploy(
  { zones, stored = [], warmStart, keySalt, leaderOffset }: Plan,
  configured: Config,
  indexes: readonly SecondaryIndex[],
): Deployment {
  const config = { ...configured, keySalt, leaderOffset };
  // An arbiter stores no data, so it can be in a zone that has no storage machine.
  const arbiters = parseNames(config.arbiters) ?? [];
  const storage = zones.map(({ name: zone, machines }) =>
    Array.from({ length: machines || Number(arbiters.includes(zone)) }, (_, index) =>
      createMachine(zone, `storage-${zone}-${index + 1}`, config),
    ),
  );
  checkLayoutNames(storage.flat(), config);
  const entryRole = config.shards === 0 ? "driver" : "router";
  const entries = zones.map(({ name: zone }) => ({
    zone,
    name: `${entryRole}-${zone}` as Address,
  }));
  const drivers = entries.map(({ name }) => name);
  const layout =
    config.shards === 0
      ? layOutReplicaSet(storage.flat(), drivers, config)
      : layOutShardedCluster(storage, drivers, config);
  return {
    machines: withInstantBoot([...layout.machines, ...entries], warmStart),
    placements: [
      ...layout.sets.flatMap((set) =>
        placeMembers({ indexes, initialDocuments: listInitialDocuments(set, stored), ...set }),
      ),
      ...layout.entries,
    ],
    voters: config.shards === 0 ? layout.machines.map(({ name }) => name) : undefined,
    writeLevel: getDefaultWriteConcern(layout.sets[0]!),
    stored,
    connections: {},
    entry: Object.fromEntries(entries.map(({ zone, name }) => [zone, name])),
  };
}

interface StorageMachine {
  readonly zone: string;
  readonly name: Address;
  readonly flush: Distribution;
}

const createMachine = (zone: string, name: string, config: Config): StorageMachine => ({
  zone,
  name: name as Address,
  ...describeMachine(config),
});

interface ClusterLayout {
  readonly machines: readonly StorageMachine[];
  readonly sets: readonly MemberSetup[];
  /** The drivers or routers. */
  readonly entries: readonly Placement[];
}

function layOutReplicaSet(
  machines: readonly StorageMachine[],
  drivers: readonly Address[],
  config: Config,
): ClusterLayout {
  const set = createReplicaSetSetup(machines, drivers, config);
  const setup = { members: listDataBearingMembers(set), config };
  return {
    machines,
    sets: [set],
    entries: drivers.map((address) =>
      place({ address, machine: address, role: clientDriver, setup }),
    ),
  };
}

function createReplicaSetSetup(
  machines: readonly StorageMachine[],
  drivers: readonly Address[],
  config: Config,
  primaryIndex = 0,
): MemberSetup {
  const { members, first } = createMembers(machines, config, primaryIndex);
  const hasTwoSecondaries = members.filter(({ isArbiter }) => !isArbiter).length >= 3;
  if (config.startsChained && !(config.chaining && hasTwoSecondaries))
    throw new RangeError("startsChained needs chaining and at least three data-bearing members");
  return { members, configVersion: 1, first, drivers, config };
}

const listDataBearingMembers = ({ members }: MemberSetup): readonly Address[] =>
  members.filter(({ isArbiter }) => !isArbiter).map(({ address }) => address);

/** Every member starts with a record of its last vote, so only a lost disk is empty. */
function placeMembers(setup: MemberSetup): readonly Placement[] {
  const checkpoint = createInitialCheckpoint(setup);
  return setup.members.map(({ address, isArbiter }) =>
    place({
      address,
      machine: address,
      role: member,
      setup,
      disk: [...(isArbiter ? [] : checkpoint), { kind: "voted", term: 0, for: address }],
    }),
  );
}

/**
 * Assigns machines to shards round-robin across zones, so that a shard's members are in different
 * zones.
 */
function layOutShardedCluster(
  storage: readonly (readonly StorageMachine[])[],
  routers: readonly Address[],
  config: Config,
): ClusterLayout {
  const { shards: shardCount, membersPerShard } = config;
  const maxPerZone = Math.max(...storage.map(({ length }) => length));
  const interleaved = Array.from({ length: maxPerZone }, (_, index) =>
    storage.flatMap((machines) => machines.slice(index, index + 1)),
  ).flat();
  if (interleaved.length < shardCount * membersPerShard) {
    throw new RangeError(
      `not enough storage machines: ${shardCount} shards of ${membersPerShard} members need ${shardCount * membersPerShard}, got ${interleaved.length}; add nodes under topology, or lower membersPerShard`,
    );
  }
  if (config.causalSessions) {
    throw new RangeError(
      "causal sessions are not supported in a sharded cluster: turn off causalSessions or set shards to 0",
    );
  }
  const sets = Array.from({ length: shardCount }, (_, index) => ({
    name: `shard-${index + 1}`,
    set: createReplicaSetSetup(
      interleaved.slice(index * membersPerShard, (index + 1) * membersPerShard),
      routers,
      config,
      index,
    ),
  }));
  // Use one or three config servers, because two tolerate no more failures than one.
  const serverZones = storage.filter(({ length }) => length > 0);
  const zones = serverZones.slice(0, serverZones.length < 3 ? 1 : 3);
  const servers = zones.map(([first]) =>
    createMachine(first!.zone, `config-${first!.zone}`, config),
  );
  const cluster = {
    configServers: servers.map(({ name }) => name),
    shards: sets.map(({ name, set }) => ({ name, members: listDataBearingMembers(set) })),
  };
  // These nodes are notified as soon as the config servers elect a primary.
  const subscribers = [...cluster.shards.flatMap(({ members }) => members), ...routers];
  const configSet = createReplicaSetSetup(servers, subscribers, {
    ...config,
    priorities: "none",
    arbiters: "none",
    firstLeader: "auto",
    startsChained: false,
  });
  const setup = { ...cluster, config };
  return {
    machines: [...interleaved, ...servers],
    sets: [
      ...sets.map(({ name, set }) => ({ ...set, cluster: { ...cluster, shard: name } })),
      { ...configSet, cluster: { ...cluster, shard: undefined } },
    ],
    entries: routers.map((address) => place({ address, machine: address, role: router, setup })),
  };
}

/** Returns the documents that a replica set starts with. A shard has only those that it owns. */
function listInitialDocuments(setup: MemberSetup, items: readonly Stored[]): readonly Change[] {
  const map = setup.cluster && createFoundingMap({ setup });
  const salt = setup.config.keySalt;
  return items
    .filter(
      ({ key }) =>
        !map || findShardForHash(map, getCachedKeyHash(key, salt)) === setup.cluster!.shard,
    )
    .map((item) => {
      const put = { kind: "put", request: -1 as RequestId, condition: undefined, ...item } as const;
      const { request: _, ...document } = computeChange(put, undefined, put.request);
      return document;
    });
}

function createInitialCheckpoint({
  initialDocuments = [],
  first,
}: MemberSetup): readonly MongoRecord[] {
  if (initialDocuments.length === 0) return [];
  const at = initialOpTime;
  const documents = initialDocuments.map(
    ({ key, ...content }) => [key, { at, ...content }] as const,
  );
  const data = { at, documents, terms: [{ term: 0, first: 1 }] };
  // The oplog no longer has these writes, so a member without them needs an initial sync.
  return [{ kind: "checkpoint", data, entries: [], vote: { term: 0, for: first } }];
}

/**
 * Describes each database. Every list of them is derived from these entries. A database's code is
 * loaded on demand.
 */

import type { SettingValues } from "../../../properties/contracts/guarantee.ts";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { getSystemFamily } from "../../../sim/parts/settings/system-family.ts";
import type { Topology } from "../../engine/topology.ts";
import type { ComparisonProfile, DatabaseEntry } from "./database-entry.ts";
import { attributeFeatures, type ListedSystem } from "./database-entry.ts";

/** The name of DynamoDB as one replication group, without tables, limits or replica replacement. */
export const singlePartitionName = "dynamodb-partition";

const resizeZones = (zones: readonly Zone[], resize: (machines: number) => number) =>
  zones.map((zone) => (zone.machines === 0 ? zone : { ...zone, machines: resize(zone.machines) }));

const everyNodeHint = "every node is a replica, so change topology.zones";

const quorumSizes = [..."123456789"];

const databases = [
  {
    name: "dynamodb",
    titles: { dynamodb: "DynamoDB", [singlePartitionName]: "DynamoDB, one group" },
    allLevels: ["strong", "eventual"],
    aliases: { [singlePartitionName]: {} },
    // These apply to the single replication group. `deployTable` builds the whole service.
    unsupported: ["indexes", "sort keys", "transactions"],
    events: `write-acknowledged election-started election-won
      pre-vote-rejected=election-dropped leader-serving=leader-serves leadership-transferred=handed-over
      duplicate-ignored=copy-ignored replica-recovered=recovery-done replica-replacement-started=join-begun
      replica-replaced=replica-healed route-cache-miss=cache-miss request-redirected=second-hop
      split-started=split-begun split-applied hot-item-split-requested=split-wanted-for-hot-item
      split-skipped-for-hot-item=split-refused-one-hot-key
      split-skipped-for-sequential-keys=split-refused-moving-front throttled-by-partition
      throttled-by-gsi=throttled-by-index adaptive-capacity-adjusted=allocations-set
      partition-backfilled=index-partition-scanned item-collection-full=collection-full
      transaction-committed transaction-canceled transaction-recovered expired-item-removed
      consumer-resumed batch-failed records-discarded=records-put-aside shard-finished=shard-read-out
      replicated-write-timed-out=other-region-silent`,
    profile: {
      quorumHints: {
        N: "DynamoDB has three replicas of each partition; dynamo and cassandra can change N",
        R: "DynamoDB reads one replica; set the workload's reads to strong or eventual",
      },
    },
    load: () => import("../dynamodb.ts").then(({ dynamodb }) => dynamodb()),
  },
  {
    name: "dynamo",
    titles: { dynamo: "Dynamo" },
    isLeaderless: true,
    allLevels: ["R1W1", "R2W2"],
    settings: Object.fromEntries(
      quorumSizes.flatMap((readQuorumSize) =>
        quorumSizes.map((writeQuorumSize) => [
          `R${readQuorumSize}W${writeQuorumSize}`,
          { readQuorumSize, writeQuorumSize },
        ]),
      ),
    ),
    unsupported: ["indexes", "sort keys", "queries and scans", "transactions", attributeFeatures],
    classified: "PA/EL (Abadi 2012)",
    replicaCountSetting: "replicationFactor",
    events: "hint-stored=hint-kept peer-failed siblings-read",
    profile: {
      fitZones: (zones) =>
        zones.some(({ machines }) => machines === 1)
          ? {
              zones: resizeZones(zones, (machines) => Math.max(2, machines)),
              reason: "two nodes per zone, because a sloppy quorum needs spare nodes",
            }
          : undefined,
    },
    load: () => import("../dynamo.ts").then(({ dynamo }) => dynamo()),
  },
  {
    name: "cassandra",
    titles: { cassandra: "Cassandra" },
    hasUnindexedCounters: true,
    isLeaderless: true,
    levels: ["ONE", "QUORUM"],
    allLevels: ["ONE", "QUORUM", "ALL"],
    unsupported: ["sort keys", "queries and scans", "puts to an atomic counter", attributeFeatures],
    classified: "PA/EL (Abadi 2012)",
    replicaCountSetting: "replicationFactor",
    events: `write-acknowledged hint-delivered hint-dropped node-joining node-left
      paxos-committed=paxos-agreed index-queried=index-asked index-results-compared=index-compared`,
    profile: {
      writeLevelSetting: "writeConsistency",
      readLevelSetting: "strongReadLevel",
      assumption: { setting: "clockError", control: "0s" },
    },
    load: (indexes) => import("../cassandra.ts").then(({ cassandra }) => cassandra({ indexes })),
  },
  {
    name: "mongodb",
    titles: { mongodb: "MongoDB" },
    levels: ["w:1+local", "majority+local", "majority+linearizable"],
    allLevels: ["w:1+local", "majority", "majority+linearizable"],
    unsupported: [attributeFeatures],
    classified: "PA/EC (Abadi 2012, for the defaults at that time)",
    replicaCountSetting: "membersPerShard",
    events: `election-won leadership-transferred=handed-over stepped-down rolled-back
      range-migrated=range-moved causal-read-waited=read-waits-for-its-session write-conflict
      transaction-retry-detected=transaction-known write-delayed-by-flow-control=write-slowed`,
    profile: {
      quorumHints: { N: everyNodeHint, R: "did you mean strongReadLevel?" },
      writeLevelSetting: "writeConcern",
      readLevelSetting: "strongReadLevel",
      fitZones(zones, { shards }) {
        const members = zones.reduce((sum, { machines }) => sum + machines, 0);
        const isValidReplicaSet = members <= 7 && members % 2 === 1;
        if (shards !== "0" || isValidReplicaSet || zones.every(({ machines }) => machines <= 1))
          return undefined;
        return {
          zones: resizeZones(zones, () => 1),
          reason:
            "one member per zone, because a replica set has an odd number of voters, at most 7",
        };
      },
    },
    load: (indexes) => import("../mongodb.ts").then(({ mongodb }) => mongodb({ indexes })),
  },
  {
    name: "relational",
    titles: { postgres: "PostgreSQL", mysql: "MySQL" },
    levels: ["local", "on"],
    aliases: {
      postgres: { engine: "postgresql" },
      postgresql: { engine: "postgresql" },
      mysql: { engine: "mysql" },
    },
    unsupported: [attributeFeatures],
    events: `promoted rewound promotion-rejected-for-lag=lags-too-far-behind
      commit-wait-canceled semi-sync-disabled=semi-sync-off deadlock lock-wait=lock-waited-for
      lock-timeout=lock-time-out serialization-failure=not-serializable vacuum-started=vacuum-begins
      transaction-ids-exhausted=out-of-transaction-numbers`,
    profile: {
      quorumHints: {
        N: everyNodeHint,
        R: "did you mean standbyReads?",
        W: "did you mean synchronousStandbys?",
      },
      writeLevelSetting: "synchronousCommit",
      supportWriteLevel(level, { synchronousStandbys, replicationMode }): SettingValues {
        // A level does not override the synchronous_mode that the user has chosen.
        if (replicationMode !== "fixed-quorum") return {};
        const waitsForStandby = level !== "off" && level !== "local";
        if (waitsForStandby) return synchronousStandbys === "0" ? { synchronousStandbys: "1" } : {};
        return synchronousStandbys === "1" ? { synchronousStandbys: "0" } : {};
      },
      productSetting: "engine",
    },
    load: (indexes) => import("../relational.ts").then(({ relational }) => relational({ indexes })),
  },
] as const satisfies readonly DatabaseEntry[];

export const listedSystems: readonly DatabaseEntry[] = databases;

/** Takes the `name` of a system. Returns undefined for a user's own system. */
export const findDatabase = (name: string) =>
  listedSystems.find((each) => each.name === getSystemFamily(name));

/** Replaces the other spellings of PostgreSQL in `NAME[:LEVEL]`. */
export const toStandardSpec = (spec: string, product = "postgres"): string =>
  spec.replace(/^(relational|postgresql)(?=$|[: ])/i, product);

export const getComparisonProfile = ({ name }: { readonly name: string }): ComparisonProfile =>
  findDatabase(name)?.profile ?? {};

export type DatabaseName = (typeof databases)[number]["name"];

/** The name or alias of a database. */
export type SystemName = (typeof databases)[number] extends infer Each
  ? Each extends { name: infer Name extends string; aliases?: infer Aliases }
    ? Name | (keyof Aliases & string)
    : never
  : never;

export const databaseNames: readonly DatabaseName[] = databases.map(({ name }) => name);

/** Every name that `findListedSystem` accepts. */
export const systemNames: readonly string[] = listedSystems.flatMap(({ name, aliases = {} }) => [
  name,
  ...Object.keys(aliases),
]);

/** Gives a system the settings that its alias stands for. */
export function applyName(listed: ListedSystem, name: string, system: SystemUnderTest) {
  const settings = listed.aliases?.[name];
  return settings === undefined ? system : (system.with(settings) as SystemUnderTest);
}

/** Finds a system by its name or an alias. `load` applies the settings of that name. */
export function findListedSystem(name: string): ListedSystem | undefined {
  const listed = listedSystems.find(
    (each) => each.name === name || Object.hasOwn(each.aliases ?? {}, name),
  );
  return (
    listed && {
      ...listed,
      load: async (indexes) => applyName(listed, name, await listed.load(indexes)),
    }
  );
}

/** Returns the reason that a system cannot follow the operator's steps in a topology, if any. */
export function findTopologyObstacle(name: string, { membership, regionRouting }: Topology) {
  if (regionRouting && name !== "dynamodb")
    return "only the clients of dynamodb can switch Regions";
  if (membership === undefined || name === "cassandra") return undefined;
  if (name !== "dynamo") return "joins and removals are modeled only for cassandra and dynamo";
  if (membership.some(({ kind }) => kind === "remove")) return "its model cannot remove a node";
  return membership.some(({ streaming }) => streaming !== undefined)
    ? "it has no choice of streaming: a node joins at once and then receives its keys"
    : undefined;
}

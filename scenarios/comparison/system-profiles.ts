/** What a comparison must know about each database in order to set it up fairly. */

import type { SettingValues } from "../../properties/guarantee.ts";
import type { Zone } from "../../sim/kernel/system.ts";

export interface ComparisonProfile {
  /** What takes the place of N, R or W, if the system has no such setting. */
  readonly quorumHints?: Readonly<Record<string, string>>;
  /**
   * The setting that holds the default write level. Transactions and the later steps of a request
   * specify no level, so a column's level reaches them through this setting.
   */
  readonly writeLevelSetting?: string;
  /** Returns the other settings that a write level requires, such as a synchronous standby. */
  supportWriteLevel?(level: string, settings: SettingValues): SettingValues;
  /** Returns the level of a write that specifies none. Defaults to `writeLevelSetting`'s value. */
  resolveWriteLevel?(settings: SettingValues): string;
  /** Names the cause if a write level is weaker than its name suggests. */
  explainWeakWrite?(level: string, settings: SettingValues): string | undefined;
  /** Returns the level at which the system serves a read. Defaults to the requested level. */
  resolveReadLevel?(requested: string, settings: SettingValues): string;
  /** Describes a read at this level, for a product that has no level of that name. */
  nameRead?(level: string, settings: SettingValues): string;
  /** The setting that maps a "strong" read, such as that of a read-modify-write, to a level. */
  readonly readLevelSetting?: string;
  /** Conditional writes are linearizable whatever their write level. */
  readonly hasSerialConditions?: true;
  /** The real system's response to an increment does not contain the new value. */
  readonly hidesCounterValues?: true;
  /** The setting that distinguishes the products that the system models. */
  readonly productSetting?: string;
  /** An assumed setting that can decide a verdict, and the value that removes its effect. */
  readonly assumption?: { readonly setting: string; readonly control: string };
  /** Adapts the machines of a built-in scenario, which was written for another configuration. */
  fitZones?(zones: readonly Zone[], settings: SettingValues): FittedZones | undefined;
}

interface FittedZones {
  readonly zones: readonly Zone[];
  readonly reason: string;
}

const resizeZones = (zones: readonly Zone[], resize: (machines: number) => number) =>
  zones.map((zone) => (zone.machines === 0 ? zone : { ...zone, machines: resize(zone.machines) }));

const resolveNamedReadLevel = (requested: string, settings: SettingValues): string =>
  ({ strong: settings.strongReadLevel, eventual: settings.eventualReadLevel })[requested] ??
  requested;

const everyNodeHint = "every node is a replica, so change topology.zones";

const profiles: Readonly<Record<string, ComparisonProfile>> = {
  dynamodb: {
    quorumHints: {
      N: "DynamoDB has three replicas of each partition; dynamo and cassandra can change N",
      R: "DynamoDB reads one replica; set the workload's reads to strong or eventual",
    },
    nameRead: (level) => `${level === "eventual" ? "an eventually" : "a strongly"} consistent read`,
  },
  dynamo: {
    nameRead: (_, { readQuorumSize }) => `a read with R=${readQuorumSize}`,
    fitZones: (zones) =>
      zones.some(({ machines }) => machines === 1)
        ? {
            zones: resizeZones(zones, (machines) => Math.max(2, machines)),
            reason: "two nodes per zone, because a sloppy quorum needs spare nodes",
          }
        : undefined,
  },
  cassandra: {
    writeLevelSetting: "writeConsistency",
    readLevelSetting: "strongReadLevel",
    resolveReadLevel: resolveNamedReadLevel,
    hasSerialConditions: true,
    hidesCounterValues: true,
    assumption: { setting: "clockError", control: "0s" },
  },
  mongodb: {
    quorumHints: { N: everyNodeHint, R: "did you mean strongReadLevel?" },
    writeLevelSetting: "writeConcern",
    readLevelSetting: "strongReadLevel",
    resolveReadLevel: resolveNamedReadLevel,
    // With arbiters, the implicit default can be w:1.
    resolveWriteLevel: ({ writeConcern: writes = "", arbiters = "" }) =>
      writes !== "implicit" ? writes : ["", "none"].includes(arbiters) ? "majority" : "w:1",
    fitZones(zones, { shards }) {
      const members = zones.reduce((sum, { machines }) => sum + machines, 0);
      const isValidReplicaSet = members <= 7 && members % 2 === 1;
      if (shards !== "0" || isValidReplicaSet || zones.every(({ machines }) => machines <= 1))
        return undefined;
      return {
        zones: resizeZones(zones, () => 1),
        reason: "one member per zone, because a replica set has an odd number of voters, at most 7",
      };
    },
  },
  relational: {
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
    explainWeakWrite(level, { engine, replicationMode, synchronousStandbys, semiSyncTimeout }) {
      if (level === "off" || level === "local") return undefined;
      if (replicationMode === "off")
        return "synchronous_mode is off, so replication is asynchronous";
      if (engine !== "mysql" || synchronousStandbys === "0") return undefined;
      return `semisynchronous replication falls back to asynchronous after its timeout of ${semiSyncTimeout}`;
    },
    // Without standby reads, the primary serves every read in the same way.
    resolveReadLevel: (requested, { standbyReads }) =>
      standbyReads === "on" ? requested : "strong",
    nameRead: (level) => (level === "eventual" ? "a read on a standby" : "a read after a failover"),
    productSetting: "engine",
  },
};

/** A user's own system has an empty profile. */
export const getComparisonProfile = ({ name }: { readonly name: string }): ComparisonProfile =>
  Object.hasOwn(profiles, name) ? profiles[name]! : {};

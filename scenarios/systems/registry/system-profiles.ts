/** What a comparison must know about each database in order to set it up fairly. */

import type { SettingValues } from "../../../properties/contracts/guarantee.ts";
import type { Zone } from "../../../sim/kernel/system.ts";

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
  /** The setting that maps a "strong" read, such as that of a read-modify-write, to a level. */
  readonly readLevelSetting?: string;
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

const everyNodeHint = "every node is a replica, so change topology.zones";

const profiles: Readonly<Record<string, ComparisonProfile>> = {
  dynamodb: {
    quorumHints: {
      N: "DynamoDB has three replicas of each partition; dynamo and cassandra can change N",
      R: "DynamoDB reads one replica; set the workload's reads to strong or eventual",
    },
  },
  dynamo: {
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
    assumption: { setting: "clockError", control: "0s" },
  },
  mongodb: {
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
    productSetting: "engine",
  },
};

/** A user's own system has an empty profile. */
export const getComparisonProfile = ({ name }: { readonly name: string }): ComparisonProfile =>
  Object.hasOwn(profiles, name) ? profiles[name]! : {};

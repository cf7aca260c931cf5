/** What the list of databases states about each one. */

import type { SettingValues } from "../../../properties/contracts/guarantee.ts";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { Zone } from "../../../sim/kernel/system.ts";

export interface QueriedIndex {
  readonly name: string;
  /** The attribute that is the index key. */
  readonly key: string;
  readonly table?: string;
}

export const attributeFeatures = "conditions, updates or filters on attributes";

export type TableFeature =
  | "indexes"
  | "sort keys"
  | "queries and scans"
  | "transactions"
  | "puts to an atomic counter"
  | typeof attributeFeatures;

export interface ListedSystem {
  readonly name: string;
  /**
   * Consistency levels to compare when the user lists no systems, in the syntax of `--systems
   * NAME:LEVEL`. Defaults to the scenario's.
   */
  readonly levels?: readonly string[];
  /** Consistency levels for the PACELC table. Defaults to `levels`. */
  readonly allLevels?: readonly string[];
  /** Levels that are system-wide settings and cannot be chosen per request. */
  readonly settings?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Other names for the system, each with the settings that it selects. */
  readonly aliases?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The table and workload features that the model does not support. */
  readonly unsupported?: readonly TableFeature[];
  /** An increment cannot set other attributes, such as an index key. */
  readonly hasUnindexedCounters?: true;
  /**
   * No node is elected, so none can step down. Scenario files set `replicationFactor` in such a
   * database, and `firstLeader` in any other.
   */
  readonly isLeaderless?: true;
  /** The published PACELC class and its source. Omitted if none is known. */
  readonly classified?: string;
  /**
   * @param indexes the indexes that the scenario's clients query, for systems that must declare
   * them
   */
  load(indexes: readonly QueriedIndex[]): Promise<SystemUnderTest>;
}

export interface DatabaseEntry extends ListedSystem {
  /** The playground's label for the name, or for each alias that it offers. */
  readonly titles: Readonly<Record<string, string>>;
  /** The setting that is fitted to the nodes of a scenario file, if its default cannot be deployed. */
  readonly replicaCountSetting?: string;
  /** The events of `expect.events`. If a coverage mark has another name, that follows "=". */
  readonly events: string;
  readonly profile: ComparisonProfile;
}

/** What a comparison must know about a database in order to set it up fairly. */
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
  /** The setting that maps a "strong" read, such as a final read, to a level. */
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

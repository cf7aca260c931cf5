/** The registry of systems that can be compared. Each system is loaded on demand. */

import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import type { Topology } from "../../engine/topology.ts";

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
   * Consistency levels to compare when the user names none, in the syntax of `--systems
   * NAME:LEVEL`. Defaults to the scenario's.
   */
  readonly levels?: readonly string[];
  /** The product's default read level. It gets a column of its own if the user lists no systems. */
  readonly defaultReads?: string;
  /** Consistency levels for the PACELC table. Defaults to `levels`. */
  readonly allLevels?: readonly string[];
  /** Levels that are system-wide settings and cannot be chosen per request. */
  readonly settings?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Other names for the system, each with the settings that it selects. */
  readonly aliases?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Settings that every alias starts with. Unlike those in `aliases`, users may replace them. */
  readonly aliasDefaults?: Readonly<Record<string, string>>;
  /** The table and workload features that the model does not support. */
  readonly unsupported?: readonly TableFeature[];
  /** An increment cannot set other attributes, such as an index key. */
  readonly hasUnindexedCounters?: true;
  /** No node is elected, so none can step down. */
  readonly isLeaderless?: true;
  /** The published PACELC class and its source. Omitted if none is known. */
  readonly classified?: string;
  /**
   * @param indexes the indexes that the scenario's clients query, for systems that must declare
   * them
   */
  load(indexes: readonly QueriedIndex[]): Promise<SystemUnderTest>;
}

const quorumSizes = [..."123456789"];

const databases = [
  {
    name: "dynamodb",
    defaultReads: "eventual",
    allLevels: ["strong", "eventual"],
    aliases: { "dynamodb-partition": {} },
    // These apply to the single replication group. `deployTable` builds the whole service.
    unsupported: ["indexes", "sort keys", "transactions"],
    load: () => import("../dynamodb.ts").then(({ dynamodb }) => dynamodb()),
  },
  {
    name: "dynamo",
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
    load: () => import("../dynamo.ts").then(({ dynamo }) => dynamo()),
  },
  {
    name: "cassandra",
    hasUnindexedCounters: true,
    isLeaderless: true,
    levels: ["ONE", "QUORUM"],
    allLevels: ["ONE", "QUORUM", "ALL"],
    unsupported: ["sort keys", "queries and scans", "puts to an atomic counter", attributeFeatures],
    classified: "PA/EL (Abadi 2012)",
    load: (indexes) => import("../cassandra.ts").then(({ cassandra }) => cassandra({ indexes })),
  },
  {
    name: "mongodb",
    levels: ["w:1+local", "majority+local", "majority+linearizable"],
    allLevels: ["w:1+local", "majority", "majority+linearizable"],
    unsupported: [attributeFeatures],
    classified: "PA/EC (Abadi 2012, for the defaults at that time)",
    load: (indexes) => import("../mongodb.ts").then(({ mongodb }) => mongodb({ indexes })),
  },
  {
    name: "relational",
    levels: ["local", "on"],
    aliases: {
      postgres: { engine: "postgresql" },
      postgresql: { engine: "postgresql" },
      mysql: { engine: "mysql" },
    },
    unsupported: [attributeFeatures],
    aliasDefaults: { lockService: "dedicated" },
    load: (indexes) => import("../relational.ts").then(({ relational }) => relational({ indexes })),
  },
] as const satisfies readonly ListedSystem[];

/** The only list of databases. `compare`, `fuzz`, their help and the conformance test derive from it. */
export const listedSystems: readonly ListedSystem[] = databases;

export type DatabaseName = (typeof databases)[number]["name"];

/** The name or alias of a database. */
export type SystemName = (typeof databases)[number] extends infer Each
  ? Each extends { name: infer Name extends string; aliases?: infer Aliases }
    ? Name | (keyof Aliases & string)
    : never
  : never;

export const databaseNames: readonly DatabaseName[] = databases.map(({ name }) => name);

/** The name of DynamoDB as one replication group, without tables, limits or replica replacement. */
export const singlePartitionName = "dynamodb-partition";

/** Every name that `findListedSystem` accepts. */
export const systemNames: readonly string[] = listedSystems.flatMap(({ name, aliases = {} }) => [
  name,
  ...Object.keys(aliases),
]);

export function applyAlias(listed: ListedSystem, name: string, system: SystemUnderTest) {
  if (name === listed.name) return system;
  return system.with({ ...listed.aliasDefaults, ...listed.aliases![name]! }) as SystemUnderTest;
}

/** Finds a system by its name or an alias. For an alias, `load` applies the alias's settings. */
export function findListedSystem(name: string): ListedSystem | undefined {
  for (const listed of listedSystems) {
    if (listed.name === name) return listed;
    if (!Object.hasOwn(listed.aliases ?? {}, name)) continue;
    return {
      ...listed,
      load: async (indexes) => applyAlias(listed, name, await listed.load(indexes)),
    };
  }
  return undefined;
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

/** Every system that can be compared. Each is loaded when it is asked for. */

import type { SystemUnderTest } from "../../properties/system-checks.ts";

export interface AskedIndex {
  readonly name: string;
  /** The attribute that it is by. */
  readonly key: string;
  readonly table?: string;
}

export interface ListedSystem {
  readonly name: string;
  /**
   * Consistency levels that are compared where none is named, as `--systems NAME:LEVEL` has them. Absent: as the
   * scenario asks.
   */
  readonly levels?: readonly string[];
  /** Those of the PACELC table. Absent: the same. */
  readonly allLevels?: readonly string[];
  /** Levels that no request can choose: settings of the whole system. */
  readonly settings?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Its published class in PACELC, and who says so. Absent: none that we know of. */
  readonly classified?: string;
  /** @param indexes by which the scenario's clients ask, for systems that must be told */
  load(indexes: readonly AskedIndex[]): Promise<SystemUnderTest>;
}

const databases = [
  {
    name: "dynamodb",
    allLevels: ["strong", "eventual"],
    load: () => import("./dynamodb.ts").then(({ dynamodb }) => dynamodb()),
  },
  {
    name: "dynamo",
    allLevels: ["R1W1", "R2W2"],
    settings: { R1W1: { reads: "1", writes: "1" }, R2W2: { reads: "2", writes: "2" } },
    classified: "PA/EL (Abadi 2012)",
    load: () => import("./dynamo.ts").then(({ dynamo }) => dynamo()),
  },
  {
    name: "cassandra",
    levels: ["ONE", "QUORUM"],
    allLevels: ["ONE", "QUORUM", "ALL"],
    classified: "PA/EL (Abadi 2012)",
    load: () => import("./cassandra.ts").then(({ cassandra }) => cassandra()),
  },
  {
    name: "mongodb",
    levels: ["w:1+local", "majority+linearizable"],
    allLevels: ["w:1+local", "majority", "majority+linearizable"],
    classified: "PA/EC (Abadi 2012, of the defaults of then)",
    load: () => import("./mongodb.ts").then(({ mongodb }) => mongodb()),
  },
  {
    name: "relational",
    levels: ["local", "on"],
    load: (indexes) => import("./relational.ts").then(({ relational }) => relational({ indexes })),
  },
] as const satisfies readonly ListedSystem[];

/** The only list of databases. `compare`, `fuzz`, their help and the conformance test derive from it. */
export const listedSystems: readonly ListedSystem[] = databases;

export type DatabaseName = (typeof databases)[number]["name"];

export const databaseNames: readonly DatabaseName[] = databases.map(({ name }) => name);

/** Table definitions: capacity, indexes and initial contents. */

import type { Duration } from "../../kernel/time.ts";
import type { TableKeyNames } from "../../parts/items/primary-key.ts";
import type { ScalingPolicy } from "./auto-scaling/target-tracking.ts";

/** Warm throughput: the units per second that a pre-warmed table can serve immediately. */
export interface WarmThroughput {
  readonly warmRead?: number;
  readonly warmWrite?: number;
}

/**
 * The capacity mode. A provisioned table has fixed RCU and WCU. An on-demand table pays per request
 * and can immediately serve up to twice its previous peak (developer guide, on-demand capacity
 * mode).
 */
export type Capacity =
  | (WarmThroughput & {
      readonly mode: "provisioned";
      /** Provisioned RCU. One RCU is one strongly consistent read of 4 KB per second. */
      readonly read: number;
      /** Provisioned WCU. One WCU is one write of 1 KB per second. */
      readonly write: number;
      /** Auto scaling policies. By default, the capacity is fixed. */
      readonly scaling?: { readonly read?: ScalingPolicy; readonly write?: ScalingPolicy };
      /** The directions whose burst capacity is full at the start. By default, none is saved. */
      readonly savedBurst?: { readonly read: boolean; readonly write: boolean };
    })
  | (WarmThroughput & {
      readonly mode: "on-demand";
      /**
       * The previous peaks in units per second. The defaults are those of a new table, which can
       * serve 12,000 reads and 4,000 writes.
       */
      readonly peakRead?: number;
      readonly peakWrite?: number;
      /**
       * For a table that was switched from provisioned mode, its highest provisioned capacity,
       * which it can serve immediately.
       */
      readonly switchedFrom?: { readonly read: number; readonly write: number };
      /**
       * The maximum on-demand throughput in units per second, above which requests are throttled.
       * Defaults to none.
       */
      readonly maxRead?: number;
      readonly maxWrite?: number;
    });

export interface TableSpec {
  readonly name: string;
  /** The table's owner. Tenants share storage nodes. Defaults to the table name. */
  readonly tenant?: string;
  readonly capacity: Capacity;
  /** Whether the primary key has a sort key. Defaults to false. */
  readonly sorted?: boolean;
  /**
   * The initial number of partitions, which divide the hash space evenly. See `partitions.ts` for
   * the default.
   */
  readonly partitions?: number;
  /**
   * The initial size in bytes, spread evenly over the partitions without creating items. Defaults
   * to 0.
   */
  readonly bytes?: number;
  readonly indexes?: readonly IndexSpec[];
  /** Enables a stream of the table's changes. */
  readonly stream?: StreamSpec;
  /** Makes this a global table, with a replica named "<Region>:<name>" in each of these Regions. */
  readonly regions?: readonly string[];
  /** Set on each regional replica of a global table. It is derived from `regions`. */
  readonly replica?: RegionalReplica;
  /** Enables multi-Region strong consistency: one table with a replica in each of three Regions. */
  readonly strong?: StrongSpec;
  /**
   * If set, items are full DynamoDB documents that are changed only through the API. By default,
   * each item is a single value.
   */
  readonly documents?: true;
  /** Enables TTL: items are deleted some time after the timestamp in an attribute. */
  readonly expiry?: ExpirySpec;
}

/** Multi-Region strong consistency (developer guide, global tables). */
export interface StrongSpec {
  /**
   * The witness Region, which stores writes but serves no reads. By default, all three Regions have
   * full replicas.
   */
  readonly witness?: string;
  /**
   * Which replica serves a strongly consistent read: the one in the reader's Region, after
   * confirming that it has all committed writes, or the leader in any Region. Defaults to
   * "replica".
   */
  readonly reads?: "replica" | "leader";
}

/** Time to live (developer guide, TTL). */
export interface ExpirySpec {
  /**
   * The name of a numeric attribute that holds Unix seconds. In a simulation, they count from the
   * start of the run.
   */
  readonly attribute: string;
  /**
   * For document tables, which use real Unix seconds, the Unix time at which the simulation
   * started. Defaults to 0.
   */
  readonly began?: number;
}

/** The key schema and projection of an index on a document table. */
export interface DocumentKeys {
  /**
   * Several attributes form a composite key. An LSI lists the table's partition key but does not
   * use this field.
   */
  readonly partition: readonly KeyAttribute[];
  readonly sort: readonly KeyAttribute[];
  /** "all", which is the default, or attribute names that include all keys. */
  readonly projection?: "all" | readonly string[];
}

export interface KeyAttribute {
  readonly name: string;
  readonly type: "S" | "N" | "B";
}

/** A secondary index. An item that lacks the index's key attributes has no entry in it. */
export interface IndexSpec {
  readonly name: string;
  /** The name that requests use, if an earlier index had the same name. Defaults to `name`. */
  readonly called?: string;
  /** An LSI shares the table's partition key and partitions. Defaults to "global". */
  readonly kind?: "global" | "local";
  /** The partition key attribute, or up to four of them. An LSI has no partition key of its own. */
  readonly key?: string | readonly string[];
  /**
   * The sort key attribute, or up to four of them, which are ordered by their text. Defaults to
   * none.
   */
  readonly sort?: string | readonly string[];
  /** The projection, in addition to the keys. Defaults to "all". */
  readonly projection?: "all" | "keys-only" | { readonly bytes: number };
  /** The names of the table's key attributes. Needed only if `key` or `sort` includes one. */
  readonly tableKeys?: TableKeyNames;
  /** Entries store their named attributes, which only a filter reads. Defaults to false. */
  readonly isFilterable?: boolean;
  /** For a sparse index, the fraction of items that are in it, chosen by key. Defaults to 1. */
  readonly coverage?: number;
  /** For a GSI, the initial size in bytes, as for a table. Defaults to 0. */
  readonly bytes?: number;
  /** For a new GSI, the average size of the items in the table's `bytes`. Defaults to 1 KB. */
  readonly storedItemBytes?: number;
  /** For a document table, replaces `key`, `sort` and `projection`. */
  readonly documents?: DocumentKeys;
  /** Defaults to the capacity of a provisioned table, and otherwise to on-demand mode. */
  readonly capacity?: Capacity;
  /**
   * The index's initial number of partitions. Defaults to that of a table with the same capacity.
   */
  readonly partitions?: number;
  /**
   * For a GSI, the time at which it is created and backfilled. By default, it is created with the
   * table.
   */
  readonly from?: Duration;
  /**
   * For a GSI, the time at which it is deleted while the table is in use. By default, it is never
   * deleted.
   */
  readonly until?: Duration;
}

/** The stream view type: what each record contains (developer guide, Streams). */
export interface StreamSpec {
  readonly view: "keys-only" | "new-image" | "old-image" | "new-and-old-images";
  /**
   * Distinguishes the successive streams of a table that the API manages. Such a stream has a shard
   * for each partition even before the first write.
   */
  readonly label?: string;
}

export const projectsAllAttributes = ({ projection = "all", documents }: IndexSpec): boolean =>
  (documents ? getProjection(documents) : projection) === "all";

export const isGlobal = ({ kind = "global" }: IndexSpec): boolean => kind === "global";

/** Returns the name of the internal table that implements a GSI. */
export const indexTable = (table: string, index: string): string => `${table}/${index}`;

/** Returns true for the name of a GSI's table. Customer table names cannot contain a slash. */
export const isIndexTable = (table: string): boolean => table.includes("/");

/** A GSI must use its table's capacity mode, so one without capacity gets that of a provisioned table. */
export function withIndexCapacities(table: TableSpec): TableSpec {
  const { warmRead: _, warmWrite: __, ...capacity } = table.capacity;
  if (capacity.mode !== "provisioned" || table.indexes === undefined) return table;
  const indexes = table.indexes.map((index) =>
    isGlobal(index) ? { ...index, capacity: index.capacity ?? capacity } : index,
  );
  return { ...table, indexes };
}

/** Returns the tables, each followed by the internal tables of its GSIs. */
export const withIndexTables = (tables: readonly TableSpec[]): readonly TableSpec[] =>
  tables.flatMap((table) => [
    table,
    ...(table.indexes ?? []).filter(isGlobal).map(
      ({ name, capacity = { mode: "on-demand" }, partitions, bytes }): TableSpec => ({
        name: indexTable(table.name, name),
        tenant: table.tenant ?? table.name,
        capacity,
        ...(partitions === undefined ? {} : { partitions }),
        ...(bytes === undefined ? {} : { bytes }),
        sorted: true,
      }),
    ),
  ]);

/** The table name used by systems that have a single unnamed table. */
export const soleTable = "";

/**
 * Returns the address through which a role is reached: its storage node for a hosted replica, and
 * otherwise its own.
 */
export const getHostAddress = <AddressType extends string>(replica: AddressType): AddressType =>
  replica.slice(replica.indexOf("@") + 1) as AddressType;

/** Returns the address of a partition's replica on a storage node. */
export const replicaOn = <AddressType extends string>(
  partition: string,
  node: AddressType,
): AddressType => `${partition}@${node}` as AddressType;

/** Identifies a table as one Region's replica of a global table. */
export interface RegionalReplica {
  readonly region: string;
  /** The global table's name. */
  readonly of: string;
  /** All Regions of the global table, including this one. */
  readonly regions: readonly string[];
}

export const getProjection = (keys: DocumentKeys) => keys.projection ?? "all";

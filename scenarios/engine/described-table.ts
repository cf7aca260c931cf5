/** A user's description of a table, independent of the file format that it came from. */

import type { Duration } from "../../sim/kernel/time.ts";
import type { OptionKeys } from "../../sim/parts/settings/options.ts";
import type { TableNote } from "./table-note.ts";

export interface DescribedTable {
  readonly name: string;
  readonly partitionKey: string;
  readonly sortKey?: string;
  readonly capacity: DescribedCapacity;
  readonly indexes: readonly DescribedIndex[];
  /** Size of the table when the workload starts. */
  readonly bytes?: number;
  /** The number of items when the workload starts. With `bytes`, it gives the default item size. */
  readonly itemCount?: number;
  /** Omitted for the Standard table class. */
  readonly tableClass?: "standard-ia";
  /** The number of Regions in which point-in-time recovery is enabled. Omitted if there is none. */
  readonly pitrRegions?: number;
  /** The definition sets warm throughput for a table that may not exist yet, which is charged. */
  readonly requestsPrewarming?: true;
  /** The Region of a single-Region table, if its definition names it. */
  readonly region?: string;
  /**
   * How the workload finds the table: "new" at its minimum capacity and without burst capacity, or
   * "in-service" scaled to its first rate and with full burst capacity. By default, it is scaled to
   * that rate, and has the burst capacity that the rate would have left.
   */
  readonly start?: "new" | "in-service";
  /** Sentences about the parts of the definition that were ignored or assumed. */
  readonly notes?: readonly string[];
  /** The notes from a table file, as data. */
  readonly noteDetails?: readonly TableNote[];
  readonly stream?: StreamView;
  /** The table sends its changes to Kinesis Data Streams, with or without a `stream`. */
  readonly kinesis?: true;
  /** The enabled mappings and pipes of the table's definition. Absent if it has no reader. */
  readonly consumers?: readonly DescribedConsumer[];
  /** The user's options for each of the `consumers`, or for the only one if there is none. */
  readonly reader?: DescribedReader;
  /** The TTL attribute. */
  readonly expiry?: string;
  /**
   * Regions that have a replica. Clients are in the first one. Omitted for a single-Region table.
   */
  readonly regions?: readonly string[];
  /** Clients use transactions. */
  readonly transactions?: true;
  /** Capacity changes during the workload, sorted by time. */
  readonly updates?: readonly DescribedUpdate[];
  /**
   * Clients in every Region use their local replica. By default only the first Region has clients.
   */
  readonly everywhere?: true;
  /** Enables multi-Region strong consistency. The optional witness Region serves no requests. */
  readonly strong?: { readonly witness?: string };
}

/** A table with the details that only a scenario file or a comparison can give it. */
export interface DeployedTable extends DescribedTable {
  readonly indexes: readonly DeployedIndex[];
  /** `index` names the GSI whose capacity changes instead of the table's. */
  readonly updates?: readonly (DescribedUpdate & {
    readonly index?: string;
    readonly disabled?: boolean;
  })[];
  /** The initial number of partitions. By default, it follows from capacity and size. */
  readonly partitions?: number;
  /** Requests to other databases name the table too, so items have the same names everywhere. */
  readonly prefixKeys?: true;
  /** The user described no table, so this one is as large as the workload needs. */
  readonly isImplicit?: true;
  /** No case of the file has a table, so the workload has the smaller defaults. */
  readonly hasSmallLoad?: true;
  /** The file states no duration. */
  readonly hasDefaultLength?: true;
  /** The options that the file's workload omits, with their defaults. `--workload` replaces them. */
  readonly assumedWorkload?: Readonly<Record<string, string>>;
  /** The workload of a scenario file as flags, if they can express it. */
  readonly workloadOptions?: Readonly<Record<string, string>>;
  /** The scenario lists `consumers` itself, so its output need not repeat them. */
  readonly hasOwnConsumers?: true;
}

export interface DeployedIndex extends DescribedIndex {
  readonly partitions?: number;
  /** When the GSI is added. By default, it is created with the table. */
  readonly addedAt?: Duration;
  /** The GSI is never added. */
  readonly disabled?: boolean;
}

/** The mean item size that the table's size and item count imply, within DynamoDB's limits. */
export const averageItemBytes = ({
  bytes,
  itemCount,
}: Partial<DescribedTable>): number | undefined =>
  bytes && itemCount ? Math.min(409_600, Math.max(1, Math.round(bytes / itemCount))) : undefined;

/**
 * A switch to on-demand mode or to the given RCU and WCU, at time `at` from the start of the
 * workload.
 */
export type DescribedUpdate = { readonly at: Duration } & (
  | { readonly onDemand: true }
  | { readonly read: number; readonly write: number }
);

/** All values are capacity units per second. */
export interface DescribedCapacity {
  readonly mode: "provisioned" | "on-demand";
  /** Provisioned RCU and WCU. */
  readonly read?: number;
  readonly write?: number;
  /** Auto scaling limits, for provisioned mode. */
  readonly scaling?: { readonly read?: DescribedScaling; readonly write?: DescribedScaling };
  /** Whether a table without `start` has burst capacity. It follows from the workload. */
  readonly savedBurst?: { readonly read: boolean; readonly write: boolean } | undefined;
  /** Warm throughput: the rate that a pre-warmed or previously busy table can serve immediately. */
  readonly warmRead?: number;
  readonly warmWrite?: number;
  /** Maximum throughput, for on-demand mode. */
  readonly maxRead?: number;
  readonly maxWrite?: number;
}

export interface DescribedScaling {
  /** The minimum capacity units. */
  readonly least: number;
  /** The maximum capacity units. */
  readonly most: number;
  /** Target utilization, as a fraction. Defaults to 0.7. */
  readonly target?: number;
  /** The minimum time between two decreases, unless an increase comes between them. */
  readonly scaleInCooldown?: Duration;
}

export interface DescribedIndex {
  readonly name: string;
  readonly kind: "global" | "local";
  /** An LSI uses the table's partition key. */
  readonly partitionKey?: string;
  readonly sortKey?: string;
  /** The projected attributes: all, only the keys, or the keys plus the listed attributes. */
  readonly projection: "all" | "keys-only" | readonly string[];
  /** A GSI's own capacity. Its mode is the same as the table's. */
  readonly capacity?: DescribedCapacity;
  /** Size of the index when the workload starts. */
  readonly bytes?: number;
  /** The fraction of items that have the index's key attributes. Defaults to 1. */
  readonly coverage?: number;
}

/** Mirrors the settings of a Lambda event source mapping. */
export interface DescribedReader {
  /** Records per batch. */
  readonly batch?: number;
  /** The batching window. */
  readonly window?: Duration;
  /** The parallelization factor. */
  readonly parallel?: number;
  /** The event filter. */
  readonly only?:
    | "insert"
    | "modify"
    | "remove"
    | "insert+modify"
    | "insert+remove"
    | "modify+remove"
    | "expired";
  /** The maximum number of retries of a failed batch. */
  readonly retries?: number;
  /** Whether a failed batch is split in half. */
  readonly bisect?: boolean;
  /** Whether the function reports partial batch failures. */
  readonly partial?: boolean;
  /** A partition key on which the function always fails. */
  readonly poison?: string;
  /** A period in which every call fails. */
  readonly failsDuring?: { readonly from: Duration; readonly until: Duration };
  /** The maximum record age. */
  readonly maxAge?: Duration;
  /** A call that takes longer fails. Defaults to 15 minutes. */
  readonly timeout?: Duration;
  /** Whether running a record again has no further effect. Defaults to true. */
  readonly idempotent?: boolean;
}

export interface DescribedConsumer extends DescribedReader {
  readonly name: string;
  /** By default, the consumer reads the table's stream itself. */
  readonly via?: "kinesis" | "eventbridge" | "sns" | "fifo";
}

/** Returns the consumers that the definition names, with the user's options. */
export const listNamedConsumers = ({
  consumers = [],
  reader,
}: Pick<DescribedTable, "consumers" | "reader">): readonly DescribedConsumer[] =>
  consumers.map((each) => ({ ...each, ...reader }));

/** Also returns the one consumer that a stream has by default, if the definition names none. */
export function listConsumers(table: DescribedTable): readonly DescribedConsumer[] {
  const { stream, kinesis, reader, consumers } = table;
  if (getChangeView(table) === undefined || table.regions !== undefined) return [];
  const named = listNamedConsumers(table);
  if (named.length > 0 || (reader === undefined && consumers !== undefined)) return named;
  const isRouted = kinesis && !(reader && stream);
  return [{ name: "reader", ...(isRouted && { via: "kinesis" }), ...reader }];
}

/** Kinesis always gets both images. */
export const getChangeView = ({
  stream,
  kinesis,
}: Pick<DescribedTable, "stream" | "kinesis">): StreamView | undefined =>
  stream ?? (kinesis && "new-and-old-images");

export type StreamView = "keys-only" | "new-image" | "old-image" | "new-and-old-images";

export const readerKeys: OptionKeys<DescribedReader> = {
  batch: true,
  window: true,
  parallel: true,
  only: true,
  retries: true,
  bisect: true,
  partial: true,
  poison: true,
  failsDuring: { from: true, until: true },
  maxAge: true,
  timeout: true,
  idempotent: true,
};

const scalingKeys: OptionKeys<DescribedScaling> = {
  least: true,
  most: true,
  target: true,
  scaleInCooldown: true,
};

const capacityKeys: OptionKeys<DescribedCapacity> = {
  mode: true,
  read: true,
  write: true,
  savedBurst: false,
  warmRead: true,
  warmWrite: true,
  maxRead: true,
  maxWrite: true,
  scaling: { read: scalingKeys, write: scalingKeys },
};

/** A plan also accepts the table of a scenario file. */
const deployedKeys = { partitions: false, prefixKeys: false, index: false, disabled: false };
const deployedConsumerKeys = { table: false, zone: false, kind: false, bug: false };

export const describedTableKeys: OptionKeys<DescribedTable> = {
  ...deployedKeys,
  name: true,
  partitionKey: true,
  sortKey: true,
  bytes: true,
  itemCount: true,
  tableClass: true,
  pitrRegions: true,
  requestsPrewarming: true,
  region: true,
  start: true,
  notes: true,
  noteDetails: true,
  stream: true,
  expiry: true,
  regions: true,
  transactions: true,
  everywhere: true,
  capacity: capacityKeys,
  indexes: {
    ...deployedKeys,
    name: true,
    kind: true,
    partitionKey: true,
    sortKey: true,
    projection: true,
    bytes: true,
    coverage: true,
    capacity: capacityKeys,
  },
  kinesis: true,
  consumers: { ...deployedConsumerKeys, ...readerKeys, name: true, via: true },
  reader: readerKeys,
  updates: { ...deployedKeys, at: true, onDemand: true, read: true, write: true },
  strong: { witness: true },
};

export const allRegionsRequirement =
  "--all-regions requires an eventually consistent global table: use a --table with at least two Regions";

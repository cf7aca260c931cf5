/**
 * The types of the control plane's metadata for tables, indexes, billing and streams. Many are
 * derived from the `CreateTable` request.
 */

import type { Decreases } from "../../../sim/systems/dynamodb/control-plane/decreases.ts";
import type { TableStats } from "../region.ts";
import type { ApiRequest } from "../shapes/requests.ts";

type CreateTableRequest = ApiRequest<"CreateTable">;

export type KeySchema = CreateTableRequest["KeySchema"];
export type AttributeType = CreateTableRequest["AttributeDefinitions"][number]["AttributeType"];
export type Throughput = NonNullable<CreateTableRequest["ProvisionedThroughput"]>;
export type WarmThroughput = NonNullable<CreateTableRequest["WarmThroughput"]>;
export type OnDemandLimits = NonNullable<CreateTableRequest["OnDemandThroughput"]>;
export type LocalIndex = NonNullable<CreateTableRequest["LocalSecondaryIndexes"]>[number];
export type GlobalIndexDefinition = NonNullable<
  CreateTableRequest["GlobalSecondaryIndexes"]
>[number];

/** A control plane operation in progress on a table or index. Times are Unix milliseconds. */
export interface PendingOperation {
  readonly status: "CREATING" | "UPDATING" | "DELETING";
  /** The time at which the operation completes. */
  readonly until: number;
  /** Set for a new index, whose creation also waits for its backfill to complete. */
  readonly awaitsBackfill?: true;
}

export interface GlobalIndex extends GlobalIndexDefinition {
  /** Absent if the index is active. */
  readonly pendingOperation?: PendingOperation;
}

/** The control plane's metadata for one table. Times are Unix milliseconds. */
export interface Table {
  readonly name: string;
  /** Absent if all Regions share the table. */
  readonly region?: string;
  readonly arn: string;
  readonly id: string;
  readonly created: number;
  readonly definitions: CreateTableRequest["AttributeDefinitions"];
  readonly keys: KeySchema;
  readonly billing: Billing;
  /** The LSIs. */
  readonly locals: readonly LocalIndex[];
  /** The GSIs. */
  readonly globals: readonly GlobalIndex[];
  /** The latest stream. */
  readonly stream?: TableStream;
  /** The disabled streams that preceded it. */
  readonly earlierStreams?: readonly TableStream[];
  /**
   * The time at which a server loaded the table from disk. Its stream's records were not saved, so
   * shard IDs and iterators from before that time are no longer valid.
   */
  readonly restoredAt?: number;
  /** The TTL setting. `since` is the time at which it was last changed. */
  readonly expiry?: { readonly attribute: string; readonly isOn: boolean; readonly since: number };
  readonly tags: Readonly<Record<string, string>>;
  readonly isProtected: boolean;
  readonly class: string;
  /** Whether the table is encrypted with a KMS key instead of the default AWS owned key. */
  readonly isOwnKey: boolean;
  /** The KMS key as it was specified. Absent for the AWS managed key. */
  readonly kmsKey?: string | undefined;
  /** Absent if point-in-time recovery is disabled. `since` is the time at which it was enabled. */
  readonly recovery?: { readonly since: number; readonly days: number };
  /** The warm throughput that was requested, or reached through an earlier capacity setting. */
  readonly warm?: WarmThroughput | undefined;
  readonly onDemand?: CreateTableRequest["OnDemandThroughput"];
  /** Absent if the table is active. */
  readonly pendingOperation?: PendingOperation;
  /** The latest item counts and sizes. Absent before the first count. */
  readonly counts?: TableCounts;
}

interface TableCounts {
  readonly at: number;
  readonly table: TableStats;
  readonly indexes: Readonly<Record<string, TableStats>>;
}

export interface Billing {
  readonly mode: "PROVISIONED" | "PAY_PER_REQUEST";
  readonly throughput: Throughput;
  /** The time of the last throughput increase. */
  readonly increased?: number;
  /** The record of throughput decreases, which are limited per day. */
  readonly decreased?: Decreases;
  /** The time of the last switch to on-demand mode. */
  readonly switched?: number;
}

export interface TableStream {
  readonly view: NonNullable<
    NonNullable<CreateTableRequest["StreamSpecification"]>["StreamViewType"]
  >;
  readonly label: string;
  readonly arn: string;
  readonly isOn: boolean;
  readonly disabledAt?: number;
}

/**
 * The `CreateTable` request, from which the types of the control plane's table metadata are
 * derived.
 */

import type { Decreases } from "../../../sim/systems/dynamodb/control-plane/decreases.ts";
import type { TableStats } from "../../region.ts";
import type { ApiRequest } from "../shapes/requests.ts";

type CreateTableRequest = ApiRequest<"CreateTable">;

export type KeySchema = CreateTableRequest["KeySchema"];
export type AttributeType = CreateTableRequest["AttributeDefinitions"][number]["AttributeType"];
export type Throughput = NonNullable<CreateTableRequest["ProvisionedThroughput"]>;
export type LocalIndex = NonNullable<CreateTableRequest["LocalSecondaryIndexes"]>[number];
export type GlobalIndexDefinition = NonNullable<
  CreateTableRequest["GlobalSecondaryIndexes"]
>[number];

/** A control plane operation in progress on a table or index. Times are Unix milliseconds. */
export interface PendingOperation {
  readonly status: "CREATING" | "UPDATING" | "DELETING";
  readonly until: number;
  /** Set for a new index, whose creation also waits for its backfill to complete. */
  readonly fills?: true;
}

export interface GlobalIndex extends GlobalIndexDefinition {
  readonly work?: PendingOperation;
}

export interface Table {
  readonly name: string;
  readonly arn: string;
  readonly id: string;
  readonly created: number;
  readonly definitions: CreateTableRequest["AttributeDefinitions"];
  readonly keys: KeySchema;
  readonly billing: Billing;
  readonly locals: readonly LocalIndex[];
  readonly globals: readonly GlobalIndex[];
  readonly stream?: TableStream;
  readonly expiry?: { readonly attribute: string; readonly isOn: boolean; readonly since: number };
  readonly tags: Readonly<Record<string, string>>;
  readonly isProtected: boolean;
  readonly class: string;
  readonly isOwnKey: boolean;
  readonly onDemand?: CreateTableRequest["OnDemandThroughput"];
  readonly work?: PendingOperation;
  /** The latest item counts and sizes. Absent before the first count. */
  readonly counted?: TableCounts;
}

export interface TableCounts {
  readonly at: number;
  readonly table: TableStats;
  readonly indexes: Readonly<Record<string, TableStats>>;
}

export interface Billing {
  readonly mode: "PROVISIONED" | "PAY_PER_REQUEST";
  readonly throughput: Throughput;
  readonly increased?: number;
  readonly decreased?: Decreases;
  readonly switched?: number;
}

export interface TableStream {
  readonly view: NonNullable<
    NonNullable<CreateTableRequest["StreamSpecification"]>["StreamViewType"]
  >;
  readonly label: string;
  readonly arn: string;
  readonly isOn: boolean;
}

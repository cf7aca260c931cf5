/** The interface through which the API's operations reach a simulated Region. */

import type { KeyRange } from "../../sim/parts/items/key-range.ts";
import type { Response } from "../../sim/parts/requests/operation.ts";
import type {
  GetIterator,
  GetRecords,
  IteratorResponse,
  ListShards,
  Shards,
  StreamReadRejected,
  StreamRecords,
} from "../../sim/systems/dynamodb/streams/messages.ts";
import type { TableSpec } from "../../sim/systems/dynamodb/tables.ts";

export type StreamRequest = ListShards | GetIterator | GetRecords;

export type StreamResponse =
  | Shards
  | IteratorResponse
  | StreamReadRejected
  /** `came` holds the time at which the server received each record, in Unix milliseconds. */
  | (Omit<StreamRecords, "came"> & { readonly came: readonly number[] });

export interface TableStats {
  readonly items: number;
  readonly bytes: number;
}

export interface StreamProgress {
  /** Changes whenever more records become visible to readers. */
  readonly version: number;
  /** True if the records of all writes so far are visible. */
  readonly isCurrent: boolean;
}

export interface Region<Request> {
  /** Returns the simulated time in Unix milliseconds. */
  now(): number;
  /**
   * Sends one attempt. If it times out, the response is "failed" with the reason "no-answer". A
   * socket error has the reason "connection-reset" or "connection-refused".
   */
  send(request: Request): Promise<Response>;
  /** Sends a request to the stream servers. Resolves to undefined on timeout. */
  readStream(request: StreamRequest): Promise<StreamResponse | undefined>;
  /** Resolves after this much simulated time. */
  wait(milliseconds: number): Promise<void>;
  /** Returns a random integer in [0, count), derived from the run's seed. */
  pick(count: number): number;
  /**
   * Creates the table's partitions immediately. The API layer tracks the table's status separately.
   */
  createTable(table: TableSpec): void;
  changeTable(table: TableSpec): void;
  deleteTable(name: string): void;
  getTableStats(table: string, index?: string): TableStats;
  listPartitionRanges(table: string): readonly KeyRange[];
  /** True once the backfill of a GSI that was added to the table is complete. */
  isBackfilled(table: string, index: string): boolean;
  /** True once the control plane has stored the table's changes and its stream has all shards. */
  isReady(table: string): boolean;
  streamProgress(table: string): StreamProgress;
}

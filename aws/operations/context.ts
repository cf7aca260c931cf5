/**
 * The context of an operation: the caller's interface to the Region, and the account's metadata.
 */

import type { Account } from "./account.ts";
import type { Region } from "./region.ts";
import type { RegionRequest } from "./region-request.ts";
import type { ApiRequest, Operation } from "./shapes/requests.ts";

export type RegionWrapper = (
  region: Region<RegionRequest>,
  account: Account,
) => Region<RegionRequest>;

/** Makes one call return less than it could, in the ways that the API allows. */
export interface PartialResults {
  /**
   * Selects the requests of a batch that are not executed, by their position across all tables. The
   * first request is executed if all are selected, because a successful batch always makes progress.
   */
  readonly leaveUnprocessed?: ((index: number, count: number) => boolean) | undefined;
  /**
   * The maximum number of items that a Query, Scan or SELECT evaluates, or that a list of tables
   * or tags has. A first page has at least one item, because it must end at the key of an item.
   */
  readonly maxPageItems?: number | undefined;
  /** Changes the order in which a SELECT without ORDER BY reads its partition keys. */
  readonly reorderKeys?: (<Key>(keys: readonly Key[]) => readonly Key[]) | undefined;
  /** Lets a fault reject the requests that the operation sends, or change their responses. */
  readonly wrapRegion?: RegionWrapper | undefined;
  /** The maximum number of streams or shards in a page. A full page always has a continuation. */
  readonly maxListed?: number | undefined;
  /** Reverses the shards in a page of DescribeStream. */
  readonly reversesShards?: boolean | undefined;
}

export interface Context extends PartialResults {
  readonly region: Region<RegionRequest>;
  readonly account: Account;
}

/**
 * Handles one operation. The return value is sent as JSON, and a rejection is thrown as an
 * `ApiError`.
 */
export type Handler<Name extends Operation> = (
  request: ApiRequest<Name>,
  context: Context,
) => object | Promise<object>;

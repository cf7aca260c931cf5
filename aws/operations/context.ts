/**
 * The context of an operation: the caller's interface to the Region, and the account's metadata.
 */

import type { Region } from "../region.ts";
import type { Account } from "./account.ts";
import type { RegionRequest } from "./region-request.ts";
import type { ApiRequest, Operation } from "./shapes/requests.ts";

export interface Context {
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

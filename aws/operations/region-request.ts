/**
 * The requests that operations send to a Region. `RegionRequest` omits the request ID, which the
 * Region assigns.
 */

import type {
  Get,
  Query,
  Scan,
  TransactGet,
  TransactWrite,
} from "../../sim/parts/requests/operation.ts";
import type { ChangeDocument } from "../../sim/systems/dynamodb/messages/internal-requests.ts";

type NumberedRequest =
  | ChangeDocument
  | Get
  | Query
  | Scan
  | TransactGet
  | TransactWrite<Omit<ChangeDocument, "request">>;

export type RegionRequest = NumberedRequest extends infer Each
  ? Each extends NumberedRequest
    ? Omit<Each, "request">
    : never
  : never;

/** The state of a request router. All of it except `backfilled` is lost in a crash. */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { KeyRange } from "../../../parts/items/key-range.ts";
import type { PageItem, RequestId, Response } from "../../../parts/requests/operation.ts";
import type { RouterAdmission } from "../admission/router-admission.ts";
import type { Bug } from "../bugs.ts";
import type { Config } from "../config.ts";
import type { BackfilledRanges } from "../index-propagation/activation.ts";
import type { AnyRequest, AnyTransaction } from "../messages/internal-requests.ts";
import type { Route } from "../messages/routing.ts";
import type { RangeBackfilled } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import type { TrackedTables } from "../table-lifecycle/table-tracker.ts";
import type { TableSpec } from "../tables.ts";
import type { RecentWrites } from "./duplicate-writes.ts";
import type { PartitionMap } from "./partition-map.ts";

export interface RouterSetup {
  readonly config: Config;
  /** The contents of the cache at first start, unless `cold` is set. */
  readonly routes: PartitionMap;
  /** Metadata servers. If there are none, the initial routes never change and survive a crash. */
  readonly metadata: readonly Address[];
  /** True if the cache is empty even at first start. Defaults to false. */
  readonly cold?: boolean;
  /**
   * Global admission control servers. Defaults to none, in which case the router never throttles.
   */
  readonly admission?: readonly Address[];
  /** Tables by name. A table without an entry has no table-level limit. Defaults to none. */
  readonly tables?: ReadonlyMap<string, TableSpec>;
  /** The router's Region, if a table uses multi-Region strong consistency. */
  readonly region?: string;
  /** The control plane, if tables can be created, updated and deleted during the run. */
  readonly control?: Address;
  /**
   * Transaction coordinators, with those in this zone first. Defaults to none, in which case
   * transactions are rejected.
   */
  readonly coordinators?: readonly Address[];
}

/** The router's best guess of a partition's leader, which replicas can correct. */
export interface LeaderHint {
  leader: Address;
  /** Version of the route that named the leader. */
  version: number;
  /**
   * The router's count of messages from storage nodes (`RouterState.messageCount`) when the hint was set.
   * Only later messages count as hearing from this leader.
   */
  since: number;
  /** When the previous presumed leader was last heard from. */
  previousLeaderHeardAt: LocalTime;
}

/** The progress of a query or scan. */
export interface PageWalk {
  /** The key range that has not been requested yet. */
  remainingRange: KeyRange;
  /** The same position, expressed as a request's `startAfter`. */
  startAfter: string | undefined;
  items: readonly PageItem[];
  /** The number of items read, including those that a filter removed. */
  read: number;
  /** Bytes read from each partition. */
  bytes: readonly number[];
  /** RCU consumed by fetching attributes that an LSI does not project. */
  fetched: number;
  /** The highest version in the partitions' responses so far. */
  version: number;
}

export const sumBytesRead = ({ bytes }: PageWalk): number =>
  bytes.reduce((sum, each) => sum + each, 0);

/** A request in progress. */
export interface RoutedRequest {
  readonly client: Address;
  readonly request: AnyRequest;
  /** The B-tree key that is sent to replicas. */
  readonly key: string;
  /**
   * The key that selects the current partition. It equals `key` unless the request reads a range.
   */
  cursor: string;
  /** The progress so far, if the request is a query or scan. */
  readonly walk: PageWalk | undefined;
  /** When the request arrived, or when it moved on to the current partition. */
  arrived: LocalTime;
  /**
   * "sent": waiting for a replica. "held": waiting to be retried. "looking": waiting for a route
   * lookup.
   */
  stage: "sent" | "held" | "looking";
  route: Route | undefined;
  /** The replica that the request was last sent to. */
  target: Address | undefined;
  /** The number of the message in which it was last sent. */
  turn: number;
  /** When the request was last sent to a replica. */
  sent: LocalTime;
  /**
   * For a query or scan: the request ID of the current step. A step is one request to one
   * partition.
   */
  step: RequestId | undefined;
  steps: number;
  /** The number of replicas tried in the current partition. */
  hops: number;
  /**
   * Leader hints followed since the request was last held. This is limited because two replicas can
   * point at each other.
   */
  hints: number;
  /** The route that a storage node rejected without supplying a newer one. */
  rejectedRoute: Route | undefined;
  /** During a route lookup: the number of attempts so far. */
  lookupAttempts: number;
  /** The index of the metadata server that got the last lookup. */
  lookupServer: number;
  /** When the last lookup was sent. */
  lookupSentAt: LocalTime;
}

export interface RouterState {
  readonly setup: RouterSetup;
  /** The start time on the router's own clock. It is the initial last-heard time for all nodes. */
  readonly started: LocalTime;
  /** The cached routes. The map is immutable, so each update replaces it. */
  routes: PartitionMap;
  /** Cached partitions, oldest first, each with its table. */
  cached: Map<string, string>;
  /** Leader hints for the partitions that have been used. */
  leaderHints: Map<string, LeaderHint>;
  /** When each storage node was last heard from, and the value of `messageCount` for that message. */
  lastHeard: Map<Address, { readonly at: LocalTime; readonly messageNumber: number }>;
  /** The number of messages received from storage nodes. */
  messageCount: number;
  /** The remaining admission tokens for each table. */
  readonly admission: RouterAdmission;
  pending: Map<RequestId, RoutedRequest>;
  /** Requests waiting for their table's tokens. Absent until first used. */
  waiting?: Map<RequestId, Pick<RoutedRequest, "client" | "request">> | undefined;
  /** Maps the ID of each query or scan step to the ID of its request. */
  steps: Map<RequestId, RequestId>;
  /** Sequence number for messages sent to replicas. */
  turn: number;
  /** True while the timer that checks for replica timeouts is set. */
  sweeping: boolean;
  /** True while the timer that retries held requests is set. */
  retrying: boolean;
  /** True while the timer that hedges slow lookups is set. */
  hedging: boolean;
  /** Batches in progress, by request ID. Absent until first used. */
  batches?: Map<RequestId, PendingBatch> | undefined;
  /** The current table definitions. Absent if they have not changed since the setup. */
  tables?: TrackedTables | undefined;
  /** Transactions forwarded to coordinators, in arrival order. Absent until first used. */
  transactions?: Map<RequestId, ForwardedTransaction> | undefined;
  /**
   * Unresponsive coordinators and same-Region replicas, each with the time until which it is
   * avoided.
   */
  skippedUntil?: Map<Address, LocalTime> | undefined;
  /** The IDs of recent writes, for detecting duplicates. Absent until first used. */
  recentWrites?: RecentWrites | undefined;
  /** Absent until a partition reports the backfill of a new GSI. */
  backfilled?: BackfilledRanges | undefined;
}

/** A batch whose responses are being collected into one response for the client. */
interface PendingBatch {
  readonly client: Address;
  readonly requests: readonly RequestId[];
  readonly answers: Map<RequestId, Response>;
  /** Bytes of the items read, in total and by partition. */
  bytes: number;
  readonly byPartition: Map<string, number>;
}

export interface ForwardedTransaction {
  readonly client: Address;
  readonly coordinator: Address;
  readonly request: AnyTransaction;
  readonly sent: LocalTime;
}

export type RouterEffects = Effects<DynamoMessage, RangeBackfilled>;

/** Returns the table definitions that the router knows, or undefined if it has none. */
export const getRouterTables = ({ tables, setup }: RouterState): RouterSetup["tables"] =>
  tables?.specs ?? setup.tables;

/** Returns the current table definitions in the shape of a setup. */
export const withTables = ({ tables, setup }: RouterState): Pick<RouterSetup, "tables"> =>
  tables === undefined ? setup : { tables: tables.specs };

export const hasMetadata = ({ setup }: RouterState): boolean => setup.metadata.length > 0;

export const buggy = ({ setup }: RouterState, bug: Bug): boolean => setup.config.bugs.includes(bug);

/**
 * Returns the request that a response belongs to, or undefined if it has completed or moved on to
 * another step.
 */
export function findPendingRequest(
  state: RouterState,
  request: RequestId,
): RoutedRequest | undefined {
  const pending = state.pending.get(state.steps.get(request) ?? request);
  return pending?.step === undefined || pending.step === request ? pending : undefined;
}

export function removePendingRequest(state: RouterState, { request, step }: RoutedRequest): void {
  state.pending.delete(request.request);
  if (step !== undefined) state.steps.delete(step);
}

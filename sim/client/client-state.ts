/** The setup and state of a client, as plain data. */

import type { Address, Effects } from "../kernel/role.ts";
import type { EntryFailover } from "../kernel/system.ts";
import type { Duration, LocalTime } from "../kernel/time.ts";
import type { BucketMap } from "../parts/collections/bucket-map.ts";
import type { SlotPool } from "../parts/collections/slot-pool.ts";
import type { Value } from "../parts/requests/condition.ts";
import type { ItemKey } from "../parts/requests/item-key.ts";
import type {
  Batch,
  Request,
  RequestId,
  Response,
  SessionRequest,
} from "../parts/requests/operation.ts";
import type { BatchedCall, Call, InteractiveCall, WriteCall } from "./call.ts";
import type { Driver, HealthMessage, ReportedOutcome } from "./driver.ts";
import type { EntryUser } from "./entry-failover.ts";
import type { PartOperation } from "./history.ts";
import { type ScriptedIds, takeScriptedId } from "./scripted-ids.ts";
import type { SendingRate } from "./sending-rate.ts";
import type { ClientSettings } from "./settings.ts";
import type { ConnectionHistory } from "./socket-errors.ts";
import type { KeyState } from "./workload/keys.ts";
import type { IndexQueries } from "./workload/page-choice.ts";
import type { SetRead } from "./workload/word-sets.ts";
import type { Reads, RecordedWorkload, Resolved } from "./workload/workload.ts";

export interface RegionRouting {
  /** The Regions that have a replica, in failover order. */
  readonly regions: readonly string[];
  /** A client moves to the next Region after this many consecutive transient errors. Default: never. */
  readonly afterFailures?: number | undefined;
  /** How long a client stays away from its preferred Region after a failover. Default: forever. */
  readonly failBackAfter?: Duration | undefined;
  /** Changes of every client's preferred Region, in order of time. By default, it is the client's own. */
  readonly switches: readonly { readonly at: Duration; readonly region?: string }[];
}

export interface ClientRouting extends RegionRouting {
  readonly home: string;
  /** The client's entry point in each Region, and the prefix of that Region's table names. */
  readonly endpoints: Readonly<
    Record<string, { readonly entry: Address; readonly prefix: string }>
  >;
}

export interface Route {
  readonly region: string;
  readonly preferred: string;
  readonly since: LocalTime;
  /** Earlier requests were sent to another Region. */
  readonly firstRequest: number;
  failures: number;
}

export interface ReadBackSetup {
  readonly after: Duration;
  /** A read that would be due at this time or later is omitted. */
  readonly until: Duration;
  readonly reads: Reads;
  readonly index?: IndexQueries;
  /** The remote client that reads, and its name for the table. */
  readonly reader?: Address;
  readonly table?: string;
}

export interface ClientSetup {
  /** Zero-based index among all `clients` of the run, which makes request IDs unique. */
  readonly index: number;
  readonly clients: number;
  /** Zero-based index among the `peers` that share this client's workload. */
  readonly peer: number;
  readonly peers: number;
  /** The client's tenant, if the scenario has tenants. */
  readonly tenant?: string;
  readonly entry: Address;
  readonly entryFailover?: EntryFailover;
  /** Replaces `entry` for a client that can switch Regions. */
  readonly routing?: ClientRouting;
  readonly driver: Driver;
  readonly workload: Resolved;
  readonly readBack?: ReadBackSetup;
  readonly settings: ClientSettings;
  /** Start and end of the workload, measured from the start of the run. */
  readonly loadBegins: Duration;
  readonly loadEnds: Duration;
  /**
   * At this time, after all faults have healed, the client reads `auditKeys` in sequence with
   * strong consistency.
   */
  readonly auditAt: Duration;
  readonly auditKeys: readonly ItemKey[];
  /** If the final reads start before the system must have recovered, the time by which it must. */
  readonly recoveredAt?: Duration;
  /**
   * If set, requests that began during the workload go on with their retries and pages until this
   * time, and the client's final reads wait for them. By default, paging ends with the workload and
   * retries end at `auditAt`.
   */
  readonly drainEnds?: Duration;
  /** If true, the items that the client wrote last take the place of `auditKeys`. */
  readonly readsBackWrites?: true;
  /** Values of preloaded items by item name, for clients that use compare-and-set. */
  readonly found?: ReadonlyMap<string, Value>;
}

/**
 * An application-level retry of a canceled transaction, which is a new transaction with its own
 * token.
 */
interface TransactionRound {
  /** The round number, starting at 2. */
  readonly number: number;
  /** Total attempts in earlier rounds. */
  readonly before: number;
  /** The ID of this round's first attempt, once it is sent. */
  first: RequestId | undefined;
}

/** A request as the application sees it, across all its attempts. */
export interface LogicalRequest {
  readonly call: Call;
  /**
   * In a closed loop, the worker that sent the request. For a recorded workload with reserved IDs,
   * the number of its log entry.
   */
  readonly worker: number | undefined;
  /** "load" for the workload, or "audit" for the final reads. */
  readonly phase: "load" | "audit";
  /** The first attempt's ID, once it is sent. It is also the value that a put writes. */
  first: RequestId | undefined;
  /** Zero-based attempt number. */
  readonly attempt: number;
  /** How many of the earlier attempts only looked for the leader. They do not count as retries. */
  readonly redirects?: number;
  /** Retry quota tokens spent on this attempt. */
  readonly retryTokens?: number;
  /** Absent in the application's first round. */
  readonly round?: TransactionRound;
  /** For a later page, the ID of the first attempt at the first page. */
  readonly pageOf?: RequestId;
  /** The write to send after this call's response, using the value that it returns. */
  readonly nextWrite?: WriteCall;
  /** For a change to a set, the set that was read. */
  readonly read?: SetRead;
  /** For a read of `readBack`, the acknowledged attempt of its write. */
  readonly readsBack?: RequestId;
}

/** An attempt in flight. */
export interface Attempt {
  /** The logical request that this attempt belongs to. */
  readonly logicalRequest: LogicalRequest;
  readonly request: RequestId;
  readonly deadline: LocalTime;
  readonly sentTo: Address;
  readonly opensConnection?: boolean;
}

/** An attempt that is waiting for a connection. */
export interface QueuedAttempt {
  /** The logical request that this attempt belongs to. */
  readonly logicalRequest: LogicalRequest;
  readonly request: Request;
  readonly queuedAt: LocalTime;
  /** Set if the client can switch Regions while the attempt waits. */
  entry?: Address;
}

/** An interactive transaction in progress. */
export interface Session {
  readonly id: RequestId;
  readonly call: InteractiveCall;
  readonly worker: number | undefined;
  /** The steps completed so far. */
  readonly parts: PartOperation[];
  /** Number of failed steps that were skipped. Defaults to 0. */
  skipped?: number;
  /**
   * The client waits for the response to BEGIN in "open", to a step in "asking", and to COMMIT in
   * "committing". "thinking" is the pause between requests.
   */
  phase: "open" | "thinking" | "asking" | "committing";
  /** The request whose response is awaited. Undefined during think time. */
  waitsFor: RequestId | undefined;
}

/** A batch that is in flight or waiting to be retried. */
export interface PendingBatch {
  readonly id: RequestId;
  readonly calls: readonly BatchedCall[];
  /** The request IDs of `calls`, in the same order. Empty while the batch is waiting. */
  readonly requests: readonly RequestId[];
  readonly phase: "sent" | "waiting";
  readonly sentTo?: Address;
  readonly opensConnection?: boolean;
  readonly worker: number | undefined;
  /** The SDK's zero-based attempt number. */
  readonly attempt: number;
  /** The application's round, starting at 1. Each round resends the unprocessed items. */
  readonly round: number;
  /** Retry quota tokens spent on this attempt. */
  readonly retryTokens?: number;
}

export interface ClientState extends ConnectionHistory, EntryUser {
  readonly setup: ClientSetup;
  /** The counter from which the next request ID is derived. */
  count: number;
  /** Attempts in flight. Insertion order is deadline order, because all have the same timeout. */
  pending: Map<RequestId, Attempt>;
  /** Requests waiting for a connection, in arrival order. Absent until one has to wait. */
  queued?: QueuedAttempt[];
  /** True if a timer is set for the end of the longest wait for a connection. */
  watchesQueue?: boolean;
  /** Until this time, the queue waited for the rate limiter instead of a connection. */
  rateLimitedUntil?: LocalTime;
  /** By entry point. Absent without a connection timeout. */
  idleConnections?: Record<string, number>;
  /** Requests waiting to be retried, by timer name. */
  waiting: Map<string, LogicalRequest>;
  /** Absent until the first interactive transaction. */
  sessions?: Map<RequestId, Session>;
  /** Absent until the first batch. */
  batches?: Map<RequestId, PendingBatch>;
  /** The remaining retry quota tokens. */
  quota: number;
  /** State of the adaptive retry mode. Absent if the mode is off or no attempt has finished. */
  sendingRate?: SendingRate;
  /** The number of final reads started so far. */
  audited: number;
  /** With `readsBackWrites`, the most recently written items by name, oldest first. */
  written?: Map<string, ItemKey>;
  /** True if a timer is set for the earliest deadline. */
  watching: boolean;
  keys: KeyState;
  /** Position of the next entry in a recorded workload. */
  position: number;
  /** The last value seen for each item, for compare-and-set. */
  seen: BucketMap<Value>;
  /** The latest version context of each item. Absent until a system returns one. */
  contexts?: BucketMap<string>;
  /** The outcomes since the last request. Present only if the driver has `reportsOutcomes`. */
  unreported?: ReportedOutcome[];
  /** Present only with `routing`. */
  route?: Route;
  /** Present only if the workload reserves request IDs. */
  scriptedIds?: ScriptedIds;
  /** The reads of acknowledged writes that are not due yet. */
  readBacks?: SlotPool<ReadBackRequest>;
}

/** The read of an acknowledged write. A remote client receives it when it is due. */
export interface ReadBackRequest {
  readonly kind: "read-back";
  readonly call: Call;
  readonly write: RequestId;
}

/** Sent by the runner if the system is not ready for the final reads at `auditAt`. */
export interface FinalReadsCommand {
  readonly kind: "postpone-final-reads" | "start-final-reads";
}

export type ClientMessage =
  Request | SessionRequest | Batch | Response | HealthMessage | ReadBackRequest;
export type ClientEffects = Effects<ClientMessage, never>;

/** Returns a request ID that is unique within the run. */
export function nextRequestId(state: ClientState, worker?: number): RequestId {
  const { index, clients } = state.setup;
  const id = (state.count * clients + index) as RequestId;
  state.count += 1;
  if (state.scriptedIds === undefined || worker === undefined) return id;
  const { reservedIds } = state.setup.workload as RecordedWorkload;
  return takeScriptedId(state.scriptedIds, reservedIds!, worker, id);
}

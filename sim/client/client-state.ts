/** What a client knows: plain data. */

import type { Address, Effects } from "../kernel/role.ts";
import type { Duration, LocalTime } from "../kernel/time.ts";
import type { BucketMap } from "../parts/bucket-map.ts";
import type { Value } from "../parts/condition.ts";
import type { BatchedCall, Call, InteractiveCall, WriteCall } from "./call.ts";
import type { Driver } from "./driver.ts";
import type { PartOperation } from "./history.ts";
import type { ItemKey } from "./item-key.ts";
import type { Batch, Request, RequestId, Response, SessionRequest } from "./operation.ts";
import { type ScriptedIds, takeScriptedId } from "./scripted-ids.ts";
import type { SendingRate } from "./sending-rate.ts";
import type { ClientSettings } from "./settings.ts";
import type { KeyState } from "./workload/keys.ts";
import type { SetRead } from "./workload/word-sets.ts";
import type { RecordedWorkload, Workload } from "./workload/workload.ts";

export interface ClientSetup {
  /** From 0; unique among `clients`: all of the run, so that request numbers are. */
  readonly index: number;
  readonly clients: number;
  /** The same among those who share its load: a tenant's, or all. */
  readonly peer: number;
  readonly peers: number;
  /** Whose load it is, where a scenario has several. */
  readonly tenant?: string;
  readonly entry: Address;
  readonly driver: Driver;
  readonly workload: Workload;
  readonly settings: ClientSettings;
  /** The load begins and ends here, counted from the start of the run. */
  readonly loadBegins: Duration;
  readonly loadEnds: Duration;
  /** Then, when all has healed: strong reads of these keys, one after the other. */
  readonly auditAt: Duration;
  readonly auditKeys: readonly ItemKey[];
  /** Of a client that compares what is there with what it saw: what it saw before the run, by item. */
  readonly found?: ReadonlyMap<string, Value>;
}

/** A cancelled transaction comes again as a new one, with a token of its own. */
export interface Round {
  /** From 2. */
  readonly number: number;
  /** Attempts in the rounds before. */
  readonly before: number;
  /** Its first attempt, once that is made. */
  first: RequestId | undefined;
}

/** A request as the client means it, through all its attempts. */
export interface LogicalRequest {
  readonly call: Call;
  /** In a closed loop, the worker that sent it. In a log with reserved IDs, its entry. */
  readonly worker: number | undefined;
  readonly phase: "load" | "audit";
  /** The first attempt; its number is what a put writes. Undefined until it is made. */
  first: RequestId | undefined;
  /** From 0. */
  readonly attempt: number;
  /** Tokens that this attempt, a retry, was paid with. */
  readonly paid?: number;
  /** Absent: its application has asked once. */
  readonly round?: Round;
  /** First attempt at the first page, where this is a later one. */
  readonly pageOf?: RequestId;
  /** Asked under the number that this call is answered with. */
  readonly following?: WriteCall;
  /** Of a change to a set: what it is to change. */
  readonly read?: SetRead;
}

/** One attempt under way. */
export interface Attempt {
  readonly errand: LogicalRequest;
  readonly request: RequestId;
  readonly deadline: LocalTime;
}

/** One that waits for a connection. */
export interface Queued {
  readonly errand: LogicalRequest;
  readonly request: Request;
}

/** A transaction under way that is asked request by request. */
export interface Session {
  readonly id: RequestId;
  readonly call: InteractiveCall;
  readonly worker: number | undefined;
  /** What was asked and answered so far. */
  readonly parts: PartOperation[];
  /** Steps that failed, and that it went on without. Absent: none. */
  skipped?: number;
  phase: "open" | "thinking" | "asking" | "committing";
  /** Undefined while it thinks. */
  waitsFor: RequestId | undefined;
}

/** Requests that go together. */
export interface BatchUnderWay {
  readonly id: RequestId;
  readonly calls: readonly BatchedCall[];
  /** The attempts at them, in the same order; none while it waits to be sent. */
  readonly requests: readonly RequestId[];
  readonly phase: "sent" | "waiting";
  readonly worker: number | undefined;
  /** The SDK's, from 0. */
  readonly attempt: number;
  /** The application's, from 1: each asks for what the one before has left. */
  readonly round: number;
  /** Tokens that this attempt was paid with. */
  readonly paid?: number;
}

export interface ClientState {
  readonly setup: ClientSetup;
  /** Number of its next attempt. */
  count: number;
  /** In the order of their deadlines, as every attempt has the same time. */
  pending: Map<RequestId, Attempt>;
  /** Requests without a connection, in the order in which they came. Absent: there never was one. */
  queued?: Queued[];
  /** Errands that wait to be tried again, by timer. */
  waiting: Map<string, LogicalRequest>;
  /** Absent until there is a transaction of several requests. */
  sessions?: Map<RequestId, Session>;
  /** Absent until there is a batch. */
  batches?: Map<RequestId, BatchUnderWay>;
  quota: number;
  /** Absent until an attempt has ended, or where the client has no such mode. */
  sendingRate?: SendingRate;
  audited: number;
  /** A timer is set for the oldest deadline. */
  watching: boolean;
  keys: KeyState;
  /** Next entry of a recorded load. */
  position: number;
  /** What it saw last under a key, for compare-and-set. */
  seen: BucketMap<Value>;
  /** Contexts of the latest answers, by item; absent until a system gives one. */
  contexts?: BucketMap<string>;
  /** Present only if the workload reserves request IDs. */
  scriptedIds?: ScriptedIds;
}

export type ClientMessage = Request | SessionRequest | Batch | Response;
export type ClientEffects = Effects<ClientMessage, never>;

/** A number that no other request of the run has. */
export function nextId(state: ClientState, worker?: number): RequestId {
  const { index, clients } = state.setup;
  const id = (state.count * clients + index) as RequestId;
  state.count += 1;
  if (state.scriptedIds === undefined || worker === undefined) return id;
  const { reservedIds } = state.setup.workload as RecordedWorkload;
  return takeScriptedId(state.scriptedIds, reservedIds!, worker, id);
}

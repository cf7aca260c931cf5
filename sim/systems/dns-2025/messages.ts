/**
 * The messages between the planner, enactors, DNS service, operator, connection pools and load
 * balancers. The planner creates plans, each a list of load balancer addresses with a generation
 * number. Enactors apply a plan by pointing DNS records at it. A `number` field is a request ID,
 * which the response echoes.
 */

import type { Address, Effects } from "../../kernel/role.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";

/**
 * The result of changing one record:
 * - `overtaken`: compare-and-set found a different plan than expected;
 * - `no-such-plan`: the plan to apply has been deleted;
 * - `inconsistent`: the plan to replace has been deleted, so its addresses cannot be removed.
 */
export type RecordChangeOutcome = "done" | "overtaken" | "no-such-plan" | "inconsistent";

/** Load balancer to planner: a heartbeat. */
interface Beat {
  readonly kind: "beat";
}

/** Planner to DNS service: stores a new plan. */
export interface Store {
  readonly kind: "store";
  readonly generation: number;
  readonly addresses: readonly Address[];
}

/** DNS service to planner: the newest stored generation. */
interface Stored {
  readonly kind: "stored";
  readonly newest: number;
}

/** Enactor to DNS service: requests the newest generation and the applied generations. */
export interface Fetch {
  readonly kind: "fetch";
  /** The enactor's request ID. Retries and their responses share it. */
  readonly number: number;
}

export interface FetchResponse {
  readonly kind: "fetched";
  readonly number: number;
  readonly newest: number;
  /** The generation that each endpoint's record refers to. */
  readonly applied: readonly number[];
}

/** Enactor to DNS service: points an endpoint's record at a plan. */
export interface PointRecord {
  readonly kind: "point";
  readonly number: number;
  readonly endpoint: number;
  readonly generation: number;
  /** For compare-and-set, the generation to replace. Undefined makes the update unconditional. */
  readonly expected: number | undefined;
}

export interface PointRecordResponse {
  readonly kind: "pointed";
  readonly number: number;
  readonly outcome: RecordChangeOutcome;
  /** The generation that the record refers to after the request. */
  readonly current: number;
}

/** Enactor to DNS service: lists the stored plans, for cleanup. */
export interface List {
  readonly kind: "list";
  readonly number: number;
}

export interface ListResponse {
  readonly kind: "listed";
  readonly number: number;
  readonly stored: readonly number[];
  /** The stored plans that records refer to. */
  readonly referenced: readonly number[];
}

export interface DeletePlans {
  readonly kind: "delete-plans";
  readonly number: number;
  readonly generations: readonly number[];
}

interface Deleted {
  readonly kind: "deleted";
  readonly number: number;
}

/** Pool or operator to DNS service: resolves the regional endpoint. */
interface LookUp {
  readonly kind: "look-up";
  readonly number: number;
}

export interface LookUpResponse {
  readonly kind: "looked-up";
  readonly number: number;
  /** Empty if the name exists but has no addresses. */
  readonly addresses: readonly Address[];
}

/** Operator to DNS service: points every record at the newest plan. */
interface Restore {
  readonly kind: "restore";
}

/** Operator to planner and enactors: disables the automation. */
interface Halt {
  readonly kind: "halt";
}

/** A request on its way from a pool through a load balancer to the table, with its return path. */
interface Forward {
  readonly kind: "forward";
  readonly client: Address;
  readonly pool: Address;
  readonly request: Request;
}

/** A response on its way back along the same path. */
interface Reply {
  readonly kind: "reply";
  readonly client: Address;
  readonly pool: Address;
  readonly response: Response;
}

/**
 * The messages that modify the DNS service's data. They are applied in order, each after it is
 * durable.
 */
export type Change = Store | PointRecord | DeletePlans | Restore;

export type DnsInternalMessage =
  | Beat
  | Change
  | Stored
  | Fetch
  | FetchResponse
  | PointRecordResponse
  | List
  | ListResponse
  | Deleted
  | LookUp
  | LookUpResponse
  | Halt
  | Forward
  | Reply;

export type DnsMessage = DnsInternalMessage | Request | Response;

/** A record in the DNS service's log: a change and its requester. */
export interface DnsLogRecord {
  readonly kind: "logged";
  readonly by: Address;
  readonly change: Change;
}

/** The effects of every role except the DNS service, which is the only one with a disk. */
export type DnsEffects = Effects<DnsMessage, never>;

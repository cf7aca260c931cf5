/** Follows each attempt through its request router, to learn its partition, cost and outcome. */

import type { Invoked } from "../../../../sim/client/facts.ts";
import type { RoleStep } from "../../../../sim/kernel/observer.ts";
import type { AnyMessage } from "../../../../sim/kernel/role.ts";
import type { Response, Throttle } from "../../../../sim/parts/requests/operation.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { AnyRequest } from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import {
  readsInactiveIndex,
  resolveIndexRequest,
} from "../../../../sim/systems/dynamodb/request-path/index-requests.ts";
import {
  getStoredKey,
  isBatch,
  isRequest,
  isResponse,
} from "../../../../sim/systems/dynamodb/request-path/requests.ts";
import { findRouteForKey } from "../../../../sim/systems/dynamodb/request-path/route-cache.ts";
import {
  type RouterState,
  withTables,
} from "../../../../sim/systems/dynamodb/request-path/state.ts";
import {
  computeChargedUnits,
  estimateRequestUnits,
  getCapacityDirection,
  getRequestDemand,
} from "../rules/request-price.ts";

export interface TrackedAttempt {
  readonly table: string;
  readonly direction: Direction;
  readonly arrived: number;
  readonly isRetry: boolean;
  /** The minimum cost, which is known before the request runs. */
  readonly estimate: number;
  /** Undefined if the router had no route for the key. */
  partition: string | undefined;
  /** The cost at each earlier partition that a query or scan visited. */
  earlierParts?: [partition: string, units: number][];
  /** The units consumed, or 0 if the attempt did not run. */
  units: number;
  throttle: Throttle | undefined;
}

interface OpenAttempt extends TrackedAttempt {
  readonly request: AnyRequest;
  readonly router: RouterState;
  /** The cost that the latest partition reported for its part of a page. */
  partUnits: number;
}

type RouterStep = RoleStep<RouterState, DynamoMessage, unknown>;

/** GSI updates and replicated writes are retried until they succeed, but under a new ID. */
const isRetriedInternally = ({ kind }: AnyRequest): boolean =>
  kind === "index-write" || kind === "replicate";

export class AttemptTracker {
  hasTransactionRetries = false;
  private readonly open = new Map<number, OpenAttempt>();
  /** The attempt that each per-partition request of a query or scan belongs to. */
  private readonly parts = new Map<number, OpenAttempt>();
  private readonly batches = new Map<number, readonly number[]>();
  private readonly clientRetries = new Set<number>();
  /** The number of failed internal writes that have not been retried yet, by table and key. */
  private readonly internalRetries = new Map<string, number>();
  private readonly loadEnds: number;
  private readonly onEnd: (attempt: TrackedAttempt) => void;

  constructor(loadEnds: number, onEnd: (attempt: TrackedAttempt) => void) {
    this.loadEnds = loadEnds;
    this.onEnd = onEnd;
  }

  onNote(fact: AnyMessage, now: number): void {
    if (fact.kind !== "invoked" || now >= this.loadEnds) return;
    const { attempt, request } = fact as Invoked;
    if (attempt === 0) return;
    if (request.kind.startsWith("transact")) this.hasTransactionRetries = true;
    else this.clientRetries.add(request.request);
  }

  onRouterStep(step: RouterStep, now: number): void {
    const { actor, event, effects } = step;
    if (event?.kind === "message") {
      const { message } = event;
      if (isRequest(message)) this.begin(message, step, now);
      else if (isBatch(message) && now < this.loadEnds) {
        const ids = message.requests.map(({ request }) => request);
        this.batches.set(message.request, ids);
        for (const request of message.requests) this.begin(request, step, now);
      } else if (message.kind === "done") this.notePart(message);
    }
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      if (message.kind === "forward") {
        const id = message.request.request;
        this.noteForward(actor.state.steps.get(id) ?? id, id, message.partition);
      } else if (isResponse(message)) this.end(message.request, message);
    }
  }

  /** Reports the attempts that never got a response. */
  finish(): void {
    for (const attempt of this.open.values()) this.onEnd(attempt);
    this.open.clear();
  }

  private begin(received: AnyRequest, { actor }: RouterStep, now: number): void {
    if (now >= this.loadEnds || this.open.has(received.request)) return;
    const request = resolveIndexRequest(withTables(actor.state), received, actor.clock);
    if (request?.table === undefined || readsInactiveIndex(actor.state, received)) return;
    const demand = getRequestDemand(request);
    this.open.set(request.request, {
      request,
      router: actor.state,
      table: request.table,
      direction: getCapacityDirection(demand),
      arrived: now,
      isRetry: this.takeRetry(request),
      estimate: estimateRequestUnits(demand),
      partition: undefined,
      units: 0,
      partUnits: 0,
      throttle: undefined,
    });
  }

  private takeRetry(request: AnyRequest): boolean {
    if (!isRetriedInternally(request)) return this.clientRetries.delete(request.request);
    return this.internalRetries.size > 0 && this.countInternalRetry(request, -1) >= 0;
  }

  private countInternalRetry({ table, key }: AnyRequest, change: number): number {
    const name = `${table} ${key}`;
    const count = (this.internalRetries.get(name) ?? 0) + change;
    if (count > 0) this.internalRetries.set(name, count);
    else this.internalRetries.delete(name);
    return count;
  }

  /** A query or scan sends a request with a separate ID to each partition that it visits. */
  private noteForward(id: number, partId: number, partition: string | undefined): void {
    const attempt = this.open.get(id);
    if (attempt === undefined) return;
    if (attempt.partUnits > 0 && attempt.partition !== undefined) {
      attempt.earlierParts ??= [];
      attempt.earlierParts.push([attempt.partition, attempt.partUnits]);
      attempt.partUnits = 0;
    }
    attempt.partition = partition;
    const { kind } = attempt.request;
    if (kind === "query" || kind === "scan") this.parts.set(partId, attempt);
  }

  private notePart({ request, units = 0 }: Extract<Response, { kind: "done" }>): void {
    const attempt = this.parts.get(request);
    if (attempt === undefined) return;
    attempt.partUnits = units;
    this.parts.delete(request);
  }

  private end(id: number, response: Response): void {
    const attempt = this.open.get(id);
    if (attempt === undefined) return this.endBatch(id, response);
    this.open.delete(id);
    const { request, table, router } = attempt;
    attempt.units =
      response.kind === "failed" ? 0 : computeChargedUnits(response, attempt.estimate);
    if (response.kind === "rejected") attempt.throttle = response.throttle;
    // A request that the table's limit throttles is never forwarded.
    const salt = router.setup.config.keySalt;
    attempt.partition ??= findRouteForKey(router.routes, table, getStoredKey(request, salt))?.id;
    if (response.kind !== "done" && isRetriedInternally(request))
      this.countInternalRetry(request, 1);
    this.onEnd(attempt);
  }

  private endBatch(id: number, response: Response): void {
    const requests = this.batches.get(id) ?? [];
    this.batches.delete(id);
    const answers = response.kind === "done" ? response.answers : undefined;
    for (const [index, request] of requests.entries())
      this.end(request, answers?.[index] ?? response);
  }
}

/**
 * Derives from a request router's steps what became of each request: it waits for tokens, was
 * admitted or throttled, or has completed. The router's own token accounting is not used.
 */

import type { RequestId, Response } from "../../../../sim/parts/requests/operation.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { AnyRequest } from "../../../../sim/systems/dynamodb/messages/internal-requests.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import {
  isBatch,
  isRequest,
  isResponse,
} from "../../../../sim/systems/dynamodb/request-path/requests.ts";
import type { RouterState } from "../../../../sim/systems/dynamodb/request-path/state.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import {
  computeChargedUnits,
  estimateRequestUnits,
  getCapacityDirection,
  getRequestDemand,
} from "../rules/request-price.ts";

export type RouterStep = RoleStep<RouterState, DynamoMessage, unknown>;

export interface PricedRequest {
  readonly id: RequestId;
  readonly batch: RequestId | undefined;
  readonly table: string;
  readonly direction: Direction;
  readonly estimate: number;
  /** True once the router has sent a token request while this request waited. */
  isReported: boolean;
}

export interface RouterDecision {
  readonly request: PricedRequest;
  readonly outcome: "admitted" | "throttled" | "waits";
  readonly hasWaited: boolean;
}

export interface RouterRequests {
  readonly waiting: Map<RequestId, PricedRequest>;
  readonly inFlight: Map<RequestId, PricedRequest>;
  /** The batches that were open after the previous step. */
  batches: ReadonlySet<RequestId>;
}

/** Updates `requests` with a step of the router, and returns its admission decisions in order. */
export function trackDecisions(
  requests: RouterRequests,
  step: RouterStep,
): readonly RouterDecision[] {
  const { waiting, inFlight } = requests;
  const { state } = step.actor;
  const decisions: RouterDecision[] = [];
  for (const [id, request] of waiting) {
    if (state.waiting?.has(id)) continue;
    waiting.delete(id);
    const isAdmitted = state.pending.has(id) || isUnroutable(findResponse(request, step));
    decisions.push({ request, outcome: isAdmitted ? "admitted" : "throttled", hasWaited: true });
  }
  for (const received of listArrivals(requests, step)) {
    if (waiting.has(received.request) || inFlight.has(received.request)) continue;
    const decision = classifyArrival(received, step);
    if (decision !== undefined) decisions.push(decision);
  }
  for (const { request, outcome } of decisions) {
    if (outcome === "waits") waiting.set(request.id, request);
    if (outcome === "admitted") inFlight.set(request.id, request);
  }
  if (state.batches !== undefined && state.batches.size + requests.batches.size > 0)
    requests.batches = new Set(state.batches.keys());
  return decisions;
}

function listArrivals({ batches }: RouterRequests, { event }: RouterStep): readonly AnyRequest[] {
  if (event?.kind !== "message") return [];
  const { message } = event;
  if (isBatch(message)) return batches.has(message.request) ? [] : message.requests;
  return isRequest(message) ? [message] : [];
}

/** Returns undefined for a duplicate or invalid request, which admission control does not see. */
function classifyArrival(received: AnyRequest, step: RouterStep): RouterDecision | undefined {
  const { pending, waiting } = step.actor.state;
  const { request: id } = received;
  // The router rewrites a GSI request to name the index's table.
  const routed = (pending.get(id) ?? waiting?.get(id))?.request;
  const demand = getRequestDemand(routed ?? received);
  const request = {
    id,
    batch: "batch" in received ? received.batch : undefined,
    table: demand.table,
    direction: getCapacityDirection(demand),
    estimate: estimateRequestUnits(demand),
    isReported: false,
  };
  if (routed !== undefined)
    return { request, outcome: pending.has(id) ? "admitted" : "waits", hasWaited: false };
  const response = findResponse(request, step) ?? findSentResponse(request.batch, step);
  const isIndexRequest = "index" in received && received.index !== undefined;
  if (isUnroutable(response) && !isIndexRequest)
    return { request, outcome: "admitted", hasWaited: false };
  if (response?.kind !== "rejected" || response.throttle === undefined) return undefined;
  const table = isIndexRequest ? response.throttle.resource : request.table;
  return { request: { ...request, table }, outcome: "throttled", hasWaited: false };
}

const isUnroutable = (response: Response | undefined): boolean =>
  response?.kind === "rejected" && response.reason === "unsupported";

/**
 * Removes and returns the requests that completed in this step, with their costs. The cost is undefined if the
 * client got only one error for a whole batch.
 */
export function trackCompletions(
  { inFlight }: RouterRequests,
  step: RouterStep,
): readonly { readonly request: PricedRequest; readonly units: number | undefined }[] {
  const completions = [];
  for (const [id, request] of inFlight) {
    if (step.actor.state.pending.has(id)) continue;
    inFlight.delete(id);
    const response = findResponse(request, step);
    completions.push({
      request,
      units: response && computeChargedUnits(response, request.estimate),
    });
  }
  return completions;
}

function findResponse({ id, batch }: PricedRequest, step: RouterStep): Response | undefined {
  if (batch === undefined) return findSentResponse(id, step);
  const sent = findSentResponse(batch, step);
  return sent?.kind === "done"
    ? sent.answers?.find(({ request }) => request === id)
    : step.actor.state.batches?.get(batch)?.answers.get(id);
}

function findSentResponse(
  id: RequestId | undefined,
  { effects }: RouterStep,
): Response | undefined {
  for (const effect of effects) {
    if (effect.kind === "send" && isResponse(effect.message) && effect.message.request === id)
      return effect.message;
  }
  return undefined;
}

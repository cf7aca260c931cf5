/**
 * Derives admission events from a storage node's messages: requests forwarded to replicas,
 * responses returned, and requests throttled by a partition limit. The node's own accounting is not
 * used.
 */

import type { Effect } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Throttle } from "../../../../sim/parts/requests/operation.ts";
import type { Demand } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import type { NodeState } from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { RoleView, Step, World } from "../../../contracts/property.ts";
import {
  computeChargedUnits,
  estimateRequestUnits,
  getRequestDemand,
  type ReplicaResponse,
} from "../rules/request-price.ts";

export interface AdmissionRequest {
  readonly partition: string;
  readonly demand: Demand;
  /** The estimated cost in units, known before the request runs. */
  readonly estimate: number;
  /** The router that sent it. */
  readonly from?: string;
}

/** A node started, or it admitted, responded to or throttled ("refused") the request in `of`. */
export type AdmissionEvent =
  | { readonly kind: "started" }
  | { readonly kind: "admitted"; readonly of: AdmissionRequest }
  /** The request consumed `units`, or 0 if it never ran. */
  | { readonly kind: "answered"; readonly of: AdmissionRequest; readonly units: number }
  | { readonly kind: "refused"; readonly of: AdmissionRequest; readonly throttle: Throttle };

export interface NodeAdmissions {
  readonly node: RoleView<NodeState, unknown>;
  readonly config: Config;
  /** The admission events of one step, in order. */
  readonly events: readonly AdmissionEvent[];
}

type AdmissionTracker = (step: Step) => NodeAdmissions | undefined;

/** The steps of a storage node that have admission events or capacity updates. */
export const admissionConditions = {
  receives: ["rates-changed", "current-capacity"],
  sends: ["forward", "done", "rejected", "failed", "not-leader", "wrong-partition"],
} as const;

export const admissionSteps = subscribe(storageNode, admissionConditions);

/** One tracker per run, shared by all invariants. */
const trackers = new WeakMap<World, AdmissionTracker>();

/**
 * Returns a tracker that must be called for every step of a storage node. It returns undefined for
 * steps of other roles.
 */
export function getAdmissionTracker(world: World): AdmissionTracker {
  const tracker = trackers.get(world) ?? memoizePerStep(createAdmissionTracker());
  trackers.set(world, tracker);
  return tracker;
}

/** Caches the result, so that repeated calls for the same step return the same events. */
function memoizePerStep(track: AdmissionTracker): AdmissionTracker {
  let lastNumber: number | undefined;
  let admissions: NodeAdmissions | undefined;
  return (step) => {
    if (lastNumber !== step.number) admissions = track(step);
    lastNumber = step.number;
    return admissions;
  };
}

function createAdmissionTracker(): AdmissionTracker {
  const running = new Map<string, Map<number, AdmissionRequest>>();
  return (step) => {
    const roleStep = step.by(storageNode);
    if (roleStep === undefined) return undefined;
    const { actor, event, effects } = roleStep;
    const { config } = actor.state.setup;
    if (event === undefined) {
      running.set(actor.address, new Map());
      return { node: actor, config, events: [{ kind: "started" }] };
    }
    let inFlight = running.get(actor.address);
    if (inFlight === undefined) {
      inFlight = new Map();
      running.set(actor.address, inFlight);
    }
    const incoming =
      event.kind === "message" ? getForwardedRequest(event.message, event.from) : undefined;
    const admissionEvents: AdmissionEvent[] = [];
    for (const effect of effects) {
      const admission = toAdmissionEvent(effect, inFlight, incoming);
      if (admission !== undefined) admissionEvents.push(admission);
    }
    return { node: actor, config, events: admissionEvents };
  };
}

function getForwardedRequest(message: DynamoMessage, from: string): AdmissionRequest | undefined {
  if (message.kind !== "forward") return undefined;
  const demand = getRequestDemand(message.request);
  return {
    partition: message.partition ?? "",
    demand,
    estimate: estimateRequestUnits(demand),
    from,
  };
}

/** `incoming` is the request that a router has just forwarded, if that triggered this step. */
function toAdmissionEvent(
  effect: Effect<DynamoMessage, unknown>,
  running: Map<number, AdmissionRequest>,
  incoming: AdmissionRequest | undefined,
): AdmissionEvent | undefined {
  if (effect.kind !== "send") return undefined;
  const { message } = effect;
  if (message.kind === "forward" && incoming !== undefined) {
    running.set(message.request.request, incoming);
    return { kind: "admitted", of: incoming };
  }
  if (!isReplicaResponse(message)) return undefined;
  if (incoming !== undefined && message.kind === "rejected" && message.throttle !== undefined) {
    return { kind: "refused", of: incoming, throttle: message.throttle };
  }
  const admittedRequest = running.get(message.request);
  running.delete(message.request);
  if (admittedRequest === undefined) return undefined;
  return {
    kind: "answered",
    of: admittedRequest,
    units: computeChargedUnits(message, admittedRequest.estimate),
  };
}

const isReplicaResponse = (message: DynamoMessage): message is ReplicaResponse =>
  message.kind === "done" ||
  message.kind === "rejected" ||
  message.kind === "failed" ||
  message.kind === "not-leader" ||
  message.kind === "wrong-partition";

/**
 * Creates a predicate that selects the storage nodes using one of these admission modes, to limit
 * the scope of an invariant.
 */
export const usesAdmissionMode =
  (...kinds: readonly Config["admission"][]) =>
  (first: Step): boolean => {
    const node = first.by(storageNode)?.actor;
    return node !== undefined && kinds.includes(node.state.setup.config.admission);
  };

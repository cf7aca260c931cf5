/** Faults that are aimed at one API call of a program instead of at a point in time. */

import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { describeFault } from "../../sim/faults/schedule.ts";
import { ms } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/text/counted.ts";
import { formatDuration } from "../../sim/parts/text/duration-text.ts";
import { findSource } from "./api-behaviors.ts";
import {
  type BackgroundEffect,
  describeBackgroundEffect,
  isBackgroundEffect,
} from "./background-fault.ts";
import type { CallRecord } from "./call-record.ts";
import type { RequestAddress } from "./request-counter.ts";

export interface CallTarget {
  /** The process that makes the call. */
  readonly process: string;
  /** The position of the attempt among all attempts of that process, starting at 1. */
  readonly call: number;
  /** Selects the call in place of `call`. Only randomly generated faults have it. */
  readonly request?: RequestAddress;
}

/** At "before-response", the call has taken effect but the program does not know it yet. */
export const callStages = ["before-request", "before-response", "after-response"] as const;
export type CallStage = (typeof callStages)[number];

export const cancellationCauses = ["throttling", "conflict"] as const;
export const statementFailureCauses = [...cancellationCauses, "server-error"] as const;

export const rejectionErrors = [
  "TransactionConflictException",
  "TransactionInProgressException",
  "LimitExceededException",
  "ResourceInUseException",
  "ResourceNotFoundException",
] as const;
export type RejectionError = (typeof rejectionErrors)[number];

export type CallFaultEffect =
  | BackgroundEffect
  /** The request is lost before it takes effect. */
  | { readonly kind: "lose-request" }
  /** The request takes effect, but its response is lost. */
  | { readonly kind: "lose-response" }
  | { readonly kind: "delay-request"; readonly ms: number }
  | { readonly kind: "delay-response"; readonly ms: number }
  /** The whole process stops, including its timers. */
  | { readonly kind: "pause-process"; readonly at: CallStage; readonly ms: number }
  /** The process restarts after `ms`. */
  | { readonly kind: "crash-process"; readonly at: CallStage; readonly ms: number }
  | { readonly kind: "throttle" }
  /** HTTP 500. DynamoDB documents that the write may or may not have been applied. */
  | { readonly kind: "server-error"; readonly applied: boolean }
  /** The requests at these zero-based positions of a batch are not executed. */
  | { readonly kind: "unprocessed"; readonly items: readonly number[] }
  /** The statements at these zero-based positions of a BatchExecuteStatement fail. */
  | {
      readonly kind: "fail-statements";
      readonly reason: "throttling" | "conflict" | "server-error";
      readonly items: readonly number[];
    }
  /** The transaction is canceled because of the item at this zero-based position. */
  | {
      readonly kind: "cancel-transaction";
      readonly reason: "throttling" | "conflict";
      readonly item: number;
    }
  /** The call fails without effect, provided that DynamoDB could return this error for it. */
  | { readonly kind: "reject"; readonly error: RejectionError }
  /** ListTagsOfResource misses the change that the previous call made. */
  | { readonly kind: "stale-tags" }
  | { readonly kind: "short-page"; readonly maxItems: number };

export type CallFault = CallTarget & CallFaultEffect;

/** Replicas and GSIs lag by this much during the whole run. */
export interface LagFault {
  readonly kind: "lag";
  readonly ms: number;
}

export const orders = [
  "batch-items",
  "sets",
  "attributes",
  "scan-items",
  "equal-index-keys",
  "metadata",
] as const;
export type ResponseOrder = (typeof orders)[number];

/**
 * Reverses an order that DynamoDB does not promise. It lasts for the whole run, because a real table
 * returns the same data in the same order twice.
 */
export interface ReorderFault {
  readonly kind: "reorder";
  readonly of: ResponseOrder;
}

export type ProgramFault = CallFault | LagFault | ReorderFault | FaultSpec;

export const isCallFault = (fault: ProgramFault): fault is CallFault => "call" in fault;

export const isTimedFault = (fault: ProgramFault): fault is FaultSpec =>
  !isCallFault(fault) && fault.kind !== "lag" && fault.kind !== "reorder";

/** Returns the lag that the faults specify, in the form of `ConsistencyOptions.lag`. */
export function findLag(faults: readonly ProgramFault[]) {
  const fault = faults.findLast((each) => each.kind === "lag");
  return fault === undefined ? undefined : ms(fault.ms);
}

export const formatMilliseconds = (length: number): string => formatDuration(ms(length));

/** @param calls the calls of the run, which supply the name of the targeted operation */
export function describeCallFault(fault: ProgramFault, calls: readonly CallRecord[] = []): string {
  if (fault.kind === "lag") return `replicas and GSIs lag by about ${formatMilliseconds(fault.ms)}`;
  if (fault.kind === "reorder") return `${describeOrder(fault.of)} (${findSource(fault)})`;
  if (!isCallFault(fault)) return describeFault(fault);
  const { process, call } = fault;
  const target = calls.find((each) => each.process === process && each.call === call);
  const operation = target === undefined ? "" : ` (${target.operation})`;
  const source = findSource(fault, target?.operation);
  return `call ${call} of ${process}${operation}: ${describeEffect(fault)}${source === undefined ? "" : ` (${source})`}`;
}

const orderTexts: Readonly<Record<ResponseOrder, string>> = {
  "batch-items": "the items of a batch",
  sets: "the elements of a set",
  attributes: "the attributes of an item or map",
  "scan-items": "the partition keys of a scan or SELECT",
  "equal-index-keys": "items with equal index keys",
  metadata: "indexes, attribute definitions, tags or consumed capacities",
};

export const describeOrder = (order: ResponseOrder): string =>
  `${orderTexts[order]} came in another order, because DynamoDB promises none`;

const causeTexts = {
  throttling: "throttling",
  conflict: "a conflict with another caller",
  "server-error": "a server error",
};

const rejectionTexts: Readonly<Record<RejectionError, string>> = {
  TransactionConflictException: "another caller's transaction was using the item",
  TransactionInProgressException: "the previous attempt was still in progress",
  LimitExceededException: "the account had too many table operations in progress",
  ResourceInUseException: "the previous change of the table was still in progress",
  ResourceNotFoundException: "the new table was not yet visible to DescribeTable",
};

const stageTexts: Readonly<Record<CallStage, string>> = {
  "before-request": "before it sent the request",
  "before-response": "before it received the response",
  "after-response": "after it received the response",
};

export function describeEffect(effect: CallFaultEffect): string {
  if (isBackgroundEffect(effect)) return describeBackgroundEffect(effect);
  switch (effect.kind) {
    case "lose-request":
      return "the request was lost";
    case "lose-response":
      return "the response was lost";
    case "delay-request":
      return `the request was delayed by ${formatMilliseconds(effect.ms)}`;
    case "delay-response":
      return `the response was delayed by ${formatMilliseconds(effect.ms)}`;
    case "pause-process":
      return `the process paused for ${formatMilliseconds(effect.ms)} ${stageTexts[effect.at]}`;
    case "crash-process":
      return `the process crashed ${stageTexts[effect.at]}, and restarted ${formatMilliseconds(effect.ms)} later`;
    case "throttle":
      return "the request was throttled";
    case "server-error":
      return `the server returned HTTP 500 ${effect.applied ? "after" : "without"} executing the request`;
    case "unprocessed":
      return `${counted(effect.items.length, "item")} of the batch remained unprocessed`;
    case "fail-statements":
      return `${counted(effect.items.length, "statement")} of the batch failed because of ${causeTexts[effect.reason]}, although the call succeeded`;
    case "cancel-transaction":
      return `the transaction was canceled because of ${causeTexts[effect.reason]}, which the SDK does not retry`;
    case "reject":
      return `the request was rejected because ${rejectionTexts[effect.error]}`;
    case "stale-tags":
      return "the tags did not yet show the previous change";
    case "short-page":
      return `the page ended after ${counted(effect.maxItems, "item")}`;
  }
}

import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { Model } from "../linearizability/model.ts";
import { createPart, type Part, type TimedCall } from "../linearizability/part.ts";
import { describeStoredCall } from "./call-description.ts";
import type { StoredCall } from "./stored-call.ts";

/** The history of objects of one kind, converted to the calls of their model. */
export interface ObjectHistory<Call = unknown> {
  readonly model: Model<unknown, Call>;
  /** One part per object. */
  readonly parts: readonly Part<Call>[];
  /** Describes a call with its process and line numbers. */
  wordsOf(call: Call): string;
  /**
   * A violation that was found without a search, such as two responses that contradict each other.
   */
  readonly contradiction?: Contradiction | undefined;
}

/** The reason for a violation, as a clause, and descriptions of the operations that prove it. */
export interface Contradiction {
  readonly because: string;
  readonly operations: readonly string[];
}

/** The semantics that a file format gives to its operations. */
export interface Dialect {
  /** The value of a register before its first write. */
  readonly initial: string | number | undefined;
  /**
   * True if a read of nil means that the register was empty, and false if it means that the result
   * is unknown.
   */
  readonly nilIsAValue: boolean;
  /**
   * True if a failed compare-and-set means that the comparison failed, and false if it only means
   * that nothing happened.
   */
  readonly failuresTell: boolean;
}

/**
 * Groups calls by object. `toModelCall` converts a call for the model, or returns undefined to
 * ignore it, as for a failed operation or a read without a response.
 */
export function buildHistoryByObject<Call extends object>(
  model: Model<unknown, Call>,
  stored: readonly StoredCall[],
  toModelCall: (stored: StoredCall) => Call | undefined,
  getReturnTime: (stored: StoredCall) => number = ({ returned }) => returned,
): ObjectHistory<Call> {
  const origins = new Map<Call, StoredCall>();
  const byKey = new Map<string, TimedCall<Call>[]>();
  for (const each of stored) {
    const call = toModelCall(each);
    if (call === undefined) continue;
    origins.set(call, each);
    const timed = { call, invoked: each.invoked, returned: getReturnTime(each) };
    appendTo(byKey, each.key ?? model.name, timed);
  }
  return {
    model,
    parts: [...byKey].map(([key, timed]) => createPart(key, timed)),
    wordsOf: (call) => describeStoredCall(origins.get(call)!),
  };
}

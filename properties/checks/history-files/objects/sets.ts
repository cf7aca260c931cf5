import { encodeMembers, growSet, type SetCall } from "../../linearizability/models/grow-set.ts";
import { describeStoredCall } from "../call-description.ts";
import { type Datum, formatEdn, isList } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Contradiction, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { internName } from "./multi-registers.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of a set that supports adding an element and reading all elements. The outcome
 * "info" means that the call is unfinished and may still take effect.
 *
 * @throws FormatError for any other operation
 */
export function buildSetHistory(storedCalls: readonly StoredCall[]): ObjectHistory<SetCall> {
  const elementNumbers = new Map<string, number>();
  const reads = storedCalls.filter(isCompletedRead).map((call) => parseRead(call, elementNumbers));
  const adds = storedCalls.filter(isAdd).map((call) => parseAdd(call, elementNumbers));
  const evidence = findFirstEvidence(adds, reads);
  const model = growSet(elementNumbers.size);
  const setCalls = new Map<StoredCall, SetCall>([
    ...adds.map(({ call, element }) => [call, { kind: "add", element }] as const),
    ...reads.map(({ call, elements }) => {
      return [
        call,
        { kind: "read", members: encodeMembers(elements, elementNumbers.size) },
      ] as const;
    }),
  ]);
  const elementByCall = new Map(adds.map(({ call, element }) => [call, element]));
  return {
    ...buildHistoryByObject(
      model,
      storedCalls.filter((call) => isRelevant(call, elementByCall, evidence)),
      (call) => setCalls.get(call),
      (call) => inferReturnTime(call, adds, elementByCall, evidence),
    ),
    contradiction: findContradiction(adds, reads, evidence, [...elementNumbers.keys()]),
  };
}

interface Add {
  readonly call: StoredCall;
  readonly element: number;
}

interface Read {
  readonly call: StoredCall;
  readonly elements: readonly number[];
}

const isCompletedRead = ({ f: operationName, outcome, answer }: StoredCall): boolean =>
  operationName === "read" && outcome === "ok" && answer !== null;

function isAdd(call: StoredCall): boolean {
  if (call.f !== "add" && call.f !== "read")
    throw createUnsupportedOperationError("set", call, "add or read");
  return call.f === "add" && call.outcome !== "fail";
}

function parseRead(call: StoredCall, elementNumbers: Map<string, number>): Read {
  const { answer, lastLine } = call;
  if (!isList(answer)) {
    throw new FormatError(lastLine, `a set was read as ${formatEdn(answer)}, expected a list`);
  }
  return {
    call,
    elements: answer.map((datum: Datum) => internName(elementNumbers, formatEdn(datum))),
  };
}

const parseAdd = (call: StoredCall, elementNumbers: Map<string, number>): Add => ({
  call,
  element: internName(elementNumbers, formatEdn(call.asked)),
});

/** The call that first proves that an element is in the set, and the time at which it returned. */
interface MembershipEvidence {
  readonly by: StoredCall;
  readonly at: number;
}

function findFirstEvidence(
  adds: readonly Add[],
  reads: readonly Read[],
): ReadonlyMap<number, MembershipEvidence> {
  const evidence = new Map<number, MembershipEvidence>();
  const record = (element: number, by: StoredCall): void => {
    const before = evidence.get(element);
    if (before === undefined || by.returned < before.at)
      evidence.set(element, { by, at: by.returned });
  };
  for (const { element, call } of adds) if (call.outcome === "ok") record(element, call);
  for (const { elements, call } of reads) for (const element of elements) record(element, call);
  return evidence;
}

/** An unfinished add whose element was never read can be ignored. */
const isRelevant = (
  call: StoredCall,
  elementByCall: ReadonlyMap<StoredCall, number>,
  evidence: ReadonlyMap<number, MembershipEvidence>,
): boolean => call.outcome !== "info" || evidence.has(elementByCall.get(call) ?? -1);

/**
 * An unfinished add must have taken effect by the time its element was read, if it is the only add
 * of that element.
 */
function inferReturnTime(
  call: StoredCall,
  adds: readonly Add[],
  elementByCall: ReadonlyMap<StoredCall, number>,
  evidence: ReadonlyMap<number, MembershipEvidence>,
): number {
  if (call.outcome !== "info" || call.f !== "add") return call.returned;
  const element = elementByCall.get(call)!;
  const isOnlyAdd = adds.every((other) => other.element !== element || other.call === call);
  return isOnlyAdd ? Math.max(call.invoked, evidence.get(element)!.at) : call.returned;
}

/** Finds a read that has an element before it was added, or lacks one that was in the set. */
function findContradiction(
  adds: readonly Add[],
  reads: readonly Read[],
  evidence: ReadonlyMap<number, MembershipEvidence>,
  names: readonly string[],
): Contradiction | undefined {
  const firstAddStart = new Map<number, number>();
  for (const { element, call } of adds) {
    firstAddStart.set(element, Math.min(call.invoked, firstAddStart.get(element) ?? Infinity));
  }
  for (const { call, elements } of reads) {
    // The negated comparison is also true for an element that was never added.
    const unexpected = elements.find((element) => !(firstAddStart.get(element)! <= call.returned));
    if (unexpected !== undefined) {
      const explanation = `a read contains ${names[unexpected]}, which had not been added`;
      return { because: explanation, operations: [describeStoredCall(call)] };
    }
    const members = new Set(elements);
    for (const [element, { by, at }] of evidence) {
      if (at >= call.invoked || members.has(element)) continue;
      const explanation = `a read is missing ${names[element]}, which was already in the set`;
      return {
        because: explanation,
        operations: [describeStoredCall(by), describeStoredCall(call)],
      };
    }
  }
  return undefined;
}

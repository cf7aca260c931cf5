import {
  type MultiRegisterCall,
  multiRegister,
  type RegisterStep,
} from "../../linearizability/models/multi-register.ts";
import { type Datum, formatEdn, isList } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Dialect, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { createUnsupportedOperationError, toRegisterValue } from "./registers.ts";

/**
 * Builds the history of several registers that are accessed by transactions such as `[[:read :x
 * nil] [:write :y 2]]`.
 *
 * @throws FormatError for any other operation
 */
export function buildMultiRegisterHistory(
  stored: readonly StoredCall[],
  dialect: Dialect,
): ObjectHistory<MultiRegisterCall> {
  const numbers = new Map<string, number>();
  const calls = stored.map((call) => ({ call, steps: parseSteps(call, numbers, dialect) }));
  const model = multiRegister(Array.from(numbers, () => dialect.initial));
  const byCall = new Map(calls.map(({ call, steps }) => [call, { steps }]));
  return buildHistoryByObject(model, stored, (call) =>
    call.outcome === "fail" ? undefined : byCall.get(call),
  );
}

function parseSteps(
  call: StoredCall,
  numbers: Map<string, number>,
  { nilIsAValue }: Dialect,
): readonly RegisterStep[] {
  const { f: operationName, asked: argument, answer, outcome } = call;
  if (operationName !== "txn") throw createUnsupportedOperationError("multi-register", call, "txn");
  const value = outcome === "ok" ? answer : argument;
  if (!isList(value)) throw createInvalidStepsError(call, value);
  return value.flatMap((datum) => {
    const [name, key, operand] = isList(datum) ? datum : [];
    const kind = kinds.get(name ?? null);
    if (kind === undefined || key === undefined || operand === undefined)
      throw createInvalidStepsError(call, datum);
    const isUnknown = outcome !== "ok" || (operand === null && !nilIsAValue);
    if (kind === "read" && isUnknown) return [];
    return [
      { kind, register: internName(numbers, formatEdn(key)), value: toRegisterValue(operand) },
    ];
  });
}

const kinds: ReadonlyMap<Datum, RegisterStep["kind"]> = new Map([
  ["read", "read"],
  ["r", "read"],
  ["write", "write"],
  ["w", "write"],
]);

const createInvalidStepsError = ({ line }: StoredCall, datum: Datum): FormatError =>
  new FormatError(
    line,
    `found ${formatEdn(datum)}, expected a list of [:read KEY VALUE] and [:write KEY VALUE]`,
  );

/** Returns the number of a name. Names are numbered from 0 in order of first appearance. */
export function internName(numbers: Map<string, number>, name: string): number {
  const existing = numbers.get(name);
  if (existing !== undefined) return existing;
  numbers.set(name, numbers.size);
  return numbers.size - 1;
}

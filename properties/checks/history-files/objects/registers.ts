import type { Model } from "../../linearizability/model.ts";
import { type CasRegisterCall, casRegister } from "../../linearizability/models/cas-register.ts";
import type { RegisterValue } from "../../linearizability/models/register.ts";
import { type Datum, formatEdn, isList } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Dialect, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";

/**
 * Builds the history of registers that support read, write and, if `withComparison` is set,
 * compare-and-set. With several registers, each value is a Jepsen pair of a key and a value.
 *
 * @throws FormatError for any other operation
 */
export function buildRegisterHistory(
  stored: readonly StoredCall[],
  dialect: Dialect,
  withComparison: boolean,
): ObjectHistory<CasRegisterCall> {
  const areKeyed = stored.every(isKeyed);
  const calls = areKeyed ? stored.map(extractKey) : stored;
  // Jepsen's independent tests begin with keys that do not exist.
  const initial = areKeyed ? undefined : dialect.initial;
  const model: Model<RegisterValue, CasRegisterCall> = { ...casRegister, initial };
  return buildHistoryByObject(model, calls, (call) => {
    if (call.f === "cas" && !withComparison)
      throw createUnsupportedOperationError("register", call, "read or write");
    return toRegisterCall(call, dialect);
  });
}

/** True if the value is a pair of a key and a value, as in Jepsen's independent tests. */
const isKeyed = ({ f: operationName, asked: argument }: StoredCall): boolean =>
  isList(argument) &&
  (operationName === "cas" ? isList(argument[1]) || argument.length === 3 : argument.length === 2);

function extractKey(call: StoredCall): StoredCall {
  const { asked: argument, answer } = call;
  const key = (argument as readonly Datum[])[0] ?? null;
  return { ...call, key: formatEdn(key), asked: dropKey(argument), answer: dropKey(answer) };
}

/**
 * Returns the value of `[KEY VALUE]`, or `[FROM TO]` for a compare-and-set written as `[KEY FROM
 * TO]`.
 */
function dropKey(datum: Datum): Datum {
  if (!isList(datum) || datum.length < 2) return datum;
  return datum.length === 2 ? datum[1]! : datum.slice(1);
}

function toRegisterCall(call: StoredCall, dialect: Dialect): CasRegisterCall | undefined {
  const { f: operationName, asked: argument, answer, outcome } = call;
  switch (operationName) {
    case "read":
      if (outcome !== "ok" || (answer === null && !dialect.nilIsAValue)) return undefined;
      return { kind: "read", value: toRegisterValue(answer) };
    case "write":
      return outcome === "fail" ? undefined : { kind: "write", value: toRegisterValue(argument) };
    case "cas":
      // Ignore a failed compare-and-set unless the format says that its comparison failed.
      return outcome === "fail" && !dialect.failuresTell ? undefined : parseCompareAndSet(call);
    default:
      throw createUnsupportedOperationError("register", call, "read, write or cas");
  }
}

function parseCompareAndSet({ asked: argument, outcome, line }: StoredCall): CasRegisterCall {
  if (!isList(argument) || argument.length !== 2) {
    throw new FormatError(line, `cas has the value ${formatEdn(argument)}, expected [FROM TO]`);
  }
  const [from, to] = argument.map(toRegisterValue);
  const answer = ({ ok: "done", fail: "refused", info: undefined } as const)[outcome];
  return { kind: "compare-and-set", from, to, answer };
}

/** Lists and maps are compared by their text. */
export const toRegisterValue = (datum: Datum): RegisterValue => {
  if (datum === null) return undefined;
  return typeof datum === "number" || typeof datum === "string" ? datum : formatEdn(datum);
};

export const createUnsupportedOperationError = (
  model: string,
  { f: operationName, line }: StoredCall,
  expected: string,
): FormatError =>
  new FormatError(
    line,
    `the ${model} model does not support the operation "${operationName}": expected ${expected}`,
  );

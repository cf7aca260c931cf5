import type {
  Key,
  ListHistory,
  ListOperation,
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "../transactions/transaction-history.ts";
import { type Datum, formatEdn, isList } from "./datum.ts";
import { FormatError } from "./format-error.ts";
import { addImpliedWrites } from "./implied-writes.ts";
import type { StoredCall } from "./stored-call.ts";

/**
 * Converts calls of the form `[[:append k v] [:r k [v1 v2]]]`. A read of nil observed an empty
 * list.
 */
export const toListHistory = (stored: readonly StoredCall[]): ListHistory => ({
  transactions: stored.map((call, position) =>
    toTransaction(call, position, (name, key, value, hasResult): ListOperation => {
      if (isAppend(name)) return { kind: "append", key, value: toValue(value) };
      if (!isRead(name)) throw createUnknownOperationError(call, name, "append or r");
      if (!hasResult) return { kind: "read", key, value: undefined };
      if (value !== null && !isList(value)) throw createInvalidListError(call, value);
      return { kind: "read", key, value: (value ?? []).map(toValue) };
    }),
  ),
});

/**
 * Converts calls of the form `[[:w k v] [:r k v]]`. A read of nil observed no write. See
 * `addImpliedWrites` for values that no transaction in the file wrote.
 */
export function toRegisterHistory(stored: readonly StoredCall[]): RegisterHistory {
  const transactions = stored.map((call, position) =>
    toTransaction(call, position, (name, key, value, hasResult): RegisterOperation => {
      if (isWrite(name)) return { kind: "write", key, value: toValue(value) };
      if (!isRead(name)) throw createUnknownOperationError(call, name, "w or r");
      const operand = value === null ? null : toValue(value);
      return { kind: "read", key, value: hasResult ? operand : undefined };
    }),
  );
  return addImpliedWrites(transactions);
}

export const withoutTimes = <Operation>(
  transactions: readonly Transaction<Operation>[],
): readonly Transaction<Operation>[] =>
  transactions.map((each) => ({ ...each, completed: Number.POSITIVE_INFINITY }));

const isAppend = (name: Datum): boolean => name === "append";
const isWrite = (name: Datum): boolean => name === "w" || name === "write";
const isRead = (name: Datum): boolean => name === "r" || name === "read";

/** True if the call is a transaction that contains an operation with one of these names. */
export const hasOperation = ({ asked: argument }: StoredCall, names: readonly string[]): boolean =>
  isList(argument) && argument.some((each) => isList(each) && names.includes(String(each[0])));

function toTransaction<Operation>(
  call: StoredCall,
  position: number,
  toOperation: (name: Datum, key: Key, value: Datum, hasResult: boolean) => Operation,
): Transaction<Operation> {
  const { process, asked: argument, answer, outcome, invoked, returned, line } = call;
  const value = outcome === "ok" ? answer : argument;
  if (!isList(value)) throw createInvalidTransactionError(call, value);
  return {
    name: `line ${line}`,
    process: process ?? `#${position + 1}`,
    invoked,
    completed: returned,
    status: outcome,
    operations: value.map((each) => {
      if (!isList(each) || each.length < 2) throw createInvalidTransactionError(call, each);
      const [name, key, operand = null] = each as [Datum, Datum, Datum?];
      return toOperation(name, toKey(key), operand, outcome === "ok");
    }),
  };
}

const toKey = (datum: Datum): Key =>
  typeof datum === "number" || typeof datum === "string" ? datum : formatEdn(datum);

const toValue = (datum: Datum): WrittenValue => toKey(datum);

const createInvalidTransactionError = ({ line }: StoredCall, datum: Datum): FormatError =>
  new FormatError(line, `found ${formatEdn(datum)}, expected a list of [OPERATION KEY VALUE]`);

const createUnknownOperationError = (
  { line }: StoredCall,
  name: Datum,
  expected: string,
): FormatError =>
  new FormatError(line, `a transaction has the operation ${formatEdn(name)}, expected ${expected}`);

const createInvalidListError = ({ line }: StoredCall, datum: Datum): FormatError =>
  new FormatError(line, `a list was read as ${formatEdn(datum)}, expected [VALUE VALUE] or nil`);

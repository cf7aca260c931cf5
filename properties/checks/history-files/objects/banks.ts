import { type BankCall, bank } from "../../linearizability/models/bank.ts";
import { describeStoredCall } from "../call-description.ts";
import { type Datum, formatEdn, isMap } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Contradiction, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { internName } from "./multi-registers.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of a bank with transfers and reads of all accounts. The initial balances come
 * from the first read if no transfer had started by then, and are unknown otherwise.
 *
 * @throws FormatError for any other operation
 */
export function buildBankHistory(stored: readonly StoredCall[]): ObjectHistory<BankCall> {
  const accountNumbers = new Map<string, number>();
  for (const call of stored) numberAccounts(call, accountNumbers);
  const calls = new Map(stored.map((call) => [call, toBankCall(call, accountNumbers)]));
  return {
    ...buildHistoryByObject(bank(inferInitialBalances(stored, calls)), stored, (call) =>
      calls.get(call),
    ),
    contradiction: findContradiction(stored, calls),
  };
}

/** JSON map keys are always strings, so account 0 appears there as "0". */
const toAccountName = (account: Datum): string =>
  typeof account === "string" ? account : formatEdn(account);

function numberAccounts(
  { f: operationName, asked: argument, answer }: StoredCall,
  accountNumbers: Map<string, number>,
): void {
  if (operationName === "read" && isMap(answer)) {
    for (const account of answer.keys()) internName(accountNumbers, toAccountName(account));
  }
  if (operationName !== "transfer" || !isMap(argument)) return;
  for (const field of ["from", "to"])
    internName(accountNumbers, toAccountName(argument.get(field) ?? null));
}

function toBankCall(
  call: StoredCall,
  accountNumbers: ReadonlyMap<string, number>,
): BankCall | undefined {
  const { f: operationName, asked: argument, answer, outcome, line, lastLine } = call;
  if (operationName === "transfer")
    return outcome === "fail" ? undefined : parseTransfer(argument, line, accountNumbers);
  if (operationName !== "read")
    throw createUnsupportedOperationError("bank", call, "transfer or read");
  if (outcome !== "ok" || answer === null) return undefined;
  if (!isMap(answer)) throw createValueError(lastLine, answer, "a map of accounts and balances");
  const balances = Array.from(accountNumbers, () => 0);
  for (const [account, balance] of answer) {
    balances[accountNumbers.get(toAccountName(account))!] = parseNumber(balance, lastLine);
  }
  return { kind: "read", balances };
}

function parseTransfer(
  argument: Datum,
  line: number,
  accountNumbers: ReadonlyMap<string, number>,
): BankCall {
  if (!isMap(argument) || !["from", "to", "amount"].every((name) => argument.has(name))) {
    throw createValueError(line, argument, "{:from A :to B :amount N}");
  }
  const [from, to] = ["from", "to"].map(
    (field) => accountNumbers.get(toAccountName(argument.get(field)!))!,
  );
  const amount = parseNumber(argument.get("amount")!, line);
  return { kind: "transfer", from: from!, to: to!, amount };
}

function parseNumber(datum: Datum, line: number): number {
  if (typeof datum === "number") return datum;
  throw createValueError(line, datum, "a number");
}

const createValueError = (line: number, datum: Datum, expected: string): FormatError =>
  new FormatError(line, `found ${formatEdn(datum)}, expected ${expected}`);

type Calls = ReadonlyMap<StoredCall, BankCall | undefined>;

function inferInitialBalances(
  stored: readonly StoredCall[],
  calls: Calls,
): readonly number[] | undefined {
  const reads = stored.filter((call) => calls.get(call)?.kind === "read");
  const first = reads.reduce<StoredCall | undefined>(
    (best, call) => (best === undefined || call.returned < best.returned ? call : best),
    undefined,
  );
  const read = first && calls.get(first);
  if (first === undefined || read?.kind !== "read") return undefined;
  const hasEarlierTransfer = stored.some(
    (call) => calls.get(call)?.kind === "transfer" && call.invoked < first.returned,
  );
  return hasEarlierTransfer ? undefined : read.balances;
}

/** Finds two reads with different totals. Transfers preserve the total, so reads must agree. */
function findContradiction(stored: readonly StoredCall[], calls: Calls): Contradiction | undefined {
  let first: { readonly call: StoredCall; readonly total: number } | undefined;
  for (const call of stored) {
    const read = calls.get(call);
    if (read?.kind !== "read") continue;
    const total = read.balances.reduce((sum, balance) => sum + balance, 0);
    first ??= { call, total };
    if (total === first.total) continue;
    const explanation = `the balances add up to ${first.total} in one read and to ${total} in another`;
    return {
      because: explanation,
      operations: [describeStoredCall(first.call), describeStoredCall(call)],
    };
  }
  return undefined;
}

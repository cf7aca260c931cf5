import { precedes } from "../../../sim/client/event-order.ts";
import type { History, Operation, PartOperation } from "../../../sim/client/history.ts";
import { parseAccount } from "../../../sim/client/transfer-steps.ts";
import { toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
} from "../../contracts/property.ts";
import { findFinalReads } from "../../history-analysis/final-values.ts";

/** The balances read by one transaction, or by the final reads. */
interface Snapshot {
  readonly operation: Operation;
  readonly balances: readonly (number | undefined)[];
}

/**
 * Money moves between the accounts "account-0", "account-1" and so on, which all open with the same
 * balance. A read transaction over all accounts, and the final reads, must find the same total that
 * was deposited. Reads of only some accounts are ignored.
 */
export const totalBalanceIsConstant = defineHistoryCheck({
  name: "total-balance-is-constant",
  label: "account balances add up",
  aspect: "consistency",
  violation: "account balances do not add up",
  statement: "Every snapshot of all accounts adds up to the total that was deposited.",
  source: "claims T1, U3; Jepsen's bank test",

  check(history): Finding {
    const openingBalance = findOpeningBalance(history);
    const accounts = countAccounts(history);
    if (openingBalance === undefined) return createUnknownFinding("no account was opened");
    const snapshotList = [
      ...listTransactionSnapshots(history, accounts),
      ...listFinalSnapshots(history, accounts),
    ];
    if (snapshotList.length === 0)
      return createUnknownFinding("no transaction or final read covered all accounts");
    const openings = history.operations.filter((each) => isOpening(each) && each.outcome === "ok");
    for (const { operation, balances } of snapshotList) {
      const existing = balances.filter((balance) => balance !== undefined);
      const sum = existing.reduce((total, balance) => total + balance, 0);
      // A missing account counts as lost money.
      const opened = Math.max(existing.length, countOpenedBefore(openings, operation));
      if (sum === opened * openingBalance) continue;
      const at = operation.completed ?? operation.invoked;
      return {
        verdict: "broken",
        checked: snapshotList.length,
        reason: `the total of ${counted(existing.length, "account")} was ${sum} at ${toSeconds(at)} s, but ${opened * openingBalance} was deposited`,
        at,
        operations: [operation.request],
      };
    }
    return {
      verdict: "holds",
      checked: snapshotList.length,
      reason: `the total is correct in ${counted(snapshotList.length, "snapshot")} of ${counted(accounts, "account")}, each opened with ${openingBalance}`,
    };
  },
});

const parseAccountNumber = (key: string): number | undefined => {
  const digits = /(?:^|\/)account-(\d+)$/.exec(key)?.[1];
  return digits === undefined ? undefined : Number(digits);
};

const isOpening = ({ kind, key, condition }: Operation): boolean =>
  kind === "put" && condition?.kind === "absent" && parseAccountNumber(key) !== undefined;

/**
 * Counts the accounts that must exist when the operation reads them. A transaction's snapshot need
 * not be recent, so the count is 0 except for the final reads (the "audit" phase).
 */
const countOpenedBefore = (openings: readonly Operation[], read: Operation): number =>
  read.phase === "audit"
    ? new Set(openings.filter((each) => precedes(each, read)).map(({ key }) => key)).size
    : 0;

/** Every account opens with the value of the first put that creates an account. */
export function findOpeningBalance({ operations }: History): number | undefined {
  const put = operations.find(isOpening);
  return put === undefined ? undefined : Number(put.argument);
}

/** Counts the accounts that were ever written or read. */
function countAccounts({ operations }: History): number {
  const keys = new Set<string>();
  for (const { key, parts = [] } of operations) {
    for (const each of [key, ...parts.map((part) => part.key)]) {
      if (parseAccountNumber(each) !== undefined) keys.add(each);
    }
  }
  return keys.size;
}

const getBalance = ({ result }: Pick<PartOperation, "result">): number | undefined =>
  result === undefined ? undefined : parseAccount(result).balance;

function listTransactionSnapshots({ operations }: History, accounts: number): readonly Snapshot[] {
  return operations.flatMap((operation) => {
    const { kind, outcome, parts = [] } = operation;
    const coversAll = kind === "transact-get" && outcome === "ok" && parts.length === accounts;
    return coversAll ? [{ operation, balances: parts.map(getBalance) }] : [];
  });
}

/** Combines the first successful final read of each account into one snapshot. */
function listFinalSnapshots(history: History, accounts: number): readonly Snapshot[] {
  const reads = [...findFinalReads(history).values()].filter(
    ({ key }) => parseAccountNumber(key) !== undefined,
  );
  const last = reads[reads.length - 1];
  if (last === undefined || reads.length < accounts) return [];
  return [{ operation: last, balances: reads.map(getBalance) }];
}

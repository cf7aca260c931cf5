import type { History, Operation } from "../../../sim/client/history.ts";
import { parseAccount } from "../../../sim/client/transfer-steps.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineHistoryCheck,
  type Finding,
} from "../../contracts/property.ts";
import { findFinalReads } from "../../history-analysis/final-values.ts";
import { findOpeningBalance } from "./total-balance-is-constant.ts";

/** An account's expected and actual final balance. */
interface Account {
  readonly key: string;
  /** The opening balance plus all acknowledged transfers. */
  certainBalance: number;
  /** The sum of the credits with an unknown outcome. */
  uncertainCredits: number;
  /** The sum of the debits with an unknown outcome, which is zero or negative. */
  uncertainDebits: number;
  /** The balance in the final read, or undefined if the account was missing. */
  finalBalance: number | undefined;
}

/**
 * A customer intends one transfer, however often it is retried. An acknowledged transfer must move
 * its money once, one with an unknown outcome at most once, and any other not at all. Balances are
 * taken from the final reads.
 */
export const transfersApplyOnce = defineHistoryCheck({
  name: "transfers-apply-once",
  label: "transfers apply exactly once",
  aspect: "consistency",
  violation: "transfers not applied exactly once",
  statement: "Every account's final balance reflects each acknowledged transfer exactly once.",
  source: "developer guide, transactions (idempotency); claim U3",

  check(history): Finding {
    const opening = findOpeningBalance(history);
    const transfers = collectTransfers(history);
    const accounts = computeAccounts(history, transfers, opening ?? 0).filter(
      // An account that is missing although a transfer changed it counts as empty.
      ({ finalBalance, certainBalance }) =>
        finalBalance !== undefined || certainBalance !== opening,
    );
    if (opening === undefined || accounts.length === 0 || transfers.length === 0)
      return createUnknownFinding("no account with transfers was read at the end");
    const done = transfers.filter(({ isAcknowledged }) => isAcknowledged).length;
    const summary = `${counted(done, "acknowledged transfer")}, ${transfers.length - done} with unknown outcome`;
    for (const account of accounts) {
      const { key, certainBalance, finalBalance = 0 } = account;
      const min = certainBalance + account.uncertainDebits;
      const max = certainBalance + account.uncertainCredits;
      if (finalBalance >= min && finalBalance <= max) continue;
      const reason = `${key} has a balance of ${finalBalance}, expected ${min} to ${max} (${summary})`;
      return { verdict: "broken", checked: transfers.length, reason };
    }
    return {
      verdict: "holds",
      checked: transfers.length,
      reason: `balances are correct in ${counted(accounts.length, "account")} (${summary})`,
    };
  },
});

interface Transfer {
  /** True if the transfer was acknowledged, and false if its outcome is unknown. */
  readonly isAcknowledged: boolean;
  readonly changes: readonly { readonly key: string; readonly amount: number }[];
}

/** Groups attempts into transfers, omitting those that definitely had no effect. */
function collectTransfers({ operations }: History): readonly Transfer[] {
  const attemptsByTransfer = groupBy(operations, getTransferId);
  return [...attemptsByTransfer.values()].flatMap((attempts) => {
    const isAcknowledged = attempts.some(({ outcome }) => outcome === "ok");
    const isUnknown = attempts.some(({ outcome }) => outcome === "info") && !isCanceled(attempts);
    return isAcknowledged || isUnknown
      ? [{ isAcknowledged, changes: listBalanceChanges(attempts[0]!) }]
      : [];
  });
}

/**
 * Identifies the transfer that an operation belongs to. All attempts of a transaction share one ID,
 * as do all puts to one account with the same transfer number.
 */
function getTransferId({ kind, key, retryOf, request, argument, condition }: Operation) {
  if (kind === "transact-write") return `r${retryOf ?? request}`;
  if (kind !== "put" || condition?.kind !== "equals") return undefined;
  return `${key} ${parseAccount(argument).marks[0]}`;
}

function listBalanceChanges({ parts, key, argument, condition }: Operation): Transfer["changes"] {
  if (parts !== undefined) {
    return parts.map((part) => ({ key: part.key, amount: Number(part.argument) }));
  }
  const before = condition?.kind === "equals" ? parseAccount(condition.value).balance : 0;
  return [{ key, amount: parseAccount(argument).balance - before }];
}

/**
 * Whether the transfer is known to have been canceled. With an idempotency token, a cancellation
 * reported to one attempt applies to all attempts.
 */
const isCanceled = (attempts: readonly Operation[]): boolean =>
  attempts.some(({ token, error }) => token !== undefined && error === "transaction-canceled");

function computeAccounts(
  history: History,
  transfers: readonly Transfer[],
  opening: number,
): readonly Account[] {
  const accounts = new Map<string, Account>();
  for (const [key, { result }] of findFinalReads(history)) {
    const finalBalance = result === undefined ? undefined : parseAccount(result).balance;
    accounts.set(key, {
      key,
      certainBalance: opening,
      uncertainCredits: 0,
      uncertainDebits: 0,
      finalBalance,
    });
  }
  for (const { isAcknowledged, changes } of transfers) {
    for (const { key, amount } of changes) {
      const account = accounts.get(key);
      if (account === undefined) continue;
      if (isAcknowledged) account.certainBalance += amount;
      else if (amount > 0) account.uncertainCredits += amount;
      else account.uncertainDebits += amount;
    }
  }
  return [...accounts.values()];
}

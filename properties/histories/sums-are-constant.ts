import type { History, Operation, PartOperation } from "../../sim/client/history.ts";
import { accountOf } from "../../sim/client/moving-money.ts";
import { toSeconds } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { Finding, HistoryProperty } from "../property.ts";

/** Balances that were seen at one instant, or after everything had come to rest. */
interface Snapshot {
  readonly operation: Operation;
  readonly balances: readonly (number | undefined)[];
}

/**
 * Money moves between accounts "account-0" ..., each of which was opened with the same balance. A
 * read transaction that sees all of them, and the final reads after everything has healed, must find as
 * much as was paid in. Reads of some of the accounts say nothing.
 */
export const sumsAreConstant: HistoryProperty = {
  kind: "history",
  name: "sums-are-constant",
  statement: "Whoever looks at all accounts at once finds as much money as was paid in.",
  source: "claims T1, U3; bank test of Jepsen",

  judge(history): Finding {
    const opening = openingOf(history);
    const accounts = accountsIn(history);
    if (opening === undefined) {
      return { verdict: "unknown", checked: 0, reason: "no account was opened" };
    }
    const seen = [...snapshots(history, accounts), ...finalReadsOf(history, accounts)];
    if (seen.length === 0) {
      return { verdict: "unknown", checked: 0, reason: "nobody looked at all accounts" };
    }
    const openings = history.operations.filter((each) => isOpening(each) && each.outcome === "ok");
    for (const { operation, balances } of seen) {
      const there = balances.filter((balance) => balance !== undefined);
      const sum = there.reduce((total, balance) => total + balance, 0);
      // An account that has vanished takes its money with it.
      const opened = Math.max(there.length, countOpenedBefore(openings, operation));
      if (sum === opened * opening) continue;
      const at = operation.completed ?? operation.invoked;
      return {
        verdict: "broken",
        checked: seen.length,
        reason: `the sum of ${counted(there.length, "account")} is ${sum} at ${toSeconds(at)} s, and ${opened * opening} was paid in`,
        at,
        operations: [operation.request],
      };
    }
    return {
      verdict: "holds",
      checked: seen.length,
      reason: `${counted(seen.length, "look")} at ${counted(accounts, "account")}, ${opening} paid into each`,
    };
  },
};

const numberOf = (key: string): number | undefined => {
  const digits = /(?:^|\/)account-(\d+)$/.exec(key)?.[1];
  return digits === undefined ? undefined : Number(digits);
};

const isOpening = ({ kind, key, condition }: Operation): boolean =>
  kind === "put" && condition?.kind === "absent" && numberOf(key) !== undefined;

/** A snapshot need not be recent, so only the final reads must find every account. */
const countOpenedBefore = (
  openings: readonly Operation[],
  { phase, invoked }: Operation,
): number =>
  phase === "audit"
    ? new Set(openings.filter(({ completed }) => completed! < invoked).map(({ key }) => key)).size
    : 0;

/** What every account is opened with: the value of the puts to them that ask for no account. */
export function openingOf({ operations }: History): number | undefined {
  const put = operations.find(isOpening);
  return put === undefined ? undefined : Number(put.argument);
}

/** How many accounts were ever written or read. */
function accountsIn({ operations }: History): number {
  const keys = new Set<string>();
  for (const { key, parts = [] } of operations) {
    for (const each of [key, ...parts.map((part) => part.key)]) {
      if (numberOf(each) !== undefined) keys.add(each);
    }
  }
  return keys.size;
}

const balanceOf = ({ result }: Pick<PartOperation, "result">): number | undefined =>
  result === undefined ? undefined : accountOf(result).balance;

function snapshots({ operations }: History, accounts: number): readonly Snapshot[] {
  return operations.flatMap((operation) => {
    const { kind, outcome, parts = [] } = operation;
    const isWhole = kind === "transact-get" && outcome === "ok" && parts.length === accounts;
    return isWhole ? [{ operation, balances: parts.map(balanceOf) }] : [];
  });
}

/** The first answered final read of each account, together. */
function finalReadsOf({ operations }: History, accounts: number): readonly Snapshot[] {
  const found = new Map<string, Operation>();
  for (const operation of operations) {
    const { phase, kind, key, outcome } = operation;
    const isFinal = phase === "audit" && kind === "get" && outcome === "ok";
    if (isFinal && numberOf(key) !== undefined && !found.has(key)) found.set(key, operation);
  }
  const reads = [...found.values()];
  const last = reads[reads.length - 1];
  if (last === undefined || reads.length < accounts) return [];
  return [{ operation: last, balances: reads.map(balanceOf) }];
}

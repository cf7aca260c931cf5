/** Reads `transactions` and `isolation` of a workload. */

import { uniformKeys } from "../../sim/client/workload/keys.ts";
import type { Mix } from "../../sim/client/workload/mix.ts";
import type { TransactionChoice } from "../../sim/client/workload/transaction-choice.ts";
import { omitUndefined } from "../../sim/parts/settings/omit-undefined.ts";
import type { Entry } from "./entry.ts";
import { transactionsSchema } from "./schema/workload-schema.ts";

const { properties } = transactionsSchema;

/** @param implied the transactions that `requests` alone describes */
export function readTransactions(
  { transactions: entry, isolation }: { transactions?: Entry; isolation?: Entry },
  mix: Mix,
  implied: TransactionChoice | undefined,
): TransactionChoice | undefined {
  const fields = entry?.fields(transactionsSchema) ?? {};
  const { items, otherKeys, writes, accounts, balance, conditions, thinkTime } = fields;
  const isAtomic = (mix.transactGet ?? 0) + (mix.transactWrite ?? 0) > 0;
  const rejectUnless = (isUsed: unknown, keys: readonly (Entry | undefined)[], need: string) => {
    const key = keys.find(Boolean);
    if (!isUsed) key?.fail(`${key.key} has no effect without ${need}`, "key");
  };
  rejectUnless(isAtomic || mix.transaction || mix.move, [entry], "transactions among the requests");
  const interactive = [isolation, fields.locks, thinkTime, fields.ignoreErrors];
  rejectUnless(mix.transaction, interactive, "requests: interactive-transaction");
  rejectUnless(mix.transactWrite, [fields.token], "requests: transact-put");
  rejectUnless(accounts, [balance, conditions], "accounts");
  const conflict = accounts && (writes ?? otherKeys);
  conflict?.fail(`a transfer between accounts has no ${conflict.key}: expected only one`, "key");
  if (writes?.value === "upsert" && mix.transactWrite)
    writes.fail("upsert applies only to requests: interactive-transaction");
  if (entry === undefined && !mix.transaction && !mix.move) return implied;
  if (mix.move && accounts === undefined) return undefined;
  const transfer = accounts && {
    accounts: accounts.number(properties.accounts),
    opening: balance?.number(properties.balance) ?? 100,
    amount: 1,
    ...(conditions && { checked: conditions.boolean() }),
  };
  const count = items?.number(properties.items) ?? 2;
  if (transfer && count > transfer.accounts) items!.expected("at most as many items as accounts");
  const kind = writes?.oneOf(properties.writes.enum, "put, add-one or upsert");
  const defaultKind =
    implied?.writes ?? (mix.transaction && !mix.transactWrite ? "upsert" : undefined);
  return {
    items: count,
    ...omitUndefined({
      writes: transfer ?? (kind === "add-one" ? "update" : (kind ?? defaultKind)),
      isolation: isolation?.string("an isolation level"),
      locks: fields.locks?.boolean() || undefined,
      think: thinkTime?.durationRange(),
      token: fields.token?.boolean(),
      goesOnAfter: fields.ignoreErrors
        ?.oneOrMore("a list of errors", 3)
        .map((each) => each.oneOf(properties.ignoreErrors.items.enum, "an error")),
    }),
    ...(otherKeys && {
      hot: 1,
      others: uniformKeys({ keys: otherKeys.number(properties.otherKeys) }),
    }),
  };
}

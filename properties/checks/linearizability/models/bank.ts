import { anyFootprint, illegal, type Model } from "../model.ts";

/** Accounts are numbered. A read returns all balances. */
export type BankCall =
  | {
      readonly kind: "transfer";
      readonly from: number;
      readonly to: number;
      readonly amount: number;
    }
  | { readonly kind: "read"; readonly balances: Balances };

/** Indexed by account. */
type Balances = readonly number[];

/**
 * A model of transfers between accounts. If `initial` is undefined, the first read to take effect
 * determines the balances. Negative balances are allowed, because overdraft rules belong to the
 * application.
 */
export const bank = (initial: Balances | undefined): Model<Balances | undefined, BankCall> => ({
  name: "bank",
  initial,
  step(balances, call) {
    if (call.kind === "transfer") return balances && applyTransfer(balances, call);
    if (balances === undefined) return call.balances;
    return isSame(balances, call.balances) ? balances : illegal;
  },
  keyOf: (balances) => balances?.join(" "),
  rank: () => 0,
  footprint(call) {
    if (call.kind === "transfer") return anyFootprint;
    const observed = [call.balances];
    if (initial === undefined) return { ...anyFootprint, leaves: observed };
    // The read is legal only in the state that it observed, and that state remains afterward.
    return { isReadOnly: true, watches: observed, needs: true, leaves: observed, lowers: false };
  },
  signature: (call) => JSON.stringify(call),
});

function applyTransfer(
  balances: Balances,
  { from, to, amount }: Extract<BankCall, { readonly kind: "transfer" }>,
): Balances {
  const debited = balances.with(from, balances[from]! - amount);
  return debited.with(to, debited[to]! + amount);
}

const isSame = (one: Balances, other: Balances): boolean =>
  one.length === other.length && one.every((balance, account) => balance === other[account]);

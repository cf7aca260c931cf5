/** The request kinds that `--requests` accepts, as in "query" or "put=1,delete=2". */

import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { MixKind } from "../../../sim/client/workload/mix.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { parseNonNegative } from "../../../sim/parts/text/number-syntax.ts";
import type { RequestOverrides } from "../../engine/overrides/workload-overrides.ts";
import { type NamedParts, type Scalar, toNamedParts } from "./option-record.ts";

const kinds: Readonly<Record<string, MixKind>> = {
  get: "get",
  query: "query",
  scan: "scan",
  put: "put",
  delete: "delete",
  "add-one": "update",
  "put-if-absent": "putIfAbsent",
  "put-if-unchanged": "conditionalPut",
  "add-one-if-unchanged": "conditionalUpdate",
  "read-then-put": "increment",
  "transact-get": "transactGet",
  "transact-put": "transactWrite",
  "transact-add-one": "transactWrite",
};

/** The kinds that only a scenario file has, because `my-table` and `plan` do not model them. */
export const fileOnlyKinds: typeof kinds = {
  "compare-and-set": "conditionalPut",
  "read-then-conditional-put": "conditionalIncrement",
  "add-to-set": "addToSet",
  transfer: "move",
  "interactive-transaction": "transaction",
};

export const requestKinds = Object.keys(kinds);

/**
 * A transaction has two items: one of the workload's keys, and one from a key space so large that
 * conflicts are rare.
 */
const defaultTransaction = { items: 2, hot: 1, others: uniformKeys({ keys: 100_000 }) } as const;

/**
 * Parses `--requests`. Returns undefined for an unknown kind, an invalid weight, or two kinds that
 * cannot be combined.
 */
export function readRequests(
  value: Scalar | NamedParts,
  others: typeof kinds = {},
): RequestOverrides | undefined {
  const known = { ...kinds, ...others };
  const mix: Partial<Record<MixKind, number>> = {};
  let transactions: TransactionChoice | undefined;
  for (const [name, weight = 1] of toNamedParts(value)) {
    const kind = Object.hasOwn(known, name) ? known[name] : undefined;
    const share = parseNonNegative(weight);
    if (kind === undefined || kind in mix || share === undefined) return undefined;
    mix[kind] = share;
    if (!name.startsWith("transact-")) continue;
    transactions ??= defaultTransaction;
    if (name === "transact-add-one") transactions = { ...defaultTransaction, writes: "update" };
  }
  const total = Object.values(mix).reduce((sum, weight) => sum + weight, 0);
  if (total === 0 || !Number.isFinite(total)) return undefined;
  return transactions === undefined ? { mix } : { mix, transactions };
}

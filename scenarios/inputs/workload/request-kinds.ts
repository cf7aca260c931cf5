/** Kinds of requests as they are typed: "query", "put=1,delete=2", "transact-update". */

import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { MixKind } from "../../../sim/client/workload/mix.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import type { ToldRequests } from "../../engine/overrides/workload-overrides.ts";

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

export const requestKinds = Object.keys(kinds);

/** Two items: one of the load's keys, and one of so many that nobody meets there. */
const together = { items: 2, hot: 1, others: uniformKeys({ keys: 100_000 }) } as const;

/** Undefined: it names no kind, or two that do not go together. */
export function readRequests(text: string): ToldRequests | undefined {
  const mix: Partial<Record<MixKind, number>> = {};
  let transactions: TransactionChoice | undefined;
  for (const part of text.split(",")) {
    const [name = "", weight = "1", ...more] = part.trim().split("=");
    const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
    const share = /^\d+(\.\d+)?$/.test(weight) ? Number(weight) : 0;
    if (kind === undefined || kind in mix || share <= 0 || more.length > 0) return undefined;
    mix[kind] = share;
    if (!name.startsWith("transact-")) continue;
    transactions ??= together;
    if (name === "transact-add-one") transactions = { ...together, writes: "update" };
  }
  return transactions === undefined ? { mix } : { mix, transactions };
}

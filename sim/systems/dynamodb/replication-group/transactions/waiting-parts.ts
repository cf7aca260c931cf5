/**
 * The transactions that an item waits for: one, or, where `transactionsWaitTogether` lets them, several
 * that each replace the item whole, so that the newest has the last word in whatever order they end.
 */

import type { Extras } from "../../messages/records.ts";
import type { PartAction, PreparedPart } from "../../messages/transactions.ts";
import { isBlindChange } from "../document-writes.ts";
import type { SingleWrite } from "../outcome.ts";

export function waitingParts(extras: Extras | undefined): readonly PreparedPart[] {
  if (extras?.transaction === undefined) return nobody;
  const { transaction, further = nobody } = extras;
  return [transaction, ...further];
}

const nobody: readonly PreparedPart[] = [];

/** What an item has beside its value, with these transactions in place of whatever it waited for. */
export function waitingFor(extras: Extras | undefined, parts: readonly PreparedPart[]): Extras {
  const { transaction: _first, further: _rest, ...plain } = extras ?? {};
  const [transaction, ...further] = parts;
  if (transaction === undefined) return plain;
  return { ...plain, transaction, ...(further.length === 0 ? {} : { further }) };
}

/** Whether it asks nothing of the item: a put or delete without a condition. */
export function isBlind(asked: PartAction | SingleWrite): boolean {
  if (asked.kind === "change-document") return isBlindChange(asked.change);
  return (asked.kind === "put" || asked.kind === "delete") && asked.condition === undefined;
}

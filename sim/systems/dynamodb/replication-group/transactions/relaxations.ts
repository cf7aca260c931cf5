/**
 * What may be done with an item that waits for a transaction: §4 of ATC '23, which does not say what
 * of it is in use. Each is a setting, off unless it was seen at work.
 */

import type { Config } from "../../config.ts";
import type { Extras } from "../../messages/records.ts";
import type { PartAction, PreparedPart, Timestamp } from "../../messages/transactions.ts";
import { singleAfter } from "../../transactions/timestamps.ts";
import type { Found, Outcome, SingleWrite } from "../outcome.ts";
import { readsLeaveTimestamps } from "./read-timestamps.ts";
import { nextTimestamp, type Stamping, stamped } from "./stamping.ts";
import { isBlind } from "./waiting-parts.ts";

type Written = Extract<Outcome, { kind: "write" }>;

/**
 * A single write that goes before the transaction, or behind it, in place of being refused;
 * undefined: it may do neither.
 *
 * @param outcome what the write would make of the item, were it not prepared
 */
export function passingWrite(
  write: SingleWrite,
  outcome: Written,
  found: Found,
  waitsFor: PreparedPart,
  stamping: Stamping,
): Outcome | undefined {
  const before = timestampBefore(outcome, found, waitsFor, stamping);
  if (before !== undefined) return passed(outcome, before, waitsFor, false);
  const behind = timestampBehind(write, found, waitsFor, stamping);
  return behind === undefined ? undefined : passed(outcome, behind, waitsFor, true);
}

/** Before it: unless it has checked what this write may change. */
function timestampBefore(
  { value }: Written,
  found: Found,
  { action, stamp }: PreparedPart,
  stamping: Stamping,
): Timestamp | undefined {
  const hasLooked =
    action.kind === "change-document"
      ? !isBlind(action)
      : action.condition !== undefined || action.kind === "condition-check";
  const fits = action.kind !== "update" || typeof value !== "string";
  const earlier = nextTimestamp(found, stamping);
  const may = stamping.config.singleWritesPassBefore && !hasLooked && fits && earlier < stamp;
  return may ? earlier : undefined;
}

/**
 * Behind it: what asks nothing of the item needs no answer to what the transaction will do. And behind
 * the last write, which may be later than a transaction that was let in late.
 */
function timestampBehind(
  write: SingleWrite,
  found: Found,
  { stamp }: PreparedPart,
  stamping: Stamping,
): Timestamp | undefined {
  if (!stamping.config.singleWritesPassBehind || !isBlind(write)) return undefined;
  return Math.max(singleAfter(stamp), nextTimestamp(found, stamping)) as Timestamp;
}

/** The item as the write leaves it; it still waits. One that is gone remembers what came behind. */
function passed(
  { value, bytes, extras }: Written,
  stamp: Timestamp,
  transaction: PreparedPart,
  isBehind: boolean,
): Outcome {
  if (value !== undefined) {
    return { kind: "write", value, bytes, extras: { ...stamped(extras, stamp), transaction } };
  }
  const left: Extras = isBehind ? { stamp, transaction } : { transaction };
  return { kind: "write", value, bytes: 0, extras: left, deleteStamp: stamp };
}

/** Whether something has come behind the transaction: then its own write is not done any more. */
export const isOvertaken = (
  { extras }: Found,
  { stamp }: PreparedPart,
  { config }: Stamping,
): boolean =>
  !config.bugs.includes("last-to-end-wins") &&
  (config.singleWritesPassBehind || readsLeaveTimestamps(config)) &&
  extras?.stamp !== undefined &&
  extras.stamp > stamp;

/** Whether an item may wait for all of them at once. */
export const mayWaitTogether = (parts: readonly PreparedPart[], { config }: Stamping): boolean =>
  parts.length === 1 ||
  (config.transactionsWaitTogether && parts.every(({ action }) => isBlind(action)));

/**
 * Whether a transaction may come though the item has been written with a later timestamp: nobody must
 * have looked at the item since its own. The paper asks this of the last write; those before it count
 * as well. Where an item was deleted the partition's coarse timestamp does not tell which.
 */
export const mayBeOlder = (
  { value, extras }: Found,
  { action, stamp }: PreparedPart,
  { config, deleteStamp }: Stamping,
): boolean =>
  config.olderTransactionsPass &&
  value !== undefined &&
  isBlind(action) &&
  // The same timestamp means a repeated prepare of a transaction that is already committed.
  stamp !== extras?.stamp &&
  stamp > deleteStamp &&
  stamp > (extras?.lookedAt ?? 0);

/** What the item remembers of that, where it matters. */
export function lookedAt(
  action: PartAction | SingleWrite,
  stamp: Timestamp,
  before: Extras | undefined,
  { olderTransactionsPass }: Config,
): Pick<Extras, "lookedAt"> {
  if (!olderTransactionsPass) return {};
  if (!isBlind(action)) return { lookedAt: stamp };
  return before?.lookedAt === undefined ? {} : { lookedAt: before.lookedAt };
}

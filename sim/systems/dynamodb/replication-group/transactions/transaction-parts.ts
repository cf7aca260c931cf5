/**
 * What prepare, commit and cancel make of an item: Listings 3 and 4 of Idziorek et al., USENIX ATC
 * '23. An item that does not exist is prepared as a placeholder, which has no value and is no item
 * to anybody else.
 *
 * A prepare that comes twice finds its own transaction, and is done; a commit or cancel that comes
 * twice, or late, finds none of its own, and changes nothing (§3.5).
 */

import { assertNever } from "../../../../kernel/assert.ts";
import { satisfies } from "../../../../parts/condition.ts";
import { itemSizeLimit } from "../../../../parts/item-size.ts";
import type {
  PreparedPart,
  Timestamp,
  TransactionId,
  WritePart,
} from "../../messages/transactions.ts";
import { documentOutcome } from "../document-writes.ts";
import type { Found, Outcome } from "../outcome.ts";
import { isOvertaken, lookedAt, mayBeOlder, mayWaitTogether } from "./relaxations.ts";
import { lastTimestamp, madeOf, type Stamping, stamped } from "./stamping.ts";
import { waitingFor, waitingParts } from "./waiting-parts.ts";

type Written = Extract<Outcome, { kind: "write" }>;

export function partOutcome(write: WritePart, found: Found, stamping: Stamping): Outcome {
  switch (write.kind) {
    case "prepare-part":
      return prepared(write.part, found, stamping);
    case "commit-part":
      return committed(write.part, found, stamping);
    case "cancel-part":
      if (!waitingParts(found.extras).some(({ id }) => id === write.id)) return { kind: "nothing" };
      return cancelled(found, write.id, stamping);
    default:
      return assertNever(write);
  }
}

const refused = (reason: Extract<Outcome, { kind: "refused" }>["reason"]): Outcome => ({
  kind: "refused",
  reason,
});

/** Listing 3. Nothing of the item changes, but that it waits for this transaction. */
function prepared(part: PreparedPart, found: Found, stamping: Stamping): Outcome {
  const { action, id, stamp } = part;
  const { value, bytes, extras } = found;
  const waiting = waitingParts(extras);
  if (waiting.some((other) => other.id === id)) return { kind: "nothing" };
  if (!mayWaitTogether([...waiting, part], stamping)) return refused("transaction-conflict");
  const isLate = stamp <= lastTimestamp(found, stamping);
  if (isLate && !mayComeLate(found, part, stamping)) return refused("transaction-conflict");
  if (stamping.readStamp !== undefined && stamp <= stamping.readStamp) {
    return refused("transaction-conflict");
  }
  const outcome =
    action.kind === "change-document" ? documentOutcome(action.change, found) : undefined;
  if (outcome?.kind === "refused") return outcome;
  const { condition } = action;
  if (condition !== undefined && !satisfies(condition, value)) return refused("condition-failed");
  const isTooLarge = "bytes" in action && action.bytes > itemSizeLimit;
  if (isTooLarge || (action.kind === "update" && typeof value === "string")) {
    return refused("unsupported");
  }
  const made = value === undefined ? {} : { made: madeOf(found) };
  const left = { ...waitingFor(extras, [...waiting, part]), ...made };
  return { kind: "write", value, bytes, extras: left };
}

/** Rule 3 and what stands in its place where there is no item, unless it is passed or left out. */
const mayComeLate = (found: Found, part: PreparedPart, stamping: Stamping): boolean =>
  mayBeOlder(found, part, stamping) ||
  stamping.config.bugs.includes(
    found.value === undefined ? "delete-stamp-not-checked" : "stamp-not-checked",
  );

/** Listing 4. Items that were only checked get the timestamp, too. */
function committed(part: PreparedPart, found: Found, stamping: Stamping): Outcome {
  const { extras } = found;
  const { bugs } = stamping.config;
  const isPrepared = waitingParts(extras).some(({ id }) => id === part.id);
  if (!isPrepared && !bugs.includes("commit-without-prepare")) {
    // What a document was before it was changed is not known any more: nor is its version told.
    const isMine = extras?.stamp === part.stamp && part.action.kind !== "change-document";
    return { kind: "nothing", version: isMine ? madeOf(found) : 0 };
  }
  const others = waitingParts(extras).filter(({ id }) => id !== part.id);
  return isPrepared && isOvertaken(found, part, stamping)
    ? overtaken(found, others)
    : stillWaiting(withLooked(carriedOut(part, found), part, found, stamping), others);
}

function withLooked(
  outcome: Written,
  { action, stamp }: PreparedPart,
  { extras }: Found,
  { config }: Stamping,
): Written {
  if (outcome.extras === undefined) return outcome;
  return { ...outcome, extras: { ...outcome.extras, ...lookedAt(action, stamp, extras, config) } };
}

/** What is written, with the transactions that go on waiting. Where no item is left, they need one. */
function stillWaiting(outcome: Written, others: readonly PreparedPart[]): Outcome {
  if (others.length === 0) return outcome;
  const { deleteStamp } = outcome;
  const stamp = deleteStamp === undefined ? {} : { stamp: deleteStamp };
  return { ...outcome, extras: { ...waitingFor(outcome.extras, others), ...stamp } };
}

/** A later write stands: this one makes no version. */
function overtaken(found: Found, others: readonly PreparedPart[]): Outcome {
  return { ...asItWas(found, others), version: 0 };
}

function carriedOut({ action, stamp }: PreparedPart, found: Found): Written {
  const { value, extras } = found;
  switch (action.kind) {
    case "put": {
      const { attributes } = action;
      const named = attributes === undefined ? undefined : { attributes };
      const left = stamped(named, stamp);
      return { kind: "write", value: action.value, bytes: action.bytes, extras: left };
    }
    case "update": {
      const sum = Number(value ?? 0) + action.add;
      return { kind: "write", value: sum, bytes: action.bytes, extras: stamped(extras, stamp) };
    }
    case "delete":
      return gone(stamp);
    case "condition-check":
      return checked(found, stamp);
    case "change-document": {
      const outcome = documentOutcome(action.change, found);
      // It was looked at when it was prepared: only a check has nothing to write.
      if (outcome.kind !== "write") return checked(found, stamp);
      if (outcome.value === undefined) return gone(stamp);
      return { ...outcome, extras: stamped(undefined, stamp) };
    }
    default:
      return assertNever(action);
  }
}

function checked(found: Found, stamp: Timestamp): Written {
  const { value, bytes, extras } = found;
  if (value === undefined) return gone(stamp);
  const left = { ...stamped(extras, stamp), made: madeOf(found) };
  return { kind: "write", value, bytes, extras: left };
}

/** No tombstone: the partition remembers the timestamp. */
const gone = (deleteStamp: Timestamp): Written => ({
  kind: "write",
  value: undefined,
  bytes: 0,
  extras: undefined,
  deleteStamp,
});

/** The item as it was; a placeholder goes. */
function cancelled(found: Found, id: TransactionId, { config: { bugs } }: Stamping): Outcome {
  const isKept = found.value === undefined && bugs.includes("placeholder-outlives-cancel");
  if (isKept) return { kind: "nothing" };
  return asItWas(
    found,
    waitingParts(found.extras).filter((part) => part.id !== id),
  );
}

/** Nothing of it has changed, but for whom it waits. */
function asItWas(found: Found, others: readonly PreparedPart[]): Written {
  const { value, bytes, extras } = found;
  if (value === undefined && others.length === 0) {
    return { kind: "write", value, bytes: 0, extras: undefined };
  }
  const made = value === undefined ? {} : { made: madeOf(found) };
  return { kind: "write", value, bytes, extras: { ...waitingFor(extras, others), ...made } };
}

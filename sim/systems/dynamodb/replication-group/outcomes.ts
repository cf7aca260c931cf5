/** What a write makes of the item that it finds: judged by the leader, before anything is logged. */

import type { Attributes, Update } from "../../../client/operation.ts";
import { satisfies } from "../../../parts/condition.ts";
import { parseItemKey } from "../../../parts/primary-key.ts";
import { replicatedOutcome } from "../global-tables/versioning.ts";
import type { OwnRequest, Replicate } from "../messages/own.ts";
import type { Extras } from "../messages/records.ts";
import { leavesTooMuch } from "../request-path/validation.ts";
import { documentOutcome } from "./document-writes.ts";
import type { AnyWrite, Found, Outcome, SingleWrite } from "./outcome.ts";
import { lookedAt, passingWrite } from "./transactions/relaxations.ts";
import { nextTimestamp, type Stamping, stamped } from "./transactions/stamping.ts";
import { partOutcome } from "./transactions/transaction-parts.ts";

const conditionFailed: Outcome = { kind: "refused", reason: "condition-failed" };
const tooLarge: Outcome = { kind: "refused", reason: "item-too-large" };
const nothing: Outcome = { kind: "nothing" };

/** @param stamping undefined: the table knows no transactions */
export function outcomeOf(write: AnyWrite, found: Found, stamping: Stamping | undefined): Outcome {
  switch (write.kind) {
    case "index-write":
      return entryOutcome(write, found);
    case "replicate":
      return stamping === undefined
        ? replicatedOutcome(write, found)
        : stampedReplica(write, found, stamping);
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
      if (stamping === undefined) return { kind: "refused", reason: "unsupported" };
      return partOutcome(write, found, stamping);
    default:
      return stamping === undefined
        ? singleOutcome(write, found)
        : stampedOutcome(write, found, stamping);
  }
}

/** A single write of an item that a transaction is about to write is refused (ATC '23, §3.3). */
function stampedOutcome(write: SingleWrite, found: Found, stamping: Stamping): Outcome {
  const outcome = singleOutcome(write, found);
  const waitsFor = found.extras?.transaction;
  if (waitsFor !== undefined) {
    const passing =
      outcome.kind === "write" && found.extras?.further === undefined
        ? passingWrite(write, outcome, found, waitsFor, stamping)
        : undefined;
    return passing ?? { kind: "refused", reason: "transaction-conflict" };
  }
  if (outcome.kind !== "write") return outcome;
  const stamp = nextTimestamp(found, stamping);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome, extras: undefined };
  const looked = lookedAt(write, stamp, found.extras, stamping.config);
  return { ...outcome, extras: { ...stamped(outcome.extras, stamp), ...looked } };
}

/** Another Region's write waits until a transaction here is through with the item: its replicator asks again. */
function stampedReplica(write: Replicate, found: Found, stamping: Stamping): Outcome {
  const outcome = replicatedOutcome(write, found);
  if (outcome.kind !== "write") return outcome;
  if (found.extras?.transaction !== undefined) {
    return { kind: "refused", reason: "transaction-conflict" };
  }
  const stamp = nextTimestamp(found, stamping);
  if (outcome.value === undefined) return { deleteStamp: stamp, ...outcome };
  return { ...outcome, extras: stamped(outcome.extras, stamp) };
}

/** An update refuses an item that is no number, as if it had required one. */
function singleOutcome(write: SingleWrite, found: Found): Outcome {
  if (write.kind === "change-document") return documentOutcome(write.change, found);
  const { value: current, extras } = found;
  if (write.condition !== undefined && !satisfies(write.condition, current)) return conditionFailed;
  if (write.requires !== undefined && !hasAll(write.requires, extras)) return conditionFailed;
  switch (write.kind) {
    case "put": {
      const { value, bytes, attributes } = write;
      const named = attributes === undefined ? undefined : { attributes };
      return { kind: "write", value, bytes, extras: named };
    }
    case "delete":
      return { kind: "write", value: undefined, bytes: 0, extras: undefined };
    case "update":
      if (typeof current === "string") return conditionFailed;
      if (write.condition !== undefined && isTooLarge(write)) return tooLarge;
      return {
        kind: "write",
        value: (current ?? 0) + write.add,
        bytes: write.bytes,
        extras: write.sets === undefined ? extras : withSet(write.sets, extras),
      };
  }
}

const hasAll = (required: Attributes, extras: Found["extras"]): boolean =>
  Object.entries(required).every(([name, value]) => extras?.attributes?.[name] === value);

const withSet = (sets: Attributes, extras: Found["extras"]): Extras => ({
  ...extras,
  attributes: { ...extras?.attributes, ...sets },
});

/** Without a condition the router has looked already. */
function isTooLarge(update: Update): boolean {
  const { table, key } = update;
  if (table === undefined) return leavesTooMuch(update, { key });
  const { partition, sort } = parseItemKey(key);
  return leavesTooMuch(update, { key: partition, sort });
}

/**
 * An entry shows the newest write of the table that it was told of, however late the others come. One
 * that is removed remembers by which write, so that an older one does not bring it back.
 */
function entryOutcome(
  { value, bytes, source, extras }: Extract<OwnRequest, { kind: "index-write" }>,
  found: Found,
): Outcome {
  if (found.extras?.source !== undefined && found.extras.source >= source) return nothing;
  return { kind: "write", value, bytes, extras: { source, ...extras } };
}

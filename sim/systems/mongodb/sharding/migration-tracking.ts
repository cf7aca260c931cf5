/**
 * Tracks a range during its outgoing migration (the primary's `donation`): which documents change,
 * and which requests must wait. Writes wait while the last changes are sent ("last-changes"). Reads
 * also wait while the config servers commit the migration ("deciding").
 */

import { getCachedKeyHash } from "../../../parts/items/key-hash.ts";
import type { KeyRange } from "../../../parts/items/key-range.ts";
import { contains } from "../../../parts/items/key-range.ts";
import type { Change, Content } from "../documents.ts";
import type { MongoRequest } from "../messages.ts";
import type { MemberState, OutgoingMigration } from "../state.ts";
import { mapDocumentName } from "./cluster-map.ts";

/**
 * True if the document migrates with the range. The records of transactions migrate with every
 * range, because a client may retry at the new shard. The record of a retryable write migrates with
 * the key that was written.
 */
export function isInMigratedRange(
  range: KeyRange,
  name: string,
  { of: documentKey, isInternal }: Content,
  salt?: string,
): boolean {
  if (isInternal === true && documentKey === undefined) return name !== mapDocumentName;
  return contains(range, getCachedKeyHash(documentKey?.key ?? name, salt));
}

const getMigratedRange = ({ move, until }: OutgoingMigration): KeyRange => ({
  from: move.from,
  to: until,
});

export function trackMigrationChanges(
  { primaryState, setup }: MemberState,
  changes: readonly Change[],
): void {
  const donation = primaryState?.shard?.donation;
  if (donation === undefined) return;
  for (const change of changes) {
    if (isInMigratedRange(getMigratedRange(donation), change.key, change, setup.config.keySalt))
      donation.changed.add(change.key);
  }
}

/** True if the request must wait until ownership of the range is decided. */
export function isBlockedByMigration(
  { primaryState, setup }: MemberState,
  request: MongoRequest,
): boolean {
  const donation = primaryState?.shard?.donation;
  if (donation === undefined) return false;
  const { phase } = donation;
  if (phase === "copying" || phase === "given-up") return false;
  const isRead = readKinds.has(request.kind);
  if (isRead && phase === "last-changes") return false;
  if (request.kind === "scan" || (request.kind === "query" && request.index !== undefined))
    return true;
  return listRequestKeys(request).some((key) =>
    contains(getMigratedRange(donation), getCachedKeyHash(key, setup.config.keySalt)),
  );
}

const readKinds: ReadonlySet<string> = new Set(["get", "query", "scan", "transact-get"]);

function listRequestKeys(request: MongoRequest): readonly string[] {
  if (request.kind === "transact-get") return request.items.map(({ key }) => key);
  return request.kind === "transact-write" ? request.actions.map(({ key }) => key) : [request.key];
}

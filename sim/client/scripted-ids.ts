/**
 * Request IDs in a shrunk run, which is a failing run that has been reduced to fewer requests and
 * replays them from a log. An ID is also the value that a put writes, and systems hash and compare
 * it, so each replayed request keeps the IDs that it had in the original run.
 */

import type { RequestId } from "../parts/requests/operation.ts";

/** For each entry of a log: the IDs of its attempts and steps, in order. */
export interface ReservedIds {
  readonly byEntry: readonly (readonly number[])[];
  /** No log of the run reserves this ID or a higher one. */
  readonly firstFree: number;
}

export interface ScriptedIds {
  /** The IDs used so far, by log entry. */
  readonly used: Map<number, RequestId[]>;
  /** Maps each used ID to the first ID of its entry. */
  readonly firstIds: Map<number, RequestId>;
}

/**
 * Returns the next reserved ID of the entry, or `unreservedId` if it needs more IDs than it has
 * reserved.
 */
export function takeScriptedId(
  { used, firstIds }: ScriptedIds,
  reserved: ReservedIds,
  entry: number,
  unreservedId: RequestId,
): RequestId {
  const ids = used.get(entry) ?? [];
  const id = (reserved.byEntry[entry]?.[ids.length] ?? unreservedId) as RequestId;
  ids.push(id);
  used.set(entry, ids);
  firstIds.set(id, ids[0]!);
  return id;
}

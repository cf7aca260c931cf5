/** A version of an item that a client has observed. Lists of these are in order of observation. */

import { getEnd } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import { countBefore } from "../../sim/parts/collections/count-before.ts";

export interface ObservedVersion {
  readonly version: number;
  /** The operation that observed the version. */
  readonly by: Operation;
  /** The instant at which that operation completed. */
  readonly at: number;
}

/**
 * Records an observed version if it is newer than all earlier ones. Call it in order of completion.
 *
 * @param since the earliest instant that later lookups will ask about; older entries are discarded.
 * Defaults to keeping all.
 */
export function recordObservedVersion<Key>(
  observations: Map<Key, ObservedVersion[]>,
  key: Key,
  version: number,
  by: Operation,
  since = Number.NEGATIVE_INFINITY,
): void {
  const versions = observations.get(key);
  const at = getEnd(by);
  // Most lists keep one entry, and pushing to an empty array would reserve space for 17.
  if (versions === undefined) return void observations.set(key, [{ version, by, at }]);
  if (version > versions[versions.length - 1]!.version) versions.push({ version, by, at });
  while (versions.length > 1 && versions[1]!.at < since) versions.shift();
}

/** Returns the newest version observed before `instant`. */
export const findVersionBefore = (
  versions: readonly ObservedVersion[] | undefined,
  instant: number,
): ObservedVersion | undefined => versions?.[countBefore(versions, instant) - 1];

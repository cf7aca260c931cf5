/** The immutable data types of a partition map. An undefined range end means no upper bound. */

import type { KeyRange } from "../../../parts/items/key-range.ts";

/** One partition at a given `version`. The entry and its contents are immutable. */
export interface PartitionEntry {
  readonly id: string;
  readonly range: KeyRange;
  /** Increases with each change of members, leader or range, and from parent to child. */
  readonly version: number;
  readonly members: readonly string[];
  readonly leader: string | undefined;
}

/** One or more consecutive entries, sorted by range. */
export interface EntryChunk {
  /** The start key of the first entry. */
  readonly from: string;
  /** The start key of each entry, so that a search does not have to touch the entries. */
  readonly starts: readonly string[];
  readonly entries: readonly PartitionEntry[];
}

export const isBelow = (key: string, end: string | undefined): boolean =>
  end === undefined || key < end;

/** The entry that an index should have for an item. */

import type { Value } from "../../../../sim/parts/requests/condition.ts";

export interface ExpectedEntry {
  /**
   * The entry's location in the index, as text: partition key value, sort key value and item key.
   */
  readonly place: string;
  /** The projected value. */
  readonly projected: Value;
  /**
   * All projected data as one string. A write that leaves it unchanged does not update the index.
   */
  readonly content: string;
}

/** Quotes strings, so that they differ from numbers. */
export const formatEntryValue = (value: Value): string =>
  typeof value === "number" ? `${value}` : `"${value}"`;

/**
 * Formats an entry's location as text. An item's key starts with its hash, so it cannot be confused
 * with the preceding fields.
 */
export const formatEntryLocation = (
  partition: string,
  sort: Value | undefined,
  item: string,
): string => `${partition} ${sort === undefined ? "-" : formatEntryValue(sort)} ${item}`;

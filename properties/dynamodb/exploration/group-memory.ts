/** What must be remembered of a replication group's past to judge its next step. */

import { type Call, freshCalls } from "../../model-checker/calls.ts";

export interface GroupMemory {
  readonly calls: readonly Call[];
  /** The record that was committed at each position, from 1, in words. */
  readonly committed: readonly string[];
  /** By player: the highest ballot that it has told others it keeps to. */
  readonly given: readonly number[];
  /** Up to where anybody had committed while it served. */
  readonly served: number;
}

/** Nothing has been asked: a put, a get, a put and so on, so many in all. */
export const freshMemory = (operations: number, players: number): GroupMemory => ({
  calls: freshCalls(operations),
  committed: [],
  given: Array.from({ length: players }, () => 0),
  served: 0,
});

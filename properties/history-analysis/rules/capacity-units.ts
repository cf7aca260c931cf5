/**
 * Capacity units as defined in the Developer Guide (read and write operations). This is independent
 * of the systems' own accounting, so that bugs there are detected.
 */

import type { Consistency } from "../../../sim/parts/requests/operation.ts";

/** One unit per 4 KB, or half as much for an eventually consistent read. */
export const readUnits = (bytes: number, consistency: Consistency): number =>
  Math.max(1, Math.ceil(bytes / 4_096)) / (consistency === "strong" ? 1 : 2);

/** One unit per 1 KB of the larger of the old and new item. An absent item has 0 bytes. */
export const writeUnits = (before: number, after: number): number =>
  Math.max(1, Math.ceil(Math.max(before, after) / 1_024));

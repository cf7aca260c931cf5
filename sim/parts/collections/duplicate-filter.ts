/**
 * Drops network duplicates by ID, as a TCP connection would. Unlike `replay-window.ts`, it needs no
 * sequence numbers and never drops a message that is only late. IDs are kept in two generations,
 * and each rotation discards `older` and replaces it with `recent`.
 */

import { type LocalTime, seconds } from "../../kernel/time.ts";

export interface DuplicateFilter {
  recent: Set<number | string>;
  older: Set<number | string>;
  rotatedAt: number;
}

/**
 * The generations rotate only when `recent` has `minIds` IDs and is `minAge` old, so neither a
 * burst nor a clock jump evicts an ID early.
 */
const minIds = 64;
const minAge = seconds(1);

export const createDuplicateFilter = (): DuplicateFilter => ({
  recent: new Set(),
  older: new Set(),
  rotatedAt: 0,
});

/** Records the ID and returns whether it was seen before. */
export function isDuplicate(filter: DuplicateFilter, id: number | string, at: LocalTime): boolean {
  if (filter.recent.has(id) || filter.older.has(id)) return true;
  if (filter.recent.size >= minIds && Math.abs(at - filter.rotatedAt) >= minAge) {
    filter.older = filter.recent;
    filter.recent = new Set();
    filter.rotatedAt = at;
  }
  filter.recent.add(id);
  return false;
}

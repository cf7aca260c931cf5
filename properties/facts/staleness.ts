/** Selects the one share of stale reads that describes a case. */

import type { Measures } from "../property.ts";
import type { StalenessFacts } from "./case-facts.ts";

/**
 * A system without a log has `staleReads`, which compares values. The others have `staleShare`,
 * which compares the log positions of eventual reads.
 */
export function summarizeStaleness(
  { staleReads, staleShare }: Measures,
  systemCause?: string,
): StalenessFacts | undefined {
  const share = (staleReads ?? staleShare)?.value;
  if (share === undefined) return undefined;
  const reads = staleReads === undefined ? "eventual" : "all";
  const cause =
    systemCause ??
    (reads === "eventual" ? "served by a replica that did not have the write yet" : undefined);
  return { share, reads, ...(share > 0 && cause !== undefined && { cause }) };
}

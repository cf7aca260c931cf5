import type { Operation } from "../../sim/client/history.ts";
import type { HistoryProperty } from "../property.ts";

/**
 * Applies a check to a rewritten history, for a system whose guarantees are stronger or weaker than
 * its consistency level names suggest.
 */
export const onRewrittenHistory = (
  property: HistoryProperty,
  rewrite: (operations: readonly Operation[]) => readonly Operation[],
): HistoryProperty => ({
  ...property,
  judge: (history) => property.judge({ ...history, operations: rewrite(history.operations) }),
});

import type { Operation } from "../../sim/client/history.ts";
import type { HistoryProperty } from "../property.ts";

/** The same check on a rewritten history, for a system that promises more or less than its level names say. */
export const onRewrittenHistory = (
  property: HistoryProperty,
  rewrite: (operations: readonly Operation[]) => readonly Operation[],
): HistoryProperty => ({
  ...property,
  judge: ({ operations }) => property.judge({ operations: rewrite(operations) }),
});

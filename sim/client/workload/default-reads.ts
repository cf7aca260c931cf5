/**
 * Marks a workload whose reads are strong only because the user chose no level. The mark is a key
 * without a value, so copies keep it, but hashes, printed scenarios and option checks do not see it.
 */

import { markPrefix } from "../../kernel/trace/canonical-text.ts";

const mark = `${markPrefix}defaultReads` as const;

/** Spread this into a workload in place of `reads`. */
export const defaultReads: { readonly reads: "strong" } = {
  reads: "strong",
  ...{ [mark]: undefined },
};

export const hasDefaultReads = (workload: { readonly reads?: unknown }): boolean =>
  mark in workload && workload.reads === "strong";

/** Returns the workload with its present read level as the user's choice. */
export function withChosenReads<Workload extends object>(workload: Workload): Workload {
  const { [mark]: _, ...unmarked } = workload as { [mark]?: undefined };
  return unmarked as Workload;
}

/** The check `no-stale-reads` for any system, including those whose responses have no positions. */

import { linearizable } from "../../../properties/histories/linearizable.ts";
import { findUndecidedReads, noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import type { HistoryProperty } from "../../../properties/property.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { asStrong } from "../../comparison/consistency.ts";

/**
 * After two overlapping writes, either one may be the newer. The reads that follow are fresh if one
 * order of the writes explains all of them, which is a question of linearizability.
 */
export const noObservableStaleReads: HistoryProperty = {
  ...noStaleReads,
  judge(history) {
    const finding = noStaleReads.judge(history);
    if (finding.verdict !== "unknown") return finding;
    const undecided = findUndecidedReads(history.operations);
    if (undecided.size === 0) return finding;
    const operations = history.operations
      .filter((each) => each.kind !== "get" || undecided.has(each))
      .map(asStrong);
    if (linearizable.judge({ operations }).verdict !== "holds") return finding;
    const checked = finding.checked + undecided.size;
    const reason = `0 of ${counted(checked, "read")} missed a previously acknowledged write`;
    return { verdict: "holds", checked, reason };
  },
};

import { counted } from "../../../../sim/parts/text/counted.ts";
import { defineHistoryCheck } from "../../../contracts/property.ts";
import { findTimedOutWrites } from "./timed-out-writes.ts";

/**
 * Checks the common but false assumption that a timed-out write has no effect. Only puts of unique
 * values are checked.
 */
export const timedOutWritesDoNothing = defineHistoryCheck({
  name: "timed-out-writes-do-nothing",
  label: "timed-out writes have no effect",
  aspect: "other",
  violation: { noun: "timed-out write", predicate: "took effect" },
  statement: "The value of a timed-out conditional write is never returned by a later read.",
  source: "CASSANDRA-9328: a conditional write that timed out may have been applied",

  check({ operations }) {
    const writes = findTimedOutWrites(operations);
    const checked = writes.length;
    if (checked === 0)
      return { verdict: "unknown", checked, reason: "no read followed a timed-out write" };
    const applied = writes.flatMap(({ write, afterwards }) => {
      const read = afterwards.find(({ result }) => result === write.argument);
      return read === undefined ? [] : [[write.request, read.request]];
    });
    const reason = `${applied.length} of ${counted(checked, "write")} that timed out ${applied.length === 1 ? "was" : "were"} read later`;
    if (applied.length === 0) return { verdict: "holds", checked, reason };
    return {
      verdict: "broken",
      checked,
      reason,
      count: applied.length,
      operations: applied.slice(0, 5).flat(),
    };
  },
});

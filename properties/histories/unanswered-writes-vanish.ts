import { counted } from "../../sim/parts/counted.ts";
import type { HistoryProperty } from "../property.ts";
import { finalReads } from "./acknowledged-writes-survive.ts";

/** What callers like to think of a time-out. No store promises it; puts of values that are all different only. */
export const unansweredWritesVanish: HistoryProperty = {
  kind: "history",
  // No system guarantees this: it depends on how long the scenario's own fault lasts.
  isNumeric: true,
  needsAudit: true,
  name: "unanswered-writes-vanish",
  statement:
    "What a client wrote without hearing that it is done is not there after everything has healed.",
  source: "MongoDB's manual, write concern: a time-out does not undo what was written",

  judge(history) {
    const seen = finalReads(history);
    const unanswered = history.operations.filter(
      ({ phase, kind, outcome, key }) =>
        phase === "load" && kind === "put" && outcome === "info" && seen.has(key),
    );
    if (unanswered.length === 0) {
      const reason = "no write without an answer was looked for at the end";
      return { verdict: "unknown", checked: 0, reason };
    }
    const there = unanswered.filter(({ key, argument }) => seen.get(key)?.result === argument);
    const checked = unanswered.length;
    const what = counted(checked, "write without an answer", "writes without an answer");
    const [first] = there;
    if (first === undefined) return { verdict: "holds", checked, reason: `${what}, none is there` };
    return {
      verdict: "broken",
      checked,
      reason: `of ${what} ${there.length} are there, first r${first.request} to ${first.key}`,
      operations: there.slice(0, 10).map(({ request }) => request),
    };
  },
};

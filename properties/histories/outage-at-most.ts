import { listWriteRequests, longestOutage } from "../../sim/client/outage.ts";
import {
  type Duration,
  formatRoundedDuration,
  type SimTime,
  toMs,
  toSeconds,
} from "../../sim/kernel/time.ts";
import { lengthText } from "../number-text.ts";
import type { HistoryProperty } from "../property.ts";

/** Checks that the workload never goes longer than `length` without an acknowledged write. */
export const outageAtMost = (length: Duration): HistoryProperty => ({
  kind: "history",
  isNumeric: true,
  name: `outage at most ${toMs(length)} ms`,
  label: `write outage at most ${lengthText(length)}`,
  aspect: "availability",
  violation: "write outage above the limit",
  statement: `While clients are writing, no period without an acknowledged write lasts longer than ${toMs(length)} ms.`,
  source: "ATC '22, §6.2 (failure detection); claims F2, O1",

  judge(history) {
    const writes = listWriteRequests(history);
    const acknowledged = writes.filter(({ outcome }) => outcome === "ok").length;
    if (acknowledged === 0) {
      return { verdict: "unknown", checked: 0, reason: "no write was acknowledged" };
    }
    const end = writes.reduce((last, { invoked }) => Math.max(last, invoked), 0) as SimTime;
    const outage = longestOutage(history, 0 as SimTime, end);
    const reason = `the longest period without an acknowledged write was ${formatRoundedDuration(outage.length, length)}, starting at ${toSeconds(outage.from)} s`;
    if (outage.length <= length) return { verdict: "holds", checked: acknowledged, reason };
    return { verdict: "broken", checked: acknowledged, reason, at: outage.from };
  },
});

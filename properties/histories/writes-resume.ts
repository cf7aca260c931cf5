import { listWriteRequests, longestOutage, type Outage } from "../../sim/client/outage.ts";
import {
  type Duration,
  formatRoundedDuration,
  type SimTime,
  toSeconds,
} from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/options.ts";
import type { HistoryProperty } from "../property.ts";

/** @public */
export type { Outage };
export { longestOutage };

/**
 * Checks that no period without an acknowledged write lasts longer than `within`. The check starts
 * at `after`, the time of the fault.
 */
export function writesResume(options: {
  readonly after: Duration;
  readonly within: Duration;
}): HistoryProperty {
  validateOptions("writesResume", options, { after: true, within: true });
  return createCheck(options);
}

const createCheck = (options: Parameters<typeof writesResume>[0]): HistoryProperty => ({
  kind: "history",
  isNumeric: true,
  name: `writes resume within ${toSeconds(options.within)} s`,
  label: `writes resume within ${toSeconds(options.within)} s`,
  aspect: "availability",
  violation: "write outage above the limit",
  statement: `From ${toSeconds(options.after)} s on, no period without an acknowledged write lasts longer than ${toSeconds(options.within)} s.`,
  source: "claim F2; ATC '22, §6.2",

  judge(history) {
    const start = options.after as number as SimTime;
    const writes = listWriteRequests(history).filter(({ invoked }) => invoked >= start);
    if (writes.length === 0) {
      return { verdict: "unknown", checked: 0, reason: "no client tried to write after the fault" };
    }
    const end = writes.reduce((last, { invoked }) => Math.max(last, invoked), 0) as SimTime;
    const { length, from } = longestOutage(history, start, end);
    const reason = `the longest period without an acknowledged write was ${formatRoundedDuration(length, options.within)}, starting at ${toSeconds(from)} s`;
    if (length <= options.within) return { verdict: "holds", checked: writes.length, reason };
    return { verdict: "broken", checked: writes.length, reason, at: from };
  },
});

import { isWrite } from "../../sim/client/history.ts";
import { longestOutage, type Outage } from "../../sim/client/outage.ts";
import { type Duration, lengthText, type SimTime, toSeconds } from "../../sim/kernel/time.ts";
import type { HistoryProperty } from "../property.ts";

/** @public */
export type { Outage };
export { longestOutage };

/** After a fault at `after`, some write is acknowledged again within `within`. */
export const writesResume = (options: {
  readonly after: Duration;
  readonly within: Duration;
}): HistoryProperty => ({
  kind: "history",
  isNumeric: true,
  name: `writes resume within ${toSeconds(options.within)} s`,
  statement: `From ${toSeconds(options.after)} s on, clients never wait longer than ${toSeconds(options.within)} s for somebody's write to be acknowledged.`,
  source: "claim F2; ATC '22, §6.2",

  judge(history) {
    const start = options.after as number as SimTime;
    const load = history.operations.filter(
      ({ kind, phase, invoked }) => isWrite({ kind }) && phase === "load" && invoked >= start,
    );
    if (load.length === 0) {
      return { verdict: "unknown", checked: 0, reason: "nobody tried to write after the fault" };
    }
    const end = load.reduce((last, { invoked }) => Math.max(last, invoked), 0) as SimTime;
    const { length, from } = longestOutage(history, start, end);
    const reason = `the longest wait is ${lengthText(length, options.within)}, from ${toSeconds(from)} s`;
    if (length <= options.within) return { verdict: "holds", checked: load.length, reason };
    return { verdict: "broken", checked: load.length, reason, at: from };
  },
});

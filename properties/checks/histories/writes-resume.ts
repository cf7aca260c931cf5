import type { Outage } from "../../../sim/client/outage.ts";
import { at, type Duration, toSeconds } from "../../../sim/kernel/time.ts";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../contracts/property.ts";
import { checkOutage } from "./outage-at-most.ts";

/** @public */
export type { Outage };
/**
 * Checks that no write outage lasts longer than `within`. The check starts
 * at `after`, the time of the fault.
 */
export function writesResume(options: {
  readonly after: Duration;
  readonly within: Duration;
}): HistoryCheck {
  validateOptions("writesResume", options, { after: true, within: true });
  return createCheck(options);
}

const createCheck = (options: Parameters<typeof writesResume>[0]): HistoryCheck =>
  defineHistoryCheck({
    isNumeric: true,
    name: `writes resume within ${toSeconds(options.within)} s`,
    label: `writes resume within ${toSeconds(options.within)} s`,
    aspect: "availability",
    violation: "write outage above the limit",
    statement: `From ${toSeconds(options.after)} s on, no write outage lasts longer than ${toSeconds(options.within)} s, except on the minority side of a network partition that leaves a majority.`,
    source: "claim F2; ATC '22, §6.2",

    check: (history) => checkOutage(history, at(options.after), options.within),
  });

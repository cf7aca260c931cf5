/** What a search for injected bugs says about the checks. */

import type { Verdict } from "../../../properties/property.ts";
import type { BugReport } from "../../../scenarios/engine/bug-search/bug-report.ts";

/** A bug that every working check must find. */
export interface Canary {
  readonly bug: string;
  readonly caughtBy: string;
  readonly caught: boolean;
}

export interface NamedReport extends BugReport {
  readonly bug: string;
}

/** A check that misses what is surely wrong, or sees what is not there, cannot be believed. */
export function verdictOf(canaries: readonly Canary[], reports: readonly NamedReport[]): Verdict {
  const isMissed = canaries.some(({ caught }) => !caught);
  if (isMissed || reports.some(({ falseAlarms }) => falseAlarms.length > 0)) return "broken";
  return reports.every(({ reproduction }) => reproduction.seeds !== null) ? "holds" : "unknown";
}

/** The same in words. */
export function sentenceOf(canaries: readonly Canary[], reports: readonly NamedReport[]): string {
  const missed = canaries.find(({ caught }) => !caught);
  if (missed !== undefined) {
    return `the canary ${missed.bug} was not caught by ${missed.caughtBy}: the checks do not work.`;
  }
  const caught = reports.filter(({ reproduction }) => reproduction.seeds !== null).length;
  const alarm = reports.find(({ falseAlarms }) => falseAlarms.length > 0);
  const shown = `${caught} of ${reports.length} bug${reports.length === 1 ? " was" : "s were"} caught`;
  if (alarm === undefined) return `${shown}, and no check broke without a bug.`;
  return `${alarm.falseAlarms[0]} breaks in the reproduction scenario of ${alarm.bug} without the bug; ${shown}.`;
}

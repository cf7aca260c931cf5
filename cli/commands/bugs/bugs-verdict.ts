/** Derives a verdict on the checks themselves from a search for injected bugs. */

import type { Verdict } from "../../../properties/results/verdict.ts";
import type { BugReport } from "../../../scenarios/engine/bug-search/bug-report.ts";

/** A bug that the checks must always catch if they work at all. */
export interface Canary {
  readonly bug: string;
  readonly caughtBy: string;
  readonly caught: boolean;
}

export interface NamedReport extends BugReport {
  readonly bug: string;
}

/**
 * The verdict is broken if a check misses a canary or fails without a bug (a false alarm). It is
 * unknown if any other bug was not found, in which case `reproduction.seeds` is null.
 */
export function computeBugsVerdict(
  canaries: readonly Canary[],
  reports: readonly NamedReport[],
): Verdict {
  const isMissed = canaries.some(({ caught }) => !caught);
  if (isMissed || reports.some(({ falseAlarms }) => falseAlarms.length > 0)) return "broken";
  return reports.every(({ reproduction }) => reproduction.seeds !== null) ? "holds" : "unknown";
}

export function describeBugsVerdict(
  canaries: readonly Canary[],
  reports: readonly NamedReport[],
): string {
  const missed = canaries.find(({ caught }) => !caught);
  if (missed !== undefined) {
    return `the canary ${missed.bug} was not caught by ${missed.caughtBy}: the checks do not work.`;
  }
  const caught = reports.filter(({ reproduction }) => reproduction.seeds !== null).length;
  const alarm = reports.find(({ falseAlarms }) => falseAlarms.length > 0);
  const caughtSummary = `${caught} of ${reports.length} bug${reports.length === 1 ? " was" : "s were"} caught`;
  if (alarm === undefined) return `${caughtSummary}, and no check failed without a bug.`;
  return `${alarm.falseAlarms[0]} fails in the reproduction scenario of ${alarm.bug} even without the bug; ${caughtSummary}.`;
}

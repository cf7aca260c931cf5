import type { BugReport } from "./bug-report.ts";
import type { InjectedBug } from "./injected-bug.ts";

/**
 * A report under the names that version 0.1.0 gave its fields: what `quorate bugs --json` prints, and
 * what programs read.
 */
export const releasedReport = (
  name: string,
  system: string,
  { part, statement }: InjectedBug,
  report: BugReport,
) => ({
  bug: name,
  system,
  where: part ?? system,
  mistake: statement,
  caughtBy: report.caughtBy,
  grounds: report.reproduction,
  swarm: report.randomFaults,
  pct: report.priorities,
  guided: report.guided,
  exhaustive: report.everyOrder,
  alsoBroken: report.alsoBroken,
  falseAlarms: report.falseAlarms,
  shrunk: report.shrunk,
});

import type { BugReport } from "./bug-report.ts";
import type { InjectedBug } from "./injected-bug.ts";

/** Converts a bug report to the fields that `quorate bugs --json` prints. */
export const toPublicBugReport = (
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

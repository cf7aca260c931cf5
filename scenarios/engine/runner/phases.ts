import type { Duration } from "../../../sim/kernel/time.ts";

/**
 * The end times of a run's phases (workload, settling and final reads), measured from the start of
 * the run.
 */
export interface Phases {
  readonly loadEnds: Duration;
  readonly auditAt: Duration;
  readonly end: Duration;
}

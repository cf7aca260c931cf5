import type { Duration } from "../../../sim/kernel/time.ts";

/** When the phases of a run end, counted from its start. */
export interface Phases {
  readonly loadEnds: Duration;
  readonly auditAt: Duration;
  readonly end: Duration;
}

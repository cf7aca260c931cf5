import { getSystemTiming } from "../../../../properties/contracts/system-checks.ts";
import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../../../sim/kernel/time.ts";
import { type Case, defaultSettle, type Scenario } from "../../scenario.ts";
import { hasRandomFaults } from "./random-faults.ts";

/**
 * The end times of a run's phases (workload, settling and final reads), measured from the start of
 * the run. A system that is not yet quiet delays the final reads and the end (`run-ending.ts`).
 */
export interface Phases {
  /** When the workload ends and all faults heal. */
  readonly loadEnds: Duration;
  /** When settling ends and the final reads begin. */
  readonly auditAt: Duration;
  readonly end: Duration;
  /** If set, unfinished requests can delay the final reads, and so the end, up to this time. */
  readonly drainEnds?: Duration;
  /** If set, the run does not wait for `end` once all final reads have finished. */
  readonly endsAfterReads?: true;
  /** If set, a final read that fails before this time is repeated. */
  readonly recoveredAt?: Duration;
  /** If true, a guarantee fails at its deadline even if that is an estimate. */
  readonly hasStrictDeadlines?: boolean;
}

/**
 * Time limit for the final reads. Each takes a few ms, so only an unresponsive system reaches it.
 */
const defaultFinalReadsTimeout = seconds(5);

export function planPhases(
  scenario: Scenario,
  { duration = scenario.duration, modified }: Case,
  workload: Workload | undefined,
  system: System,
): Phases {
  const isRequestLog =
    workload !== undefined && isRecorded(workload) && workload.arrivals.log.calls === undefined;
  const loadEnds = isRequestLog ? computeRecordedLength(workload) : duration;
  // The scenario's settle time was chosen for its own faults. Random faults that the user has added
  // may need the system's full recovery time.
  const { recovery } = getSystemTiming(system);
  const { settle = defaultSettle, finalReads = defaultFinalReadsTimeout } = scenario;
  const { hasEarlyFinalReads } = scenario;
  const needsRecovery = hasEarlyFinalReads || (hasRandomFaults(scenario) && modified?.faults);
  const settledAt = (loadEnds + Math.max(settle, needsRecovery ? recovery : 0)) as Duration;
  const drainEnds = scenario.drain && ((loadEnds + scenario.drain) as Duration);
  return {
    loadEnds,
    auditAt: hasEarlyFinalReads ? ((loadEnds + settle) as Duration) : settledAt,
    end: (settledAt + finalReads) as Duration,
    ...(drainEnds && { drainEnds }),
    ...(hasEarlyFinalReads && { recoveredAt: settledAt }),
    ...((hasEarlyFinalReads || scenario.endsAfterFinalReads) && { endsAfterReads: true }),
  };
}

/** A recording without a length lasts until its last request, after time scaling, plus one second. */
function computeRecordedLength(
  workload: Extract<Workload, { arrivals: { kind: "recorded" } }>,
): Duration {
  const { log, scale } = workload.arrivals;
  if (log.length !== undefined) return Math.ceil(log.length / scale) as Duration;
  const last = log.times[log.times.length - 1] ?? 0;
  return (Math.ceil(last / scale) + seconds(1)) as Duration;
}

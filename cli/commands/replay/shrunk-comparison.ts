import type { RunOutput } from "../../../scenarios/engine/run.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";

export interface ShrunkComparison {
  readonly isSame: boolean;
  readonly compared: readonly ("event-counts" | "failure-time" | "fingerprint")[];
  /** The phrase that follows "fails again, " in the result. */
  readonly phrase: string;
}

/**
 * Compares a rerun with the file of a shrunk scenario, which has no trace.
 *
 * @param failedAt when the check failed in the rerun, in µs
 */
export function compareShrunkRun(
  file: ScenarioFile,
  { recording, fingerprints }: RunOutput,
  failedAt: number | undefined,
): ShrunkComparison {
  const { combined, states } = fingerprints[0]!;
  const { events } = recording.result;
  if (file.fingerprint === combined || file.fingerprint === states) {
    return { isSame: true, compared: ["fingerprint"], phrase: "with the same events" };
  }
  if (events !== file.events) {
    const phrase = `but with different events (${file.events} recorded, now ${events})`;
    return { isSame: false, compared: ["event-counts"], phrase };
  }
  if (!file.hasStateFingerprint) {
    const phrase = "but with different events or values";
    return { isSame: false, compared: ["event-counts", "fingerprint"], phrase };
  }
  const recordedAt = file.breaks.at;
  const phrase = "after the same number of events (the events themselves were not compared)";
  if (recordedAt === null || failedAt === undefined)
    return { isSame: true, compared: ["event-counts"], phrase };
  return {
    isSame: recordedAt === failedAt,
    compared: ["event-counts", "failure-time"],
    phrase:
      recordedAt === failedAt
        ? `at the same time and ${phrase}`
        : `but at ${failedAt} µs instead of ${recordedAt} µs`,
  };
}

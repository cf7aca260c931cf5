import type { RunOutput } from "../../../scenarios/engine/run.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import { hasStateFingerprint } from "./stored-version.ts";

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
  // `combined` is the current kind of fingerprint, and `states` is the kind that version 0.1.0
  // stored.
  const { combined, states } = fingerprints[0]!;
  const { events } = recording.result;
  if (file.fingerprint === combined || file.fingerprint === states) {
    return { isSame: true, compared: ["fingerprint"], phrase: "with the same events" };
  }
  if (events !== file.events) {
    const phrase = `but with different events (${file.events} recorded, now ${events})`;
    return { isSame: false, compared: ["event-counts"], phrase };
  }
  if (!hasStateFingerprint(file)) {
    const phrase = "but with different events or values";
    return { isSame: false, compared: ["event-counts", "fingerprint"], phrase };
  }
  // `breaks` records the check that failed in the stored run, and when.
  const { at } = file.breaks;
  const phrase = "after the same number of events (the events themselves were not compared)";
  if (at === null || failedAt === undefined)
    return { isSame: true, compared: ["event-counts"], phrase };
  return {
    isSame: at === failedAt,
    compared: ["event-counts", "failure-time"],
    phrase:
      at === failedAt
        ? `at the same time and ${phrase}`
        : `but at ${failedAt} µs instead of ${at} µs`,
  };
}

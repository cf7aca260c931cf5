import type { CaseRecording } from "../../../properties/results/run-result.ts";
import type { RunOutput } from "../../../scenarios/engine/run.ts";
import type { CaseFingerprint } from "../../../scenarios/engine/runner/simulate/case-fingerprint.ts";
import type { Trace } from "../../../sim/kernel/trace/trace.ts";
import type { StoredCase } from "../../formats/run-types.ts";

export interface CasePair {
  readonly stored: StoredCase;
  readonly recording: CaseRecording;
  readonly trace: Trace;
  readonly fingerprint: CaseFingerprint;
}

export interface PairedCases {
  readonly pairs: readonly CasePair[];
  /** Names of stored cases that the scenario no longer has. */
  readonly removed: readonly string[];
  /** Names of the scenario's cases that the stored run lacks. */
  readonly added: readonly string[];
}

/**
 * Pairs the stored cases with the rerun's cases by name. Cases without a match may have been
 * renamed, so they are paired in order.
 */
export function pairCases(cases: readonly StoredCase[], output: RunOutput): PairedCases {
  const names = output.recording.cases.map(({ result }) => result.name);
  const unpaired = new Set(names.keys());
  const take = (matches: (index: number) => boolean): number | undefined => {
    const index = [...unpaired].find(matches);
    if (index !== undefined) unpaired.delete(index);
    return index;
  };
  const indices = cases
    .map(({ name }) => take((index) => names[index] === name))
    .map((index) => index ?? take(() => true));
  return {
    pairs: indices.flatMap((index, position) =>
      index === undefined
        ? []
        : {
            stored: cases[position]!,
            recording: output.recording.cases[index]!,
            trace: output.traces[index]!,
            fingerprint: output.fingerprints[index]!,
          },
    ),
    removed: cases.filter((_, position) => indices[position] === undefined).map(({ name }) => name),
    added: [...unpaired].map((index) => names[index]!),
  };
}

/** Builds a run file without Node's modules, so that the playground can do it too. */

import type { RunOutput } from "../../scenarios/engine/run.ts";
import type { RunFile, RunParameters } from "../formats/run-types.ts";

export function createRunFile(
  { recording: { result }, fingerprints }: Pick<RunOutput, "recording" | "fingerprints">,
  parameters: RunParameters & Pick<RunFile, "commit" | "inputs">,
): RunFile {
  const { version, configHash } = result;
  const { inputs, ...options } = parameters;
  const cases = result.cases.map(({ name, fingerprint, events }, index) => ({
    name,
    fingerprint,
    events,
    parts: fingerprints[index]!.parts,
  }));
  return {
    tool: "quorate",
    version,
    ...options,
    configHash,
    fingerprint: result.fingerprint,
    cases,
    ...(inputs && { inputs }),
  };
}

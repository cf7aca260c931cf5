import { statSync } from "node:fs";
import { join } from "node:path";
import type { RunOutput } from "../../../scenarios/engine/run.ts";
import type { Io } from "../../io.ts";
import { createReportOnlyArtifacts, createRunArtifacts } from "../../run-store/artifacts.ts";
import { formatRunFile } from "../../run-store/run-file.ts";
import { createRunFile } from "../../run-store/run-record.ts";
import { linkLatest, writeFolder } from "../../run-store/store.ts";
import { collectInputs, listNeededFiles } from "../../run-store/stored-inputs.ts";
import { readVersionFields } from "../../version.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import type { RunRequest } from "./run-request.ts";

/**
 * Writes a recorded run's folder. Unless `--out` was given, also updates the `latest` link and the
 * list of stored runs. Returns the size of the written files in bytes.
 */
export function storeRun(io: Io, folder: string, request: RunRequest, output: RunOutput): number {
  const { scenario, parameters, input, flags } = request;
  const { traces } = output;
  const { cases } = output.recording.result;
  const inputs = collectInputs(io.directory, scenario, { ...parameters, cases }, input?.log);
  const run = createRunFile(output, { ...readVersionFields(), ...parameters, inputs });
  const needed = listNeededFiles(run.scenario, inputs, run.workload);
  const recording = {
    ...output.recording,
    inputs: { ...output.recording.inputs, runFile: formatRunFile(run), needed },
  };
  const artifacts = flags.reportOnly
    ? createReportOnlyArtifacts(recording, run)
    : createRunArtifacts(recording, traces, run, flags.traceAll === true);
  writeFolder(io, folder, artifacts);
  if (flags.out === undefined) {
    linkLatest(io, folder);
    updateStoreIndex(io);
  }
  return artifacts.reduce((sum, { name }) => sum + statSync(join(folder, name)).size, 0);
}

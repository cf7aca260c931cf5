import { statSync } from "node:fs";
import { basename, join } from "node:path";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { renderReport } from "../../../reports/page.ts";
import type { RunOutput } from "../../../scenarios/engine/run.ts";
import { withFileSeed } from "../../../scenarios/scenario-file/write-seed.ts";
import { runActivity } from "../../../sim/kernel/activity.ts";
import { collectInputs, listInputPaths, listNeededFiles } from "../../formats/stored-inputs.ts";
import { readVersionFields } from "../../process/version.ts";
import { createReportOnlyArtifacts, createRunArtifacts } from "../../run-store/artifacts.ts";
import { chooseTempFolder, type StagedFolder, stageFiles } from "../../run-store/output-folder.ts";
import type { OutputOwner } from "../../run-store/output-record.ts";
import { formatRunFile } from "../../run-store/run-file.ts";
import { chooseRunFolder, commitRunFolder, listRunFileNames } from "../../run-store/run-folder.ts";
import { createRunFile } from "../../run-store/run-record.ts";
import { writePage } from "../../run-store/single-page.ts";
import { linkLatest } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import type { RunRequest } from "./run-request.ts";
import { listTableLines } from "./table-lines.ts";

const writing = { phase: "writing the report" };

/** @throws UsageError if the run cannot be stored there */
export const chooseFolderFor = (io: Io, { scenario, flags }: RunRequest, out = flags.out): string =>
  chooseRunFolder(io, "run", scenario.name, out, listRunFileNames(flags));

export function storeRun(io: Io, folder: string, request: RunRequest, output: RunOutput): void {
  const staged = chooseTempFolder(folder);
  stageRun(io, staged, request, output);
  commitRun(io, staged, request);
}

/** Writes a recorded run's files for `commitRun`, and returns their size in bytes. */
export function stageRun(
  io: Io,
  staged: StagedFolder,
  request: RunRequest,
  output: RunOutput,
): number {
  const { flags } = request;
  const { traces, recording } = output;
  return runActivity(writing, () => {
    const { run, page } = describeRun(io, request, output);
    const artifacts = flags.reportOnly
      ? createReportOnlyArtifacts(recording, run, page)
      : createRunArtifacts(recording, traces, run, flags.traceAll === true, page);
    stageFiles(io, staged, artifacts);
    return artifacts.reduce(
      (sum, { name }) => sum + statSync(join(staged.tempFolder, name)).size,
      0,
    );
  });
}

/** Writes the report alone. Like any report, it contains the run. */
export function storeReport(io: Io, path: string, request: RunRequest, output: RunOutput): void {
  const { page } = describeRun(io, request, output);
  const inputs = { ...page.inputs, pageName: basename(path) };
  writePage(
    io,
    path,
    runActivity(writing, () => renderReport({ ...page, inputs })),
  );
}

/** Returns the run file, and the recording as the report shows it. */
function describeRun(io: Io, request: RunRequest, output: RunOutput) {
  const { scenario, parameters, input, flags } = request;
  const { recording } = output;
  const { cases } = recording.result;
  const inputs = collectInputs(io.directory, scenario, { ...parameters, cases }, input?.log);
  const run = createRunFile(output, { ...readVersionFields(), ...parameters, inputs });
  // The keys of a log are not paths, even if they look like them.
  const { log, ...files } = inputs;
  // The table of --table is among the run's changes.
  const tableLines = parameters.table ? [] : listTableLines(request, false);
  const shared = shortenPaths(
    {
      result: recording.result,
      inputs: { ...withFileSeed(recording.inputs, parameters.seed), tableLines },
      run: { ...run, inputs: files },
    },
    io.directory,
    [...listInputPaths(scenario, run), flags.prices],
  );
  const runFile = formatRunFile({ ...shared.run, inputs: { ...inputs, ...shared.run.inputs } });
  const needed = listNeededFiles(shared.run.scenario, inputs, shared.run.workload);
  const page = {
    ...recording,
    result: shared.result,
    cases: recording.cases.map((each, index) => ({ ...each, result: shared.result.cases[index]! })),
    inputs: { ...shared.inputs, runFile, needed, ...(run.shrunk && { isShrunk: true as const }) },
  };
  return { run, page };
}

/**
 * Moves a run's files into its folder. Unless `--out` was given, also updates the `latest` link and
 * the list of stored runs.
 */
export function commitRun(
  io: Io,
  staged: StagedFolder,
  { flags }: RunRequest,
  owner: OutputOwner = { kind: "run", root: staged.folder },
): void {
  const { folder } = staged;
  commitRunFolder(io, owner, staged, flags.out);
  if (flags.out === undefined) {
    linkLatest(io, folder);
    updateStoreIndex(io);
  }
}

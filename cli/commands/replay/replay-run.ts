import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { Io } from "../../io.ts";
import { checkChanges } from "../../options/settings.ts";
import { chooseWorkload, type WorkloadInput } from "../../options/workload-input.ts";
import { OwnCrash } from "../../own-crash.ts";
import { replayCommand } from "../../run-store/replay-command.ts";
import type { ReadRunFile, RunFile } from "../../run-store/run-file.ts";
import { progressOn } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";
import { formatVersion, readVersion } from "../../version.ts";
import { optionsFor } from "../run/run-request.ts";
import { type PairedCases, pairCases } from "./case-pairs.ts";
import type { Parting } from "./difference.ts";
import { compareRun, type ReplayEvidence } from "./run-comparison.ts";
import {
  describeVersionChange,
  formatStoredVersion,
  hasStateFingerprint,
} from "./stored-version.ts";

/** What a recorded run came to when it was run again. */
export interface Rerun {
  readonly output: RunOutput;
  readonly input: WorkloadInput | undefined;
}

/** How a run and its repetition compare: what `replay --json` prints. */
export interface ReplayOutcome {
  readonly identical: boolean;
  readonly sentence: string;
  readonly scenario: string;
  readonly seed: number;
  /** Fingerprints. */
  readonly recorded: string;
  readonly now: string;
  readonly versions: { readonly recorded: string; readonly now: string };
  /** The evidence for `identical`. Event counts alone are weak evidence. */
  readonly compared: readonly ReplayEvidence[];
  /** The first event or response that differs, if the stored trace or history shows it. */
  readonly difference: Parting | null;
  /** What may explain it: an edited file, another version, a changed workload. */
  readonly remarks: readonly string[];
}

/**
 * Runs what a run file says.
 *
 * @param folder the run file's, where its workload may lie too
 * @throws UsageError for settings and workloads that do not exist
 */
export function runAgain(
  io: Io,
  scenario: Scenario,
  run: RunFile,
  folder: string,
  watched: boolean,
): Rerun {
  if (run.cases.length === 0) throw new UsageError('the run is damaged: "cases" is empty');
  checkChanges(scenario, run.changes);
  const input =
    run.workload &&
    chooseWorkload(io, pathOf(io, run.workload.from, folder), run.workload.scale, run.load);
  const { options } = optionsFor({ asked: run, input }, run.seed, true);
  const progress = progressOn(io, watched);
  try {
    const output = runScenario(scenario, {
      ...options,
      onProgress: ({ caseName, virtualTime, until }) =>
        progress.show(() => `${caseName}: ${((100 * virtualTime) / until).toFixed(0)} %`),
    });
    return { output, input };
  } catch (error) {
    throw new OwnCrash(error, replayCommand(run));
  } finally {
    progress.done();
  }
}

/** A workload's path is taken from where the user is, or else from where the run file is. */
function pathOf(io: Io, from: string, folder: string): string {
  const beside = resolve(folder, from);
  return !existsSync(resolve(io.directory, from)) && existsSync(beside) ? beside : from;
}

/** @param file path of the run file; the stored trace and history are in the same folder */
export function compareWith(
  file: string,
  { run, edited }: ReadRunFile,
  { output, input }: Rerun,
): ReplayOutcome {
  const { fingerprint, configHash } = output.recording.result;
  const sha256 = input?.source.sha256;
  const inputChanges = [
    ...(edited ? ["the file has been edited since it was written"] : []),
    ...(sha256 === run.workload?.sha256
      ? []
      : [`the workload ${run.workload?.from} has changed since: its SHA-256 is ${sha256}`]),
  ];
  const cases = pairCases(run.cases, output);
  const stored = { run, folder: dirname(file), hasChangedInput: inputChanges.length > 0 };
  const { identical, sentence, compared, difference, remarks } = compareRun(stored, cases);
  const isVerified = identical && (compared.includes("fingerprint") || compared.includes("trace"));
  return {
    identical,
    sentence: identical ? sentence : sentence + describeVersionChange(run),
    scenario: run.scenario,
    seed: run.seed,
    recorded: run.fingerprint,
    now: fingerprint,
    versions: { recorded: run.version, now: readVersion().number },
    compared,
    difference: difference ?? null,
    remarks: [
      ...inputChanges,
      ...describeVersions(run),
      ...remarks,
      ...describeCaseChanges(cases),
      ...(isVerified || run.configHash === configHash
        ? []
        : [
            `the scenario has changed, or a setting was changed or added: their hash was ${run.configHash}, now ${configHash}`,
          ]),
    ],
  };
}

function describeVersions(run: RunFile): readonly string[] {
  const [recorded, now] = [formatStoredVersion(run), formatVersion(readVersion())];
  return [
    ...(recorded === now ? [] : [`the run was recorded by ${recorded}; this is ${now}`]),
    ...(hasStateFingerprint(run)
      ? [
          "version 0.1.0 also hashed private state, so the two fingerprints differ even for the same events",
        ]
      : []),
  ];
}

const describeCaseChanges = ({ pairs, added }: PairedCases): readonly string[] => [
  ...pairs
    .filter(({ stored, recording }) => stored.name !== recording.result.name)
    .map(
      ({ stored, recording }) =>
        `the case "${stored.name}" was compared with "${recording.result.name}"`,
    ),
  ...added.map((name) => `the case "${name}" is new and was not compared`),
];

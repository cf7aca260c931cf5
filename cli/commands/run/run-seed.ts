import type { RunRecording, RunResult } from "../../../properties/results/run-result.ts";
import { type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { validateCheckName } from "../shrink/replay-scenario.ts";
import { type RunControl, runCases } from "./case-tasks.ts";
import { findDifference } from "./determinism.ts";
import { describeExtension, describeRunChanges } from "./run-changes.ts";
import { createRunOptions, findLoadEnd, formatRunCommand, type RunRequest } from "./run-request.ts";

export interface SeedRunOptions {
  readonly seed: number;
  /** Whether to record the data that a report and a run folder need. */
  readonly record: boolean;
  /** Temporary disk space for the data of a long run. Without it, all data stays in memory. */
  readonly scratch?: Scratch;
  /** Is called periodically during each workload. */
  onProgress?(): void;
}

export interface SeedRunResult {
  readonly output: RunOutput;
  readonly replay: string;
  /** True if `--check-determinism` found no difference. */
  readonly isDeterministic: boolean;
}

/**
 * Runs one seed of the request, or runs it twice with `--check-determinism`.
 *
 * @throws OwnCrash, with the replay command, for any unexpected error during the run
 */
export function runSeed(request: RunRequest, seedOptions: SeedRunOptions): SeedRunResult {
  const { options, complete, toCliError } = planSeed(request, seedOptions);
  try {
    return complete(runScenario(request.scenario, options));
  } catch (error) {
    throw toCliError(error);
  }
}

/** The same as `runSeed`, but the cases may run on several threads. */
export async function runSeedInParallel(
  io: Io,
  request: RunRequest,
  seedOptions: SeedRunOptions,
  control?: RunControl,
): Promise<SeedRunResult> {
  const { options, complete, toCliError } = planSeed(request, seedOptions);
  try {
    return complete(await runCases(io, request, options, control));
  } catch (error) {
    throw toCliError(error);
  }
}

function planSeed(request: RunRequest, { seed, record, scratch, onProgress }: SeedRunOptions) {
  const { scenario, flags } = request;
  const baseOptions = createRunOptions(request, seed, record);
  const replay = formatRunCommand(request, seed);
  // Only the determinism check reads the hash of the roles' states, which is slow for large tables.
  const hashStates = flags.checkDeterminism === true;
  const options = {
    ...baseOptions,
    hashStates,
    ...(scratch === undefined ? {} : { scratch }),
  };
  function complete(output: RunOutput): SeedRunResult {
    if (request.requiredCheck !== undefined)
      validateCheckName(scenario, output.recording.result.cases[0]!, request.requiredCheck);
    const difference = flags.checkDeterminism
      ? findDifference(scenario, options, output)
      : undefined;
    const hadFaults = output.recording.result.cases.some(({ evidence }) => evidence?.faults !== 0);
    const changes = [
      ...(output.recording.result.changes ?? []),
      ...describeExtension(request.scenario),
      ...describeRunChanges(request.parameters, hadFaults, findLoadEnd(request)),
    ];
    const { sentence, checkSummary, explanation, controls } = output.recording.result;
    const prefix = formatConditionsPrefix(request.parameters);
    // The answer of a file with controls states their values itself.
    const hasValues = explanation && controls && request.parameters.changes.bug === undefined;
    const annotations = {
      replay,
      sentence: hasValues ? sentence : prefix + sentence,
      ...(checkSummary && { checkSummary: prefix + checkSummary }),
      ...(changes.length === 0 ? {} : { changes }),
    };
    return {
      output: withResult(output, { ...annotations, ...toNondeterminismResult(difference) }),
      replay,
      isDeterministic: flags.checkDeterminism === true && difference === undefined,
    };
  }
  return {
    options: { ...options, ...(onProgress && { onProgress }) },
    complete,
    toCliError: (error: unknown) =>
      error instanceof UsageError ? error : new OwnCrash(error, replay),
  };
}

/**
 * Returns a prefix for the verdict, such as "With bug=old-terms and random faults: ", or an empty
 * string for an unmodified scenario. With a user's own table or workload, settings other than `bug`
 * are part of that setup and are not listed.
 */
export function formatConditionsPrefix(
  parameters: Omit<RunRequest["parameters"], "scenario" | "seed" | "mode">,
): string {
  const { changes, weather: faultIntensity, schedule, table, load, workload } = parameters;
  const isUserSetup = table !== undefined || load !== undefined || workload !== undefined;
  const conditions = [
    ...Object.entries(changes)
      .filter(([name]) => !isUserSetup || name === "bug")
      .map(([name, value]) => `${name}=${value}`),
    ...(faultIntensity === undefined ? [] : ["random faults"]),
    ...(schedule === undefined ? [] : [schedule.faults.length > 0 ? "custom faults" : "no faults"]),
  ];
  if (conditions.length === 0) return "";
  const last = conditions.at(-1)!;
  return `With ${conditions.length === 1 ? last : `${conditions.slice(0, -1).join(", ")} and ${last}`}: `;
}

const toNondeterminismResult = (difference: string | undefined): Partial<RunResult> =>
  difference === undefined
    ? {}
    : {
        verdict: "broken",
        isNondeterministic: true,
        sentence: `Not deterministic: ${difference}.`,
      };

function withResult(output: RunOutput, changes: Partial<RunResult>): RunOutput {
  const { recording } = output;
  const changed: RunRecording = { ...recording, result: { ...recording.result, ...changes } };
  return { ...output, recording: changed };
}

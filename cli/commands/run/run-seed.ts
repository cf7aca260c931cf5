import { countText } from "../../../properties/number-text.ts";
import type { RunRecording, RunResult } from "../../../properties/result.ts";
import { type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { OwnCrash } from "../../own-crash.ts";
import { UsageError } from "../../usage-error.ts";
import { findDifference } from "./determinism.ts";
import { runChanges } from "./run-changes.ts";
import { optionsFor, type RunRequest } from "./run-request.ts";

export interface SeedRun {
  readonly seed: number;
  /** Keep what a report and a folder need. */
  readonly record: boolean;
  /** Room for what a long run leaves; absent: memory has to do. */
  readonly scratch?: Scratch;
  /** Told, as often as convenient, how far the run is: "dynamodb: 1.0 s of 2.5 s, 900 events". */
  onProgress?(text: () => string): void;
}

export interface Ran {
  readonly output: RunOutput;
  /** What to type to see the same again; the result has it too. */
  readonly replay: string;
}

/**
 * One seed of what was asked for, twice under `--check-determinism`.
 *
 * @throws OwnCrash, which knows the replay, for whatever goes wrong within the run
 */
export function runSeed(request: RunRequest, { seed, record, scratch, onProgress }: SeedRun): Ran {
  const { scenario, flags } = request;
  const { options: asked, replay } = optionsFor(request, seed, record);
  const options = { ...asked, ...(scratch === undefined ? {} : { scratch }) };
  try {
    const output = runScenario(scenario, {
      ...options,
      onProgress: ({ caseName, virtualTime, until, events }) =>
        onProgress?.(() => `${caseName}: ${progressText(virtualTime, until, events)}`),
    });
    const difference = flags.checkDeterminism
      ? findDifference(scenario, options, output)
      : undefined;
    const changes = [...(output.recording.result.changes ?? []), ...runChanges(request.asked)];
    const { sentence } = output.recording.result;
    const told = {
      replay,
      sentence: `${underWhat(request.asked)}${sentence}`,
      ...(changes.length === 0 ? {} : { changes }),
    };
    return { output: withResult(output, { ...told, ...brokenBy(difference) }), replay };
  } catch (error) {
    throw error instanceof UsageError ? error : new OwnCrash(error, replay);
  }
}

/**
 * "With bug=old-terms and random faults: "; nothing where the scenario is as it stands. Of a table or load of
 * one's own the other settings are one's own, too.
 */
function underWhat({
  changes,
  weather,
  schedule,
  table,
  load,
  workload,
}: RunRequest["asked"]): string {
  const isOwn = table !== undefined || load !== undefined || workload !== undefined;
  const what = [
    ...Object.entries(changes)
      .filter(([name]) => !isOwn || name === "bug")
      .map(([name, value]) => `${name}=${value}`),
    ...(weather === undefined ? [] : ["random faults"]),
    ...(schedule === undefined ? [] : ["other faults"]),
  ];
  if (what.length === 0) return "";
  const last = what.at(-1)!;
  return `With ${what.length === 1 ? last : `${what.slice(0, -1).join(", ")} and ${last}`}: `;
}

const progressText = (virtualTime: number, until: number, events: number): string =>
  `${(virtualTime / 1e6).toFixed(1)} s of ${(until / 1e6).toFixed(1)} s, ${countText(events)} events`;

const brokenBy = (difference: string | undefined): Partial<RunResult> =>
  difference === undefined
    ? {}
    : { verdict: "broken", sentence: `Not deterministic: ${difference}.` };

function withResult(output: RunOutput, changes: Partial<RunResult>): RunOutput {
  const { recording } = output;
  const changed: RunRecording = { ...recording, result: { ...recording.result, ...changes } };
  return { ...output, recording: changed };
}

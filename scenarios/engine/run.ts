/**
 * Running a scenario: every case with the same seed, the same requests and the same faults, and
 * one verdict over all. Pure: no files, no clock; the same arguments give the same result.
 */

import { inOrder } from "../../properties/coverage/features.ts";
import type { Measures, Verdict } from "../../properties/property.ts";
import type { CaseResult, PropertyResult, RunRecording } from "../../properties/result.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { combineFingerprints } from "../../sim/kernel/trace/fingerprint.ts";
import type { Trace } from "../../sim/kernel/trace/trace.ts";
import { answerOf } from "./runner/answer.ts";
import type { CaseFingerprint } from "./runner/case-fingerprint.ts";
import { configHash } from "./runner/config-hash.ts";
import { worst } from "./runner/judge.ts";
import { type Prepared, prepare } from "./runner/prepare.ts";
import { type CaseRun, runCase } from "./runner/run-case.ts";
import { tool, version } from "./runner/version.ts";
import type { Scenario } from "./scenario.ts";

export interface RunOptions {
  readonly seed: number;
  /** Settings as texts: "client.timeout" for the client's, any other name for the system's. */
  readonly changes: Readonly<Record<string, string>>;
  readonly mode: "fast" | "check";
  /** Keep what a report needs: operations, strips, windows, traces. */
  readonly record: boolean;
  /** In place of the scenario's own load. */
  readonly workload?: Workload;
  onProgress?(done: Progress): void;
  /** Room outside memory for the history of a long run; absent: it is held in memory. */
  readonly scratch?: Scratch;
  readonly maxEvents?: number;
  /** Take down what the protocol comes to: costs about a twentieth more. */
  readonly coverage?: true;
  /** Take down what is billed by use. */
  readonly usage?: true;
  /** Also hash the private state of the roles, as a recorded run does, to detect nondeterminism. */
  readonly hashStates?: true;
}

export interface Progress {
  readonly caseName: string;
  readonly virtualTime: number;
  readonly until: number;
  readonly events: number;
}

export interface RunOutput {
  readonly recording: RunRecording;
  /** One a case, when recorded. */
  readonly traces: readonly Trace[];
  /** One per case. */
  readonly fingerprints: readonly CaseFingerprint[];
  /** What all cases came to, each once, in order: see `properties/reaching`. Empty unless asked for. */
  readonly reached: readonly string[];
}

/** Throws a RangeError whose message is a sentence, for settings that do not exist. */
export function runScenario(scenario: Scenario, options: RunOptions): RunOutput {
  const prepared = prepare(scenario, options);
  const others = new Map<string, Measures>();
  const runs = prepared.map(({ chosen, name, assembled }) => {
    const run = runCase(chosen, name, assembled, {
      seed: options.seed,
      mode: options.mode,
      record: options.record,
      coverage: options.coverage === true,
      usage: options.usage === true,
      hashStates: options.record || options.hashStates === true,
      maxEvents: options.maxEvents,
      scratch: options.scratch,
      onlyOnce: true,
      others,
      onProgress: (virtualTime, until, events) =>
        options.onProgress?.({ caseName: name, virtualTime, until, events }),
    });
    others.set(chosen.name ?? "", run.recording.result.measures);
    return run;
  });
  const traces = runs.flatMap(({ trace }) => (trace === undefined ? [] : [trace]));
  const reached = inOrder(runs.flatMap((run) => run.reached));
  const fingerprints = runs.map((run) => run.fingerprint);
  return {
    recording: recordingOf(scenario, options, prepared, runs),
    traces,
    fingerprints,
    reached,
  };
}

function recordingOf(
  scenario: Scenario,
  { seed, changes }: RunOptions,
  prepared: readonly Prepared[],
  runs: readonly CaseRun[],
): RunRecording {
  const results = runs.map(({ recording }) => recording.result);
  const verdict = worst(results.map((result) => result.verdict));
  const [sentence, cause] = (verdict === "holds" && answerOf(scenario, results)) || [
    overall(verdict, results),
  ];
  return {
    result: {
      tool,
      version,
      scenario: scenario.name,
      question: scenario.question,
      source: scenario.source,
      seed,
      configHash: configHash(scenario, prepared),
      fingerprint: combineFingerprints(results.map(({ fingerprint }) => fingerprint)),
      verdict,
      sentence,
      ...(cause === undefined ? {} : { cause }),
      events: results.reduce((sum, { events }) => sum + events, 0),
      virtualTime: results.reduce((most, { virtualTime }) => Math.max(most, virtualTime), 0),
      replay: replayCommand(scenario.name, seed, changes),
      ...changesOf(changes),
      ...figuresOf(scenario),
      cases: results,
    },
    cases: runs.map(({ recording }) => recording),
  };
}

/** Bugs are settings too, but stand among those of each case, with what they do. */
function changesOf(
  changes: Readonly<Record<string, string>>,
): Pick<RunRecording["result"], "changes"> {
  const sets = Object.entries(changes).filter(([name]) => name !== "bug");
  const text = sets.map(([name, value]) => `${name}=${value}`).join(", ");
  return sets.length === 0 ? {} : { changes: [{ name: "changed settings", text }] };
}

/** All that its claims print, each once. */
function figuresOf({ figures = {} }: Scenario): Pick<RunRecording["result"], "figures"> {
  const names = [...new Set(Object.values(figures).flat())];
  return names.length === 0 ? {} : { figures: names };
}

const isShown = ({ expected, verdict }: PropertyResult): boolean =>
  expected === "broken" && verdict === "broken";

/** One case speaks for itself; several are counted, or whichever decide speak, by name. */
function overall(verdict: Verdict, results: readonly CaseResult[]): string {
  if (results.length === 1) return results[0]!.sentence;
  if (verdict === "holds") return counted(results);
  return results
    .filter((result) => result.verdict === verdict)
    .map(({ name, sentence }) => `${name}: ${sentence}`)
    .join(" ");
}

/** "5 cases hold, and 1 fails as expected." */
function counted(results: readonly CaseResult[]): string {
  const breaking = results.filter(({ properties }) => properties.some(isShown)).length;
  const holding = results.length - breaking;
  if (breaking === 0) return `All ${holding} cases hold.`;
  if (holding === 0) return `All ${breaking} cases fail as expected.`;
  const hold = holding === 1 ? "1 case holds" : `${holding} cases hold`;
  return `${hold}, and ${breaking} ${breaking === 1 ? "fails" : "fail"} as expected.`;
}

function replayCommand(
  scenario: string,
  seed: number,
  changes: Readonly<Record<string, string>>,
): string {
  const sets = Object.entries(changes).map(([name, text]) => ` --set ${name}=${text}`);
  return `npx quorate run ${scenario} --seed ${seed}${sets.join("")}`;
}

export { traceScenario } from "./runner/trace-printer.ts";

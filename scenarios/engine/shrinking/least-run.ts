/** Why a run failed: the least that still breaks its check, beside the nearest run that does not. */

import type {
  CaseResult,
  LeastRun,
  NearestPass,
  Parting,
  PropertyResult,
  RunResult,
} from "../../../properties/result.ts";
import { describeFault } from "../../../sim/faults/describe-fault.ts";
import type { Trace, TraceRecord } from "../../../sim/kernel/trace/trace.ts";
import { whatHappened } from "../../../sim/kernel/trace/trace-text.ts";
import { type RunOutput, runScenario } from "../run.ts";
import { resolveScenario, type Scenario } from "../scenario.ts";
import { operationText } from "./operation-text.ts";
import type { Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { shrink } from "./shrink.ts";
import { isBreach, scriptOptions, type Target } from "./trial.ts";

export interface Search {
  readonly changes: Readonly<Record<string, string>>;
  /** How many events all trials together may have. */
  readonly budget: number;
  onTrial?(runs: number): void;
}

/**
 * Of the first check that broke and can be shrunk; undefined where none can, or where getting to it takes
 * more events than there may be.
 */
export function leastRun(
  source: Scenario,
  { cases, seed }: Pick<RunResult, "cases" | "seed">,
  { changes, budget, onTrial }: Search,
): LeastRun | undefined {
  const scenario = resolveScenario(source, { seed, changes });
  for (const { result, found, index } of failuresOf(cases)) {
    const { name: property, at = result.virtualTime } = found;
    if ((result.events * at) / Math.max(result.virtualTime, 1) > budget) continue;
    const target = { scenario, chosen: scenario.cases[index]!, property, seed, changes };
    const shrunk = shrink(target, at, budget, onTrial);
    if (shrunk === undefined) continue;
    const { script, before, runs, isMinimal } = shrunk;
    const output = recorded(target, script);
    const { operations } = output.recording.cases[0]!;
    const shows = new Set<number>(shrunk.found.operations);
    const variations = variationsOf(target, script, output);
    const nearestPass = nearestOf(variations);
    return {
      case: result.name,
      property,
      reason: shrunk.found.reason,
      operations: operations.filter(({ phase, request }) => phase === "load" || shows.has(request)),
      shows: [...shows],
      requests: script.operations.map(operationText),
      faults: script.faults.map(describeFault),
      settings: variations
        .filter(({ kind }) => kind === "setting")
        .map(({ without, pass }) => ({ text: without, isNecessary: pass !== undefined })),
      isLeast: isMinimal,
      before: { operations: before.operations, faults: before.faults },
      runs,
      ...(nearestPass === undefined ? {} : { nearestPass }),
    };
  }
  return undefined;
}

interface Failure {
  readonly result: CaseResult;
  readonly found: PropertyResult;
  readonly index: number;
}

/** Each that cannot be shrunk costs as much as one that can. */
const mostTried = 2;

/**
 * What clients saw before what only the servers know. Figures, and what is to be reached, always miss their mark
 * where less is asked: the least of those would say nothing.
 */
function failuresOf(cases: readonly CaseResult[]): readonly Failure[] {
  const all = cases.flatMap((result, index) =>
    result.properties
      .filter((found) => isBreach(found, found.name))
      .filter(({ kind }) => kind !== "figure" && kind !== "sometimes")
      .map((found) => ({ result, found, index })),
  );
  const isSeen = ({ found }: Failure): boolean => found.kind === "history";
  return [...all.filter(isSeen), ...all.filter((failure) => !isSeen(failure))].slice(0, mostTried);
}

const recorded = (target: Target, script: Script): RunOutput =>
  runScenario(
    scriptedScenario(target.scenario, target.chosen, script, target.property),
    scriptOptions(target, true),
  );

/** The same with one thing less. */
interface Variation {
  readonly without: string;
  readonly kind: "setting" | "fault";
  /** Undefined: the check does not hold there either. */
  readonly pass: NearestPass | undefined;
}

type Run = readonly [target: Target, script: Script];

/** More are not tried: they would take longer than the search. */
const mostLeftOut = 8;

function variationsOf(target: Target, script: Script, broken: RunOutput): readonly Variation[] {
  const { changes, property } = target;
  const settings = Object.entries(changes).map(([name, value]) => {
    const { [name]: _, ...fewer } = changes;
    const other = { ...target, changes: fewer };
    return { without: `${name}=${value}`, kind: "setting" as const, run: [other, script] as Run };
  });
  const faults = script.faults.map((fault, index) => {
    const fewer = { ...script, faults: script.faults.toSpliced(index, 1) };
    return { without: describeFault(fault), kind: "fault" as const, run: [target, fewer] as Run };
  });
  return [...settings, ...faults].slice(0, mostLeftOut).map(({ without, kind, run }) => {
    const { recording, traces } = recorded(...run);
    const isPassed = recording.result.cases[0]!.properties.some(
      ({ name, verdict }) => name === property && verdict === "holds",
    );
    const pass = isPassed ? { without, ...partingOf(broken.traces[0]!, traces[0]!) } : undefined;
    return { without, kind, pass };
  });
}

/** The one that goes the same way for longest. */
const nearestOf = (variations: readonly Variation[]): NearestPass | undefined =>
  variations.flatMap(({ pass }) => pass ?? []).sort((one, other) => other.same - one.same)[0];

/** That a fault begins is no news: what it does is. */
function partingOf(broken: Trace, passing: Trace): Omit<NearestPass, "without"> {
  const [one, other] = [happenings(broken), happenings(passing)];
  for (let same = 0; ; same += 1) {
    const [first, second] = [one.next().value, other.next().value];
    if (first === undefined || second === undefined || !isSame(first, second)) {
      return { same, broken: first, passing: second };
    }
  }
}

function* happenings(trace: Trace): Generator<Parting, undefined> {
  for (const record of trace.records()) {
    if (record.kind !== "fault begins" && record.kind !== "fault ends") yield inWords(record);
  }
}

const inWords = (record: TraceRecord): Parting => ({
  at: record.time,
  ...(record.role === undefined ? {} : { role: record.role }),
  text: whatHappened(record),
});

const isSame = (one: Parting, other: Parting): boolean =>
  one.at === other.at && one.role === other.role && one.text === other.text;

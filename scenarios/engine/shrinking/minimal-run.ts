/** Explains a failure with the minimal run that still fails the check or misses the limit. */

import type { MinimalRun } from "../../../properties/results/minimal-run.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { omitEdits } from "../overrides/variants.ts";
import { runScenario } from "../run.ts";
import { resolveScenario, type Scenario } from "../scenario.ts";
import { AllowanceExceeded, EventAllowance } from "./event-allowance.ts";
import { formatScriptOperation } from "./operation-text.ts";
import { listRemovals, type Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { type ShrinkResult, shrink } from "./shrink.ts";
import { isTargetFailure, type ShrinkTarget, scriptOptions } from "./trial.ts";

export interface MinimalRunOptions {
  /** The setting overrides of the failing run. */
  readonly changes: Readonly<Record<string, string>>;
  /** Maximum total number of events in all trials. */
  readonly budget: number;
  onTrial?(runs: number): void;
}

/**
 * Users miss limits routinely while they try values, so the explanation of one must not take more
 * CPU time than the run and its report. The fixed part takes about a second, as does the start of a
 * command.
 */
const createLimitAllowance = ({ events }: CaseResult): EventAllowance =>
  new EventAllowance(85_000 + Math.floor(events / 4));

/**
 * Shrinks the first failure that can be shrunk. Returns undefined if none can, or if reaching the
 * failure would exceed the budget.
 */
export function findMinimalRun(
  source: Scenario,
  { cases, seed }: Pick<RunResult, "cases" | "seed">,
  { changes, budget, onTrial }: MinimalRunOptions,
): MinimalRun | undefined {
  const scenario = resolveScenario(source, { seed, changes });
  for (const { result, found, index } of listShrinkableFailures(cases)) {
    const { name: property, at = result.virtualTime } = found;
    const allowance = isLimit(found) ? createLimitAllowance(result) : undefined;
    const eventsToFailure = (result.events * at) / Math.max(result.virtualTime, 1);
    // The requests up to a missed limit are recorded, and then repeated without the faults.
    if (eventsToFailure > Math.min(budget, allowance ? allowance.remaining / 2 : budget)) continue;
    const chosen = scenario.cases[index]!;
    const target = { scenario, chosen, property, seed, changes, allowance, includesLimits: true };
    try {
      const shrunk = shrink(target, at, Math.min(budget, allowance?.remaining ?? budget), onTrial);
      if (shrunk && (shrunk.cause || !allowance))
        return describeMinimalRun(target, result.name, shrunk);
      // The run pays for only one allowance.
      if (allowance) return undefined;
    } catch (error) {
      if (error instanceof AllowanceExceeded) return undefined;
      throw error;
    }
  }
  return undefined;
}

function describeMinimalRun(target: ShrinkTarget, name: string, shrunk: ShrinkResult): MinimalRun {
  const { script, found, before, runs, isMinimal, cause } = shrunk;
  const { operations } = runScript(target, script, true).cases[0]!;
  const offendingRequestIds = new Set<number>(found.operations);
  return {
    case: name,
    property: target.property,
    reason: found.reason,
    ...(cause && { cause }),
    operations: operations.filter(
      ({ phase, request }) => phase === "load" || offendingRequestIds.has(request),
    ),
    shows: [...offendingRequestIds],
    requests: script.operations.map(formatScriptOperation),
    faults: listRemovals(script).map(({ label }) => label),
    settings: testSettings(target, script),
    isLeast: isMinimal,
    before: { operations: before.operations, faults: before.faults + (before.steps ?? 0) },
    runs,
  };
}

/** A failed check (`found`), with the result and index of its case. */
interface Failure {
  readonly result: CaseResult;
  readonly found: PropertyResult;
  readonly index: number;
}

const isLimit = ({ kind, isNumeric }: PropertyResult): boolean =>
  kind === "figure" || isNumeric === true;

/** Limits the attempts, because a failed attempt to shrink costs as much as a successful one. */
const maxFailuresTried = 2;

/**
 * Lists the failures to shrink: checks before limits, and client-visible ones first. Coverage
 * ("sometimes") checks are excluded, because they always fail with fewer requests.
 */
function listShrinkableFailures(cases: readonly CaseResult[]): readonly Failure[] {
  const rank = ({ found }: Failure): number =>
    2 * Number(isLimit(found)) + Number(found.kind !== "history");
  return cases
    .flatMap((result, index) =>
      result.properties
        .filter((found) => isTargetFailure(found, found.name) && found.kind !== "sometimes")
        .map((found) => ({ result, found, index })),
    )
    .sort((one, other) => rank(one) - rank(other))
    .slice(0, maxFailuresTried);
}

function runScript(target: ShrinkTarget, script: Script, record: boolean) {
  const { recording } = runScenario(
    scriptedScenario(target.scenario, target.chosen, script, target.property),
    { ...scriptOptions(target, record), testsCauses: false, hashStates: false },
  );
  target.allowance?.chargeRun(recording.result.events);
  return recording;
}

/** Testing more settings would take longer than the shrinking itself. */
const maxSettingsTested = 8;

/** A changed setting is necessary if the minimal run passes without it. */
function testSettings(target: ShrinkTarget, script: Script): MinimalRun["settings"] {
  const { scenario, changes, property } = target;
  const settings = Object.entries(omitEdits(changes, scenario)).slice(0, maxSettingsTested);
  return settings.map(([name, value]) => {
    const { [name]: _, ...others } = changes;
    const { result } = runScript({ ...target, changes: others }, script, false);
    return { text: `${name}=${value}`, isNecessary: isPassed(result.cases[0]!, property) };
  });
}

/** A minimal run may have only final reads, which can show a violation but support no pass. */
const isPassed = ({ properties, evidence }: CaseResult, property: string): boolean =>
  properties.some(
    ({ name, verdict, checked }) =>
      name === property && (verdict === "holds" || (verdict === "unknown" && checked === 0)),
  ) ||
  (evidence?.skipped ?? []).some(
    ({ name, cause }) => name === property && cause === "nothing-to-check",
  );

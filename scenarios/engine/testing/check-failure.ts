import type { PropertyResult, RunResult } from "../../../properties/results/run-result.ts";
import { hideFields } from "../../../sim/parts/text/hide-fields.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { type Case, resolveScenario, type Scenario, selectCase } from "../scenario.ts";
import { describeScript } from "../shrinking/script-text.ts";
import { scriptedScenario } from "../shrinking/scripted-scenario.ts";
import { type ShrinkResult, shrink } from "../shrinking/shrink.ts";
import { describeTimeline } from "../shrinking/timeline.ts";
import type { ShrinkTarget } from "../shrinking/trial.ts";
import { shortenStack } from "./error-stack.ts";

/** A failed run and the inputs that produced it. */
export interface FailedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** The setting overrides. */
  readonly changes: Readonly<Record<string, string>>;
  readonly result: RunResult;
  /** Lines that explain how to reproduce the failure. */
  readonly replay: readonly string[];
  /** The replay lines include a shrunk scenario file, so the message needs no timeline. */
  readonly hasShrunkFile?: boolean;
  /** Event budget for shrinking. */
  readonly budget: number;
}

const findings = new WeakMap<Error, string>();

/** Says why a test failed, without the lines on how to replay it. */
export const describeFailure = (error: unknown): string =>
  error instanceof Error
    ? (findings.get(error) ?? error.message.replace(/\n.*/s, ""))
    : String(error);

/**
 * The error thrown when a check fails. It carries the minimal scenario that reproduces the failure.
 */
export class CheckFailure extends Error {
  override readonly name = "CheckFailure";
  /** The name of the failed check. */
  readonly property: string;
  readonly seed: number;
  /** The setting overrides, including the injected bug. */
  readonly settings: Readonly<Record<string, string>>;
  /** The failing run. In `everyScenarioHolds`, it is that of the printed counterexample. */
  readonly result: RunResult;
  readonly #findShrunk: () => Scenario;
  #shrunk: Scenario | undefined;

  constructor(failedRun: FailedRun, broken: FailedCheck) {
    const { row } = broken;
    const scenario = resolveScenario(failedRun.scenario, failedRun);
    const chosen = scenario.cases[failedRun.scenario.cases.indexOf(broken.chosen)] ?? broken.chosen;
    const target = { ...failedRun, scenario, chosen, property: row.name };
    const { seed, changes: settings, result, hasShrunkFile, budget } = failedRun;
    const shown = hasShrunkFile ? undefined : shrinkFailure(target, row, budget);
    const finding = formatFinding(target, broken, shown);
    super([finding, ...failedRun.replay.map((line) => `replay: ${line}`)].join("\n"));
    findings.set(this, finding);
    this.stack = this.toString();
    shortenStack(this);
    this.property = row.name;
    this.seed = seed;
    this.settings = settings;
    this.result = result;
    hideFields(this, "name", "property", "seed", "settings", "result");
    this.#findShrunk = () => {
      const shrunk = hasShrunkFile ? shrinkFailure(target, row, budget) : shown;
      const found = shrunk
        ? scriptedScenario(scenario, chosen, shrunk.script, row.name)
        : failedRun.scenario;
      // With another seed, it could pass as a regression test.
      return found.file ? { ...found, file: { ...found.file, seed } } : found;
    };
  }

  /**
   * The minimal scenario that still fails, as in `simulate(shrunk, { seed, settings })`. One from a
   * file or a description has that seed as its default. If shrinking was not possible, this is the
   * failing scenario itself.
   */
  get shrunk(): Scenario {
    return (this.#shrunk ??= this.#findShrunk());
  }

  /** JSON has the fields although they are not enumerable. */
  toJSON(): object {
    const { name, property, seed, settings, result, shrunk } = this;
    return { name, property, seed, settings, result, shrunk };
  }
}

/**
 * A check that failed: the scenario's case in which it failed (`chosen`) and its result (`row`).
 */
export interface FailedCheck {
  readonly chosen: Case;
  readonly row: PropertyResult;
}

/** Returns the first unexpected failure. A result lists the check nearest to the cause first. */
export function findFailedCheck(scenario: Scenario, result: RunResult): FailedCheck | undefined {
  const failedChecks = result.cases.flatMap(({ properties }, index) =>
    properties
      .filter(({ expected, verdict }) => expected === "holds" && verdict === "broken")
      .map((row) => ({ chosen: scenario.cases[index]!, row })),
  );
  return failedChecks[0];
}

/**
 * Reduces the failing run to fewer requests and faults. Returns undefined if shrinking is disabled
 * or not possible.
 */
function shrinkFailure(
  target: ShrinkTarget,
  row: PropertyResult,
  budget: number,
): ShrinkResult | undefined {
  if (budget === 0) return undefined;
  const { scenario, chosen, seed, changes } = target;
  const [prepared] = prepare(selectCase(scenario, chosen), { seed, changes });
  return shrink(target, row.at ?? prepared!.assembled.phases.loadEnds, budget);
}

function formatFinding(
  target: FailedRun & ShrinkTarget,
  { row }: FailedCheck,
  shrunk: ShrinkResult | undefined,
): string {
  const { scenario, seed, chosen } = target;
  const caseName = scenario.cases.length > 1 && chosen.column ? ` (${chosen.column.name})` : "";
  const listShrunkRun = ({ script, before, isMinimal }: ShrinkResult): string[] =>
    describeScript(
      script,
      before,
      describeTimeline(target, script, () => isMinimal),
    );
  return [
    `${row.name} fails on seed ${seed} of ${scenario.name}${caseName}: ${(shrunk?.found ?? row).reason}.`,
    ...(row.notGuaranteed && !row.isNumeric
      ? [`The system does not guarantee this: ${row.notGuaranteed}.`]
      : []),
    ...(shrunk === undefined ? [] : omitMiddle(listShrunkRun(shrunk))),
  ].join("\n");
}

/** A timeline that could not be shrunk would push the reason off the screen. */
const omitMiddle = (lines: readonly string[], kept = 10): readonly string[] =>
  lines.length <= 2 * kept + 1
    ? lines
    : lines.toSpliced(kept, lines.length - 2 * kept, `  … ${lines.length - 2 * kept} more lines`);

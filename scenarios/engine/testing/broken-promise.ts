import type { PropertyResult, RunResult } from "../../../properties/result.ts";
import { prepare } from "../runner/prepare.ts";
import { type Case, resolveScenario, type Scenario } from "../scenario.ts";
import { describeScript } from "../shrinking/script-text.ts";
import { scriptedScenario } from "../shrinking/scripted-scenario.ts";
import { type Shrunk, shrink } from "../shrinking/shrink.ts";
import type { Target } from "../shrinking/trial.ts";

/** What a run came to, and how it was asked for. */
export interface Failing {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  readonly result: RunResult;
  /** Lines that say how to see it again. */
  readonly replay: readonly string[];
  /** How many events the trials of shrinking may have. */
  readonly budget: number;
}

/** A check that broke, with the least that breaks it. */
export class BrokenPromise extends Error {
  override readonly name = "BrokenPromise";
  /** Its property. */
  readonly property: string;
  readonly seed: number;
  readonly changes: Readonly<Record<string, string>>;
  /** The run in which it broke first. */
  readonly result: RunResult;
  /**
   * The least scenario in which it still breaks, with the same seed and changes: a value to run, or to
   * keep as a test of its own. The whole scenario, where it could not be shrunk.
   */
  readonly least: Scenario;

  constructor(failing: Failing, broken: Broken) {
    const { row } = broken;
    const scenario = resolveScenario(failing.scenario, failing);
    const chosen = scenario.cases[failing.scenario.cases.indexOf(broken.chosen)] ?? broken.chosen;
    const target = { ...failing, scenario, chosen, property: row.name };
    const shrunk = shrunkOf(target, row, failing.budget);
    super(messageOf(failing, broken, shrunk));
    this.property = row.name;
    this.seed = failing.seed;
    this.changes = failing.changes;
    this.result = failing.result;
    this.least =
      shrunk === undefined
        ? failing.scenario
        : scriptedScenario(scenario, chosen, shrunk.script, row.name);
  }
}

export interface Broken {
  readonly chosen: Case;
  readonly row: PropertyResult;
}

/** The first unexpected failure. A result lists the check nearest to the cause first. */
export function brokenIn(scenario: Scenario, result: RunResult): Broken | undefined {
  const broken = result.cases.flatMap(({ properties }, index) =>
    properties
      .filter(({ expected, verdict }) => expected === "holds" && verdict === "broken")
      .map((row) => ({ chosen: scenario.cases[index]!, row })),
  );
  return broken[0];
}

function shrunkOf(target: Target, row: PropertyResult, budget: number): Shrunk | undefined {
  if (budget === 0) return undefined;
  const { scenario, chosen, seed, changes } = target;
  const [prepared] = prepare({ ...scenario, cases: [chosen] }, { seed, changes });
  return shrink(target, row.at ?? prepared!.assembled.phases.loadEnds, budget);
}

const messageOf = (
  { scenario, seed, replay }: Failing,
  { row }: Broken,
  shrunk: Shrunk | undefined,
): string =>
  [
    `${row.name} breaks on seed ${seed} of ${scenario.name}: ${(shrunk?.found ?? row).reason}.`,
    ...(shrunk === undefined
      ? []
      : describeScript(shrunk.script, shrunk.before, () => shrunk.isMinimal)),
    ...replay.map((line) => `replay: ${line}`),
  ].join("\n");

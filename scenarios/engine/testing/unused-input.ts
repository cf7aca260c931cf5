/** A passing test shows no result, so the library prints the input that its runs did not use. */

import { describeIdenticalRun } from "../../../properties/outcome/identical-runs.ts";
import type {
  CaseResult,
  IdenticalRun,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { isPath, rejectVariation } from "../overrides/variants.ts";
import type { Scenario } from "../scenario.ts";

export class UnusedInput {
  private readonly sentences = new Set<string>();
  private readonly cases = new Map<string, { runs: number; same: IdenticalRun | undefined }>();

  /** Adds the parts of a file that no ordinary run uses. */
  addScenario({ omitted = [], file }: Scenario): this {
    if (file?.failureRates) this.sentences.add("only runFaultMatrix uses failureRates");
    for (const { name, reason } of omitted)
      this.sentences.add(`${name}: not run, because ${reason}`);
    return this;
  }

  /** For a call that chooses one seed. */
  addSeeds({ file, seeds }: Scenario): this {
    if (file?.hasSeeds && seeds.count > 1)
      this.sentences.add(`seeds was not run, because the call uses one seed: ${searchAdvice}`);
    return this;
  }

  /** As in `quorate run`, a case counts as identical to another only if it always was. */
  addResult({
    cases,
  }: {
    readonly cases: readonly Pick<CaseResult, "name" | "identicalTo">[];
  }): this {
    for (const { name, identicalTo } of cases) {
      const { runs, same } = this.cases.get(name) ?? { runs: 0, same: identicalTo };
      this.cases.set(name, { runs: runs + 1, same: identicalTo && same });
    }
    return this;
  }

  /** Takes what `list` returned on another thread. */
  addSentences(sentences: readonly string[]): this {
    for (const each of sentences) this.sentences.add(each);
    return this;
  }

  list(): readonly string[] {
    const identical = [...this.cases].flatMap(([name, { runs, same }]) =>
      same ? `${name}: ${describeIdenticalRun(same, runs)}` : [],
    );
    return [...this.sentences, ...identical];
  }

  warn(subject: string): void {
    for (const each of this.list()) console.warn(`quorate: ${subject}: ${each}.`);
  }
}

const searchAdvice = "use everySeedHolds or study";

/** @param settings undefined if the call has no such option */
export function rejectFileVariation(
  call: string,
  scenario: Scenario,
  settings?: Readonly<Record<string, string>>,
): void {
  rejectVariation(scenario.file, settings ?? {}, call, (name, value) =>
    settings && !isPath(name)
      ? `${searchAdvice}, or choose a value with settings: ${JSON.stringify({ [name]: value })}`
      : `${searchAdvice}, or remove vary`,
  );
}

/** A loop over seeds prints each warning once. */
const reportedFiles = new WeakSet<object>();

export function warnOfSingleRun(
  scenario: Scenario,
  { seed }: { seed?: number },
  result?: RunResult,
): void {
  if (scenario.file === undefined || reportedFiles.has(scenario.file)) return;
  reportedFiles.add(scenario.file);
  const unused = new UnusedInput();
  if (seed === undefined) unused.addSeeds(scenario);
  // A comparison has its own list of systems.
  if (result) unused.addScenario(scenario).addResult(result);
  unused.warn(scenario.name);
}

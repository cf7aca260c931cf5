/** The verdict over many seeds, for `quorate run --seeds`, `quorate sweep` and `everySeedHolds`. */

import {
  EvidenceTotals,
  explainEmptySearch,
  hasOnlyFailedWrites,
  type SearchEvidence,
  seedEvidence,
} from "../../properties/outcome/evidence.ts";
import type { PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import type { SeedEvidence } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { worstVerdict } from "./runner/evaluate/case-verdict.ts";
import { staysWithinEventBudget } from "./runner/evaluate/early-stop.ts";
import { isFaultGuard } from "./runner/evaluate/fault-effects.ts";

export interface CaseCheck {
  readonly case: string;
  readonly property: string;
  readonly label?: string;
}

type ScenarioCheck = CaseCheck & { readonly scenario: string };

/** The parts of one seed's result that the verdict depends on. */
export interface SeedOutcome {
  readonly scenario: string;
  /** The values of a study that the run had. */
  readonly variant?: { readonly index: number } | undefined;
  readonly verdict: Verdict;
  /** The checks that must hold and reached no verdict. */
  readonly unknown: readonly CaseCheck[];
  /** The checks that are expected to fail on some seed, and failed on this one. */
  readonly shown: readonly CaseCheck[];
  /** The checks that are expected to fail on some seed, and did not fail on this one. */
  readonly idle: readonly CaseCheck[];
  readonly evidence?: SeedEvidence;
}

export interface SearchVerdict {
  readonly verdict: Verdict;
  readonly evidence: SearchEvidence;
  /** The number of unknown runs that faults blocked and that the verdict ignores. */
  readonly blocked: number;
  /** The number of unknown runs that `fuzz` stopped at their event budget and that the verdict ignores. */
  readonly overBudget: number;
  /** The number of other unknown runs. */
  readonly undecided: number;
  /** The checks that were expected to fail, and failed on no seed. */
  readonly idle: readonly ScenarioCheck[];
  /** Present if the verdict is unknown only because the search tested nothing. */
  readonly emptyReason: string | undefined;
}

/**
 * Returns the verdict of one seed. Expected failures are ignored, because a case that is meant to
 * fail (a control run) need not fail on every seed.
 */
export function seedVerdict({ cases }: Pick<RunResult, "cases">): Verdict {
  const promised = cases
    .flatMap(({ properties }) => properties)
    .filter(({ expected }) => expected === "holds");
  return worstVerdict(promised.map(({ verdict }) => verdict));
}

export function seedOutcome({ scenario, cases }: RunResult): SeedOutcome {
  const listChecks = (predicate: (result: PropertyResult) => boolean): CaseCheck[] =>
    cases.flatMap(({ name, properties }) =>
      properties.filter(predicate).map((result) => ({
        case: name,
        property: result.name,
        ...(result.label && { label: result.label }),
      })),
    );
  return {
    scenario,
    verdict: seedVerdict({ cases }),
    unknown: listChecks(({ expected, verdict }) => expected === "holds" && verdict === "unknown"),
    shown: listChecks(({ expected, verdict }) => expected === "broken" && verdict === "broken"),
    idle: listChecks(({ expected, verdict }) => expected === "broken" && verdict !== "broken"),
    evidence: seedEvidence(cases),
  };
}

/** Accumulates outcomes in memory that does not grow with the number of seeds. */
export class SearchTotals {
  private readonly evidence = new EvidenceTotals();
  private readonly verdicts = { holds: 0, broken: 0, unknown: 0 };
  private readonly byScenario = new Map<string, { runs: number; blocked: number; empty: number }>();
  private readonly skippedAuditChecks = new Set<string>();
  /** For each scenario and variant, why the faults have not taken effect in any run so far. */
  private readonly missingFaults = new Map<string, string | undefined>();
  private overBudget = 0;
  /** The expected failures that did not occur on at least one seed, by check. */
  private readonly expectedFailuresMissed = new Map<string, ScenarioCheck>();
  /** The expected failures that occurred on at least one seed. */
  private readonly expectedFailuresSeen = new Set<string>();

  add(outcome: SeedOutcome): void {
    const { scenario, evidence } = outcome;
    this.verdicts[outcome.verdict] += 1;
    if (evidence !== undefined) this.evidence.add(evidence);
    for (const { name, needsAudit } of evidence?.skipped ?? [])
      if (needsAudit) this.skippedAuditChecks.add(name);
    const point = JSON.stringify([scenario, outcome.variant?.index]);
    const reason = evidence?.skipped.find(isFaultGuard)?.reason;
    if (reason === undefined || !this.missingFaults.has(point))
      this.missingFaults.set(point, reason);
    const counts = this.byScenario.get(scenario) ?? { runs: 0, blocked: 0, empty: 0 };
    counts.runs += 1;
    if (evidence !== undefined && hasOnlyFailedWrites(evidence)) counts.empty += 1;
    if (isBlockedByFaults(outcome)) counts.blocked += 1;
    if (isOverBudget(outcome)) this.overBudget += 1;
    this.byScenario.set(scenario, counts);
    const id = (check: CaseCheck): string => JSON.stringify([scenario, check.case, check.property]);
    for (const check of outcome.idle)
      this.expectedFailuresMissed.set(id(check), { scenario, ...check });
    for (const check of outcome.shown) this.expectedFailuresSeen.add(id(check));
  }

  decide(): SearchVerdict {
    const { holds, broken, unknown } = this.verdicts;
    const evidence = countPassedGuards(this.evidence.summarize());
    const blocked = this.countToleratedRuns();
    // A protocol that often has a message storm is not tested, so at most 5% of the runs are ignored.
    const overBudget = 20 * this.overBudget <= holds + broken + unknown ? this.overBudget : 0;
    const undecided = unknown - blocked - overBudget;
    const idle = [...this.expectedFailuresMissed]
      .filter(([id]) => !this.expectedFailuresSeen.has(id))
      .map(([, check]) => check);
    const details = { evidence, blocked, overBudget, undecided, idle, emptyReason: undefined };
    if (broken > 0) return { ...details, verdict: "broken" };
    if (holds === 0 || undecided > 0 || idle.length > 0) return { ...details, verdict: "unknown" };
    const [missing] = [...this.missingFaults.values()]
      .filter((reason) => reason !== undefined)
      .sort((one, other) => (one < other ? -1 : 1));
    const emptyReason =
      (missing && `no seed tested the faults: ${missing}.`) ??
      explainEmptySearch(evidence, [...this.skippedAuditChecks]) ??
      this.explainFailedWrites();
    return { ...details, emptyReason, verdict: emptyReason === undefined ? "holds" : "unknown" };
  }

  /** A scenario is not tested if most of its runs acknowledged no write. */
  private explainFailedWrites(): string | undefined {
    const untested = [...this.byScenario].filter(([, { runs, empty }]) => 2 * empty > runs);
    // The order of the scenarios depends on which runs finished first.
    const [first] = untested.sort(([one], [other]) => (one < other ? -1 : 1));
    if (first === undefined) return undefined;
    const [scenario, { runs, empty }] = first;
    return `no write was acknowledged in ${countText(empty)} of ${countOf(runs, "run")} of ${scenario}.`;
  }

  /**
   * Returns the number of unknown runs to ignore. Random faults occasionally stop a system before
   * it does anything. Such runs are ignored if they are at most 1% of each scenario's runs.
   */
  private countToleratedRuns(): number {
    const counts = [...this.byScenario.values()];
    const isRare = counts.every(({ runs, blocked }) => 100 * blocked <= runs);
    return isRare ? counts.reduce((sum, { blocked }) => sum + blocked, 0) : 0;
  }
}

export function decideSearch(outcomes: readonly SeedOutcome[]): SearchVerdict {
  const totals = new SearchTotals();
  for (const outcome of outcomes) totals.add(outcome);
  return totals.decide();
}

/** A guard of the faults has a result only in the runs that skip it. It passed in the others. */
function countPassedGuards(evidence: SearchEvidence): SearchEvidence {
  const passed = evidence.skipped
    .filter((each) => isFaultGuard(each) && each.runs < evidence.runs)
    .map(({ name, runs }) => ({ name, runs: evidence.runs - runs }));
  return { ...evidence, checks: [...evidence.checks, ...passed] };
}

const isOverBudget = ({ verdict, unknown }: SeedOutcome): boolean =>
  verdict === "unknown" && unknown.some(({ property }) => property === staysWithinEventBudget.name);

/**
 * True if the run had faults and its only undecided check is "system-checked", which means that the
 * system did nothing that could be checked.
 */
const isBlockedByFaults = ({ verdict, unknown, evidence }: SeedOutcome): boolean =>
  verdict === "unknown" &&
  (evidence?.faults ?? 0) > 0 &&
  unknown.length > 0 &&
  unknown.every(({ property }) => property === "system-checked");

/** The verdict over many runs, for `run --seeds`, `sweep`, `everySeedHolds` and property tests. */

import {
  EvidenceTotals,
  explainEmptySearch,
  hasOnlyFailedWrites,
  type SearchEvidence,
  seedEvidence,
} from "../../properties/outcome/evidence.ts";
import { UncheckedTotals } from "../../properties/outcome/unchecked-expectations.ts";
import type { PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import type { SeedEvidence, Variant } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { worstVerdict } from "../../properties/results/verdict.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { formatValues } from "./overrides/variants.ts";
import { staysWithinEventBudget } from "./runner/evaluate/early-stop.ts";
import { isFaultGuard } from "./runner/evaluate/fault-effects.ts";

export interface CaseCheck {
  readonly case: string;
  readonly property: string;
  readonly label?: string;
}

type ScenarioCheck = CaseCheck & { readonly scenario: string };

/** The parts of one seed's result that the verdict depends on. */
export interface SeedOutcome<Example = never> {
  readonly scenario: string;
  /** The values of a study that the run had. */
  readonly variant?: (Partial<Variant> & { readonly index?: number }) | undefined;
  readonly verdict: Verdict;
  /** The checks that must hold and reached no verdict. */
  readonly unknown: readonly CaseCheck[];
  /** The checks that are expected to fail on some seed, and failed on this one. */
  readonly shown: readonly CaseCheck[];
  /** The checks that are expected to fail on some seed, and did not fail on this one. */
  readonly idle: readonly CaseCheck[];
  readonly evidence?: SeedEvidence;
  /** Present in a property test, whose runs have different scenarios and can be replaced. */
  readonly draw?: Draw<Example>;
}

interface Draw<Example> {
  readonly system: string;
  /** True if a check had nothing to examine. The draw then does not count as a run. */
  readonly isEmpty: boolean;
  /** Returned with the verdict if this draw is the reason for it. */
  readonly example: Example | undefined;
  readonly faults: readonly { readonly kind: string; readonly unusedReason: string | undefined }[];
  /** Why the faults at these positions had no effect. Undefined if the draw has no faults. */
  readonly unusedPositions: ReadonlyMap<number | "random", string> | undefined;
}

export interface SearchVerdict<Example = never> {
  readonly verdict: Verdict;
  readonly runs: number;
  /** The first draw that was undecided, or that had nothing to examine. */
  readonly example?: Example | undefined;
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

export const seedOutcome = (result: RunResult): SeedOutcome =>
  toSeedOutcome(result, seedEvidence(result.cases));

export function toSeedOutcome({ scenario, cases }: RunResult, evidence: SeedEvidence): SeedOutcome {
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
    evidence,
  };
}

/** A property fails if nine in ten draws have nothing to examine. */
export const maxEmptyPerRun = 9;

const untestedCheck =
  "one of your checks had nothing to examine in any run; add requests that exercise it, or remove it.";

/** Counts the runs that tested something, such as a fault, and those that should have. */
class TestCount<Reason> {
  tested = 0;
  untested = 0;
  /** Why the first of the runs did not test it. */
  reason: Reason | undefined;

  add(reason: Reason | undefined): void {
    this[reason === undefined ? "tested" : "untested"] += 1;
    this.reason ??= reason;
  }
}

function getCount<Reason>(counts: Map<string, TestCount<Reason>>, key: string) {
  if (!counts.has(key)) counts.set(key, new TestCount());
  return counts.get(key)!;
}

/** Accumulates outcomes in memory that does not grow with the number of runs. */
export class SearchTotals<Example = never> {
  private readonly evidence = new EvidenceTotals();
  private readonly unchecked = new UncheckedTotals();
  private readonly verdicts = { holds: 0, broken: 0, unknown: 0 };
  private readonly byScenario = new Map<string, { runs: number; blocked: number; empty: number }>();
  private readonly skippedAuditChecks = new Set<string>();
  /** By scenario and variant, or for draws by the kind of fault. */
  private readonly faults = new Map<string, TestCount<string>>();
  /** The positions at which every draw has had a fault without effect. */
  private unusedPositions: Draw<Example>["unusedPositions"];
  private readonly draws = new TestCount<Example>();
  /** Drawing again would otherwise leave out a system whose runs are always empty. */
  private readonly drawsBySystem = new Map<string, TestCount<Example>>();
  private undecidedDraw: Example | undefined;
  private overBudget = 0;
  /** The expected failures that did not occur on at least one seed, by check. */
  private readonly expectedFailuresMissed = new Map<string, ScenarioCheck>();
  /** The expected failures that occurred on at least one seed. */
  private readonly expectedFailuresSeen = new Set<string>();

  add(outcome: SeedOutcome<Example>): void {
    const { scenario, draw, evidence, variant } = outcome;
    // A baseline only repeats another run without its faults.
    if (evidence && !variant?.baseline)
      this.unchecked.add(draw ? "" : scenario, formatValues(variant?.values ?? {}), evidence);
    if (draw) this.addDraw(draw);
    else this.addSeed(outcome);
    if (draw?.isEmpty) return;
    this.verdicts[outcome.verdict] += 1;
    const id = (check: CaseCheck): string => JSON.stringify([scenario, check.case, check.property]);
    for (const check of outcome.idle)
      this.expectedFailuresMissed.set(id(check), { scenario, ...check });
    for (const check of outcome.shown) this.expectedFailuresSeen.add(id(check));
  }

  private addSeed(outcome: SeedOutcome<Example>): void {
    const { scenario, evidence } = outcome;
    // "None seen" in a baseline would contradict what the runs with faults saw.
    if (evidence !== undefined)
      this.evidence.add(outcome.variant?.baseline ? { ...evidence, caveats: [] } : evidence);
    for (const { name, needsAudit } of evidence?.skipped ?? [])
      if (needsAudit) this.skippedAuditChecks.add(name);
    const point = JSON.stringify([scenario, outcome.variant?.index]);
    getCount(this.faults, point).add(evidence?.skipped.find(isFaultGuard)?.reason);
    const counts = this.byScenario.get(scenario) ?? { runs: 0, blocked: 0, empty: 0 };
    counts.runs += 1;
    if (evidence !== undefined && hasOnlyFailedWrites(evidence)) counts.empty += 1;
    if (isBlockedByFaults(outcome)) counts.blocked += 1;
    if (isOverBudget(outcome)) this.overBudget += 1;
    this.byScenario.set(scenario, counts);
  }

  private addDraw({ system, isEmpty, example, faults, unusedPositions }: Draw<Example>): void {
    for (const count of [this.draws, getCount(this.drawsBySystem, system)])
      count.add(isEmpty ? example : undefined);
    if (isEmpty) return;
    this.undecidedDraw ??= example;
    for (const { kind, unusedReason } of faults) getCount(this.faults, kind).add(unusedReason);
    if (unusedPositions)
      this.unusedPositions = new Map(
        [...(this.unusedPositions ?? unusedPositions)].filter(([key]) => unusedPositions.has(key)),
      );
  }

  /** True once further draws could not change the verdict, unless one is a counterexample. */
  hasEnoughDraws(runs: number): boolean {
    const { tested, untested } = this.draws;
    if (untested >= maxEmptyPerRun * Math.min(runs, tested + 5)) return true;
    // Chance can explain that a few draws have not tested a system or a fault.
    const counts = [...this.drawsBySystem.values(), ...this.faults.values()];
    return tested >= runs && counts.every((it) => it.tested > 0 || it.untested >= maxEmptyPerRun);
  }

  decide(): SearchVerdict<Example> {
    const { holds, broken, unknown } = this.verdicts;
    const runs = holds + broken + unknown;
    const unchecked = this.unchecked.summarize();
    const evidence = {
      ...countPassedGuards(this.evidence.summarize()),
      ...(unchecked.length > 0 && { unchecked: unchecked.map(({ expectation }) => expectation) }),
    };
    const blocked = this.countToleratedRuns();
    // A protocol that often has a message storm is not tested, so at most 5% of the runs are ignored.
    const overBudget = 20 * this.overBudget <= runs ? this.overBudget : 0;
    const undecided = unknown - blocked - overBudget;
    const idle = [...this.expectedFailuresMissed]
      .filter(([id]) => !this.expectedFailuresSeen.has(id))
      .map(([, check]) => check);
    const details = {
      runs,
      evidence,
      blocked,
      overBudget,
      undecided,
      idle,
      emptyReason: undefined,
    };
    if (broken > 0) return { ...details, verdict: "broken" };
    if (this.undecidedDraw) return { ...details, verdict: "unknown", example: this.undecidedDraw };
    const emptyDraws = this.drawsBySystem.size > 0 && this.explainEmptyDraws();
    if (emptyDraws) return { ...details, verdict: "unknown", ...emptyDraws };
    if (holds === 0 || undecided > 0 || idle.length > 0) return { ...details, verdict: "unknown" };
    if (this.drawsBySystem.size > 0) return { ...details, verdict: "holds" };
    const [missing] = [...this.faults.values()]
      .flatMap(({ tested, reason }) => (tested === 0 ? reason! : []))
      .sort((one, other) => (one < other ? -1 : 1));
    // Chance can explain that a few runs give a check nothing to examine.
    const isUntested = unchecked.some(({ emptyRuns }) => emptyRuns > maxEmptyPerRun);
    const emptyReason =
      (missing && `no seed tested the faults: ${missing}.`) ??
      explainEmptySearch(evidence, [...this.skippedAuditChecks]) ??
      this.explainFailedWrites() ??
      (isUntested ? untestedCheck : undefined);
    return { ...details, emptyReason, verdict: emptyReason === undefined ? "holds" : "unknown" };
  }

  private explainEmptyDraws() {
    const empty = [this.draws, ...this.drawsBySystem.values()].find(
      ({ tested, untested }) => untested > 0 && untested >= maxEmptyPerRun * tested,
    );
    if (empty) {
      const { untested, tested, reason: example } = empty;
      const draws = `${countOf(untested + tested, "draw")}${empty === this.draws ? "" : " of one system"}`;
      return { example, emptyReason: `${untested} of ${draws} had nothing to examine.` };
    }
    const runs = countOf(this.draws.tested, "run");
    const [unused] = this.unusedPositions?.values() ?? [];
    if (unused) return { emptyReason: `None of ${runs} tested the faults: ${unused}.` };
    const [kind, count] = [...this.faults].find(([, { tested }]) => tested === 0) ?? [];
    return count && { emptyReason: `None of ${runs} tested the fault ${kind}: ${count.reason}.` };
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

const isOverBudget = ({ verdict, unknown }: SeedOutcome<unknown>): boolean =>
  verdict === "unknown" && unknown.some(({ property }) => property === staysWithinEventBudget.name);

/**
 * True if the run had faults and its only undecided check is "system-checked", which means that the
 * system did nothing that could be checked.
 */
const isBlockedByFaults = ({ verdict, unknown, evidence }: SeedOutcome<unknown>): boolean =>
  verdict === "unknown" &&
  (evidence?.faults ?? 0) > 0 &&
  unknown.length > 0 &&
  unknown.every(({ property }) => property === "system-checked");

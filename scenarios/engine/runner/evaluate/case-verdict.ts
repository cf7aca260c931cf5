/**
 * Computes the verdict of a case by comparing the results of its checks with its expectations. A
 * check is an invariant (tested after every step), a check of the client history, a check of the
 * final state, a check of a metric ("figure"), or a coverage check ("sometimes"), which requires
 * that a named event, a mark, occurred.
 */

import { crossCheckLinearizability } from "../../../../properties/checks/histories/linearizability-cross-check.ts";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import {
  checkLogOrder,
  logOrderIsLinearizable,
} from "../../../../properties/checks/histories/log-order-is-linearizable.ts";
import { messagesConserved } from "../../../../properties/checks/invariants/messages-conserved.ts";
import {
  type CoverageProperty,
  type Finding,
  type Invariant,
  type MetricCheck,
  type Property,
  runCheck,
} from "../../../../properties/contracts/property.ts";
import type { LevelSuggestion } from "../../../../properties/contracts/setup-checks.ts";
import { checkLimit } from "../../../../properties/metrics/staleness/stale-shares.ts";
import { noteWaiting } from "../../../../properties/outcome/unserved-text.ts";
import type { Measures } from "../../../../properties/results/measure.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { SkippedCheck, Verdict } from "../../../../properties/results/verdict.ts";
import { worstVerdict } from "../../../../properties/results/verdict.ts";
import type { History, Operation } from "../../../../sim/client/history.ts";
import { isServed, mayWrite } from "../../../../sim/client/request-classes.ts";
import type { InvariantViolation } from "../../../../sim/kernel/assert.ts";
import type { World } from "../../../../sim/kernel/observer.ts";
import { decideExpectation, getChange } from "../../overrides/expectation-rule.ts";
import { isValidForPrefix } from "../../overrides/shorten-scenario.ts";
import type { Case, Expectation } from "../../scenario.ts";
import { orderByCause, toPropertyResult } from "./check-result.ts";
import { reportEarlyStop } from "./early-stop.ts";
import type { ExplainNoGuarantee } from "./standing.ts";

export interface CaseEvidence {
  readonly invariants: readonly { readonly invariant: Invariant; readonly finding: Finding }[];
  readonly history: History;
  readonly world: World;
  /** Results of the final-state checks, if `world` no longer holds the states. */
  readonly finals?: FinalFindings;
  /** Results of the history checks that have already run. */
  readonly historyFindings?: ReadonlyMap<Property, Finding>;
  readonly overdueFindings?: ReadonlyMap<Property, Finding>;
  /** How many times each coverage mark was reached. */
  readonly marks: ReadonlyMap<string, number>;
  readonly measures: Measures;
  readonly facts?: Parameters<MetricCheck["check"]>[2];
  /** Metrics of the scenario's earlier cases. */
  readonly others: ReadonlyMap<string, Measures>;
  /** The assertion failure that ended the run early, if any. */
  readonly stopped: InvariantViolation | undefined;
  /** True if the run was stopped at the event limit, so its outcome is unknown. */
  readonly cutShort: boolean;
  /** The system's guarantees that apply to this run and that the case does not name. */
  readonly guarantees?: readonly Expectation[];
  /** By default, every check is guaranteed. */
  readonly explainNoGuarantee?: ExplainNoGuarantee;
  readonly suggestion?: LevelSuggestion | undefined;
  /** True if versions are not positions in a single log, and so cannot refute linearizability. */
  readonly hasLocalVersions?: boolean | undefined;
  /** How many random faults were injected. Absent if none were requested. */
  readonly randomFaults?: number | undefined;
  /** False if the scenario has no clients. Defaults to true. */
  readonly hasClients?: boolean;
}

export type FinalFindings = ReadonlyMap<Property, Finding>;

/** Runs the final-state checks whose results are not yet known. */
export function runFinalChecks(
  { expect }: Pick<Case, "expect">,
  { world, marks }: Pick<CaseEvidence, "world" | "marks">,
  known?: FinalFindings,
) {
  const finals = new Map<Property, Finding>();
  for (const { property } of expect) {
    if (property.kind === "final")
      finals.set(property, known?.get(property) ?? runCheck(property, world, marks));
  }
  return finals;
}

export interface CaseVerdict {
  readonly verdict: Verdict;
  readonly properties: readonly PropertyResult[];
  /** Checks that had nothing to check. */
  readonly skipped?: readonly SkippedCheck[];
}

export function evaluateCase(scenarioCase: Case, evidence: CaseEvidence): CaseVerdict {
  const guarantees = (evidence.guarantees ?? []).flatMap((each) =>
    evaluateExpectation(each, evidence),
  );
  const change = getChange(scenarioCase);
  const expectations = scenarioCase.expect.filter(
    (each) =>
      decideExpectation(each, change) !== "if-guaranteed" || !isExempt(each.property, evidence),
  );
  const named = new Set(expectations.map(({ property }) => property.name));
  const invariants = evidence.invariants
    .filter(wasExercised)
    .filter(({ invariant }) => !named.has(invariant.name))
    .map(({ invariant }) => {
      const finding = evaluateFinishedRun(invariant, evidence);
      const notGuaranteed = findStanding(invariant, finding, evidence);
      const allowed = finding.verdict === "broken" ? notGuaranteed : undefined;
      const expectedReason = scenarioCase.breaksInvariants?.[invariant.name] ?? allowed;
      const expected = expectedReason === undefined ? "holds" : "broken";
      return toPropertyResult(invariant, finding, expected, expectedReason, notGuaranteed);
    });
  const rows = [
    ...reportEarlyStop(evidence.stopped, evidence.cutShort, evidence.explainNoGuarantee),
    ...expectations.flatMap((expectation) => evaluateExpectation(expectation, evidence)),
    ...guarantees,
    ...invariants,
  ];
  // A check that had nothing to examine normally makes the verdict unknown. It is skipped instead
  // if it is a system guarantee, if the user changed the faults or workload, or if it is an
  // invariant of a case with a required expectation, whose workload may have no writes.
  const hasRun =
    evidence.stopped === undefined && (evidence.hasClients === false || servedWorkload(evidence));
  const isUserCase = scenarioCase.expect.some((each) => each.isRequired);
  const fileInvariants = hasRun && isUserCase ? invariants : [];
  // The requests of a shrunk failure are known to be enough for one, and a fix may reject them all.
  const isShrunk =
    scenarioCase.isShrunk && !evidence.stopped && isServing(evidence.history.operations);
  const skippable =
    isShrunk || (hasRun && change !== "none") ? rows : [...guarantees, ...fileInvariants];
  const isRequired = ({ name }: PropertyResult): boolean =>
    scenarioCase.expect.some((each) => each.isRequired && each.property.name === name);
  const needsResult = ({ name }: PropertyResult): boolean =>
    expectations.some(
      (each) => each.property.name === name && decideExpectation(each, change) === "required",
    );
  const skipped = skippable.filter((row) => hadNothingToCheck(row) && !needsResult(row));
  const retained = rows
    .filter((row) => !skipped.includes(row))
    .map((row) => (isRequired(row) ? { expectation: expectationVerdict(row), ...row } : row));
  const properties = orderByCause([...retained, ...listMissingEvidence(retained, evidence)]);
  const needsAudit = (name: string): boolean =>
    [...scenarioCase.expect, ...(evidence.guarantees ?? [])].some(
      ({ property }) =>
        property.name === name && property.kind === "history" && property.needsAudit,
    );
  return {
    verdict: worstVerdict(properties.map(expectationVerdict)),
    properties,
    skipped: skipped.map(({ name, reason }) => ({
      name,
      cause: "nothing-to-check",
      reason,
      ...(needsAudit(name) && { needsAudit: true }),
    })),
  };
}

const findStanding = (check: Property, finding: Finding, evidence: CaseEvidence) =>
  finding.allowedBecause ?? evidence.explainNoGuarantee?.(check, finding);

const isExempt = (check: Property, { explainNoGuarantee }: CaseEvidence): boolean =>
  check.kind === "invariant" && explainNoGuarantee?.(check) !== undefined;

const hadNothingToCheck = ({ expected, verdict, checked, isIncomplete }: PropertyResult): boolean =>
  expected === "holds" && verdict === "unknown" && checked === 0 && isIncomplete !== true;

/**
 * True if the run served some of its workload. Random faults may block the whole workload of one
 * seed, so any successful operation is enough then. `explainEmptySearch` guards the whole search.
 */
function servedWorkload({ history: { operations }, randomFaults = 0 }: CaseEvidence): boolean {
  const isLoad = ({ phase }: Operation): boolean => phase === "load";
  if (randomFaults > 0) return operations.some(isLoad) && operations.some(isServed);
  const isLoadWrite = (each: Operation): boolean => isLoad(each) && mayWrite(each);
  const isRelevant = operations.some(isLoadWrite) ? isLoadWrite : isLoad;
  return operations.some((each) => isRelevant(each) && isServed(each));
}

/** The final reads count, because a fault may block every other request. */
const isServing = (operations: History["operations"]): boolean =>
  operations.length === 0 || operations.some(isServed);

export const createGuardResult = (name: string, statement: string, reason: string) =>
  toPropertyResult(
    { name, kind: "sometimes", statement, source: "guard against a run that tests nothing" },
    { verdict: "unknown", checked: 0, reason },
    "holds",
    undefined,
  );

/** Returns "unknown" results for a run that would otherwise pass without testing anything. */
function listMissingEvidence(
  rows: readonly PropertyResult[],
  { randomFaults }: CaseEvidence,
): PropertyResult[] {
  const results: PropertyResult[] = [];
  if (randomFaults === 0) {
    const reason =
      "no random fault was drawn; use a longer workload, a higher intensity or more kinds of fault";
    results.push(
      createGuardResult(
        "faults-injected",
        "A run with random faults injects at least one.",
        reason,
      ),
    );
  }
  if (rows.every(({ name }) => name === messagesConserved.name)) {
    const reason =
      "no check of the system had anything to examine; see the checks left out, or add one to `expect`";
    results.push(
      createGuardResult("system-checked", "At least one check examines the system.", reason),
    );
  }
  return results;
}

/**
 * An invariant that only some runs exercise is omitted if it checked nothing, unless the case lists
 * it as an expectation.
 */
const wasExercised = ({ invariant, finding }: CaseEvidence["invariants"][number]): boolean =>
  invariant.skipIfNothingChecked !== true ||
  finding.checked > 0 ||
  finding.verdict === "broken" ||
  finding.isIncomplete === true;

/**
 * Returns whether a result meets its expectation. A control run that does not fail proves nothing,
 * so it is unknown.
 */
export function expectationVerdict({ expected, verdict }: PropertyResult): Verdict {
  if (expected === "holds") return verdict;
  return verdict === "broken" ? "holds" : "unknown";
}

/**
 * Evaluates one expectation. For `linearizable`, it adds a cross-check that uses the commit log's
 * order.
 */
function evaluateExpectation(expectation: Expectation, evidence: CaseEvidence): PropertyResult[] {
  const { property, expected: expectedVerdict, because: expectedReason } = expectation;
  const finding = evidence.overdueFindings?.get(property) ?? evaluateCheck(property, evidence);
  const reason = findStanding(property, finding, evidence);
  const isUnmet = expectedVerdict === "holds" && finding.verdict === "broken";
  const { suggestion } = evidence;
  const notGuaranteed =
    isUnmet && reason !== undefined && reason === suggestion?.reason
      ? `${reason}; use ${suggestion.level}`
      : reason;
  const toRow = (check: Parameters<typeof toPropertyResult>[0], result: Finding) =>
    toPropertyResult(check, result, expectedVerdict, expectedReason, notGuaranteed);
  const row = toRow(property, finding);
  if (property !== linearizable) return [row];
  const crossCheck = crossCheckLinearizability(finding, checkLogOrder(evidence.history));
  if (crossCheck === undefined) return [row];
  // Local versions need not be log positions, so their order cannot show or explain a violation.
  const isUnreliable = evidence.hasLocalVersions && crossCheck.finding.verdict === "broken";
  if (isUnreliable && finding.verdict !== "broken") return [row];
  const isLogOrderCheck = crossCheck.property === logOrderIsLinearizable;
  const found = isUnreliable && isLogOrderCheck ? finding : crossCheck.finding;
  const crossCheckFinding = evidence.stopped === undefined ? found : downgradePartialPass(found);
  // The check that the two checkers agree is never expected to fail.
  return [
    row,
    isLogOrderCheck
      ? toRow(crossCheck.property, crossCheckFinding)
      : toPropertyResult(crossCheck.property, crossCheckFinding, "holds", undefined),
  ];
}

function evaluateCheck(property: Property, evidence: CaseEvidence): Finding {
  if (evidence.stopped !== undefined) return evaluateStoppedRun(property, evidence);
  const finding = evaluateFinishedRun(property, evidence);
  const isEmptyPass =
    finding.verdict === "holds" && finding.checked === 0 && property.kind !== "sometimes";
  return isEmptyPass
    ? { ...finding, verdict: "unknown", reason: "the check examined nothing" }
    : finding;
}

/**
 * Evaluates a check on a run that stopped early, with unhealed faults and pending requests. Only a
 * violation that no later event could undo counts as broken, and no check of the whole run can
 * hold.
 */
function evaluateStoppedRun(property: Property, evidence: CaseEvidence): Finding {
  const { kind } = property;
  if (kind === "invariant" || kind === "sometimes") return evaluateFinishedRun(property, evidence);
  if (!isValidForPrefix(property)) {
    return { verdict: "unknown", checked: 0, reason: "the run stopped early" };
  }
  return downgradePartialPass(evaluateFinishedRun(property, evidence));
}

function downgradePartialPass(finding: Finding): Finding {
  if (finding.verdict !== "holds") return finding;
  const reason = `the run stopped early; up to that point, ${finding.reason}`;
  return { ...finding, verdict: "unknown", reason };
}

function evaluateFinishedRun(property: Property, evidence: CaseEvidence): Finding {
  switch (property.kind) {
    case "history":
      return evidence.historyFindings?.get(property) ?? runCheck(property, evidence.history);
    case "final":
      return evidence.finals?.get(property) ?? runCheck(property, evidence.world, evidence.marks);
    case "figure":
      return noteWaiting(checkLimit(property, evidence), property, evidence.facts);
    case "sometimes":
      return evaluateCoverageMark(property, evidence);
    case "invariant": {
      const found =
        evidence.invariants.find(({ invariant }) => invariant === property) ??
        evidence.invariants.find(({ invariant }) => invariant.name === property.name);
      const reason = "the invariant was not monitored";
      if (found === undefined) return { verdict: "unknown", checked: 0, reason };
      const { operations: ids, at = 0 } = found.finding;
      if (ids === undefined) return found.finding;
      const inFlight = evidence.history.operations.filter(
        ({ request, invoked, completed = at }) =>
          invoked <= at && at <= completed && ids.includes(request),
      );
      return { ...found.finding, operations: inFlight.slice(0, 10).map(({ request }) => request) };
    }
  }
}

/**
 * A mark that is not reached gives "unknown" rather than "broken", because the run did not exercise
 * what it is meant to test.
 */
function evaluateCoverageMark({ mark, times }: CoverageProperty, { marks }: CaseEvidence): Finding {
  const checked = marks.get(mark) ?? 0;
  return {
    verdict: checked >= times ? "holds" : "unknown",
    checked,
    reason: `reached ${checked} ${checked === 1 ? "time" : "times"}, expected at least ${times}`,
  };
}

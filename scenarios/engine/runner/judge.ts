/** Findings against expectations: what a case of a scenario amounts to. */

import type { SkippedCheck } from "../../../properties/guarantee.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import {
  judgedInTheLog,
  linearizableInTheLog,
} from "../../../properties/histories/linearizable-in-the-log.ts";
import { secondOpinion } from "../../../properties/histories/second-opinion.ts";
import { messagesConserved } from "../../../properties/invariants/messages-conserved.ts";
import type {
  Finding,
  Invariant,
  Measures,
  Property,
  Sometimes,
  Verdict,
} from "../../../properties/property.ts";
import type { PropertyResult } from "../../../properties/result.ts";
import type { History, Operation } from "../../../sim/client/history.ts";
import type { InvariantViolation } from "../../../sim/kernel/assert.ts";
import type { World } from "../../../sim/kernel/observer.ts";
import { isOfAnyLength } from "../overrides/cut-short.ts";
import type { Case, Expectation } from "../scenario.ts";

/**
 * An invariant sees the faulty step itself, while the other checks see only its effects. Their times do
 * not say which came first: a lost write is dated by its acknowledgment, not by its loss.
 */
const distance: Readonly<Record<PropertyResult["kind"], number>> = {
  invariant: 0,
  history: 1,
  final: 2,
  figure: 3,
  sometimes: 3,
};

const isUnexpectedFailure = ({ expected, verdict }: PropertyResult): boolean =>
  expected === "holds" && verdict === "broken";

/** Moves unexpected failures to the front, starting with the one nearest to the cause. */
function orderByCause(rows: readonly PropertyResult[]): readonly PropertyResult[] {
  const time = ({ at = Number.MAX_SAFE_INTEGER }: PropertyResult): number => at;
  const failures = rows
    .filter(isUnexpectedFailure)
    .sort((one, other) => distance[one.kind] - distance[other.kind] || time(one) - time(other));
  return [...failures, ...rows.filter((row) => !isUnexpectedFailure(row))];
}

export interface Evidence {
  readonly invariants: readonly { readonly invariant: Invariant; readonly finding: Finding }[];
  readonly history: History;
  readonly world: World;
  /** What the states showed in which the run ended, if `world` no longer has them. */
  readonly finals?: Finals;
  readonly marks: ReadonlyMap<string, number>;
  readonly measures: Measures;
  /** Numbers of the scenario's earlier cases. */
  readonly others: ReadonlyMap<string, Measures>;
  /** The run did not come to its end: an assertion failed. */
  readonly stopped: InvariantViolation | undefined;
  /** It was stopped for having more events than allowed: nobody knows what would have come. */
  readonly cutShort: boolean;
  /** The system's guarantees that apply to this run and that the case does not name. */
  readonly guarantees?: readonly Expectation[];
  /** See `SystemChecks`. */
  readonly hasLocalVersions?: boolean | undefined;
  /** How many random faults were injected. Absent if none were requested. */
  readonly randomFaults?: number | undefined;
}

export type Finals = ReadonlyMap<Property, Finding>;

/** Judges the states in which a run came to its end. */
export function judgeFinals(
  { expect }: Pick<Case, "expect">,
  { world, marks }: Pick<Evidence, "world" | "marks">,
) {
  const finals = new Map<Property, Finding>();
  for (const { property } of expect) {
    if (property.kind === "final") finals.set(property, property.judge(world, marks));
  }
  return finals;
}

export interface Judged {
  readonly verdict: Verdict;
  readonly properties: readonly PropertyResult[];
  /** Checks that had nothing to check. */
  readonly skipped?: readonly SkippedCheck[];
}

export function judge(chosen: Case, evidence: Evidence): Judged {
  const guarantees = (evidence.guarantees ?? []).flatMap((each) => expected(each, evidence));
  const named = new Set(chosen.expect.map(({ property }) => property.name));
  const found = [
    ...assertions(evidence),
    ...chosen.expect.flatMap((expectation) => expected(expectation, evidence)),
    ...guarantees,
    ...evidence.invariants
      .filter(hadOccasion)
      .filter(({ invariant }) => !named.has(invariant.name))
      .map(({ invariant, finding }) => {
        const because = chosen.breaksInvariants?.[invariant.name];
        return result(invariant, finding, because === undefined ? "holds" : "broken", because);
      }),
  ];
  // A scenario must exercise the checks that it names, but only with its own faults and workload.
  const isModified = chosen.modified !== undefined || chosen.isUnderAnotherLoad === true;
  const allAreOptional = isModified && evidence.stopped === undefined && ranWorkload(evidence);
  const skipped = (allAreOptional ? found : guarantees).filter(hadNothingToCheck);
  const checked = found.filter((row) => !skipped.includes(row));
  const properties = orderByCause([...checked, ...missingEvidence(checked, evidence)]);
  return {
    verdict: worst(properties.map(met)),
    properties,
    skipped: skipped.map(({ name, reason }) => ({ name, reason })),
  };
}

const hadNothingToCheck = ({ expected, verdict, checked, isIncomplete }: PropertyResult): boolean =>
  expected === "holds" && verdict === "unknown" && checked === 0 && isIncomplete !== true;

/** Random faults may block the whole workload of one seed. `explainEmptySearch` guards the search as a whole. */
function ranWorkload({ history: { operations }, randomFaults = 0 }: Evidence): boolean {
  const isServed = ({ outcome }: Operation): boolean => outcome === "ok";
  const isLoad = ({ phase }: Operation): boolean => phase === "load";
  if (randomFaults > 0) return operations.some(isLoad) && operations.some(isServed);
  const isLoadWrite = (each: Operation): boolean => isLoad(each) && !reads.has(each.kind);
  const matters = operations.some(isLoadWrite) ? isLoadWrite : isLoad;
  return operations.some((each) => matters(each) && isServed(each));
}

const reads = new Set<Operation["kind"]>(["get", "query", "scan", "transact-get"]);

/** Rows that make a run unknown when it would otherwise pass without having tested anything. */
function missingEvidence(
  rows: readonly PropertyResult[],
  { randomFaults }: Evidence,
): PropertyResult[] {
  const missing = (name: string, statement: string, reason: string): PropertyResult =>
    result(
      { name, kind: "sometimes", statement, source: "guard against a run that tests nothing" },
      { verdict: "unknown", checked: 0, reason },
      "holds",
      undefined,
    );
  const found: PropertyResult[] = [];
  if (randomFaults === 0) {
    const reason =
      "no random fault fits this run; use a longer workload or allow more kinds of fault";
    found.push(
      missing("faults-injected", "A run with random faults injects at least one.", reason),
    );
  }
  if (rows.every(({ name }) => name === messagesConserved.name)) {
    const reason =
      "no check of the system had anything to examine; see the checks left out, or add one to `expect`";
    found.push(missing("system-checked", "At least one check examines the system.", reason));
  }
  return found;
}

/** Where there was none, a case that wants it all the same says so among its expectations. */
const hadOccasion = ({ invariant, finding }: Evidence["invariants"][number]): boolean =>
  invariant.onOccasion !== true ||
  finding.checked > 0 ||
  finding.verdict === "broken" ||
  finding.isIncomplete === true;

/** What one row says of its expectation: a control run that does not break has shown nothing. */
export function met({ expected: wanted, verdict }: PropertyResult): Verdict {
  if (wanted === "holds") return verdict;
  return verdict === "broken" ? "holds" : "unknown";
}

export function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes("broken")) return "broken";
  return verdicts.includes("unknown") || verdicts.length === 0 ? "unknown" : "holds";
}

/** With `linearizable` goes what the log knows of the same promise. */
function expected(expectation: Expectation, evidence: Evidence): PropertyResult[] {
  const { property, expected: wanted, because } = expectation;
  const finding = findingOf(property, evidence);
  const row = result(property, finding, wanted, because);
  if (property !== linearizable || finding.checked === 0) return [row];
  const second = secondOpinion(finding, judgedInTheLog(evidence.history));
  if (second === undefined) return [row];
  if (
    evidence.hasLocalVersions &&
    second.finding.verdict === "broken" &&
    finding.verdict !== "broken"
  )
    return [row];
  const seconded = evidence.stopped === undefined ? second.finding : soFar(second.finding);
  // That two judges agree is never expected to break.
  const isOfTheLog = second.property === linearizableInTheLog;
  return [
    row,
    isOfTheLog
      ? result(second.property, seconded, wanted, because)
      : result(second.property, seconded, "holds", undefined),
  ];
}

function findingOf(property: Property, evidence: Evidence): Finding {
  if (evidence.stopped !== undefined) return findingBeforeTheEnd(property, evidence);
  const finding = findingAtTheEnd(property, evidence);
  const isEmptyPass =
    finding.verdict === "holds" && finding.checked === 0 && property.kind !== "sometimes";
  return isEmptyPass
    ? { ...finding, verdict: "unknown", reason: "the check examined nothing" }
    : finding;
}

/**
 * A run that was stopped has not healed and has answered only some: only what no later event can put
 * right is broken in it, and nothing that speaks of the whole run holds.
 */
function findingBeforeTheEnd(property: Property, evidence: Evidence): Finding {
  const { kind } = property;
  if (kind === "invariant" || kind === "sometimes") return findingAtTheEnd(property, evidence);
  if (!isOfAnyLength(property)) {
    return { verdict: "unknown", checked: 0, reason: "the run was stopped before its end" };
  }
  return soFar(findingAtTheEnd(property, evidence));
}

function soFar(finding: Finding): Finding {
  if (finding.verdict !== "holds") return finding;
  const reason = `the run was stopped before its end; so far ${finding.reason}`;
  return { ...finding, verdict: "unknown", reason };
}

function findingAtTheEnd(property: Property, evidence: Evidence): Finding {
  switch (property.kind) {
    case "history":
      return property.judge(evidence.history);
    case "final":
      return evidence.finals?.get(property) ?? property.judge(evidence.world, evidence.marks);
    case "figure":
      return property.judge(evidence.measures, evidence.others);
    case "sometimes":
      return reached(property, evidence);
    case "invariant": {
      const found = evidence.invariants.find(({ invariant }) => invariant.name === property.name);
      return found?.finding ?? { verdict: "unknown", checked: 0, reason: "was not watched" };
    }
  }
}

const runsToItsEnd: Property = {
  kind: "sometimes",
  name: "runs to its end",
  statement: "The run comes to its end within the number of events allowed.",
  source: "the limit given with the run",
  mark: "",
  times: 1,
};

/** Not reached is "unknown", not "broken": the run has not shown what it is there to show. */
function reached({ mark, times }: Sometimes, { marks }: Evidence): Finding {
  const checked = marks.get(mark) ?? 0;
  return {
    verdict: checked >= times ? "holds" : "unknown",
    checked,
    reason: `reached ${checked} ${checked === 1 ? "time" : "times"}, expected at least ${times}`,
  };
}

function result(
  { name, kind, statement, source }: Pick<Property, "name" | "kind" | "statement" | "source">,
  finding: Finding,
  wanted: "holds" | "broken",
  because: string | undefined,
): PropertyResult {
  const { verdict, checked, reason, at, operations = [], order = [] } = finding;
  const what = { name, kind, statement, source, expected: wanted, because };
  return {
    ...what,
    verdict,
    checked,
    reason,
    at,
    operations,
    order,
    ...(finding.isIncomplete && { isIncomplete: true }),
  };
}

/** A failed assertion ends the run, so it is a row of its own; so is a run cut short. */
function assertions({ stopped, cutShort }: Evidence): PropertyResult[] {
  if (stopped === undefined) return [];
  if (cutShort) {
    const finding: Finding = { verdict: "unknown", checked: 0, reason: stopped.message };
    return [result(runsToItsEnd, finding, "holds", undefined)];
  }
  const { where } = stopped;
  const place = where === undefined ? "" : ` (${where.role}, event ${where.event}: ${where.doing})`;
  return [
    {
      name: "assertions",
      kind: "invariant",
      statement: "No assertion in the protocol's own code fails.",
      source: "the code itself",
      expected: "holds",
      because: undefined,
      verdict: "broken",
      checked: 1,
      reason: `${stopped.message}${place}`,
      at: where?.time,
      operations: [],
      order: [],
    },
  ];
}

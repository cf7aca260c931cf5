/**
 * Describes the outcome of one case (a variant of a scenario): its availability, consistency and loss.
 * A problem's tone is its severity. The label is the headline, which states the most serious problem.
 */

import type { CaseFacts } from "../facts/case-facts.ts";
import { getCaseFacts } from "../facts/stored-facts.ts";
import { getCheckLabel } from "../results/lead.ts";
import {
  type AvailabilityFindings,
  describeAvailability,
  describeSlowdown,
  hasThrottling,
} from "./availability.ts";
import {
  type ConsistencyFindings,
  describeConsistency,
  describeLag,
  guaranteeNames,
} from "./consistency.ts";
import { describeMissedFaults, describeSurvivors } from "./fact-text.ts";
import {
  capitalize,
  formatProblem,
  type MeasuredCase,
  type Problem,
  summarizeProblems,
} from "./findings.ts";
import { findAssumedLag, listLagProblems } from "./lag-text.ts";
import { describeSurvival, listLosses, summarizeLosses } from "./loss.ts";
import { countOf } from "./number-text.ts";
import type { CaseOutcome, OutcomeTone } from "./outcome-types.ts";
import { areRegionsWritable } from "./side-text.ts";
import { describeUntestedEvent } from "./topology-text.ts";
import { listViolations, type Violation } from "./violations.ts";

interface Label {
  readonly tone: OutcomeTone;
  readonly text: string;
  readonly cause?: string;
  readonly statedProblems?: readonly Problem[];
}

export interface CaseFindings {
  readonly outcome: CaseOutcome;
  /** Everything that went wrong, the most serious first. */
  readonly problems: readonly Problem[];
  /** The problems that the label states, in its order. */
  readonly stated: readonly Problem[];
}

interface Aspects {
  readonly facts: CaseFacts;
  readonly availability: AvailabilityFindings | undefined;
  readonly consistency: ConsistencyFindings;
  readonly losses: readonly Problem[];
  readonly lags: readonly Problem[];
  readonly otherChecks: readonly Violation[];
}

/** A result that is based on fewer requests than this also shows the number of requests. */
export const minSample = 30;

/** Returns the availability, consistency and loss of one case, and a short label for them. */
export const describeCaseOutcome = (result: MeasuredCase): CaseOutcome =>
  examineCase(result).outcome;

export function examineCase(result: MeasuredCase): CaseFindings {
  const facts = getCaseFacts(result);
  const violations = listViolations(result);
  const earlyStop = findEarlyStop(result);
  // A stopped run counts its pending requests as timeouts, and has no final reads.
  const availability = earlyStop ? undefined : describeAvailability(result, facts, violations);
  const consistency = describeConsistency(result, facts, violations);
  const losses = listLosses(result, facts.writes, violations);
  const otherChecks = violations.filter(({ aspect }) => aspect === "other");
  const lags = earlyStop ? [] : listLagProblems(facts);
  const aspects = { facts, availability, consistency, losses, lags, otherChecks };

  const label = chooseLabel(result, aspects, earlyStop);
  const detail = earlyStop ? "" : describeOtherAspects(label, aspects);
  const loss =
    summarizeLosses(losses, facts.writes) ??
    (earlyStop ? undefined : describeSurvival(facts.writes));
  const otherViolations = summarizeProblems(otherChecks);
  const isConsistencyShown = earlyStop === undefined || consistency.entry?.tone !== "good";
  const outcome = {
    label: capitalize(label.text),
    tone: label.tone,
    ...(label.cause !== undefined && { cause: label.cause }),
    ...(detail !== "" && { detail }),
    ...(availability && { availability: availability.entry }),
    ...(isConsistencyShown && consistency.entry && { consistency: consistency.entry }),
    ...(loss && { loss }),
    ...(otherViolations && { otherViolations }),
  };
  return { outcome, problems: listProblems(aspects), stated: label.statedProblems ?? [] };
}

/** Returns the first label that applies, from the most serious to the least. */
function chooseLabel(result: MeasuredCase, aspects: Aspects, earlyStop: Label | undefined): Label {
  const { facts, losses, consistency, otherChecks } = aspects;
  const missedFaults = describeMissedFaults(facts);
  return (
    toLabel([...losses, ...consistency.anomalies].find(({ tone }) => tone === "bad")) ??
    earlyStop ??
    toLabel(otherChecks.find(({ check }) => check.expected === "holds")) ??
    (missedFaults === undefined ? undefined : { tone: "unknown", text: missedFaults }) ??
    labelCapacityFailure(aspects) ??
    findLesserProblem(aspects) ??
    (aspects.facts.hasUnknownCapacity
      ? { tone: "unknown", text: "whether the table can sustain this load is unknown" }
      : labelHealthyCase(result, aspects))
  );
}

/** Burst capacity and queues can hide an overload for the whole of a short run. */
function labelCapacityFailure(aspects: Aspects): Label | undefined {
  const { failsCapacity } = aspects.facts;
  if (!failsCapacity) return undefined;
  const label = failsCapacity === "now" ? findLesserProblem(aspects) : undefined;
  return { text: "the table cannot sustain this load", ...label, tone: "bad" };
}

const toLabel = (problem: Problem | undefined): Label | undefined =>
  problem && { ...problem, statedProblems: [problem] };

function listProblems({
  availability,
  consistency,
  losses,
  lags,
  otherChecks,
}: Aspects): readonly Problem[] {
  const { weakReads } = consistency;
  // The count of lost updates already states that anomaly.
  const anomalies = consistency.anomalies.filter(
    (each) =>
      losses.length === 0 || (each as Partial<Violation>).check?.anomaly?.name !== "lost-update",
  );
  const all = [
    ...losses,
    ...anomalies,
    ...(availability?.problems ?? []),
    ...lags,
    ...weakReads,
    ...otherChecks,
  ];
  const distinct = [...new Map(all.toReversed().map((each) => [each.text, each])).values()];
  return distinct
    .reverse()
    .sort((one, other) => Number(other.tone === "bad") - Number(one.tone === "bad"));
}

/**
 * Describes the aspects that the label omits. Guarantees that held are not mentioned after data
 * loss or a wrong result.
 */
function describeOtherAspects({ tone, statedProblems = [] }: Label, aspects: Aspects): string {
  const { facts, availability, consistency, losses, lags } = aspects;
  const { anomalies, weakReads, guarantee, isComplete } = consistency;
  const unread = facts.writes.losses.some(({ kind }) => kind === "unread")
    ? losses.slice(1).find((each) => each.tone === "degraded")
    : undefined;
  const problems = [
    ...(availability?.problems ?? []),
    ...lags,
    anomalies[0] ?? weakReads[0],
    losses[0],
    unread,
  ]
    .filter((each) => each !== undefined)
    .filter(({ text }) => !statedProblems.some((stated) => stated.text === text));
  const isReassuring = tone === "degraded" && problems.every((each) => each.tone !== "bad");
  const isGuaranteeStated = guarantee === "serializable" && availability?.isContention === true;
  const guarantees = [
    isComplete && !isGuaranteeStated && guarantee && guaranteeNames[guarantee],
    losses.length === 0 && facts.writes.checked > 0 && describeSurvivors(facts.writes),
  ];
  const total = facts.requests?.total ?? 0;
  return [
    ...problems.map(formatProblem),
    ...(isReassuring ? guarantees : []),
    tone !== "unknown" && describeMissedFaults(facts),
    tone === "good" && total < minSample && `only ${countOf(total, "request")}`,
  ]
    .filter(Boolean)
    .join(", ");
}

/** The runner reports an early stop as a check named "assertions" or "runs to its end". */
export function findEarlyStop({ properties }: MeasuredCase): Label | undefined {
  const names = properties.filter(({ verdict }) => verdict !== "holds").map(({ name }) => name);
  if (names.includes("assertions"))
    return { tone: "bad", text: "run stopped by a failed assertion" };
  return names.includes("runs to its end")
    ? { tone: "unknown", text: "run stopped early, result unknown" }
    : undefined;
}

/** Chooses the label of a case that lost nothing and returned no wrong result. */
function findLesserProblem(aspects: Aspects): Label | undefined {
  const { facts, availability, consistency, losses, lags, otherChecks } = aspects;
  const { anomalies, weakReads, hasFailedCheck, guarantee } = consistency;
  const weakRead = toLabel(weakReads[0] ?? anomalies[0]);
  if (weakRead && hasFailedCheck) return weakRead;
  const problems = availability?.problems ?? [];
  if (problems[0] === undefined) {
    const state = areRegionsWritable(facts) ? "every Region stayed writable" : "available";
    const prefix = availability === undefined ? "" : `${state}, but `;
    const loss = facts.writes.losses.length > 0 ? losses[0] : undefined;
    const lesser = toLabel(loss ?? lags[0]) ?? weakRead;
    return (
      toLabel(otherChecks[0]) ??
      (lesser && { ...lesser, text: prefix + lesser.text }) ??
      toLabel(losses[0])
    );
  }
  // An outage says more about the application than the internal failure that caused it.
  if (otherChecks.length > 0 && availability?.entry.writeOutage === undefined)
    return toLabel(otherChecks[0]);
  const prefix = availability?.isContention && guarantee === "serializable" ? "serializable, " : "";
  return {
    tone: problems[0].tone,
    text: prefix + [...problems.slice(0, -1).map(formatProblem), problems.at(-1)!.text].join(", "),
    // A cause is printed after the label, so it must explain the label's last part.
    ...(problems.at(-1)!.cause !== undefined && { cause: problems.at(-1)!.cause! }),
    statedProblems: problems,
  };
}

function labelHealthyCase(
  result: MeasuredCase,
  { facts, availability, consistency }: Aspects,
): Label {
  if (result.verdict === "unknown") return { tone: "unknown", text: "result unknown" };
  if (result.verdict === "broken") {
    const missed = result.properties.find(
      ({ verdict, expected }) => verdict === "broken" && expected === "holds",
    );
    const qualifier = findAssumedLag(facts, missed?.metric) ? ", with an assumed delay" : "";
    const cause = missed && `${getCheckLabel(missed)}: ${missed.reason}${qualifier}`;
    return { tone: "degraded", text: "a metric missed its target", ...(cause && { cause }) };
  }
  if (availability === undefined) return { tone: "unknown", text: "availability not measured" };
  const slowdown = describeSlowdown(result);
  if (slowdown !== undefined) return { tone: "degraded", text: `available, but ${slowdown}` };
  const untested = describeUntestedEvent(facts);
  if (untested !== undefined) return { tone: "unknown", text: untested };
  const lag = describeLag(result);
  if (lag !== undefined) return { tone: "good", text: `available, ${lag}` };
  if (consistency.isComplete) {
    const isOnlyFresh =
      consistency.guarantee === "fresh-reads" || consistency.guarantee === "strong-reads";
    return {
      tone: "good",
      text: isOnlyFresh ? "available, no stale reads" : "available and consistent",
    };
  }
  const { writes } = facts;
  return {
    tone: "good",
    text: writes.checked > 0 ? `available, ${describeSurvivors(writes)}` : "available",
  };
}

/** False if the case lost data or was throttled. A check mark next to it would suggest otherwise. */
export function allowsCheckMark(result: MeasuredCase): boolean {
  const facts = getCaseFacts(result);
  const losses = listLosses(result, facts.writes, listViolations(result));
  return !hasThrottling(result, facts) && losses.length === 0;
}

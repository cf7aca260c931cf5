/**
 * Derives the outcome for the application from a result: whether the database was available and
 * consistent, and what it lost. It reads only the result, so it also works on stored runs.
 */

import { getCaseLabel, selectLeadCases } from "../lead.ts";
import type { RunCapacity, RunResult } from "../result.ts";
import { type AvailabilityFindings, describeAvailability, hasThrottling } from "./availability.ts";
import { type ConsistencyFindings, describeConsistency, describeLag } from "./consistency.ts";
import { bad, capitalize, type Harm, type MeasuredCase, summarizeHarms } from "./findings.ts";
import { describeSurvival, formatSurvival, listLosses, summarizeLosses } from "./loss.ts";
import type { CaseOutcome, Outcome, OutcomeEntry, OutcomeTone } from "./outcome-types.ts";
import { listViolations, type Violation } from "./violations.ts";

export type { CaseOutcome, Outcome, OutcomeEntry, OutcomeTone } from "./outcome-types.ts";

interface Label {
  readonly tone: OutcomeTone;
  readonly text: string;
}

/** Returns the outcome of each case, and a short label for the main case. */
export function describeOutcome(result: RunResult): Outcome {
  const cases = result.cases.map(describeCaseOutcome);
  const [mainIndex = 0] = selectLeadCases(result);
  const main = cases[mainIndex];
  if (main === undefined) return { label: "Result unknown", tone: "unknown", cases };
  // Only the determinism check can fail a run without failing any of its cases.
  if (result.verdict === "broken" && result.cases.every(({ verdict }) => verdict !== "broken")) {
    return { label: "Not deterministic", tone: "bad", cases };
  }
  const { capacity, verdict } = result;
  const isAboutTable = capacity !== undefined && verdict === "holds";
  const index = isAboutTable ? 0 : mainIndex;
  const { label, tone, detail } = isAboutTable ? labelCapacity(capacity, cases[0]!) : main;
  const headline = { label, tone, ...(detail !== undefined && { detail }) };
  if (cases.length === 1) return { ...headline, cases };
  const mainCase = result.cases[index]!;
  return { ...headline, caseName: mainCase.name, caseLabel: getCaseLabel(result, mainCase), cases };
}

const serializablePrefix = "serializable, ";

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** The answer can be "No" although this run served everything: the load may not last. */
function labelCapacity(
  { isYes }: RunCapacity,
  { label, tone, availability }: CaseOutcome,
): Pick<Outcome, "label" | "tone" | "detail"> {
  const isHarmed = tone === "bad" || (availability !== undefined && availability.tone !== "good");
  const harm = lowerFirst(label).replace(serializablePrefix, "");
  if (!isYes) return { label: isHarmed ? `No: ${harm}` : "No", tone: "bad" };
  return isHarmed ? { label: `Yes, but ${harm}`, tone } : { label: "Yes", tone: "good" };
}

/** Returns the availability, consistency and loss of one case, and a short label for them. */
export function describeCaseOutcome(result: MeasuredCase): CaseOutcome {
  const violations = listViolations(result);
  const stop = findEarlyStop(result);
  // A stopped run counts its pending requests as timeouts, and has no final reads.
  const availability = stop ? undefined : describeAvailability(result, violations);
  const consistency = describeConsistency(result, violations);
  const losses = listLosses(result, violations);
  const loss = summarizeLosses(result, losses) ?? (stop ? undefined : describeSurvival(result));
  const others = violations.filter(({ aspect }) => aspect === "other");
  const otherViolations = summarizeHarms(others);
  const isConsistencyShown = stop === undefined || consistency.entry?.tone !== "good";
  const harm = [...losses, ...consistency.anomalies].find(({ tone }) => tone === "bad");
  const { text, tone } =
    harm ??
    stop ??
    findLesserHarm(violations, availability, consistency) ??
    losses[0] ??
    labelHarmlessCase(result, availability, consistency, loss);
  const detail = stop ? "" : describeOtherAspects({ text, tone }, availability, consistency, loss);
  return {
    label: capitalize(text),
    tone,
    ...(detail !== "" && { detail }),
    ...(availability && { availability: availability.entry }),
    ...(isConsistencyShown && consistency.entry && { consistency: consistency.entry }),
    ...(loss && { loss }),
    ...(otherViolations && { otherViolations }),
  };
}

/**
 * Completes a label, so that the headline covers availability, consistency and loss. Nothing
 * reassuring follows data loss or a wrong result.
 */
function describeOtherAspects(
  label: Label,
  availability: AvailabilityFindings | undefined,
  { entry, isComplete }: ConsistencyFindings,
  loss: OutcomeEntry | undefined,
): string {
  const harms = [availability?.harm, entry, loss].filter((each) => each && each.tone !== "good");
  const guarantees = [isComplete && entry?.text, loss?.tone === "good" && formatSurvival(loss)];
  const isReassuring = label.tone === "degraded" && harms.every((each) => each?.tone !== "bad");
  return [...harms.map((each) => each?.text), ...(isReassuring ? guarantees : [])]
    .flatMap((text) => (text ? lowerFirst(text) : []))
    .filter((text) => !label.text.toLowerCase().includes(text.toLowerCase()))
    .join(", ");
}

/** The runner reports an early stop as a row with one of these names. */
export function findEarlyStop({ properties }: MeasuredCase): Label | undefined {
  const names = properties.filter(({ verdict }) => verdict !== "holds").map(({ name }) => name);
  if (names.includes("assertions")) return bad("run stopped by a failed assertion");
  return names.includes("runs to its end")
    ? { tone: "unknown", text: "run stopped early, result unknown" }
    : undefined;
}

/** Chooses the label of a case that lost nothing and returned no wrong result. */
function findLesserHarm(
  violations: readonly Violation[],
  availability: AvailabilityFindings | undefined,
  { weakReads, entry }: ConsistencyFindings,
): Harm | undefined {
  const others = violations.filter(({ aspect }) => aspect === "other");
  const unexpected = others.find(({ check }) => check.expected === "holds");
  if (unexpected !== undefined) return unexpected;
  const [weakRead] = weakReads;
  if (weakRead && violations.some(({ aspect }) => aspect === "staleness")) return weakRead;
  const harm = availability?.harm;
  if (harm === undefined) {
    const prefix = availability === undefined ? "" : "available, but ";
    return others[0] ?? (weakRead && { ...weakRead, text: prefix + weakRead.text });
  }
  // An outage says more about the application than the internal failure that caused it.
  if (others.length > 0 && availability?.entry.writeOutage === undefined) return others[0];
  const isSerializable = availability?.isContention && entry?.text === "Serializable";
  return isSerializable ? { ...harm, text: serializablePrefix + harm.text } : harm;
}

function labelHarmlessCase(
  result: MeasuredCase,
  availability: AvailabilityFindings | undefined,
  { isComplete, entry }: ConsistencyFindings,
  loss: OutcomeEntry | undefined,
): Label {
  if (result.verdict === "unknown") return { tone: "unknown", text: "result unknown" };
  if (result.verdict === "broken") return { tone: "degraded", text: "a metric missed its target" };
  if (availability === undefined) return { tone: "unknown", text: "availability not measured" };
  const lag = describeLag(result);
  if (lag !== undefined) return { tone: "good", text: `available, ${lag}` };
  if (isComplete) {
    const isOnlyFresh = entry?.text === "No stale reads";
    const text = isOnlyFresh ? "available, no stale reads" : "available and consistent";
    return { tone: "good", text };
  }
  return { tone: "good", text: loss ? `available, ${formatSurvival(loss)}` : "available" };
}

/** False if the case lost data or was throttled. A check mark next to it would suggest otherwise. */
export const allowsCheckMark = (result: MeasuredCase): boolean =>
  !hasThrottling(result) && listLosses(result, listViolations(result)).length === 0;

/** Formats the label with the case that it describes: "892 writes lost (case: w:1)". */
export function formatHeadline({
  label,
  detail,
  caseName,
  caseLabel = caseName,
}: Omit<Outcome, "tone" | "cases">): string {
  const text = detail === undefined ? label : `${label}; ${detail}`;
  return caseLabel === undefined ? text : `${text} (case: ${caseLabel})`;
}

/** A symbol for each tone, so that color is never the only indicator. None is a check mark. */
export const toneSymbols: Readonly<Record<OutcomeTone, string>> = {
  good: "●",
  degraded: "▲",
  bad: "✖",
  unknown: "?",
};

/** The verdict whose color each tone shares. */
export const toneColors = {
  good: "holds",
  degraded: "unknown",
  bad: "broken",
  unknown: "unknown",
} as const;

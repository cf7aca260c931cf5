/** Chooses the headline of a study, its worst run and the metrics that answer its question. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { measureText } from "../metrics/measure-text.ts";
import { findMetricRecord, isHigherBetter } from "../metrics/metric-labels.ts";
import { type CaseAnswer, mergeAnswers } from "../outcome/case-answers.ts";
import { capitalize } from "../outcome/findings.ts";
import type { FindingCount, SampleFinding, Study, StudyPoint } from "../results/study-result.ts";
import { isLeadingOverload, topicNames, unknownCapacityName } from "./findings.ts";
import { describeEffect } from "./study-effect.ts";
import {
  formatPointName,
  formatStatistic,
  isOnlyLatency,
  isSameFinding,
  nameRun,
} from "./study-wording.ts";

export const toneOrder = ["bad", "unknown", "degraded", "good"];
const topicOrder = Object.keys(topicNames);

export const getSeverity = ({ amount, isShortfall, excessShare = 0 }: SampleFinding): number =>
  (amount?.value ?? excessShare) * (isShortfall ? -1 : 1);

/** Among findings that are equally serious, those that the scenario asks about come first. */
export function rankFindings(keyMetrics: readonly string[] = []) {
  const rank = ({ name, tone, topic, metric = "" }: FindingCount): number =>
    // As in a single run, a problem that clients saw comes before a doubt about capacity.
    100 * toneOrder.indexOf(name === unknownCapacityName ? "good" : tone) +
    (topic === "loss" || topic === "consistency" || keyMetrics.includes(metric) ? 0 : 10) +
    // A load that cannot last matters more than its symptoms in a short run.
    (isLeadingOverload({ name, topic }) ? -20 : topicOrder.indexOf(topic)) +
    // The other outages are defined relative to the main write outage, so they follow it.
    (topic === "outage" && metric !== "longestOutage" ? 0.5 : 0);
  const getUnit = ({ amount }: FindingCount) =>
    ["count", "ms", "µs", "share"].indexOf(amount?.unit ?? "");
  return (one: FindingCount, other: FindingCount): number =>
    rank(one) - rank(other) ||
    getUnit(other) - getUnit(one) ||
    getSeverity(other) - getSeverity(one) ||
    other.runs - one.runs ||
    Number(one.name > other.name) - Number(one.name < other.name);
}

const usualMetrics = [
  "indexLagMax",
  "replicationLagMax",
  "requestsServed",
  "writeLatencyP99",
  "strongReadLatencyP99",
  "eventualReadLatencyP99",
  "streamLagMax",
];

type OutcomeSummary = Pick<Study, "outcome" | "leadMetrics" | "answerMetric" | "worst">;

/** @param scenario limits the summary to the points of one scenario */
export function summarizeOutcome(points: readonly StudyPoint[], scenario?: string): OutcomeSummary {
  const { briefDetail: _, ...summary } = describeOutcome(
    points,
    (it) => it.scenario === (scenario ?? it.scenario),
  );
  return summary;
}

/** Returns the outcome's detail, without a finding that the label and the table already show. */
export function abbreviateDetail({ points, outcome: { detail } }: Study): string | undefined {
  return detail && (describeOutcome(points).briefDetail ?? detail);
}

/** Gives each case of a study of one scenario the outcome that it has in a study of its own. */
export function listStudyAnswers({ points }: Study): readonly CaseAnswer[] {
  const cases = groupBy(
    points.filter(({ baseline }) => !baseline),
    (it) => it.case,
  );
  if (cases.size < 2 || points.some((it) => it.scenario !== points[0]!.scenario)) return [];
  const answers = Array.from(cases.values(), (own) => {
    const { tone, label } = describeOutcome(points, (it) => own.includes(it)).outcome;
    const [point] = own as [StudyPoint];
    const sum = (count: (each: StudyPoint) => number | undefined) =>
      own.reduce((total, each) => total + (count(each) ?? 0), 0);
    const [broken, runs] = [sum((it) => it.expectation?.broken), sum((it) => it.runs)];
    const seeds = `${countText(broken)} of ${countOf(runs, own.length > 1 ? "run" : nameRun(point))}`;
    const expectations =
      broken > 0
        ? `; misses an expectation on ${seeds}`
        : sum((it) => it.expectation?.holds) === runs
          ? "; meets the expectations"
          : "";
    return {
      name: point.label ?? point.case,
      tone: broken > 0 ? "bad" : tone,
      text: `${label}${expectations}.`,
    } as const;
  });
  return mergeAnswers(answers);
}

function describeOutcome(
  points: readonly StudyPoint[],
  isIncluded = (_: StudyPoint) => true,
): OutcomeSummary & { readonly briefDetail?: string } {
  const all = points.filter((each) => !each.baseline && isIncluded(each));
  const subjects = all.some((each) => !each.isControl)
    ? all.filter((each) => !each.isControl)
    : all;
  if (subjects.length === 0)
    return { outcome: { tone: "unknown", label: "No run was measured" }, leadMetrics: [] };
  const isConstant = (name: string) =>
    Number(new Set(all.map(({ metrics }) => metrics[name]?.p50)).size === 1);
  // Only a few metrics fit, and those that tell the points apart say most.
  const keyMetrics = [...new Set(subjects.flatMap((each) => each.keyMetrics ?? []))].sort(
    (one, other) => isConstant(one) - isConstant(other),
  );
  const findings = subjects.flatMap((each) => each.findings ?? []).sort(rankFindings(keyMetrics));
  const found = [...new Set(findings.flatMap(({ metric }) => metric ?? []))];
  const asked = found.filter((name) => keyMetrics.includes(name));
  const first = [asked, keyMetrics, found].flatMap((names) => names.slice(0, 1));
  const gravest = findWorstRun(subjects, findings, rankFindings(keyMetrics));
  first.push(...[findSecond(gravest)?.metric ?? []].flat());
  const costs = new Set(subjects.flatMap(({ metrics }) => metrics.firstMonthCost?.p50 ?? []));
  if (costs.size > 1) first.splice(1, 0, "firstMonthCost");
  // Without an outage, the longest pause between writes is only their latency.
  const isRelevant = (name: string) =>
    all.some(
      (each) => each.metrics[name] && (each.expectation || !isOnlyLatency(each, name, "max")),
    );
  const isZero = (name: string) => Number(all.every(({ metrics }) => !metrics[name]?.max));
  const others = [...keyMetrics, ...found].sort((one, other) => isZero(one) - isZero(other));
  const hasChanged = (name: string) =>
    all.some(({ metrics }) => {
      const { low = 0, high = 0, isUncertain } = metrics[name]?.difference ?? {};
      return low * high > 0 && !isUncertain;
    });
  // A maximum is noisy, so it can hide an effect that the median shows.
  const withMedians = usualMetrics.flatMap((name) => {
    const median = name.replace(/LagMax$/, "LagP50");
    return hasChanged(median) && !hasChanged(name) ? [median, name] : name;
  });
  const cost = subjects.some((it) => it.case !== subjects[0]!.case) ? ["firstMonthCost"] : [];
  const leadMetrics = [...new Set([...first, ...others, ...withMedians, ...cost])].filter(
    isRelevant,
  );
  // Several scenarios lead with the metrics that they share.
  const countScenarios = (name: string) =>
    new Set(all.flatMap((each) => (each.metrics[name] ? each.scenario : []))).size;
  leadMetrics.sort((one, other) => countScenarios(other) - countScenarios(one));
  const effect = describeEffect(subjects, points, leadMetrics);
  const { tone = "good", metric: gravestMetric } = gravest.main ?? {};
  // Another metric must not displace a loss, violation, overload or unknown result.
  const isMinor = tone === "good" || (tone === "degraded" && !isLeadingOverload(gravest.main!));
  const isAnswer = effect?.isAnswer && (isMinor || effect.metric === gravestMetric);
  const createOutcome = (text: string): Study["outcome"] => {
    if (effect === undefined) return { tone, label: text };
    return isAnswer
      ? { tone, label: effect.text, detail: text }
      : { tone, label: text, detail: effect.text };
  };
  const metrics = { leadMetrics, ...(effect && { answerMetric: effect.metric }) };
  // The worst run follows the answer, unless the scenario asks about another metric that showed harm.
  const followsAnswer = isAnswer && (asked.length === 0 || keyMetrics.includes(effect.metric));
  const subject = followsAnswer
    ? effect.metric
    : leadMetrics.find((name) => keyMetrics.includes(name));
  const { main, point, seed } = (isMinor && findWorstIn(subjects, subject, gravest)) || gravest;
  if (main === undefined) {
    const name = subject ?? leadMetrics[0] ?? "";
    const [worst] = sortByWorst(subjects, name);
    const only =
      all.every(({ values }) => JSON.stringify(values) === JSON.stringify(point.values)) &&
      formatPointName(point, [point]);
    const seeds = countOf(Math.min(...subjects.map(({ runs }) => runs)), nameRun(point));
    const scope = subjects.length < all.length ? ", apart from the control cases" : "";
    return {
      outcome: createOutcome(
        `No problem found on ${seeds}${scope}${only ? `. Case: ${only}` : ""}`,
      ),
      ...metrics,
      ...(worst && {
        worst: { point: points.indexOf(worst), seed: worst.metrics[name]!.worstSeed },
      }),
    };
  }
  const second = findSecond({ main, point, seed });
  const baseline = points[point.withoutFaults ?? -1];
  const usual = baseline?.findings?.find((each) => isSameFinding(each, main));
  const clauses = [
    `${main.name}${describeCount(main, point)}${baseline ? `, and${baseline.runs > 1 ? "" : usual ? " also" : " not"}${describeCount(usual, baseline)} without faults` : ""}`,
    ...(second ? [`${second.name}${describeCount(second, point)}`] : []),
  ];
  const isTie =
    subjects.length > 1 &&
    subjects.every((each) => JSON.stringify(each.findings) === JSON.stringify(point.findings));
  const name = !isTie && formatPointName(point, all);
  const scope = name ? `. ${subjects.length > 1 ? "Worst case" : "Case"}: ${name}` : "";
  const bug = point.bug ? `. Deliberate bug: ${point.bug}` : "";
  const isMainShown =
    isAnswer && isMinor && main.metric === effect.metric && main.runs === point.runs && !baseline;
  return {
    ...(isMainShown && second && { briefDetail: capitalize(clauses[1]!) + scope + bug }),
    outcome: createOutcome(capitalize(clauses.join("; ")) + scope + bug),
    ...metrics,
    worst: { point: points.indexOf(point), seed: seed! },
  };
}

/** A finding without an amount cannot rank points or seeds, so the next one with an amount does. */
function findWorstRun(
  points: readonly StudyPoint[],
  ranked: readonly FindingCount[],
  compare: ReturnType<typeof rankFindings>,
) {
  const [first] = ranked;
  const findMain = ({ findings }: StudyPoint) => findings?.find((it) => compare(it, first!) === 0);
  const findPoint = (finding = first) => points.find((it) => it.findings?.includes(finding!));
  const measured = ranked.find((each) => each.amount && findMain(findPoint(each)!));
  const point = findPoint(measured) ?? points[0]!;
  const main = findMain(point);
  // The seed must also have the main finding.
  const seed = (measured && main?.runs === point.runs ? measured : main)?.worstSeed;
  return { main, point, seed };
}

type WorstRun = ReturnType<typeof findWorstRun>;

/** A missed target adds nothing to a finding about the same metric. */
const findSecond = ({ main, point }: WorstRun) =>
  point.findings?.find(
    ({ name, topic, metric }) =>
      name !== main!.name && !(topic === "other" && metric && metric === main!.metric),
  );

/** Returns the worst run in the metric that the study is about, if that metric ranks the runs. */
function findWorstIn(
  points: readonly StudyPoint[],
  name: string | undefined,
  gravest: WorstRun,
): WorstRun | undefined {
  if (name === undefined || name === gravest.main?.metric) return undefined;
  const [point] = sortByWorst(points, name);
  const main = point?.findings?.find(({ metric }) => metric === name) ?? point?.findings?.[0];
  if (point === undefined || main?.tone !== "degraded") return undefined;
  const { worst, worstSeed, unit } = point.metrics[name]!;
  const isHarmful = findMetricRecord(name)?.harmfulAbove !== undefined;
  const hasDirection = isHigherBetter(name) || isHarmful || /^[mµ]?s$/.test(unit);
  const { min, max } = gravest.point.metrics[name] ?? {};
  return hasDirection && (min !== worst || max !== worst)
    ? { main, point, seed: worstSeed }
    : undefined;
}

/** Lists the points that have the metric, starting with the worst value. */
export const sortByWorst = (points: readonly StudyPoint[], name: string): StudyPoint[] =>
  points
    .filter(({ metrics }) => metrics[name])
    .sort(
      (one, other) =>
        (other.metrics[name]!.worst - one.metrics[name]!.worst) * (isHigherBetter(name) ? -1 : 1),
    );

function describeCount(finding: FindingCount | undefined, point: StudyPoint): string {
  const { runs = 0, amount } = finding ?? {};
  const seeds =
    point.runs > 1 ? ` on ${countText(runs)} of ${countOf(point.runs, nameRun(point))}` : "";
  if (amount === undefined) return seeds;
  const extreme = finding?.isShortfall
    ? "as low as "
    : finding?.topic === "other"
      ? "up to "
      : "at most ";
  const [exact, open] = runs > 1 ? [extreme, "worst: at least "] : ["", "at least "];
  const metric = point.metrics[finding?.metric ?? ""];
  if (finding?.topic === "outage" && point.runs > 1 && metric?.max === amount.value) {
    // The metric has no upper bound if any outage is unfinished, which need not be the longest.
    const hasEnded = !amount.isLowerBound || typeof amount.upper === "number";
    if (hasEnded && metric.upper?.max === null)
      return `${seeds} (${open}${measureText({ value: amount.value, unit: amount.unit })})`;
    // An outage is measured between two bounds, so "at most" would be untrue of the lower one.
    return `${seeds} (${runs > 1 ? "worst: " : ""}${formatStatistic(point, finding.metric!, "max")})`;
  }
  const isOpen = amount.isLowerBound || (runs > 1 && metric?.atLeast?.includes("max"));
  const haveEnded = finding?.topic === "outage" && metric?.interval && !metric.interval.isUncertain;
  if (isOpen && (haveEnded || typeof amount.upper === "number"))
    return `${seeds} (${runs > 1 ? "worst: " : ""}${measureText(amount)})`;
  return `${seeds} (${isOpen ? open : exact}${measureText({ value: amount.value, unit: amount.unit })})`;
}

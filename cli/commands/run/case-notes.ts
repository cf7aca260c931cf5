/** The notes below the scorecard of a run, which give causes and what its columns do not show. */

import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { examineCase } from "../../../properties/outcome/case-outcome.ts";
import {
  countFailures,
  describeOutages,
  describePhases,
  describeReadOutage,
  describeUnsent,
  formatOutageLength,
} from "../../../properties/outcome/fact-text.ts";
import { describeAssumedTimeout } from "../../../properties/outcome/finding-rows.ts";
import { formatProblem } from "../../../properties/outcome/findings.ts";
import {
  describeAssumedSettings,
  findAssumedDelay,
  lagSubjects,
} from "../../../properties/outcome/lag-text.ts";
import { findEarlyStop, toneSymbols } from "../../../properties/outcome/outcome.ts";
import { describeThrottlingCauses } from "../../../properties/outcome/throttling-text.ts";
import { listTopologyRows } from "../../../properties/outcome/topology-text.ts";
import { getCaseLabel, selectLeadCases } from "../../../properties/results/lead.ts";
import { getMetrics } from "../../../properties/results/metric-aliases.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";

/** Notes are printed in this order. A problem is a loss, a wrong result or a stale read. */
const noteRanks = {
  severeProblem: 0,
  explainedOutage: 1,
  mildProblem: 2,
  failures: 3,
  limit: 4,
  assumption: 5,
  otherOutage: 6,
  topology: 7,
};

/**
 * Lists each case's losses, wrong results and stale reads with their causes, the causes of its
 * outage, and the outages that the table does not show. Cases with the same finding share a line.
 */
export function listCaseNotes(
  result: RunResult,
  omitsTopology = false,
  omitsOtherCauses = false,
): readonly string[] {
  const { cases, lead } = result;
  const leadCase = cases[selectLeadCases(result)[0] ?? 0];
  const notes = new Map<string, { rank: number; labels: string[] }>();
  for (const each of cases) {
    const add = (text: string, rank: number): void => {
      if (!notes.has(text)) notes.set(text, { rank, labels: [] });
      notes.get(text)!.labels.push(getCaseLabel(result, each));
    };
    const { problems } = examineCase(each);
    const facts = getCaseFacts(each);
    // Without retries, the column of throttled attempts already gives the share of requests.
    const isThrottlingShown =
      lead?.metrics?.includes("throttledShare") &&
      getMetrics(each).throttled?.value === countFailures(facts.requests, "throttled");
    const limits = describeThrottlingCauses(
      facts.throttling?.map(({ hotKey: _, ...rest }) => rest),
    );
    if (isThrottlingShown && limits) add(`throttled (${limits})`, noteRanks.limit);
    // The scorecard shows every case, and a scenario that chooses its headline needs no more causes.
    const explainsCase = lead?.cases?.includes(cases.indexOf(each)) !== false || !result.subject;
    const shown = problems
      .filter(({ failure }) => !isThrottlingShown || failure !== "throttled")
      .filter(({ tone, cause }) => tone === "bad" || (cause && explainsCase))
      .slice(0, 2);
    for (const isSevere of [true, false]) {
      const texts = shown.filter(({ tone }) => (tone === "bad") === isSevere).map(formatProblem);
      if (texts.length > 0)
        add(texts.join(", "), isSevere ? noteRanks.severeProblem : noteRanks.mildProblem);
    }
    for (const [kind, subject] of lagSubjects) {
      const settings = findAssumedDelay(facts, kind);
      if (settings && shown.some(({ aspect }) => aspect === "staleness"))
        add(`${subject} lag is ${describeAssumedSettings(settings)}`, noteRanks.assumption);
    }
    for (const text of describeAssumedTimeout(facts)) add(text, noteRanks.assumption);
    for (const versions of facts.sdkVersions ?? []) add(versions, noteRanks.assumption);
    const unsent = facts.requests && describeUnsent(facts.requests);
    if (unsent && explainsCase) add(unsent, noteRanks.failures);
    const outage = findEarlyStop(each) ? undefined : describeOutages(facts);
    const explained = facts.outage ?? facts.localOutage;
    const phases =
      (each === leadCase || !omitsOtherCauses) && explained && describePhases(explained);
    const isPartial = facts.outage?.partitions || facts.outage?.isPartial;
    if (outage && phases)
      add(
        // Sides and zones have outages of their own, which the cause does not cover.
        facts.sides || (facts.outage && facts.localOutage)
          ? `${outage}; the outage of ${formatOutageLength(explained)} consisted of ${phases}`
          : `${outage}: ${phases}`,
        each === leadCase
          ? noteRanks.explainedOutage
          : explainsCase && isPartial
            ? noteRanks.failures
            : noteRanks.otherOutage,
      );
    else if (outage && explainsCase && isPartial) add(outage, noteRanks.failures);
    const readOutage =
      lead?.metrics === undefined && !findEarlyStop(each) && describeReadOutage(facts);
    if (readOutage) add(readOutage, noteRanks.failures);
    for (const [name, text] of omitsTopology ? [] : listTopologyRows(facts))
      add(`${name}: ${text}`, noteRanks.topology);
  }
  return [...notes]
    .sort(([, one], [, other]) => one.rank - other.rank)
    .map(([text, { rank, labels }]) => {
      const names =
        rank === noteRanks.limit && labels.length > 2
          ? countOf(labels.length, "case")
          : [...new Set(labels)].join("; ");
      const subject = labels.length === cases.length && !result.baseline ? "all cases" : names;
      return `${rank === noteRanks.severeProblem ? `${toneSymbols.bad} ` : ""}${subject}: ${text}`;
    });
}

/** The notes below the scorecard of a run, which give causes and what its columns do not show. */

import { describeAssumedValues } from "../../properties/outcome/assumed-values.ts";
import { examineCase } from "../../properties/outcome/case-outcome.ts";
import {
  countFailures,
  describeOutageScope,
  describeOutages,
  describePhases,
  describeReadOutage,
  describeUnsent,
} from "../../properties/outcome/fact-text.ts";
import { formatProblem, nameProblem } from "../../properties/outcome/findings.ts";
import {
  describeAssumedDelay,
  findAssumedDelay,
  lagSubjects,
} from "../../properties/outcome/lag-text.ts";
import { findEarlyStop, toneSymbols } from "../../properties/outcome/outcome.ts";
import { describeThrottlingCauses } from "../../properties/outcome/throttling-text.ts";
import { listTopologyRows } from "../../properties/outcome/topology-text.ts";
import { listAuthoredNotes } from "../../properties/results/authored-notes.ts";
import { getExplanation } from "../../properties/results/capacity-result.ts";
import { listWarnings } from "../../properties/results/case-warnings.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { describeStandIns } from "../text/fault-descriptions.ts";
import { describeLateRecovery } from "./check-summary.ts";
import type { LabeledLine } from "./layout.ts";

/** The lines of one label are in this order. A problem is a loss, a wrong result or a stale read. */
const noteRanks = {
  severeProblem: 0,
  explainedOutage: 1,
  mildProblem: 2,
  failures: 3,
  limit: 4,
  assumption: 5,
  topology: 6,
};

/**
 * Lists each case's losses, wrong results and stale reads with their causes, the causes of its
 * outage, and the outages that the table does not show. Cases with the same finding share a line.
 *
 * @param hasAnswers each case has its own answer, which states its worst finding
 */
export function listCaseNotes(
  result: RunResult,
  hasAnswers: boolean,
  omitsTopology = false,
): readonly LabeledLine[] {
  const { cases, lead } = result;
  const hasColumn = (metric: string) => !lead?.metrics?.length || lead.metrics.includes(metric);
  const notes = new Map<string, { kind: LabeledLine[0]; rank: number; labels: string[] }>();
  for (const each of cases) {
    const { problems, stated } = examineCase(each);
    const add = (text: string, rank: number, kind: LabeledLine[0] = "note"): void => {
      if (hasAnswers && text === stated[0]?.text) return;
      if (!notes.has(text)) notes.set(text, { kind, rank, labels: [] });
      notes.get(text)!.labels.push(getCaseLabel(result, each));
    };
    const { facts } = each;
    // Without retries, the column of throttled attempts already gives the share of requests.
    const isThrottlingShown =
      lead?.metrics?.includes("throttledShare") &&
      each.measures.throttled?.value === countFailures(facts.requests, "throttled");
    const limits = describeThrottlingCauses(
      facts.throttling?.map(({ hotKey: _, ...rest }) => rest),
    );
    if (isThrottlingShown && limits) add(`throttled (${limits})`, noteRanks.limit, "cause");
    // The scorecard shows every case, and a scenario that chooses its headline needs no more causes.
    const explainsCase = lead?.cases?.includes(cases.indexOf(each)) !== false || !result.subject;
    const shown = problems
      .filter(({ failure }) => !isThrottlingShown || failure !== "throttled")
      .filter(({ tone, cause }) => tone === "bad" || (cause && explainsCase));
    for (const problem of shown) {
      const { tone, cause, failure } = problem;
      if (cause === undefined) continue;
      const rank = tone === "bad" ? noteRanks.severeProblem : noteRanks.mildProblem;
      if (failure === "failed" && hasColumn("requestsServed")) add(cause, rank);
      else
        add(
          formatProblem({ text: nameProblem(problem), cause }),
          rank,
          failure === "failed" ? "note" : "cause",
        );
    }
    const unexplained = shown.filter(({ cause }) => cause === undefined).map(formatProblem);
    if (unexplained.length > 0) add(unexplained.join(", "), noteRanks.severeProblem);
    for (const [kind, subject] of lagSubjects) {
      const lag =
        findAssumedDelay(facts, kind) && facts.lags!.find((it) => it.kind === kind && it.count > 0);
      if (lag && shown.some(({ aspect }) => aspect === "staleness"))
        add(`${subject} lag is ${describeAssumedDelay(lag)}`, noteRanks.assumption);
    }
    for (const text of describeAssumedValues(facts)) add(text, noteRanks.assumption);
    for (const text of describeStandIns(each.faults)) add(text, noteRanks.assumption);
    for (const versions of facts.sdkVersions ?? []) add(versions, noteRanks.assumption);
    const unsent = facts.requests && describeUnsent(facts.requests);
    if (unsent && explainsCase) add(unsent, noteRanks.failures);
    const outage = findEarlyStop(each) ? undefined : describeOutages(facts);
    const explained = facts.outage ?? facts.localOutage;
    const phases = explained && describePhases(explained);
    const isPartial = facts.outage?.partitions || facts.outage?.isPartial;
    if (outage && phases) {
      const isShown = (hasAnswers || hasColumn("longestOutage")) && facts.outage && !isPartial;
      const subject = isShown ? describeOutageScope(facts) : `${outage}: `;
      add(subject + phases, noteRanks.explainedOutage, "cause");
    } else if (outage && explainsCase && isPartial) add(outage, noteRanks.failures);
    const readOutage =
      lead?.metrics === undefined && !findEarlyStop(each) && describeReadOutage(facts);
    if (readOutage) add(readOutage, noteRanks.failures);
    for (const [name, text] of omitsTopology ? [] : listTopologyRows(facts))
      add(`${name}: ${text}`, noteRanks.topology);
  }
  return [...notes]
    .sort(([, one], [, other]) => one.rank - other.rank)
    .map(([text, { kind, rank, labels }]) => {
      const names =
        rank === noteRanks.limit && labels.length > 2
          ? countOf(labels.length, "case")
          : [...new Set(labels)].join("; ");
      const subject = labels.length === cases.length && !result.baseline ? "all cases" : names;
      return [
        kind,
        `${rank === noteRanks.severeProblem ? `${toneSymbols.bad} ` : ""}${subject}: ${text}`,
      ];
    });
}

/** A case's answer has only the gist of what its table sustains, and not why that is unknown. */
export function listCapacityNotes(result: RunResult, hasAll: boolean): readonly LabeledLine[] {
  const explained = result.cases.filter(
    ({ capacity, facts }) => capacity && (hasAll || facts.hasUnknownCapacity),
  );
  return Array.from(
    groupBy(explained, ({ capacity }) => getExplanation(capacity!)),
    ([text, same]) => {
      const labels = same.map((each) => getCaseLabel(result, each)).join("; ");
      return ["note", result.cases.length > 1 ? `${labels}: ${text}` : text];
    },
  );
}

/** Lists the warnings, and the author's notes on the cases and on the controls that were changed. */
export function listRunNotes(result: RunResult): readonly LabeledLine[] {
  return [
    ...listWarnings(result.cases).map((text) => `warning: ${text}`),
    ...listAuthoredNotes(result),
    describeLateRecovery(result),
  ].flatMap((text) => (text ? [["note", text] as const] : []));
}

/** The table of a run with one case: its requests, outage, losses, consistency and latency. */

import { isPrecise } from "../../properties/metrics/bounds.ts";
import { measureText } from "../../properties/metrics/measure-text.ts";
import {
  findMetricRecord,
  formatMetric,
  getMetricLabel,
  listScenarioMetrics,
} from "../../properties/metrics/metric-labels.ts";
import { describeAssumedValues } from "../../properties/outcome/assumed-values.ts";
import { standardColumns } from "../../properties/outcome/case-cells.ts";
import { examineCase } from "../../properties/outcome/case-outcome.ts";
import { describeFaults } from "../../properties/outcome/cause-text.ts";
import { noReads, notLinearizable } from "../../properties/outcome/consistency.ts";
import {
  describeDeniedRetries,
  describeOutageScope,
  describeOutages,
  describeOwnWriteConflicts,
  describePhases,
  describeReadOutage,
  describeRequests,
} from "../../properties/outcome/fact-text.ts";
import { listFindingRows } from "../../properties/outcome/finding-rows.ts";
import { capitalize, lowerFirst } from "../../properties/outcome/findings.ts";
import { describeRecurrences } from "../../properties/outcome/incidents.ts";
import { findEarlyStop, type OutcomeEntry } from "../../properties/outcome/outcome.ts";
import {
  explainUnserved,
  isDueToThrottling,
  listUnserved,
} from "../../properties/outcome/unserved-text.ts";
import type { CaseFacts, LeadershipFacts } from "../../properties/results/case-facts.ts";
import type { OutageFacts } from "../../properties/results/incident.ts";
import type { Measure, Measures } from "../../properties/results/measure.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { countOf, countText, dollarText, lengthText } from "../../sim/parts/text/number-text.ts";
import { type Field, type LabeledLine, labelFirst } from "./layout.ts";

/** These findings qualify the whole result, so they become notes. */
const noteRows = ["assumed", "clients"];

/** @param isVerbose adds the kinds of errors and the replacement of replicas */
export function listCaseRows(
  result: RunResult,
  facts: CaseFacts,
  showsPrice: boolean,
  isVerbose = false,
): readonly Field[] {
  const [onlyCase] = result.cases as [CaseResult];
  const metrics = onlyCase.measures;
  const { outcome, problems } = examineCase(onlyCase);
  const { consistency, loss, otherViolations } = outcome;
  const findings: readonly (Field | false)[] = [
    (facts.writes.acknowledged > 0 || loss !== undefined) && ["data loss", formatEntry(loss)],
    facts.writes.appliedTwice === 0 &&
      onlyCase.faults.length > 0 && ["increments", "none found to be applied twice"],
    consistency?.text !== noReads && ["consistency", formatEntry(consistency)],
    problems.includes(notLinearizable) && ["", facts.linearizability!.reason],
    otherViolations !== undefined && ["other", formatEntry(otherViolations)],
  ];
  const checkRows = findings.filter((line) => line !== false);
  // A stopped run counts its pending requests as timeouts.
  if (findEarlyStop(onlyCase)) return checkRows;
  const price = showsPrice ? metrics.onDemandCostPerMillion : undefined;
  const named = listScenarioMetrics({
    cases: [onlyCase],
    figures: result.lead?.metrics ?? result.figures,
  });
  const scenarioMetrics = named.filter(
    (name) => !isInStandardRows(name, facts) && metrics[name] !== price,
  );
  const showsRepairs =
    isVerbose || named.some((name) => findMetricRecord(name)?.topic === "repairs");
  return [
    ...listAvailability(onlyCase, facts, isVerbose),
    ...labelFirst("later", facts.laterFailure ? [facts.laterFailure] : []),
    ...listFindingRows(onlyCase, showsRepairs ? noteRows : [...noteRows, "replacement"]),
    ...listStreamProgress(metrics, facts),
    ...checkRows,
    ...describeRecurrences(onlyCase).map(
      (text, index): Field => [index === 0 ? "incidents" : "", text],
    ),
    ...listLatencies(metrics),
    ...labelFirst("cost", listCosts(onlyCase, price)),
    ...scenarioMetrics.map(
      (name): Field => [
        getMetricLabel(name, result.lead, [onlyCase]),
        formatMetric(name, metrics[name]!),
      ],
    ),
  ];
}

const listCosts = ({ capacity }: CaseResult, price: Measure | undefined): readonly string[] => [
  ...(capacity?.monthlyCost === undefined ? [] : [`${dollarText(capacity.monthlyCost)} per month`]),
  ...(price ? [`${measureText(price)} per million requests in on-demand mode`] : []),
  ...(capacity?.costWarnings ?? []),
];

/** Lists the causes of the outage and of unserved requests, and the notes below the table. */
export function listCaseLines(result: CaseResult): readonly LabeledLine[] {
  if (findEarlyStop(result)) return [];
  const { facts } = result;
  const { requests, outage = facts.localOutage, sdkVersions = [] } = facts;
  const phases =
    outage && (describePhases(outage) ?? (outage.causes && describeTestedCause(result, outage)));
  const notes = [
    requests && describeDeniedRetries(requests),
    requests && describeOwnWriteConflicts(requests),
    ...examineCase(result).problems.flatMap(
      ({ aspect, cause }) => (aspect === "other" && cause) || [],
    ),
    ...describeAssumedValues(facts),
    ...sdkVersions,
  ].filter((text) => text !== undefined);
  return [
    ...(phases ? [["cause", describeOutageScope(facts) + phases] as const] : []),
    // The row of throttling names its limits.
    ...listUnserved(requests).flatMap((group): LabeledLine[] => {
      const cause = !isDueToThrottling(group) && explainUnserved(group, facts);
      return cause ? [["cause", `requests ${group.phrase} (${cause})`]] : [];
    }),
    ...notes.map((text) => ["note", text] as const),
  ];
}

/** The outcome line gives the result of the rerun. */
function describeTestedCause({ facts, faults }: CaseResult, { from }: OutageFacts): string {
  const incident = facts.incidents?.find(({ outage }) => outage?.from === from);
  return incident?.cause.test?.faults.length
    ? `${describeFaults(incident, faults)} (confirmed by a rerun)`
    : "unexplained: no replica recorded a reason";
}

function isInStandardRows(name: string, facts: CaseFacts): boolean {
  // A dotted name is a tenant's metric. The standard rows show only the values for all tenants.
  const { topic, states: statedFinding } =
    (name.includes(".") ? undefined : findMetricRecord(name)) ?? {};
  // An outage has its own row. Without one, the metric is only the latency of a request.
  if (statedFinding === "outage") return true;
  if (name === "failovers") return !!facts.leadership?.failovers;
  if (topic === undefined || topic === "on-demand-cost") return false;
  return topic === "outcome" || topic === "latency" || facts[topic] !== undefined;
}

export function formatEntry(entry: OutcomeEntry | undefined): string {
  if (entry === undefined) return "not checked";
  return lowerFirst(entry.detail === undefined ? entry.text : `${entry.text} (${entry.detail})`);
}

function listAvailability(
  result: CaseResult,
  facts: CaseFacts,
  isVerbose: boolean,
): readonly Field[] {
  const { conditionsFailed } = result.measures;
  const { requests, leadership } = facts;
  if (requests === undefined) return [["requests", "none"]];
  const { failures, throttledAttempts } = requests;
  const wasThrottlingRetried =
    throttledAttempts > 0 && !failures.some(({ cause }) => cause === "throttled");
  const retries = wasThrottlingRetried
    ? `; ${countOf(throttledAttempts, "attempt")} throttled and retried`
    : "";
  const conditions = conditionsFailed
    ? `; ${countOf(conditionsFailed.value, "write")} failed a condition`
    : "";
  const outages = describeOutages(facts);
  const readOutage = describeReadOutage(facts);
  const longest = standardColumns.longestWait.describe(result);
  const wait = longest ? `; longest wait ${longest.text}` : "";
  const lines: readonly (Field | false)[] = [
    ["requests", describeRequests(requests, "", isVerbose) + wait + retries + conditions],
    outages !== undefined && ["outage", outages],
    readOutage !== undefined && ["read outage", readOutage],
    !!leadership?.failovers && ["failovers", describeFailovers(leadership)],
  ];
  return lines.filter((line) => line !== false);
}

/** The time shows whether a failover ended an outage, or only followed the end of its fault. */
function describeFailovers({ failovers, takeovers: [only, second] }: LeadershipFacts): string {
  const detail = only && !second ? ` (to ${only.machine} at ${lengthText(only.at)})` : "";
  return countText(failovers) + detail;
}

/** The percentiles of the stream lag cover only processed records, so any others are listed. */
function listStreamProgress(metrics: Measures, { consumers }: CaseFacts): readonly Field[] {
  const read = (name: string) => metrics[name]?.value ?? 0;
  const twice = read("streamRecordsAppliedTwice");
  const processed =
    consumers?.reduce((sum, each) => sum + each.processed, 0) ??
    read("streamRecordsApplied") - twice;
  const [waiting, discarded] = [read("streamBacklogAtEnd"), read("streamRecordsDiscarded")];
  const total = processed + waiting + discarded;
  const again = read("streamRecordsRedelivered");
  const reordered = (consumers ?? []).reduce((sum, it) => sum + (it.route ? it.outOfOrder : 0), 0);
  const isAssumed = consumers?.every(
    ({ isIdempotent, redelivered }) => isIdempotent || !redelivered,
  );
  const texts = [
    total > processed && `${countText(processed)} of ${countOf(total, "record")} processed`,
    waiting > 0 &&
      metrics.streamBacklogAgeAtEnd &&
      `${countText(waiting)} still waiting when the run ended, the oldest for ${measureText(metrics.streamBacklogAgeAtEnd)}`,
    discarded > 0 && `${countText(discarded)} discarded at the retry limit or the maximum age`,
    again > 0 &&
      `${countOf(again, "repeated delivery", "repeated deliveries")}${isAssumed ? ", without effect if the function is idempotent (assumed)" : `, of which ${countText(twice)} took effect again`}`,
    reordered > 0 && `${countOf(reordered, "change")} reordered on the way to a consumer`,
  ];
  return labelFirst(
    "stream",
    texts.filter((text) => typeof text === "string"),
  );
}

/** The prefixes of the latency metrics. The latency of a query or scan is that of one page. */
const latencyKinds = {
  write: "write",
  strongRead: "strong read",
  eventualRead: "eventual read",
  query: "query page",
  scan: "scan page",
  transactWrite: "write transaction",
  transactGet: "read transaction",
};

/** Latency of the requests that were served, retries included. */
function listLatencies(metrics: Measures): readonly Field[] {
  return Object.entries(latencyKinds).flatMap(([kind, label]): Field[] => {
    let scope = "";
    const format = (suffix: string): string | undefined => {
      const measure = metrics[`${kind}Latency${suffix}`];
      if (measure && suffix !== "Max" && !isPrecise(measure)) scope = " (if served)";
      return measure && measureText({ value: measure.value, unit: measure.unit });
    };
    if (format("P50") === undefined) return [];
    const periods = ["before", "during", "after"]
      .map((period) => [format(`${capitalize(period)}FaultsP99`), period])
      .filter(([p99]) => p99 !== undefined)
      .map(([p99, period], index) => `${p99} ${period}${index === 0 ? " faults" : ""}`);
    const overall = ["P50", "P99", "Max"]
      .flatMap((suffix) => (format(suffix) ? `${suffix.toLowerCase()} ${format(suffix)}` : []))
      .join(", ");
    // Cassandra's QUORUM is not linearizable, but its users do not call it an eventual read.
    const name = kind === "eventualRead" && !metrics.strongReadLatencyP50 ? "read" : label;
    return [
      [`${name} latency`, (periods.length > 1 ? `p99 ${periods.join(", ")}` : overall) + scope],
    ];
  });
}

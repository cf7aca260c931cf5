/** The lead picture that compares a few metrics across all cases. */

import { getCaseFacts } from "../../properties/facts/stored-facts.ts";
import { isControlRun } from "../../properties/facts/violated-checks.ts";
import { findMetricRecord, getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { describeMeasure } from "../../properties/outcome/metric-columns.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import { getMetrics, toStandardMetric } from "../../properties/results/metric-aliases.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { drawMetricsByCase, type MetricByCase } from "../bar-charts/metrics-by-case.ts";
import { markup } from "../text/escape.ts";
import type { LeadInput, LeadRenderer } from "./lead-picture.ts";

/** More metrics would leave too little space for the bars. */
const maxColumns = 3;

export const renderMetricsLead: LeadRenderer = (input) => {
  const { result, cases, leadCases } = input;
  const selectedMetrics = selectMetrics(input);
  if (selectedMetrics.length === 0) return undefined;
  const rows = cases.map((view) => {
    const { result: caseResult } = view.recording;
    const isControl = isControlRun(result, caseResult) && view !== leadCases[0];
    return {
      label: getCaseLabel(result, caseResult),
      tag: view === leadCases[0] ? "main case" : isControl ? "control run" : undefined,
      isEmphasized: leadCases.includes(view),
    };
  });
  const title = cases.length === 1 ? "Key metrics of the run" : "How the cases compare";
  return markup`<section class="lead"><h2>${title}</h2>${drawMetricsByCase({ id: "lead-metrics", cases: rows, metrics: selectedMetrics })}</section>
`;
};

function findValue(result: CaseResult, name: string) {
  const metrics = getMetrics(result);
  const metric = name.split("|").find((each) => Object.hasOwn(metrics, each));
  if (metric === undefined) return result.properties.find((check) => check.name === name)?.verdict;
  const { outage, localOutage, minorityOutage } = getCaseFacts(result);
  // Without an outage, the metric is only the latency of a write.
  const isOnlyLatency =
    findMetricRecord(metric)?.states === "outage" && !(outage ?? localOutage ?? minorityOutage);
  return isOnlyLatency ? { value: 0, unit: metrics[metric]!.unit } : metrics[metric];
}

const differsByCase = ({ name, values }: MetricByCase): boolean =>
  new Set(values.map((it) => (typeof it === "object" ? describeMeasure(name, it).text : it))).size >
  1;

const getUnit = ({ values: [value] }: MetricByCase) =>
  typeof value === "object" && value.value > 0 ? value.unit : undefined;

function selectMetrics({ result, cases }: LeadInput): readonly MetricByCase[] {
  const checks = cases.flatMap(({ recording }) => recording.result.properties);
  const readMetrics = (names: readonly string[] = []): readonly MetricByCase[] =>
    [...new Set(names.map(toStandardMetric))]
      .map((name): MetricByCase => {
        const values = cases.map(({ recording: { result: each } }) => findValue(each, name));
        const check = checks.find((each) => each.name === name);
        const heading = check
          ? getCheckLabel(check, result.lead)
          : getMetricLabel(name, result.lead, result.cases);
        return { name, heading, values };
      })
      .filter(({ values }) => values.some((value) => value !== undefined));
  const chosen = readMetrics(result.lead?.metrics);
  // Bars that have nothing to compare would only repeat the scorecard.
  if (cases.length === 1)
    return chosen.filter(
      (one) =>
        getUnit(one) && chosen.some((other) => other !== one && getUnit(other) === getUnit(one)),
    );
  if (chosen.length > 0) return chosen.filter(differsByCase);
  return readMetrics(result.figures).filter(differsByCase).slice(0, maxColumns);
}

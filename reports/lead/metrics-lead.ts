/** The lead picture that compares a few metrics across all cases. */

import { getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { isControlRun } from "../../properties/outcome/expectations.ts";
import { getCaseLabel, getCheckLabel } from "../../properties/results/lead.ts";
import { getMetrics, toStandardMetric } from "../../properties/results/metric-aliases.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { drawMetricsByCase, type MetricByCase } from "../bar-charts/metrics-by-case.ts";
import { markup } from "../text/escape.ts";
import type { LeadInput, LeadRenderer } from "./lead-picture.ts";

/** More metrics would leave too little space for the bars. */
const maxColumns = 3;
const maxRows = 8;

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
  return metric === undefined
    ? result.properties.find((check) => check.name === name)?.verdict
    : metrics[metric];
}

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
  if (chosen.length > 0) return chosen;
  const keyMetrics = readMetrics(result.figures);
  if (cases.length === 1) return keyMetrics.slice(0, maxRows);
  const differing = keyMetrics.filter(
    ({ values }) => new Set(values.map((value) => JSON.stringify(value))).size > 1,
  );
  return (differing.length > 0 ? differing : keyMetrics).slice(0, maxColumns);
}

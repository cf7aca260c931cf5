import { countText, lengthText, nameText, valueText } from "../../properties/number-text.ts";
import type { Measure } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
import { getMetricLabel } from "../metric-labels.ts";

/** A key metric that is shown above a case's tables. */
export interface HeadlineMetric {
  readonly name: string;
  readonly text: string;
  /** True if the scenario lists it as one of its headline metrics. */
  readonly isAsked?: true;
}

type Heading = readonly [name: string, heading: string];

/** Metrics that are meaningful only if the workload has writes. */
const writeMetrics = ["longestOutage", "acknowledged", "lost", "lostUpdates"];

/** The number of metrics that fit in a case's headline. */
const maxHeadlineMetrics = 6;

/** Selects up to six metrics that summarize a case. */
export const selectHeadlineMetrics = (view: CaseView): readonly HeadlineMetric[] =>
  listKeyMetrics(view).slice(0, maxHeadlineMetrics);

/** Lists the scenario's headline metrics, followed by the standard metrics of every run. */
export function listKeyMetrics(view: CaseView): readonly HeadlineMetric[] {
  const metrics = new Map<string, Measure>(Object.entries(view.recording.result.measures));
  const scenarioMetrics = formatMetrics(
    metrics,
    view.figures.map((name) => [name, getMetricLabel(name, [view])] as const),
  ).map((metric): HeadlineMetric => ({ ...metric, isAsked: true }));
  const names = new Set(scenarioMetrics.map(({ name }) => name));
  const others = listStandardMetrics(view, metrics).filter(({ name }) => !names.has(name));
  return [...scenarioMetrics, ...others];
}

const formatMetrics = (
  metrics: ReadonlyMap<string, Measure>,
  wanted: readonly Heading[],
): readonly HeadlineMetric[] =>
  wanted.flatMap(([name, heading]) => {
    const measure = metrics.get(name);
    return measure === undefined ? [] : [{ name: heading, text: valueText(heading, measure) }];
  });

function listStandardMetrics(
  view: CaseView,
  metrics: ReadonlyMap<string, Measure>,
): readonly HeadlineMetric[] {
  const { recording, summary } = view;
  const { result, headings } = recording;
  // `usual` lists the metrics that the system shows by default at the top of a report, and `names`
  // holds their labels.
  const { usual = [], names = {} } = headings ?? {};
  const writes = summary.classes.find(({ name }) => name === "writes");
  const hasWrites = writes !== undefined || (metrics.get("acknowledged")?.value ?? 0) > 0;
  const writeHeadings = writeMetrics.map((name) => [name, getMetricLabel(name, [view])] as const);
  return [
    ...(hasWrites ? formatMetrics(metrics, writeHeadings) : []),
    ...formatMetrics(
      metrics,
      usual.map((name) => [name, names[name] ?? nameText(name)] as const),
    ),
    ...formatMetrics(metrics, [["writesServed", "write requests served"]]),
    ...(writes?.latency === undefined
      ? []
      : [{ name: "write latency p99", text: lengthText(writes.latency.p99) }]),
    ...(writes === undefined ? [{ name: "events", text: countText(result.events) }] : []),
  ];
}

export const renderHeadline = (view: CaseView): Markup =>
  markup`<dl class="headline">${selectHeadlineMetrics(view).map(({ name, text }) => markup`<div><dt>${name}</dt><dd>${text}</dd></div>`)}</dl>
`;

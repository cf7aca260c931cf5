/** The scorecard's columns for the metrics and checks that a scenario or a flag names. */

import { minOutage } from "../../sim/client/outage-attempts.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { formatShare } from "../facts/small-samples.ts";
import { getBounds, getOutageScale, isPrecise } from "../metrics/bounds.ts";
import { findMetricRecord, formatMetric, getMetricLabel } from "../metrics/metric-labels.ts";
import { findLeadLabel, getCheckLabel } from "../results/lead.ts";
import type { Measure } from "../results/measure.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import { formatOutageBounds, listOutageColumns } from "./availability-cells.ts";
import { isLongestLag, namedColumns, standardColumns } from "./case-cells.ts";
import { capitalize } from "./findings.ts";
import type { ScorecardCell, ScorecardColumn } from "./scorecard.ts";

type Column = ScorecardColumn<CaseResult>;
type ScoredRun = Pick<RunResult, "cases" | "baseline" | "lead">;

/** A name is that of a check, a column or a metric, or lists equivalent metrics, as in "a|b". */
export function listMetricColumns(run: ScoredRun, names: readonly string[]): readonly Column[] {
  const namesByLabel = new Map<string, string>();
  // Two systems may report the same quantity under different names.
  for (const name of new Set(names)) {
    const label = getMetricLabel(name, run.lead, run.cases);
    namesByLabel.set(label, [namesByLabel.get(label) ?? [], name].flat().join("|"));
  }
  return [...namesByLabel].flatMap(([label, name]) => createColumns(run, name, label));
}

function createColumns(run: ScoredRun, name: string, label: string): readonly Column[] {
  const { cases, baseline = [], lead } = run;
  const all = [...cases, ...baseline];
  const hasOwnLabel = findLeadLabel(lead, name);
  if (name === "longestOutage" || name === "minorityOutage") {
    const columns = listOutageColumns(all);
    const isDivided = columns.some((each) => each !== standardColumns.longestOutage);
    if (isDivided && !hasOwnLabel) return columns;
  }
  const named = isLongestLag(name, all) ? standardColumns.lag : namedColumns.get(name);
  if (named !== undefined) {
    const keepsHeading = !hasOwnLabel && namedColumns.has(name);
    return [keepsHeading ? named : { ...named, heading: capitalize(label), metric: name }];
  }
  const check = cases.flatMap(({ properties }) => properties).find((each) => each.name === name);
  const heading = capitalize(check ? getCheckLabel(check, lead) : label);
  return [{ heading, metric: name, describe: (result) => describeValue(result, name, cases) }];
}

function describeValue(
  result: CaseResult,
  name: string,
  cases: RunResult["cases"],
): ScorecardCell | undefined {
  const metrics = result.measures;
  const check = result.properties.find((each) => each.name === name);
  if (check !== undefined)
    return { text: { holds: "yes", broken: "no", unknown: "unknown" }[check.verdict] };
  const metric = name.split("|").find((each) => Object.hasOwn(metrics, each));
  if (metric !== undefined)
    return describeMeasure(metric, metrics[metric]!, result.facts.smallSamples?.[metric]);
  // A system omits a metric of errors that is 0, so show that if another case of the system reports it.
  const { harmfulAbove, isZeroIfAbsent } = findMetricRecord(name) ?? {};
  const unit = cases
    .filter((each) => getSystemFamily(each.system) === getSystemFamily(result.system))
    .map((each) => each.measures[name]?.unit)
    .find((each) => each === "count" || (each === "share" && isZeroIfAbsent && metrics.requests));
  return unit && harmfulAbove === 0 ? describeMeasure(name, { value: 0, unit }) : undefined;
}

/**
 * Shows what clients saw. The bounds of what they did not see belong to limits and JSON.
 *
 * @param sample the number of requests behind a share, if it is small
 */
export function describeMeasure(name: string, measure: Measure, sample?: number): ScorecardCell {
  const { states, topic, harmfulAbove, isDamage } = findMetricRecord(name) ?? {};
  const { value, unit } = measure;
  const { lower, upper } = getBounds(measure);
  if (states === "outage") {
    const scale = getOutageScale(unit);
    const bounds = { lower: scale * lower, upper: scale * upper };
    return bounds.lower < minOutage
      ? { text: "None seen" }
      : { tone: "degraded", text: capitalize(formatOutageBounds(bounds)) };
  }
  // The value of a latency is that of the served requests.
  if (topic === "latency" || /Latency\w+FaultsP\d\d$/.test(name))
    return { text: formatMetric(name, { value, unit }) + (isPrecise(measure) ? "" : " if served") };
  const text =
    sample && isPrecise(measure) ? formatShare(value, sample) : formatMetric(name, measure);
  if (harmfulAbove !== 0) return { text };
  if (value === 0) return { text: upper === 0 ? "None" : "None seen" };
  return { tone: isDamage ? "bad" : "degraded", text };
}

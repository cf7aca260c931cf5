/** The requests of each tenant, phase or zone, which the rest of a result pools. */

import { describePlaces } from "../../properties/facts/place-names.ts";
import { formatShare } from "../../properties/facts/small-samples.ts";
import { isPrecise } from "../../properties/metrics/bounds.ts";
import { formatMetric, getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { degradingWait } from "../../properties/outcome/availability.ts";
import { describeMeasure } from "../../properties/outcome/metric-columns.ts";
import { findEarlyStop } from "../../properties/outcome/outcome.ts";
import type { Scorecard, ScorecardCell } from "../../properties/outcome/scorecard.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { Measure } from "../../properties/results/measure.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { countText, lengthText } from "../../sim/parts/text/number-text.ts";

type Describe = (find: (name: string) => Measure | undefined) => ScorecardCell | undefined;

const describeMetric =
  (name: string): Describe =>
  (find) =>
    find(name) && describeMeasure(name, find(name)!);

/** A run omits a count that is 0. */
const describeCount =
  (name: string): Describe =>
  (find) =>
    describeMeasure(name, find(name) ?? { value: 0, unit: "count" });

const columns: Readonly<Record<string, Describe>> = {
  Requests: (find) => ({ text: countText(find("requests")?.value ?? 0) }),
  Served(find) {
    const share = find("requestsServed");
    if (share === undefined) return undefined;
    const text = formatShare(share.value, find("requests")?.value);
    return { tone: share.value < 1 ? "degraded" : "good", text };
  },
  Throttled: describeCount("requestsThrottled"),
  "Not sent": describeCount("requestsNotSent"),
  "Longest wait"(find) {
    const wait = find("longestWait");
    if (wait === undefined) return undefined;
    const { value, unit } = wait;
    return {
      ...(1_000 * value >= degradingWait && { tone: "degraded" }),
      text: (isPrecise(wait) ? "" : "At least ") + formatMetric("longestWait", { value, unit }),
    };
  },
  "Write p99": describeMetric("writeLatencyP99"),
  "Read p99": describeMetric("readLatencyP99"),
};

/** Returns no table if the run has a written answer that says what matters. */
export function listTenantTables(run: RunResult): readonly Scorecard[] {
  const cases = (run.subject ? [] : run.cases).filter((each) => !findEarlyStop(each));
  return [createTenantTable, createZoneTable]
    .map((create) => create(run, cases))
    .filter(({ rows }) => rows.length > 0);
}

const nameRow = (run: RunResult, result: CaseResult, name: string): string =>
  run.cases.length === 1 ? name : `${getCaseLabel(run, result)}: ${name}`;

/** A single case shows all its latencies, and a table of cases only those that the file names. */
function isShownLatency({ cases, lead }: RunResult, metric: string): boolean {
  const limited = cases.flatMap(({ properties }) => properties.flatMap((it) => it.metric ?? []));
  const stems = [metric, metric.replace(/^\w+Read/, "read")].map((it) => it.replace("P50", ""));
  const isNamed = (name: string) => stems.some((stem) => name.startsWith(stem));
  return cases.length === 1 || [...(lead?.metrics ?? []), ...limited].some(isNamed);
}

function createZoneTable(run: RunResult, cases: readonly CaseResult[]): Scorecard {
  const rows = cases.flatMap((each) =>
    (each.facts.zoneLatencies ?? [])
      .filter(({ metric }) => isShownLatency(run, metric))
      .map(({ metric, kind, medians }) => ({
        name: nameRow(run, each, getMetricLabel(metric)),
        byPlace: new Map(
          Object.entries(medians).map(([place, median]) => [
            `From ${describePlaces({ kind, names: [place] })}`,
            { text: lengthText(median) },
          ]),
        ),
      })),
  );
  const places = [...new Set(rows.flatMap(({ byPlace }) => [...byPlace.keys()]))].sort(
    (one, other) => (one < other ? -1 : 1),
  );
  return {
    subject: "Latency",
    columns: places,
    rows: rows.map(({ name, byPlace }) => ({ name, cells: places.map((it) => byPlace.get(it)) })),
    requiredColumns: places.length,
    notes: [],
  };
}

function createTenantTable(run: RunResult, cases: readonly CaseResult[]): Scorecard {
  const rows = cases.flatMap((each) =>
    (each.facts.tenants ?? []).map((tenant) => ({
      name: nameRow(run, each, tenant),
      cells: Object.values(columns).map((describe) =>
        describe((name) => each.measures[`${tenant}.${name}`]),
      ),
    })),
  );
  const isShown = (_: unknown, at: number) =>
    rows.some(({ cells }) => cells[at] && cells[at].text !== "None");
  return {
    subject: "Workload",
    columns: Object.keys(columns).filter(isShown),
    rows: rows.map((row) => ({ ...row, cells: row.cells.filter(isShown) })),
    requiredColumns: 2,
    notes: [],
  };
}

/** The columns of a study's page that show each row's runs against the limit. */

import { formatMetric, getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { toBaseUnit } from "../../properties/metrics/metric-values.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import type { Scorecard, ScorecardCell } from "../../properties/outcome/scorecard.ts";
import type { Study, StudyPoint } from "../../properties/results/study-result.ts";
import type { StudyColumn } from "../../properties/study/brief-scorecard.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { findMax } from "../statistics/collections.ts";

/** More columns would leave too little room for the figures. */
const maxColumns = 2;

/** Runs that are closer than this share of the axis are drawn as one dot. */
const resolution = 0.005;

const listBounds = ({ expectations = [] }: StudyPoint) =>
  expectations.flatMap(({ bounds, broken }) => (bounds ? { ...bounds, broken } : []));

/** Shows the metrics with a limit, failed ones first, or else the first of `metrics`. */
export function listSpreadColumns(
  study: Study,
  shown: readonly StudyPoint[],
  metrics: readonly string[],
): readonly StudyColumn[] {
  const isMeasured = (name: string) => shown.some((point) => point.metrics[name]);
  const limited = shown
    .flatMap(listBounds)
    .sort((one, other) => Math.sign(other.broken) - Math.sign(one.broken))
    .map(({ metric }) => metric)
    .filter(isMeasured);
  const names = limited.length > 0 ? [...new Set(limited)] : metrics.filter(isMeasured).slice(0, 1);
  return names.slice(0, maxColumns).map((name) => createColumn(study, shown, name));
}

function createColumn(study: Study, shown: readonly StudyPoint[], name: string): StudyColumn {
  const { unit } = shown.find((point) => point.metrics[name])!.metrics[name]!;
  const factor = toBaseUnit({ value: 1, unit }).value;
  const rows = shown.map((point) => {
    const spread = point.metrics[name];
    const limits = listBounds(point).flatMap(({ metric, values }) =>
      metric === name ? values.map((value) => value / factor) : [],
    );
    const runs = study.columns[study.points.indexOf(point)]!;
    const open = (runs.lowerBounds[name] ?? []).map((seed, at) => ({
      from: runs.metrics[name]![runs.seeds.indexOf(seed)]!,
      until: runs.upperBounds?.[name]?.[at] ?? undefined,
    }));
    const values = runs.metrics[name] ?? [];
    return spread?.unit === unit ? { ...spread, limits, point, values, open } : undefined;
  });
  const ends = rows.flatMap((row) =>
    row
      ? [
          row.min,
          row.max,
          ...row.limits,
          findMax(row.open.map(({ from, until = from }) => until)) || row.max,
        ]
      : [],
  );
  const [min, max] = [Math.min(...ends), Math.max(...ends)];
  // An axis from 0 would hide the differences between shares near 100%.
  const start = unit === "share" && min > 0.5 && min < max ? min : Math.min(0, min);
  const locate = (value: number) => (value - start) / (max - start || 1);
  const axis = [start, max].map((value) => (value ? formatMetric(name, { value, unit }) : "0"));
  return {
    heading: `${capitalize(getMetricLabel(name, undefined, study.points))}, each run`,
    cells: rows.map((row) => {
      if (row === undefined) return undefined;
      const { values, open, point } = row;
      const steps = values.filter(Number.isFinite).map((it) => Math.round(locate(it) / resolution));
      const runs = [...new Set(steps)].map((step) => step * resolution);
      const [median, limits] = [locate(row.p50), row.limits.map(locate)];
      const ends = open.map(({ until }) => (until === undefined ? 1 : locate(until)));
      const bound = ends.length > 0 ? { upperBound: findMax(ends) } : {};
      const picture = { kind: "spread", axis, runs, median, limits, ...bound } as const;
      return { ...describeLimit(point, name), picture };
    }),
  };
}

/** A dot can be a lower bound, so its position alone does not say whether the run met the limit. */
function describeLimit({ expectations = [], runs }: StudyPoint, name: string): ScorecardCell {
  const own = expectations.filter(({ bounds }) => bounds?.metric === name);
  if (own.length === 0) return { text: "" };
  const [broken, unknown] = (["broken", "unknown"] as const).map((verdict) =>
    findMax(own.map((each) => each[verdict])),
  );
  const describe = (count: number) => `on ${countText(count)} of ${countOf(runs, "seed")}`;
  if (broken) return { tone: "bad", text: `failed ${describe(broken)}` };
  if (unknown) return { tone: "unknown", text: `? undecided ${describe(unknown)}` };
  return { tone: "good", text: `met ${describe(runs)}` };
}

export function createSpreadLegend(
  columns: readonly StudyColumn[],
): NonNullable<Scorecard["legend"]> {
  const spreads = columns.flatMap(({ cells }) =>
    cells.flatMap((cell) => (cell?.picture?.kind === "spread" ? cell.picture : [])),
  );
  const hasLimit = spreads.some(({ limits }) => limits.length > 0);
  return [
    { look: "run", text: "one run" },
    ...(spreads.some(({ runs }) => runs.length > 1) ? [{ look: "median", text: "median" }] : []),
    ...(spreads.some(({ upperBound }) => upperBound)
      ? [{ look: "bound", text: "the true value may be this high" }]
      : []),
    ...(hasLimit ? [{ look: "limit", text: "limit" }] : []),
  ];
}

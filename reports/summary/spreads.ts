/** The columns of a study's page that show each row's runs against the limit. */

import { formatMetric, getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { toBaseUnit } from "../../properties/metrics/metric-values.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import type { CellPicture, Scorecard, ScorecardCell } from "../../properties/outcome/scorecard.ts";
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
  const format = (value: number) => formatMetric(name, { value, unit });
  return {
    heading: `${capitalize(getMetricLabel(name, undefined, study.points))}, each run`,
    cells: rows.map((row) => {
      if (row === undefined) return undefined;
      const { values, open, point, limits, p50: median } = row;
      const uppers = open.map(({ until }) => until ?? Number.POSITIVE_INFINITY);
      const upperBound = uppers.length > 0 ? findMax(uppers) : undefined;
      const spread = { values, median, limits, upperBound, isShare: unit === "share", format };
      return { ...describeLimit(point, name), picture: drawSpread(spread, ends) };
    }),
  };
}

interface Spread {
  readonly values: readonly number[];
  readonly median: number;
  readonly limits: readonly number[];
  /** Set if some values are only lower bounds. */
  readonly upperBound?: number | undefined;
  readonly isShare?: boolean;
  format(value: number): string;
}

/** @param ends the values that a shared axis must cover */
export function drawSpread(spread: Spread, ends?: readonly number[]): CellPicture {
  const { median, limits, upperBound, isShare, format } = spread;
  const values = spread.values.filter(Number.isFinite);
  const covered = ends ?? [...values, ...limits, upperBound ?? median].filter(Number.isFinite);
  const [min, max] = [covered.reduce((one, other) => Math.min(one, other)), findMax(covered)];
  // An axis from 0 would hide the differences between shares near 100%.
  const start = isShare && min > 0.5 && min < max ? min : Math.min(0, min);
  const locate = (value: number) => Math.min(1, (value - start) / (max - start || 1));
  const steps = new Set(values.map((value) => Math.round(locate(value) / resolution)));
  return {
    kind: "spread",
    axis: [start, max].map((value) => (value ? format(value) : "0")),
    runs: [...steps].map((step) => step * resolution),
    median: locate(median),
    limits: limits.map(locate),
    ...(upperBound !== undefined && { upperBound: locate(upperBound) }),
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
  if (unknown) return { tone: "unknown", text: `? unknown ${describe(unknown)}` };
  return { tone: "good", text: `met ${describe(runs)}` };
}

export function createSpreadLegend(
  columns: readonly Pick<StudyColumn, "cells">[],
  noun = "run",
): NonNullable<Scorecard["legend"]> {
  const spreads = columns.flatMap(({ cells }) =>
    cells.flatMap((cell) => (cell?.picture?.kind === "spread" ? cell.picture : [])),
  );
  const hasLimit = spreads.some(({ limits }) => limits.length > 0);
  return [
    { look: "run", text: `one ${noun}` },
    ...(spreads.some(({ runs }) => runs.length > 1) ? [{ look: "median", text: "median" }] : []),
    ...(spreads.some(({ upperBound }) => upperBound)
      ? [{ look: "bound", text: "the true value may be this high" }]
      : []),
    ...(hasLimit ? [{ look: "limit", text: "limit" }] : []),
  ];
}

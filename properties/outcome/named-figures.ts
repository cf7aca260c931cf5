/** The figures that a file asks about, as clauses of a case's answer. */

import { lengthText, plainText } from "../../sim/parts/text/number-text.ts";
import { formatMetric } from "../metrics/metric-labels.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import { isOwnExpectation } from "../results/verdict.ts";
import { describeMeasuredValue } from "./expectations.ts";
import { hasFigure, lowerFirst } from "./findings.ts";
import { listMetricColumns } from "./metric-columns.ts";

interface NamedFigure {
  readonly clause: string;
  /** The spellings by which another clause is known to state the figure. */
  readonly values: readonly string[];
}

export const isStatedIn = (text: string, { clause, values }: NamedFigure): boolean =>
  text === clause || values.some((value) => hasFigure(text, value));

/** The table has the others. */
const maxFigures = 3;

/** Lists the figures of `metrics` and of the met limits, and then the throughput of workers. */
export function listNamedFigures(run: RunResult, result: CaseResult): readonly NamedFigure[] {
  const { properties, measures, facts } = result;
  const names = run.lead?.metrics ?? [];
  const named = listMetricColumns(run, names).flatMap(({ heading, metric = "", describe }) => {
    const cell = describe(result);
    if (cell === undefined) return [];
    const text = describeZones(result, metric) ?? cell.brief ?? lowerFirst(cell.text);
    const exact = Object.hasOwn(measures, metric) ? [formatMetric(metric, measures[metric]!)] : [];
    return createFigure(lowerFirst(heading), [text, ...exact], cell.tone === "bad");
  });
  const limited = properties.flatMap((check) => {
    const { expectation, limit, metric = "" } = check;
    if (!isOwnExpectation(check) || expectation !== "holds" || !limit || names.includes(metric))
      return [];
    const [value, zones] = [describeMeasuredValue(check, result)!, describeZones(result, metric)];
    return createFigure(limit.subject, [zones ? `${value} (${zones})` : value]);
  });
  const { throughput } = facts;
  const rate = throughput === undefined ? [] : [`served ${plainText(throughput)} requests/s`];
  return [
    ...[...named, ...limited].slice(0, maxFigures),
    ...rate.map((clause) => ({ clause, values: [] })),
  ];
}

/** A value without a unit can equal another one by chance, unless it is the count of lost data. */
const createFigure = (label: string, values: readonly string[], isHarm = false): NamedFigure => ({
  // The label of a tenant's metric has a colon of its own.
  clause: `${label.replace(": ", " ")}: ${values[0]}`,
  values: values[0] === "none" ? [`no ${label}`] : values.filter((it) => isHarm || /\d\s/.test(it)),
});

/** The median of all clients would describe none of them. */
function describeZones({ facts }: CaseResult, metric: string): string | undefined {
  const { kind, medians } = facts.zoneLatencies?.find((each) => each.metric === metric) ?? {};
  if (medians === undefined) return undefined;
  const values = Object.values(medians);
  const [min, max] = [Math.min(...values), Math.max(...values)].map((each) => lengthText(each));
  return `${min} to ${max}, by ${kind === "zone" ? kind : "Region"}`;
}

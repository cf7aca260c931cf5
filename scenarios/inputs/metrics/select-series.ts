/** Selects the series that describe one table's own demand, and reports all others. */

import type { MetricSeries, SeriesFile } from "./metric-series.ts";

/** The names that tell a table's series from those of its GSIs and of other tables. */
export interface MetricsTable {
  readonly name?: string | undefined;
  readonly indexes?: readonly { readonly name: string }[] | undefined;
}

/** @throws RangeError if it is unclear which series are the table's, or if they are not sums */
export function selectSeries(all: readonly MetricSeries[], table: MetricsTable): SeriesFile {
  const remarks: string[] = [];
  let series = all;

  function ignore(matches: (one: MetricSeries) => boolean, why: string): void {
    const ignored = series.filter(matches);
    if (ignored.length === 0) return;
    series = series.filter((one) => !ignored.includes(one));
    remarks.push(`ignored ${listSeries(ignored)}: ${why}`);
  }

  ignore(
    ({ metric }) => metric === undefined,
    "only consumed capacity and read and write throttle events are used",
  );
  const indexNames = (table.indexes ?? []).map(({ name }) => name);
  const isOfIndex = ({ index, qualifiers }: MetricSeries): boolean =>
    index !== undefined ||
    qualifiers.some(
      (word) => indexNames.includes(word) || (/gsi|index/i.test(word) && word !== table.name),
    );
  if (series.length > 0 && series.every(isOfIndex)) {
    throw new RangeError(
      `it has only metrics of a GSI (${listSeries(series)}): expected the table's own`,
    );
  }
  ignore(
    isOfIndex,
    "a GSI's writes are derived from the table's writes, and its reads are not included",
  );

  const isNamed = (one: MetricSeries): boolean =>
    table.name !== undefined && (one.table === table.name || one.qualifiers.includes(table.name));
  const tables = [...new Set(series.flatMap((one) => one.table ?? []))];
  if (series.some(isNamed)) {
    ignore(
      (one) => !isNamed(one) && (one.table !== undefined || one.qualifiers.length > 0),
      `the table is ${table.name}`,
    );
  } else if (tables.length > 1) {
    throw new RangeError(
      `it has metrics of the tables ${tables.join(", ")}: pass the definition of one of them with --table, or export only its metrics`,
    );
  } else if (table.name !== undefined && tables.length === 1) {
    remarks.push(`the metrics are of the table ${tables[0]}, and were applied to ${table.name}`);
  }

  const isSum = ({ statistic = "sum" }: MetricSeries): boolean => /^sum$/i.test(statistic);
  const findRivals = (one: MetricSeries) => series.filter(({ metric }) => metric === one.metric);
  const wrong = series.find((one) => !findRivals(one).some(isSum));
  if (wrong !== undefined) {
    throw new RangeError(
      `it has the ${wrong.statistic} of ${wrong.metric}: expected the Sum statistic, because no other gives the total of a period`,
    );
  }
  ignore((one) => !isSum(one), "only the Sum statistic is used");

  const ambiguous = series.find((one) =>
    findRivals(one).some(({ qualifiers }) => qualifiers.join() !== one.qualifiers.join()),
  );
  if (ambiguous !== undefined) {
    throw new RangeError(
      `it has several series of ${ambiguous.metric} (${listSeries(findRivals(ambiguous))}): pass --table, whose table and GSI names select one, or export only the table's own`,
    );
  }
  const unidentified = series.filter((one) => one.qualifiers.length > 0 && !isNamed(one));
  if (unidentified.length > 0) {
    remarks.push(`assumed to be the table's own metrics, not a GSI's: ${listSeries(unidentified)}`);
  }
  return { series, remarks };
}

function listSeries(series: readonly MetricSeries[]): string {
  const names = series.map(({ label, table, index, statistic }) => {
    const details = [index ?? table, statistic].filter(
      (detail) => detail !== undefined && detail !== "Sum" && !label.includes(detail),
    );
    return details.length === 0 ? `"${label}"` : `"${label}" (${details.join(", ")})`;
  });
  return [...new Set(names)].join(", ");
}

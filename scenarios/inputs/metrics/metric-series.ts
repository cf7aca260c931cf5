/** One time series of a metrics file, and what its label says about it. */

export interface DataPoint {
  /** Microseconds since an arbitrary origin. */
  readonly time: number;
  readonly units: number;
  /** The number of requests, if the file provides it. */
  readonly requests?: number;
}

/** The metrics that describe the demand on a table or GSI. */
const demandMetrics = [
  "ConsumedReadCapacityUnits",
  "ConsumedWriteCapacityUnits",
  "ReadThrottleEvents",
  "WriteThrottleEvents",
  "ReadKeyRangeThroughputThrottleEvents",
  "WriteKeyRangeThroughputThrottleEvents",
] as const;

export type DemandMetric = (typeof demandMetrics)[number];

export interface SeriesDescription {
  /** The series' name in messages. */
  readonly label: string;
  /** Undefined for any other metric. */
  readonly metric: DemandMetric | undefined;
  readonly statistic: string | undefined;
  /** In µs. */
  readonly period: number | undefined;
  readonly table: string | undefined;
  readonly index: string | undefined;
  /** The other words of the label. CloudWatch adds the dimension values that tell series apart. */
  readonly qualifiers: readonly string[];
}

export interface MetricSeries extends SeriesDescription {
  /** Parses the values on demand, so that a bad value in an unused series is not an error. */
  readPoints(): readonly DataPoint[];
}

/** Tests a series that is not used. A bad value in it is not an error, but may stand for any amount. */
export function isNonzero({ readPoints }: MetricSeries): boolean {
  try {
    return readPoints().some(({ units }) => units > 0);
  } catch {
    return true;
  }
}

export interface SeriesFile {
  readonly series: readonly MetricSeries[];
  readonly remarks: readonly string[];
  /** CloudWatch marked a series as incomplete, or has a further page. */
  readonly isPartial: boolean;
}

const metricPattern =
  /Consumed[ _-]?(?:Read|Write)[ _-]?Capacity[ _-]?Units|(?:Read|Write)[ _-]?(?:Key[ _-]?Range[ _-]?Throughput[ _-]?)?Throttle[ _-]?Events/i;

export function findDemandMetric(text: string): DemandMetric | undefined {
  const name = metricPattern.exec(text)?.[0].replace(/[ _-]/g, "").toLowerCase();
  return demandMetrics.find((metric) => metric.toLowerCase() === name);
}

const statisticPattern =
  /^(?:sum|average|avg|mean|maximum|max|minimum|min|samplecount|(?:p|tm)\d[\d.]*)$/i;
const dimensionPattern = /\b(TableName|GlobalSecondaryIndexName)\s*[:=]\s*([\w.-]+)/gi;
/** Metric math such as "m1/60" turns the sum of a period into a rate. */
const ratePattern = /\/\s*(?:\d|PERIOD|s\b|sec)|per second/i;

/** Parses labels such as "AWS/DynamoDB TableName:orders ConsumedReadCapacityUnits Sum 60". */
export function describeSeries(label: string): SeriesDescription {
  const dimensions = new Map(
    [...label.matchAll(dimensionPattern)].map(([, name, value]) => [name!.toLowerCase(), value!]),
  );
  const words = label
    .replace(metricPattern, " ")
    .replace(dimensionPattern, " ")
    .replace(/AWS\/DynamoDB/i, " ")
    .split(/[^\w.-]+/)
    .filter((word) => /[a-z\d]/i.test(word));
  const statistic = words.find((word) => statisticPattern.test(word));
  // A number is the period only directly after the statistic.
  const seconds = statistic === undefined ? undefined : words[words.indexOf(statistic) + 1];
  const period = /^[1-9]\d*0$/.test(seconds ?? "") ? seconds : undefined;
  return {
    label,
    metric: findDemandMetric(label),
    statistic: ratePattern.test(label) ? "rate" : statistic,
    period: period === undefined ? undefined : Number(period) * 1_000_000,
    table: dimensions.get("tablename"),
    index: dimensions.get("globalsecondaryindexname"),
    qualifiers: words.filter((word) => word !== statistic && word !== period),
  };
}

const periodUnits: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/** Parses a period such as "60" or "5 minutes" to µs. */
export function parsePeriod(text: string): number {
  const [, count, unit = "s"] =
    /^(\d+)(?:[.,]0{1,2})?\s*(?:(s|m|h|d)(?:ec|econd|in|inute|our|ay)?s?)?$/i.exec(
      text.replace(/[,. '\u00a0\u202f](?=\d{3}\b)/g, ""),
    ) ?? [];
  if (!(Number(count) > 0)) throw new RangeError(`expected a period in seconds, got "${text}"`);
  return Number(count) * periodUnits[unit.toLowerCase()]! * 1_000_000;
}

/** Reads one entry of `expect.metrics`, and builds the check of its bounds. */

import { timesThatOf } from "../../../properties/checks/figures/figures.ts";
import {
  defineMetricCheck,
  type Finding,
  type MetricCheck,
} from "../../../properties/contracts/property.ts";
import {
  checkMetric,
  explainLatencyBounds,
  formatMeasured,
  getBounds,
} from "../../../properties/metrics/bounds.ts";
import { measureText } from "../../../properties/metrics/measure-text.ts";
import {
  findMetricRecord,
  getMetricLabel,
  selectMetrics,
} from "../../../properties/metrics/metric-labels.ts";
import { findMeasure, hasMetric, toBaseUnit } from "../../../properties/metrics/metric-values.ts";
import type { Measures } from "../../../properties/results/measure.ts";
import {
  explainUnknownPrefix,
  explainUnusedPrefix,
  isReplicaMetric,
  splitMetricName,
  suggestMetric,
  withPrefixOf,
} from "../../../properties/results/metric-records/metric-prefixes.ts";
import type { MetricRecord } from "../../../properties/results/metric-records/metric-record.ts";
import type {
  MetricScope,
  TableFeature,
} from "../../../properties/results/metric-records/metric-scope.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { omitUndefined } from "../../../sim/parts/settings/omit-undefined.ts";
import { getSystemFamily } from "../../../sim/parts/settings/system-family.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { DeployedTable } from "../../engine/described-table.ts";
import { getChangeView } from "../../engine/described-table.ts";
import { breaks, type Case, type Expectation, holds } from "../../engine/scenario.ts";
import type { Entry } from "../entry.ts";
import { boundsSchema, ratioSchema } from "../schema/metric-schema.ts";
import { boundedMetrics, findBoundedMetric } from "./metrics.ts";

/** One expectation of the file, which some systems may lack. */
export interface FileExpectation {
  readonly entry: Entry;
  /** A system's own `expect` replaces the shared expectation with the same name. */
  readonly name: string;
  /** True if the file expects requests to fail, so a run may serve none. */
  readonly expectsFailures?: boolean;
  /**
   * Returns undefined if the system has no such check or metric.
   *
   * @throws InputError if the deployed table lacks what a metric measures
   */
  forSystem(system: System, table: Case["table"]): Expectation | undefined;
}

export interface BoundsContext {
  /** The names of the cases that `relativeTo` can refer to. */
  readonly earlierCases?: readonly string[] | undefined;
  /** The names of the tenants or phases. */
  readonly tenants?: readonly string[];
  /** The file's `source`. */
  readonly source?: string | undefined;
}

/** @param key the name of the metric */
export function readMetricBounds(
  entry: Entry,
  { earlierCases = [], tenants = [], ...file }: BoundsContext = {},
  key = entry.key,
): FileExpectation & { readonly check: MetricCheck } {
  const [prefix, name] = splitMetricName(key);
  const metric =
    findBoundedMetric(name) ??
    entry.reject(`unknown key "${name}"${suggestMetric(key, Object.keys(boundedMetrics))}`, "key");
  const unusedPrefix = explainUnusedPrefix(key);
  if (unusedPrefix) entry.fail(unusedPrefix, "key");
  const isOfTenant = tenants.length > 0 && !isReplicaMetric(name);
  if (prefix === undefined && metric.isPerRegion)
    entry.fail(
      `${name} is measured for each ${metric.needs === "regions" ? "Region" : "tenant, phase or Region"}: expected a name such as ${isOfTenant ? tenants[0] : "us-east-1"}.${name}`,
      "key",
    );
  if (prefix !== undefined && isOfTenant && !tenants.includes(prefix))
    entry.fail(`unknown tenant or phase "${prefix}"${didYouMean(prefix, tenants)}`, "key");
  const isRatio = Object.hasOwn(Object(entry.value), "relativeTo");
  const { min, max, because, source, violated } = entry.fields(
    isRatio ? ratioSchema : boundsSchema(metric),
  );
  const finish = (plain: MetricCheck) => {
    const check = {
      ...plain,
      statement: because?.line() ?? plain.statement,
      source: source?.line() ?? file.source ?? "the scenario file",
    };
    const forSystem: FileExpectation["forSystem"] = (system, table) => {
      if (metric.systems?.includes(getSystemFamily(system.name)) === false) return undefined;
      const lack = findMissingFeature(metric.needs, isOfTenant ? undefined : prefix, table);
      if (lack !== undefined) entry.fail(`${key} needs ${lack}`, "key");
      return violated ? breaks(check, violated.line()) : holds(check);
    };
    return { check, entry, name: key, forSystem };
  };
  if (isRatio) return finish(readRatio(entry, key, earlierCases));
  if (min === undefined && max === undefined) entry.expected("min, max or both");
  const [atLeast = 0, atMost = Number.POSITIVE_INFINITY] = [min, max].map(
    (each) => each && readBound(each, metric),
  );
  if (atLeast > atMost) entry.fail(`the min of ${key} is above its max`);
  const describeRange = (low: unknown, high: unknown): string =>
    [min && `at least ${low}`, max && `at most ${high}`].filter(Boolean).join(" and ");
  const range = describeRange(min?.value, max?.value);
  const label = `${prefix === undefined ? "" : `${prefix}: `}${getMetricLabel(name)}`;
  const check = defineMetricCheck({
    name: `${key} ${range}`,
    label: `${label} ${range}`,
    statement: `The metric "${label}" is ${range}. ${metric.description ?? ""}`.trim(),
    source: "the scenario file",
    metric: key,
    ...(max && atLeast === 0 && { upperLimit: atMost }),
    check({ measures }, _earlierCases, facts): Finding {
      const scope = facts?.metricScope;
      const measure = findMeasure(measures, key, metric, scope);
      if (measure === undefined) {
        const cause =
          scope && !hasMetric(scope, metric)
            ? `this deployment of ${scope.system} does not have it`
            : explainAbsence(key, measures, scope);
        return { verdict: "unknown", checked: 0, reason: `${key} has no value: ${cause}` };
      }
      const measured = toBaseUnit(measure);
      const largest = Math.max(getBounds(measured).lower, max ? atMost : atLeast);
      const format = createFormatter(largest, [atLeast, atMost], measured.unit);
      // Converting units can cause a rounding error.
      const limit = { atLeast: atLeast * (1 - 1e-12), atMost: atMost * (1 + 1e-12) };
      const expected = describeRange(format(atLeast), format(atMost));
      const finding = checkMetric(
        name,
        measured,
        limit,
        format,
        (text) => `measured ${text}, expected ${expected}`,
        () =>
          /Latency/.test(name)
            ? explainLatencyBounds(key, (other) => selectMetrics(measures, [other])[other])
            : undefined,
      );
      const formatAlone = (value: number) =>
        createFormatter(value, [atLeast, atMost], measured.unit)(value);
      return {
        ...finding,
        compared: {
          measure: measured,
          metric: key,
          ...(min && { atLeast }),
          ...(max && { atMost }),
        },
        limit: {
          subject: label,
          range: describeRange(formatAlone(atLeast), formatAlone(atMost)),
          measured: formatMeasured(measured, finding.verdict, formatAlone),
        },
      };
    },
  });
  return {
    ...finish(check),
    expectsFailures: serviceMetrics.test(name) ? !!max : atLeast > 0 && isFailureMetric(name),
  };
}

function readRatio(entry: Entry, key: string, earlierCases: readonly string[]): MetricCheck {
  const { relativeTo, min, max } = entry.fields(ratioSchema);
  if (earlierCases.length === 0)
    relativeTo!.fail("relativeTo needs an earlier case: expected it in the expect of a later one");
  const other = relativeTo!.oneOf(earlierCases, "the name of an earlier case");
  if (min === undefined && max === undefined) entry.expected("min, max or both");
  const [atLeast, atMost] = [min, max].map((each) =>
    each?.number({ type: "number", minimum: 0, maximum: 1e9 }),
  );
  if (atLeast! > atMost!) entry.fail(`the min of ${key} is above its max`);
  const range = [min && `at least ${atLeast}`, max && `at most ${atMost}`].filter(Boolean);
  const label = `${getMetricLabel(key)} ${range.join(" and ")} times that of "${other}"`;
  const bounds = omitUndefined({ atLeast, atMost });
  const statement = `The metric is ${range.join(" and ")} times that of the case "${other}".`;
  const check = timesThatOf(other, key, bounds, statement, "the scenario file");
  return { ...check, label };
}

/** Formats numbers in the unit of `largest`, with enough digits to tell each from the limits and 100 %. */
function createFormatter(largest: number, limits: readonly number[], unit: string) {
  const isShare = unit.startsWith("share");
  if (!isShare && unit !== "µs") return (value: number) => measureText({ value, unit });
  const isBrief = largest < 1e6;
  const [scale, symbol] = isShare ? [0.01, "%"] : isBrief ? [1e3, "ms"] : [1e6, "s"];
  const convert = (value: number): number => Number((value / scale).toPrecision(12));
  const marks = [...limits.map(convert), ...(isShare ? [100] : [])];
  return (amount: number): string => {
    const value = convert(amount);
    const rounded = [3, 4, 5, 6]
      .map((digits) => Number(value.toPrecision(digits)))
      .find((each) => marks.every((mark) => Math.sign(each - mark) === Math.sign(value - mark)));
    return `${rounded ?? value}\u00a0${symbol}`;
  };
}

const serviceMetrics = /^(acknowledged|served|\w+Served|\w*[aA]dmittedPerSecond|availability)$/;

function isFailureMetric(name: string): boolean {
  const { states } = findMetricRecord(name) ?? {};
  return (
    states === "outage" ||
    states === "availability" ||
    /[tT]hrottled(?!Latency)|[rR]ejected|^failedWith|UnknownOutcome$|Indeterminate$|Too(Large|Long)$/.test(
      name,
    )
  );
}

function readBound(entry: Entry, { unit }: MetricRecord): number {
  if (unit === "time") return entry.duration();
  if (unit === "share") return entry.share();
  const type = unit === "count" ? "integer" : "number";
  return entry.number({ type, minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
}

const absenceReasons: readonly (readonly [names: RegExp, reason: string])[] = [
  [/^(firstThrottledAfter|throttledLatencyP99)$/, "nothing was throttled"],
  [/^(faultToleranceRestored|fullyReplicated)After$/, "no replica was replaced"],
  [/^indexBackfillTime$/, "the backfill did not finish"],
  [/^indexLag/, "no write changed a GSI"],
  [/^stream/, "no consumer processed a record"],
  [/^availability.*(Faults|AfterPartition|Failover)$/, "no such request was sent in that period"],
  [
    /^(minority|majority)|vailability(Minority|Majority)/,
    "no client on that side of a network partition sent such a request",
  ],
  [/(Before|During|After)Faults/, "no such request succeeded in that period"],
  [/Latency/, "no such request succeeded"],
];

const isErrorCount = (name: string): boolean => /^(rejected|failed)With/.test(name);

function explainAbsence(key: string, metrics: Measures, scope?: MetricScope): string {
  if (metrics.requests === undefined) return "the workload sent no request";
  const [prefix, name] = splitMetricName(key);
  const isSilent = !isReplicaMetric(name) && !metrics[withPrefixOf(key, "requests")];
  if (isSilent && !Object.keys(metrics).some((each) => each.endsWith(".requests")))
    return `the run does not divide its requests by tenant or Region: limit ${name} instead`;
  const unknownPrefix = explainUnknownPrefix(key, Object.keys(metrics), scope?.prefixes);
  if (unknownPrefix || isSilent) return unknownPrefix ?? `${prefix} sent no request`;
  if (!isErrorCount(name))
    return (
      absenceReasons.find(([names]) => names.test(name))?.[1] ??
      "this run did not measure it; --verbose lists its metrics"
    );
  const counted = Object.keys(metrics).filter(isErrorCount);
  const advice =
    counted.length > 0
      ? `this run has ${counted.join(", ")}`
      : "to allow none, bound requestsRejected or requestsWithUnknownOutcome";
  return `no request ended with an error of this name; ${advice}`;
}

const isGlobalTable = ({ regions = [], strong }: DeployedTable): boolean =>
  regions.length > 1 && strong === undefined;

const features: Readonly<
  Record<TableFeature, readonly [(table: DeployedTable) => boolean, string]>
> = {
  table: [() => true, "a DynamoDB table, but this system is a single replication group"],
  gsi: [
    ({ indexes }) => indexes.some(({ kind }) => kind === "global"),
    "a GSI: add one to the table's indexes",
  ],
  "added-gsi": [
    ({ indexes }) => indexes.some(({ addedAt }) => addedAt !== undefined),
    "a GSI that add-index creates during the run",
  ],
  stream: [
    (table) =>
      table.regions === undefined ? getChangeView(table) !== undefined : isGlobalTable(table),
    "a single-Region table with a stream, or an eventually consistent global table",
  ],
  ttl: [({ expiry }) => expiry !== undefined, "a table with ttl"],
  regions: [isGlobalTable, "an eventually consistent global table: list two or more regions"],
};

/** Describes the table feature that the metric needs and the case lacks, if there is one. */
function findMissingFeature(
  needs: TableFeature | undefined,
  region: string | undefined,
  table: Case["table"],
): string | undefined {
  const regions = table !== undefined && isGlobalTable(table) ? table.regions! : [];
  if (region !== undefined && !regions.includes(region))
    return regions.length === 0
      ? features.regions[1]
      : `a Region of the table${didYouMean(region, regions)}`;
  if (needs === undefined) return undefined;
  if (table === undefined) return features.table[1];
  const [isPresent, lack] = features[needs];
  return isPresent(table) ? undefined : lack;
}

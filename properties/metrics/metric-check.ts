/** Runs a check of metrics, which a user may have written. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { createUnsupportedError } from "../../sim/kernel/assert.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import {
  type Finding,
  type MetricCheck,
  type MetricCheckInput,
  runCheck,
} from "../contracts/property.ts";
import type { Measures } from "../results/measure.ts";
import {
  explainUnknownPrefix,
  explainUnusedPrefix,
  splitMetricName,
} from "../results/metric-records/metric-prefixes.ts";
import { type Metrics, metricRecords } from "../results/metric-records/metric-records.ts";
import type { MetricScope } from "../results/metric-records/metric-scope.ts";
import { toMetrics } from "./metric-values.ts";

/** Whether each plain metric that the running check has read had a value. */
const readMetrics = new Map<string, boolean>();

/** The errors about the prefixes that the running check has looked for in `measures`. */
const prefixErrors: string[] = [];

export function runMetricCheck(
  check: MetricCheck,
  measures: Measures,
  earlierCases: ReadonlyMap<string, Measures>,
  facts?: Parameters<MetricCheck["check"]>[2],
): Finding {
  const earlier = new Map([...earlierCases].map(([name, each]) => [name, toCheckInput(each)]));
  readMetrics.clear();
  prefixErrors.length = 0;
  try {
    const finding = runCheck(check, toCheckInput(measures, facts?.metricScope), earlier, facts);
    if (finding.verdict !== "unknown" && prefixErrors[0]) throw new MetricUseError(prefixErrors[0]);
    const isBlind = readMetrics.size > 0 && ![...readMetrics.values()].includes(true);
    if (finding.verdict === "unknown" || !isBlind) return finding;
    const reason = `the run has no value of ${joinWithAnd([...readMetrics.keys()])}`;
    return { verdict: "unknown", checked: 0, reason };
  } catch (error) {
    if (!(error instanceof MetricUseError)) throw error;
    throw createUnsupportedError(`in the check "${check.name}", ${error.message}`);
  }
}

class MetricUseError extends RangeError {}

const checkInputs = new WeakMap<Measures, Map<MetricScope | undefined, MetricCheckInput>>();

/** All checks of a case share one copy, whose plain metrics are computed when they are first read. */
function toCheckInput(measures: Measures, scope?: MetricScope): MetricCheckInput {
  const byScope = checkInputs.get(measures) ?? new Map<typeof scope, MetricCheckInput>();
  if (byScope.has(scope)) return byScope.get(scope)!;
  let metrics: Metrics | undefined;
  const measured = rejectUnknownKeys({
    measures: scope ? watchPrefixes(measures, scope) : measures,
    get metrics() {
      return (metrics ??= rejectUnknownNames(toMetrics(measures, scope), scope));
    },
  });
  checkInputs.set(measures, byScope.set(scope, measured));
  return measured;
}

/** Promises, JSON and assertion libraries look for these properties on any object. */
const probedNames = /^(\W|(then|toJSON|length|asymmetricMatch|nodeType)$)/;

/** A check that mistakes the case for its metrics would read undefined, and so always pass. */
const rejectUnknownKeys = (input: MetricCheckInput): MetricCheckInput =>
  new Proxy(input, {
    get(target, name) {
      if (typeof name === "symbol" || probedNames.test(name) || name in target)
        return Reflect.get(target, name);
      const plain = /^\w+$/.test(name) ? `metrics.${name}` : `metrics["${name}"]`;
      throw new MetricUseError(
        `a case has no key "${name}": write check({ metrics }), and use ${plain}`,
      );
    },
  });

function explainPrefix(name: string, measured: object, scope?: MetricScope): string | undefined {
  const error = explainUnknownPrefix(name, Object.keys(measured), scope?.prefixes);
  return error && `${name}: ${error}`;
}

/** A limit reads `measures`, and explains a missing prefix itself. Only a verdict on one is an error. */
const watchPrefixes = (measures: Measures, scope: MetricScope): Measures =>
  new Proxy(measures, {
    get(target, name) {
      if (typeof name === "string" && name.includes(".") && !(name in target)) {
        const [prefix = "", metric] = splitMetricName(name);
        // A limit on a Region's lag also looks for its requests, although it may have no clients.
        const isSuspect = metricRecords.has(metric) && !scope.prefixes?.regions.includes(prefix);
        const error = isSuspect && explainPrefix(name, target, scope);
        if (error) prefixErrors.push(error);
      }
      return Reflect.get(target, name);
    },
  });

/** A misspelled metric would be undefined, and so within every limit. */
const rejectUnknownNames = (metrics: Metrics, scope?: MetricScope): Metrics =>
  new Proxy(metrics, {
    get(target, name) {
      if (typeof name === "symbol" || probedNames.test(name)) return Reflect.get(target, name);
      readMetrics.set(name, readMetrics.get(name) || name in target);
      if (name in target) return Reflect.get(target, name);
      if (metricRecords.has(splitMetricName(name)[1])) {
        const error = explainUnusedPrefix(name) ?? explainPrefix(name, target, scope);
        if (error) throw new MetricUseError(error);
        return undefined;
      }
      const known = [...new Set([...Object.keys(target), ...metricRecords.keys()])];
      throw new MetricUseError(`unknown metric "${name}"${didYouMean(name, known)}`);
    },
  });

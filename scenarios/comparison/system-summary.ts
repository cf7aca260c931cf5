/** Summarizes one system's run for a comparison. */

import type { ComparedCheck, ComparedSystem } from "../../properties/comparison-result.ts";
import { linearizable } from "../../properties/histories/linearizable.ts";
import { countLostIncrements } from "../../properties/histories/no-lost-updates.ts";
import { computeLatencyMetrics } from "../../properties/metrics/latencies.ts";
import type { Measure, Measures } from "../../properties/property.ts";
import type { CaseResult } from "../../properties/result.ts";
import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { toFaultBands } from "../engine/runner/fault-bands.ts";
import type { Case } from "../engine/scenario.ts";
import { computeAvailability } from "./availability.ts";
import { buildAvailabilityTimeline } from "./availability-timeline.ts";
import {
  checkLinearizable,
  countDivergentKeys,
  findStaleReads,
  isAnsweredRead,
} from "./consistency.ts";
import { groupIntoRequests, isUnsupported, type LogicalRequest } from "./requests.ts";
import type { RunObservations } from "./run-monitor.ts";
import type { SharedWorld } from "./shared-world.ts";
import { hasOnlyWrites, hasWritten, measureWriteOutage } from "./write-outage.ts";

/**
 * Builds the summary: the metrics (`figures`), the failed checks (`broken`) and the availability
 * timeline (`course`). A system that supports none of the requests has no metrics. A metric that
 * was not measured is omitted, not 0.
 */
export function summarizeSystemRun(
  name: string,
  world: SharedWorld & { readonly window: number },
  observations: RunObservations,
  { measures, properties }: CaseResult,
): ComparedSystem {
  const { operations } = observations.history;
  const load = operations.filter(({ phase }) => phase === "load");
  const requests = groupIntoRequests(load);
  const supported = requests.filter((request) => !isUnsupported(request));
  const unsupported = [...new Set(requests.filter(isUnsupported).map(describeRequestKind))];
  const broken = properties
    .filter(({ verdict }) => verdict === "broken")
    .map(({ name: checkName, reason }) => `${checkName}: ${reason}`);
  if (supported.length === 0) {
    const reason = "the system supports none of these requests";
    const result = { verdict: "unknown", reason, operations: [] } as const;
    return { name, figures: {}, linearizable: result, checks: [], unsupported, broken, course: [] };
  }
  const { cuts: partitions, zoneOf, assembled, window } = world;
  const { faults, clientSettings, phases } = assembled;
  const { loadEnds } = phases;
  const stale = findStaleReads(load);
  const partitionContext = { cuts: partitions, zoneOf, deadline: clientSettings.timeout };
  return {
    name,
    figures: {
      ...computeAvailability(supported, {
        ...partitionContext,
        faults: toFaultBands(faults, loadEnds),
      }),
      ...measureWriteOutage(load, loadEnds, hasOnlyWrites(world.script)),
      ...(hasWritten(load) ? computeWriteMetrics(load, stale, world, observations, measures) : {}),
      ...latencyOf("write", load.filter(isWrite)),
      ...latencyOf("read", load.filter(isRead)),
      ...latencyOf("query", load.filter(isQuery)),
      ...pickMetrics(measures, ["indexLagP50"]),
      ...indexMissMetric(measures),
      ...pickMetrics(measures, ["messagesPerOperation"]),
      ...bytesPerOperation(observations.bytes, load),
      ...pickMetrics(measures, ["onDemandCostPerMillion"]),
    },
    linearizable: checkLinearizable(operations, stale),
    checks: hasWritten(load) ? runHistoryChecks(world.like, observations.history) : [],
    unsupported,
    broken,
    course: buildAvailabilityTimeline({
      ...partitionContext,
      requests: supported,
      stale,
      loadEnds,
      window,
    }),
  };
}

const runHistoryChecks = ({ expect }: Case, history: History): readonly ComparedCheck[] =>
  expect.flatMap(({ property, expected }) => {
    if (property.kind !== "history" || expected !== "holds") return [];
    if (property.name === linearizable.name) return [];
    const { verdict, reason } = property.judge(history);
    return [{ name: property.name, statement: property.statement, verdict, reason }];
  });

/**
 * Computes the metrics for divergence, stale reads and lost writes. The caller omits them if no
 * write was acknowledged, because none could have been lost.
 */
const computeWriteMetrics = (
  load: readonly Operation[],
  stale: readonly Operation[],
  { cuts: partitions, zoneOf }: SharedWorld,
  { history, unequal: divergentAtEnd }: RunObservations,
  measures: Measures,
): Measures => ({
  ...countMetric("divergentKeys", countDivergentKeys(load, partitions, zoneOf)),
  ...countMetric("divergentKeysAtEnd", divergentAtEnd),
  ...computeReadFraction("staleReads", stale, load),
  ...pickMetrics(measures, ["lost"]),
  ...countMetric("lostIncrements", countLostIncrements(history)),
});

const isQuery = ({ kind }: Operation): boolean => kind === "query";

const isRead = ({ kind }: Operation): boolean => kind === "get";

const describeRequestKind = ({ first: { kind, condition } }: LogicalRequest): string =>
  condition === undefined ? kind : `${kind} with a condition`;

function latencyOf(prefix: string, attempts: readonly Operation[]): Measures {
  return pickMetrics(computeLatencyMetrics(prefix, attempts), [
    `${prefix}LatencyP50`,
    `${prefix}LatencyP99`,
  ]);
}

const countMetric = (name: string, value: number | undefined): Measures =>
  value === undefined ? {} : { [name]: { value, unit: "count" } };

function computeReadFraction(
  name: string,
  subset: readonly Operation[],
  load: readonly Operation[],
) {
  const reads = load.filter(isAnsweredRead).length;
  return reads === 0 ? {} : { [name]: { value: subset.length / reads, unit: "share" } };
}

function bytesPerOperation(bytes: number, load: readonly Operation[]): Measures {
  const answered = load.filter(({ outcome }) => outcome === "ok").length;
  return answered === 0 ? {} : { bytesPerOperation: { value: bytes / answered, unit: "bytes" } };
}

function indexMissMetric({ indexUnlikeOwnWrites: missed }: Measures): Measures {
  return missed === undefined ? {} : { indexUnlikeOwnWrites: { ...missed, unit: "share" } };
}

/** Returns the named metrics, skipping any that do not exist. */
const pickMetrics = (measures: Measures, names: readonly string[]): Measures =>
  Object.fromEntries(
    names.flatMap((name): readonly [string, Measure][] => {
      const measure = measures[name];
      return measure === undefined ? [] : [[name, measure]];
    }),
  );

import {
  computePagingMetrics,
  computeTenantMetrics,
} from "../../properties/metrics/admission-metrics.ts";
import { computeAvailability } from "../../properties/metrics/availability.ts";
import { computeCapacityMetrics } from "../../properties/metrics/capacity-metrics.ts";
import {
  measureConsumption,
  provisionedBill as presentProvisionedBill,
} from "../../properties/metrics/cost-measures.ts";
import { computeLatencyMetrics } from "../../properties/metrics/latencies.ts";
import { computeRunMetrics, type Observed } from "../../properties/metrics/measures.ts";
import { computeRequestMetrics } from "../../properties/metrics/request-metrics.ts";
import { computeRateMetrics } from "../../properties/metrics/request-rates.ts";
import { computeSessionMetrics } from "../../properties/metrics/session-metrics.ts";
import { computeStalenessMetrics } from "../../properties/metrics/staleness/staleness-metrics.ts";
import type { Measure, Measures } from "../../properties/results/measure.ts";
import { withReleasedKeys, withReleasedNames } from "../../properties/results/metric-aliases.ts";
import { computeDnsMetrics } from "../../properties/systems/dns-2025/checks.ts";
import {
  computeBatchMetrics,
  computeDynamodbMetrics,
  computeIndexMetrics,
  countSizeLimitErrors,
} from "../../properties/systems/dynamodb/measures.ts";
import { computePathMetrics } from "../../properties/systems/dynamodb/path-metrics.ts";
import { createArrivalOrderGauge } from "../../properties/systems/dynamodb/recorders/arrival-order.ts";
import { recordGroupMetrics } from "../../properties/systems/dynamodb/recorders/group-metrics.ts";
import { createIndexGauge } from "../../properties/systems/dynamodb/recorders/gsi-lag.ts";
import { createHealingGauge } from "../../properties/systems/dynamodb/recorders/healing-times.ts";
import { recordReplication as presentRecordReplication } from "../../properties/systems/dynamodb/recorders/replication-metrics.ts";
import { createServingOverlapGauge } from "../../properties/systems/dynamodb/recorders/serving-overlap.ts";
import { recordStreams as presentRecordStreams } from "../../properties/systems/dynamodb/recorders/stream-metrics.ts";
import { recordTableChanges as presentRecordTableChanges } from "../../properties/systems/dynamodb/recorders/table-changes.ts";
import { computeTransactionMetrics } from "../../properties/systems/dynamodb/transaction-metrics.ts";
import type { Operation } from "../../sim/client/history.ts";

type DynamodbMetricsInput = Parameters<typeof computeDynamodbMetrics>[0];

/**
 * @deprecated Kept for users of `quorate/properties/measures`. It assumes that the system is
 * DynamoDB.
 */
export const measuresOf = (observed: Observed & DynamodbMetricsInput): Measures =>
  withReleasedNames({ ...computeRunMetrics(observed), ...dynamodbMeasures(observed) });

/** @deprecated The latency of write transactions is now a metric of every system. */
export const transactionFigures = (operations: readonly Operation[]) =>
  withReleasedNames({
    ...computeLatencyMetrics(
      "transactWrite",
      operations.filter(({ kind }) => kind === "transact-write"),
    ),
    ...computeTransactionMetrics(operations),
  });

// These released functions and recorders report metrics under their released names.
const adapt =
  <Inputs extends unknown[]>(compute: (...parameters: Inputs) => Measures) =>
  (...parameters: Inputs): Record<string, Measure> =>
    withReleasedNames(compute(...parameters));

const withPeakCost =
  <Run extends Pick<DynamodbMetricsInput, "history">>(compute: (run: Run) => Measures) =>
  (run: Run): Measures => ({ ...compute(run), ...presentProvisionedBill(run.history) });

const adaptRecorder =
  <Inputs extends unknown[], Recorder extends { measures(run: never): Measures }>(
    create: (...parameters: Inputs) => Recorder,
  ) =>
  (...parameters: Inputs): Recorder =>
    withReleasedKeys(create(...parameters));

export function availability(...parameters: Parameters<typeof computeAvailability>) {
  const { shares, samples } = computeAvailability(...parameters);
  return { shares: withReleasedNames(shares), samples: withReleasedNames(samples) };
}
export const batchFigures = adapt(computeBatchMetrics);
export const bill = adapt(measureConsumption);
export const callFigures = adapt(computeRequestMetrics);
export const capacityFigures = adapt(withPeakCost(computeCapacityMetrics));
export const dnsMeasures = adapt(computeDnsMetrics);
export const dynamodbMeasures = adapt(withPeakCost(computeDynamodbMetrics));
export const gaugeArrivalOrder = adaptRecorder(createArrivalOrderGauge);
export const gaugeHealing = adaptRecorder(createHealingGauge);
export const gaugeIndexes = adaptRecorder(createIndexGauge);
export const gaugeServing = adaptRecorder(createServingOverlapGauge);
export const indexFigures = adapt(computeIndexMetrics);
export const latencies = adapt(computeLatencyMetrics);
export const pace = adapt(computeRateMetrics);
export const paging = adapt(computePagingMetrics);
export const provisionedBill = adapt(presentProvisionedBill);
export const recordGroupFigures = adaptRecorder(recordGroupMetrics);
export const recordReplication = adaptRecorder(presentRecordReplication);
export const recordStreams = adaptRecorder(presentRecordStreams);
export const recordTableChanges = adaptRecorder(presentRecordTableChanges);
export const refusals = adapt(countSizeLimitErrors);
export const requestPath = adapt(computePathMetrics);
export const sessions = adapt(computeSessionMetrics);
export const staleness = adapt(computeStalenessMetrics);
export const tenantFigures = adapt(computeTenantMetrics);

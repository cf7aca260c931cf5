import { findMetricRecord } from "../metrics/metric-labels.ts";
import { toBaseUnit } from "../metrics/metric-values.ts";
import type { ByMetric } from "../results/metric-records/metric-records.ts";
import type { SimulationResult } from "../results/run-result.ts";
import type {
  CaseSample,
  MetricDistribution,
  PointRuns,
  Study,
  StudyPoint,
} from "../results/study-result.ts";
import { sampleCases } from "./sample.ts";

/** A study whose values have the names and units of a case's `metrics`. */
export interface StudyResult extends Omit<Study, "points" | "columns"> {
  readonly points: readonly (Omit<StudyPoint, "metrics"> & {
    readonly metrics: ByMetric<MetricDistribution>;
  })[];
  readonly columns: readonly (Omit<PointRuns, "metrics"> & {
    readonly metrics: ByMetric<readonly number[]>;
  })[];
}

export const sampleInBaseUnits = (result: SimulationResult): CaseSample[] =>
  sampleCases(result).map(({ findings = [], metrics, ...sample }, index) => ({
    ...sample,
    findings: findings.map((each) =>
      each.amount ? { ...each, amount: toBaseUnit(each.amount) } : each,
    ),
    metrics: Object.fromEntries(
      Object.entries(result.cases[index]!.metrics).map(([name, value]) => {
        const unit = findMetricRecord(name)?.unit.replace("time", "µs") ?? "";
        return [name, metrics[name] ? toBaseUnit(metrics[name]) : { unit, value: value! }];
      }),
    ),
  }));

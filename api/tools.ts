/** `quorate/tools`: the input parsers, capacity advice and exporters that the command line uses. */

export {
  type ParseTableOptions,
  parseTable,
  parseTables,
  type TableDefinition,
} from "../aws/table-files/table-definition.ts";
export type { CapacityPlan } from "../properties/capacity/capacity-plan.ts";
export { elle } from "../properties/export/elle.ts";
export type { ExportFormat } from "../properties/export/export-format.ts";
export {
  type ExportedHistory,
  exportHistory,
} from "../properties/export/exported-lines.ts";
export { jepsenEdn } from "../properties/export/jepsen-edn.ts";
export { porcupine } from "../properties/export/porcupine.ts";
export { formatShivizLines as exportShiviz } from "../properties/export/shiviz.ts";
export {
  type AdviceOptions,
  adviseOnCapacity,
  type CapacityAdvice,
  type TestedFix,
} from "../scenarios/advice/advice.ts";
export { type PlanOptions, planCapacity } from "../scenarios/capacity/plan/plan.ts";
export type { DescribedTable } from "../scenarios/engine/described-table.ts";
export { metricsAsLog } from "../scenarios/inputs/metrics/metrics-as-log.ts";
export { type Metrics, readMetrics } from "../scenarios/inputs/metrics/metrics-file.ts";
export { InputError } from "../scenarios/inputs/parsing.ts";
export { readLogText, readRequestLog } from "../scenarios/inputs/request-log/read-log.ts";
export type { RecordedLog } from "../sim/client/request-log/recorded-log.ts";

// Supporting types of `quorate/tools`

export type { TestedOpposite } from "../properties/capacity/capacity-answer.ts";
export type {
  Assumption,
  CapacitySeries,
  DerivedIndex,
  FullCollection,
  HotKey,
  PlanCosts,
  PlannedPeriod,
  PlannedResource,
  PlanThrottling,
  ReachedLimit,
  RecordedThrottling,
  SkippedLinesOutcome,
  StreamBacklog,
  ThrottleCause,
  Unobserved,
  WorstMoment,
} from "../properties/capacity/capacity-plan.ts";
export type { ExportEvent, ExportedOperation } from "../properties/export/export-format.ts";
export type { Interval } from "../properties/export/shiviz.ts";
export type { RegionalPrices } from "../properties/results/bills.ts";
export type { TrialOutcome } from "../scenarios/advice/advice.ts";
export type { AdviceOpposite } from "../scenarios/advice/advice-opposites.ts";
export type { PlanDemand } from "../scenarios/capacity/plan/options.ts";
export type { DataPoint } from "../scenarios/inputs/metrics/metric-series.ts";
export type {
  MetricsLog,
  WorkloadAssumptions,
} from "../scenarios/inputs/metrics/metrics-as-log.ts";
export type { Consumption, ResourceMetrics } from "../scenarios/inputs/metrics/metrics-file.ts";
export type { MetricsTable } from "../scenarios/inputs/metrics/select-series.ts";
export type { JsonObject } from "../scenarios/inputs/parsing.ts";
export type { LogTable } from "../scenarios/inputs/request-log/columns.ts";
export type { ReadLogOptions } from "../scenarios/inputs/request-log/read-log.ts";
export type { WorkloadFlagValues } from "../scenarios/inputs/workload/workload-flag-parser.ts";
export type { Price, PriceList } from "../sim/parts/items/prices.ts";

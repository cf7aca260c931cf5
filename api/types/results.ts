// Types for results

export type {
  BilledCapacity,
  Bills,
  CaseBill,
  CommitmentCost,
  CostByMode,
  MonthlyBill,
  MonthlyLine,
  StorageGrowth,
  UnitRates,
  Usage,
  UsageCategory,
  UsedUnits,
} from "../../properties/capacity/bills.ts";
export type { CapacityAnswer } from "../../properties/capacity/capacity-answer.ts";
export type {
  CaseFacts,
  FailureCount,
  LeadershipFacts,
  Loss,
  MembershipFacts,
  QueryFacts,
  RegionSwitchFacts,
  RequestFacts,
  StalenessFacts,
  SystemFacts,
  WriteFacts,
} from "../../properties/facts/case-facts.ts";
export type {
  CauseTest,
  FailoverPhases,
  Harm,
  Incident,
  IncidentCause,
  IncidentEvidence,
  IncidentKind,
  IncidentRequests,
  IncidentScope,
  LossKind,
  OutageFacts,
  RelatedWrites,
  ReplacedWrite,
  StaleRequest,
} from "../../properties/facts/incident.ts";
export type {
  LagFacts,
  LimitKind,
  NoSplitReason,
  RepairFacts,
  ResourceName,
  ServedCount,
  SideFacts,
  SplitFacts,
  ThrottlingFacts,
} from "../../properties/facts/table-facts.ts";
export type { ZoneFacts } from "../../properties/facts/zone-facts.ts";
export type {
  CellImpact,
  CellRun,
  FailureRates,
  MatrixFaultKind,
  PlannedCell,
  YearlyDowntime,
  ZoneImpact,
} from "../../properties/fault-matrix/matrix-types.ts";
export type { LatencyMetricName } from "../../properties/metrics/latency-records.ts";
export type {
  MetricRecord,
  MetricUnit,
} from "../../properties/metrics/metric-record.ts";
export type {
  ByMetric,
  MetricTable,
  TimeMetricName,
} from "../../properties/metrics/metric-records.ts";
export type { MetricScope, TableFeature } from "../../properties/metrics/metric-scope.ts";
export type { SeedEvidence } from "../../properties/outcome/evidence.ts";
export type { MeasuredCase } from "../../properties/outcome/findings.ts";
export type {
  Availability,
  OutcomeEntry,
  OutcomeTone,
  Topic as OutcomeTopic,
} from "../../properties/outcome/outcome-types.ts";
export type { ScorecardCell } from "../../properties/outcome/scorecard.ts";
export type {
  CaseRecording,
  FaultBand,
  Headings,
  IndexTimeline,
  RunCapacity,
  RunChange,
  RunEvidence,
  RunRecording,
  RunSubject,
  SettingUsed,
  StalenessCurve,
  TurningPoint,
} from "../../properties/result.ts";
export type {
  CheckOutcome,
  CheckResult,
  ComparedCheck,
  ComparedExpectation,
  ComparedOperation,
  ComparedRequests,
  ComparedSetup,
  ControlRun,
  Leadership,
  LinearizabilityResult,
  OutcomeSeries,
  OutcomeWindow,
} from "../../properties/results/comparison-result.ts";
export type {
  CaseSample,
  FindingCount,
  SampleFinding,
  SampleMeasure,
  Statistic,
} from "../../properties/study/study-types.ts";
export type { Chargeable } from "../../sim/parts/items/prices.ts";

// Types for results

export type {
  CellImpact,
  CellRun,
  FailureRates,
  MatrixFaultKind,
  PlannedCell,
  YearlyDowntime,
  ZoneImpact,
} from "../../properties/fault-matrix/matrix-types.ts";
export type { CellPicture, ScorecardCell } from "../../properties/outcome/scorecard.ts";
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
} from "../../properties/results/bills.ts";
export type { CapacityAnswer } from "../../properties/results/capacity-result.ts";
export type {
  CaseFacts,
  FailureCount,
  LeadershipFacts,
  Loss,
  MembershipFacts,
  Overload,
  QueryFacts,
  RegionSwitchFacts,
  RequestFacts,
  StalenessFacts,
  SystemFacts,
  UnservedCount,
  WriteFacts,
} from "../../properties/results/case-facts.ts";
export type {
  CheckOutcome,
  CheckResult,
  ComparedCheck,
  ComparedExpectation,
  ComparedOperation,
  ComparedRequests,
  ComparedSetup,
  ControlRun,
  LinearizabilityResult,
  OutcomeSeries,
  OutcomeWindow,
} from "../../properties/results/comparison.ts";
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
  OutageCause,
  OutageFacts,
  OutageReason,
  RelatedWrites,
  ReplacedWrite,
  StaleRequest,
} from "../../properties/results/incident.ts";
export type { LatencyMetricName } from "../../properties/results/metric-records/latency-records.ts";
export type {
  MetricRecord,
  MetricUnit,
  OverloadEffect,
} from "../../properties/results/metric-records/metric-record.ts";
export type {
  ByMetric,
  MetricTable,
  TimeMetricName,
} from "../../properties/results/metric-records/metric-records.ts";
export type {
  MetricPrefixes,
  MetricScope,
  TableFeature,
} from "../../properties/results/metric-records/metric-scope.ts";
export type {
  Availability,
  OutcomeEntry,
  OutcomeTone,
  Topic as OutcomeTopic,
} from "../../properties/results/outcome-result.ts";
export type { IndexTimeline } from "../../properties/results/recorded-timelines.ts";
export type { RunControl } from "../../properties/results/run-control.ts";
export type {
  CaseRecording,
  FaultBand,
  FaultInterval,
  Headings,
  IdenticalRun,
  LimitResult,
  MeasuredCase,
  RunCapacity,
  RunChange,
  RunEvidence,
  RunRecording,
  RunSubject,
  SettingUsed,
  StalenessCurve,
  TurningPoint,
} from "../../properties/results/run-result.ts";
export type {
  CaseSample,
  CellSpread,
  CellText,
  CheckCaveat,
  ExpectationName,
  FindingCount,
  SampleCell,
  SampleFinding,
  SampleMeasure,
  SeedEvidence,
  Statistic,
} from "../../properties/results/study-result.ts";
export type {
  BurstFacts,
  ConsumerFacts,
  LagFacts,
  LimitKind,
  NoSplitReason,
  RepairFacts,
  ResourceName,
  ServedCount,
  SideFacts,
  SplitFacts,
  ThrottlingFacts,
} from "../../properties/results/table-facts.ts";
export type { ZoneFacts, ZoneLatencies } from "../../properties/results/zone-facts.ts";
export type { Chargeable } from "../../sim/parts/items/prices.ts";

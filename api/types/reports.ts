// Types for recordings and reports

export type {
  VersionDetails,
  VersionRecorder,
} from "../../properties/contracts/version-recorder.ts";
export type {
  Animation,
  AnimationRole,
  AnimationStep,
  LeaseChange,
  PartitionInterval,
  ReplicaValueChange,
} from "../../properties/results/animation.ts";
export type {
  DemandSeries,
  DemandTimeline,
  PartitionLoad,
  ResourceDemand,
  ThrottlingCause,
} from "../../properties/results/capacity-demand.ts";
export type {
  ClientImpact,
  NetworkSide,
  SideInPartition,
} from "../../properties/results/client-impact.ts";
export type {
  DrawnMessage,
  MessageGroup,
  StatusInterval,
  StatusStyle,
  Window as DiagramWindow,
} from "../../properties/results/diagram-data.ts";
export type {
  Columns,
  Dependency,
  Examples,
  ExampleTransaction,
  Statement,
  StatementIndex,
  TransactionExample,
  TransactionPattern,
  VersionExample,
  VersionRead,
  VersionResult,
  VersionStamp,
  VersionWrite,
} from "../../properties/results/example-data.ts";
export type { LagDistribution, LagTimeline } from "../../properties/results/lag-distribution.ts";
export type { Lead, LeadPicture } from "../../properties/results/lead.ts";
export type { FailureTimelineEntry, MinimalRun } from "../../properties/results/minimal-run.ts";
export type {
  BucketLevels,
  ConsumerPosition,
  ConsumerProgress,
  TokenTimeline,
} from "../../properties/results/recorded-timelines.ts";
export type { AttemptPath, Hop, RequestPaths } from "../../properties/results/request-paths.ts";
export type {
  CaseInputs,
  FaultSummary,
  Levels,
  NeededFile,
  RecordedInputs,
  RunSetup,
  SimulatedCase,
} from "../../properties/results/run-inputs.ts";
export type { PageOptions } from "../../reports/layout/html-page.ts";
export type { Markup } from "../../reports/text/escape.ts";
export type { Trace, TraceKind, TraceRecord } from "../../sim/kernel/trace/trace.ts";

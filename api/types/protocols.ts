// Types for protocols and checks

export type { OutageScope } from "../../properties/checks/histories/outage-at-most.ts";
export type { Call as ModelCheckerCall } from "../../properties/checks/model-checker/calls.ts";
export type { ClientMemory } from "../../properties/checks/model-checker/client-environment.ts";
export type {
  AnimationChecks,
  LogView,
  PropagatedUpdate,
} from "../../properties/contracts/animation-checks.ts";
export type {
  ElectionRules,
  FailoverStatus,
  ReplicaQuorum,
} from "../../properties/contracts/failover-status.ts";
export type {
  FaultTargetChecks,
  MachineGroup,
  PartitionQuery,
  PartitionTracker,
  ReplicaMachines,
} from "../../properties/contracts/fault-target-checks.ts";
export type {
  Connectivity,
  CoreProgress,
  InvariantExemption,
  PermanentFaults,
  SettingValues,
} from "../../properties/contracts/guarantee.ts";
export type {
  IndexDefinition,
  IndexEntry,
} from "../../properties/contracts/index-definition.ts";
export type {
  CoverageProperty,
  Finding,
  MetricCheck as MetricProperty,
  Watcher,
} from "../../properties/contracts/property.ts";
export type { ReadChecks } from "../../properties/contracts/read-checks.ts";
export type {
  LevelSuggestion,
  RequestedLevels,
  SetupChecks,
} from "../../properties/contracts/setup-checks.ts";
export type {
  ConsumedUnits,
  Epoch,
  GroupMember,
  Headline,
  Highlight,
  Meter,
  MeteredRun,
  ObservedRun,
  RoleStatus,
  SmallGroup,
  VisualRecorder,
} from "../../properties/contracts/system-checks.ts";
export type { LogChange, LogPositions } from "../../properties/results/animation.ts";
export type { Measure, Measures } from "../../properties/results/measure.ts";
export type {
  CheckAspect,
  CheckDescription,
  CheckedLimit,
  ComparedValue,
  FoundAnomaly,
  SkipCause,
  SkippedCheck,
  UncheckedExpectation,
  Verdict,
} from "../../properties/results/verdict.ts";
export type { ConsistencyGuarantee, ReadLevels } from "../../sim/client/driver.ts";
export type {
  DriverDefaults,
  ErrorClass,
  ErrorName,
  RetryPolicy,
  SdkPresets,
  SourcedDefaults,
} from "../../sim/client/retry-policy.ts";
export type {
  DeliveryVerdict,
  Endpoint,
  Fault,
  FaultActions,
  MachineEffect,
} from "../../sim/kernel/fault.ts";
export type {
  FalseFlush,
  MachineChange,
  MessageRecord,
  QueueLoad,
  RoleStep,
  RoleView,
  StepSelection,
  Traffic,
} from "../../sim/kernel/observer.ts";
export type {
  AnyEvent,
  AnyMessage,
  AnyRole,
  DisconnectReason,
  Effect,
  HostedRole,
} from "../../sim/kernel/role.ts";
export type {
  Environment,
  ExternalRequest,
  SearchStep,
  StepCheckResult,
} from "../../sim/kernel/search/environment.ts";
export type { Subscription } from "../../sim/kernel/subscription.ts";
export type {
  EffectiveSetting,
  EntryFailover,
  Stored as PreloadedItem,
} from "../../sim/kernel/system.ts";
export type { LocalTime, SimTime } from "../../sim/kernel/time.ts";
export type { ConnectionSpec, MachineSpec, Placement } from "../../sim/kernel/topology.ts";
export type { ItemRequestResult, StoredItem } from "../../sim/parts/items/item-store.ts";
export type {
  Bounds,
  Setting,
  SettingDefinition,
  Settings,
  Values,
} from "../../sim/parts/settings/setting.ts";

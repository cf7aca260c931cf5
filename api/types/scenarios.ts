// Types for scenarios and runs

export type { Arbitrary } from "../../properties/generators/arbitrary.ts";
export type { RandomFaultKind } from "../../properties/generators/fault-parameters.ts";
export type { Machine } from "../../properties/generators/fault-targets.ts";
export type { DeployedSystem } from "../../scenarios/comparison/deployments.ts";
export type {
  DeployedIndex,
  DeployedTable,
  DescribedCapacity,
  DescribedConsumer,
  DescribedIndex,
  DescribedReader,
  DescribedScaling,
  DescribedTable,
  DescribedUpdate,
  StreamView,
} from "../../scenarios/engine/described-table.ts";
export type { CustomTarget } from "../../scenarios/engine/fuzz/custom-target.ts";
export type { Control, ControlTarget } from "../../scenarios/engine/overrides/controls.ts";
export type { ScenarioOrigin } from "../../scenarios/engine/overrides/variants.ts";
export type { Progress } from "../../scenarios/engine/run.ts";
export type {
  AnswerPart,
  AnswerSource,
  Figures,
  ScenarioAnswer,
  WithCallableAnswer,
} from "../../scenarios/engine/runner/evaluate/answer.ts";
export type {
  CaseFingerprint,
  FingerprintParts,
} from "../../scenarios/engine/runner/simulate/case-fingerprint.ts";
export type { Ending as RunEnding } from "../../scenarios/engine/runner/simulate/run-ending.ts";
export type { CaseSetup, MissingFeature, Transport } from "../../scenarios/engine/scenario.ts";
export type { ConsumerOption, TableNote, TableSetting } from "../../scenarios/engine/table-note.ts";
export type { FailedCheck, FailedRun } from "../../scenarios/engine/testing/check-failure.ts";
export type { Topic as ScenarioTopic } from "../../scenarios/engine/topics.ts";
export type { TableReader } from "../../scenarios/scenario-file/deployment/table.ts";
export type { CheckName } from "../../scenarios/scenario-file/schema/check-name.ts";
export type {
  CheckedDescription,
  CheckedEntry,
  CheckedKeys,
  CheckedLiterals,
  EntryChecks,
  RequireIf,
  UnknownKeys,
} from "../../scenarios/scenario-file/schema/checked-literals.ts";
export type {
  CheckedNames,
  FaultAlias,
  FaultFieldName,
  KnownNames,
  Spelling,
  Widened,
} from "../../scenarios/scenario-file/schema/description-type.ts";
export type { ExpectedMetrics } from "../../scenarios/scenario-file/schema/expected-bounds.ts";
export type { SchemaTypes } from "../../scenarios/scenario-file/schema/schema-types.generated.ts";
export type { ConsistencyLevel } from "../../scenarios/systems/registry/consistency-level.ts";
export type { SystemName } from "../../scenarios/systems/registry/databases.ts";
export type { RegionRouting } from "../../sim/client/client-state.ts";
export type { Between as FaultLinks, Place as FaultLocation } from "../../sim/faults/field.ts";
export type { FaultKindName } from "../../sim/faults/kinds.ts";
export type { Distribution, Sampler } from "../../sim/kernel/random/distribution.ts";
export type { DrawingLink, DrawingRole, DrawSource } from "../../sim/kernel/random/draw-source.ts";
export type { RandomStream } from "../../sim/kernel/random/random.ts";
export type { Scratch } from "../../sim/kernel/scratch.ts";
export type { MembershipChange } from "../../sim/kernel/system.ts";

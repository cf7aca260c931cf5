/**
 * What `import ... from "quorate"` gives: to write a scenario, to generate one, to run it, to make a
 * property of it, and to write a protocol. Everything else is at its own path: "quorate/scenarios/leader-crash",
 * "quorate/properties/histories/linearizable", "quorate/sim/faults/crash".
 */

export { replicasConverge } from "../properties/dynamodb/finals/replicas-converge.ts";
export type { SearchEvidence } from "../properties/evidence.ts";
export type { ScheduleOptions } from "../properties/generators/fault-schedule.ts";
export { faultSchedules } from "../properties/generators/fault-schedules.ts";
export {
  type OperationClass,
  type OperationOptions,
  operations,
  singleItemClasses,
} from "../properties/generators/operations.ts";
export { type ChangeOptions, settingChanges } from "../properties/generators/setting-changes.ts";
export {
  type DrawnOptions,
  drawnWorkloads,
  type WrittenOptions,
  writtenWorkload,
  writtenWorkloads,
} from "../properties/generators/workloads.ts";
export type { Guarantee, RunConditions } from "../properties/guarantee.ts";
export { acknowledgedWritesSurvive } from "../properties/histories/acknowledged-writes-survive.ts";
export { linearizable } from "../properties/histories/linearizable.ts";
export { recoversAfterHealing } from "../properties/histories/recovers-after-healing.ts";
export type {
  FinalProperty,
  HistoryProperty,
  Invariant,
  Property,
} from "../properties/property.ts";
export type { CaseResult, PropertyResult, RunResult } from "../properties/result.ts";
export {
  type CommitReader,
  type CommittedWrite,
  type Recorder,
  type SystemChecks,
  type SystemUnderTest,
  underTest,
} from "../properties/system-checks.ts";
export type { Timing } from "../properties/timing.ts";
export { type FuzzOptions, fuzz } from "../scenarios/engine/fuzz/fuzz.ts";
export type { FuzzGenerator, FuzzRun } from "../scenarios/engine/fuzz/fuzz-scenario.ts";
export { type RunOptions, type RunOutput, runScenario } from "../scenarios/engine/run.ts";
// To write a scenario.
export {
  breaks,
  type Case,
  type Expectation,
  holds,
  reached,
  type Scenario,
  scenario,
  type Tenant,
  type Topology,
} from "../scenarios/engine/scenario.ts";
// To run a scenario, and to make a property of it.
export { BrokenPromise } from "../scenarios/engine/testing/broken-promise.ts";
export {
  type ConformanceOptions,
  type ConformanceResult,
  conformanceOf,
} from "../scenarios/engine/testing/conformance.ts";
export {
  everyScenarioHolds,
  type GeneratedOptions,
} from "../scenarios/engine/testing/every-scenario-holds.ts";
export { everySeedHolds, type SeedOptions } from "../scenarios/engine/testing/every-seed-holds.ts";
// To generate: fast-check arbitraries.
export {
  generatedScenarios,
  type LoadPlace,
  type ScenarioOptions,
} from "../scenarios/engine/testing/generated-scenarios.ts";
export { type Protocol, protocol } from "../scenarios/engine/testing/protocol.ts";
export {
  /** @deprecated The name is `RandomFaultOptions`. */
  type RandomFaultOptions as HardshipOptions,
  type RandomFaultOptions,
  randomFaults,
  /** @deprecated The name is `randomFaults`. */
  randomFaults as hardships,
} from "../scenarios/engine/testing/random-faults.ts";
export { type SimulateOptions, simulate } from "../scenarios/engine/testing/simulate.ts";
export { type TopologyOptions, topologies } from "../scenarios/engine/testing/topologies.ts";
export { dynamodb, fleet } from "../scenarios/systems/dynamodb.ts";
export type { Call } from "../sim/client/call.ts";
export type { Driver } from "../sim/client/driver.ts";
export type { Request, RequestId, Response } from "../sim/client/operation.ts";
export type { WrittenRequest } from "../sim/client/request-log/written-log.ts";
export { poisson } from "../sim/client/workload/arrivals.ts";
export { uniformKeys, zipf } from "../sim/client/workload/keys.ts";
export { closedLoop, openLoop, type Workload } from "../sim/client/workload/workload.ts";
export type { FaultSpec } from "../sim/faults/schedule.ts";
export type { Observer, Step, World } from "../sim/kernel/observer.ts";
export type { Address, Effects, Event, Role, Survived } from "../sim/kernel/role.ts";
export type { Deployment, Plan, PostureNow, System, Zone } from "../sim/kernel/system.ts";
export { type Duration, ms, seconds, us } from "../sim/kernel/time.ts";
export { place } from "../sim/kernel/topology.ts";
export { carryOut, emptyStore, type ItemStore } from "../sim/parts/item-store.ts";
export { meteredAnswer as answer } from "../sim/parts/metered-answer.ts";
export { count, duration, onOff, share } from "../sim/parts/setting.ts";
export { region } from "../sim/systems/dynamodb/hardware.ts";

import * as fc from "fast-check";
import type { Property } from "../../../properties/contracts/property.ts";
import { formatCall } from "../../../properties/failure-timeline/call-text.ts";
import type { Arbitrary } from "../../../properties/generators/arbitrary.ts";
import { scheduleKeys } from "../../../properties/generators/schedule-keys.ts";
import {
  changeKeys,
  type SettingChangeOptions,
  settingChanges,
} from "../../../properties/generators/setting-changes.ts";
import { scriptedWorkloads } from "../../../properties/generators/workloads.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { describeFault, type FaultSpec } from "../../../sim/faults/schedule.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import { holds, type Scenario, scenario, type Topology } from "../scenario.ts";
import { type RandomFaultOptions, randomFaults } from "./random-faults.ts";
import { topologies } from "./topologies.ts";

export interface ScenarioOptions {
  readonly system: System;
  /** Checks that must pass in every run. Invariants are always checked as well. */
  readonly checks: readonly Property[];
  /** Default: `topologies()`. */
  readonly topology?: Arbitrary<Topology>;
  /** Default: `scriptedWorkloads` of up to 60 requests. */
  readonly workload?: (options: WorkloadContext) => Arbitrary<Workload>;
  /** Random fault options, or "none". Defaults to all kinds at normal intensity. */
  readonly faults?: RandomFaultOptions | "none";
  /** Settings to vary. Defaults to none. */
  readonly settings?: SettingChangeOptions;
  /** Length of the workload. Default 5 s. */
  readonly duration?: Duration;
}

const optionKeys: OptionKeys<ScenarioOptions> = {
  system: true,
  checks: true,
  topology: true,
  workload: true,
  duration: true,
  faults: scheduleKeys,
  settings: changeKeys,
};

/** The parameters for which a workload is generated. */
export interface WorkloadContext {
  /** Total number of clients. */
  readonly clients: number;
  readonly duration: Duration;
}

/**
 * Generates complete scenarios: a topology, a workload, faults and settings, each drawn from a
 * random subset of its kinds. They print as readable text, and shrink to fewer requests and fewer,
 * shorter faults.
 */
export function generatedScenarios(options: ScenarioOptions): Arbitrary<Scenario> {
  validateOptions("generatedScenarios", options, optionKeys);
  if (options.checks === undefined)
    throw new RangeError('generatedScenarios() needs the option "checks", such as [linearizable]');
  const { system, settings } = options;
  const changes = settings === undefined ? fc.constant({}) : settingChanges(system, settings);
  return fc
    .tuple(options.topology ?? topologies(), changes)
    .chain(([topology, texts]) => {
      const base = createBaseScenario(options, topology, system.with(texts));
      return fc.tuple(
        fc.constant(base),
        generateWorkloads(options, topology),
        generateFaults(options, base),
      );
    })
    .map(([base, workload, faults]) => withReadableOutput({ ...base, workload, faults }));
}

const defaultDuration = seconds(5);

function createBaseScenario(
  { checks, duration = defaultDuration }: ScenarioOptions,
  topology: Topology,
  system: System,
): Scenario {
  return scenario({
    name: "generated",
    question: "Does any check fail under a generated topology, workload and fault schedule?",
    source: "generated",
    topology,
    faults: [],
    duration,
    seeds: { first: 1, count: 1 },
    cases: [{ system, expect: checks.map(holds) }],
  });
}

function generateWorkloads(options: ScenarioOptions, { zones }: Topology): Arbitrary<Workload> {
  const { workload = scriptedWorkloads, duration = defaultDuration } = options;
  return workload({ clients: zones.reduce((sum, zone) => sum + (zone.clients ?? 0), 0), duration });
}

function generateFaults({ faults = {} }: ScenarioOptions, base: Scenario): Arbitrary<FaultSpec[]> {
  if (faults === "none") return fc.constant([]);
  return randomFaults(base, faults);
}

/**
 * Returns a copy of the scenario that fast-check prints as text, with one line for each request and
 * fault.
 */
const withReadableOutput = (scenario: Scenario): Scenario =>
  Object.assign({ ...scenario }, { [fc.toStringMethod]: () => formatScenario(scenario) });

function formatScenario({ topology, workload, faults, duration, cases }: Scenario): string {
  const zones = topology.zones.map(
    ({ name, machines, clients = 0 }) => `${name} (machines: ${machines}, clients: ${clients})`,
  );
  const changed = cases.flatMap(({ system }) =>
    system.settings.filter(({ isDefault }) => !isDefault),
  );
  return [
    `${cases.map(({ system }) => system.name).join(", ")} for ${formatDuration(duration)} in zones ${zones.join(", ")}`,
    ...changed.map(({ name, value }) => `${name} = ${value}`),
    ...(workload === undefined ? [] : formatWorkload(workload)),
    ...faults.map(describeFault),
  ].join("\n  ");
}

function formatWorkload(workload: Workload): readonly string[] {
  if (!isRecorded(workload)) {
    const { arrivals, mix } = workload;
    return [`arrivals ${JSON.stringify(arrivals)}, mix ${JSON.stringify(mix)}`];
  }
  const { times, clients, calls = [] } = workload.arrivals.log;
  return calls.map(
    (call, index) =>
      `${formatDuration(times[index]! as Duration)} client ${clients[index]!} ${formatCall(call)}`,
  );
}

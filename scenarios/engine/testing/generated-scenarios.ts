import fc from "fast-check";
import { scheduleKeys } from "../../../properties/generators/schedule-keys.ts";
import {
  type ChangeOptions,
  changeKeys,
  settingChanges,
} from "../../../properties/generators/setting-changes.ts";
import { writtenWorkloads } from "../../../properties/generators/workloads.ts";
import type { Property } from "../../../properties/property.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/options.ts";
import { holds, type Scenario, scenario, type Topology } from "../scenario.ts";
import { type RandomFaultOptions, randomFaults } from "./random-faults.ts";
import { withReadableOutput } from "./scenario-printer.ts";
import { topologies } from "./topologies.ts";

export interface ScenarioOptions {
  readonly system: System;
  /** Checks that must pass in every run. Invariants are always checked as well. */
  readonly checks?: readonly Property[];
  /** @deprecated Use `checks`. */
  readonly promises?: readonly Property[];
  /** Default: `topologies()`. */
  readonly topology?: fc.Arbitrary<Topology>;
  /** Default: `writtenWorkloads` of up to 60 requests. */
  readonly workload?: (options: LoadPlace) => fc.Arbitrary<Workload>;
  /** Random fault options, or "none". Defaults to all kinds at normal intensity. */
  readonly faults?: RandomFaultOptions | "none";
  /** Settings to vary. Defaults to none. */
  readonly settings?: ChangeOptions;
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
  promises: "checks",
};

/** The parameters for which a workload is generated. */
export interface LoadPlace {
  /** Total number of clients. */
  readonly clients: number;
  readonly duration: Duration;
}

/**
 * Generates complete scenarios: a topology, a workload, faults and settings, each drawn from a
 * random subset of its kinds. They print as readable text, and shrink to fewer requests and fewer,
 * shorter faults.
 */
export function generatedScenarios(options: ScenarioOptions): fc.Arbitrary<Scenario> {
  validateOptions("generatedScenarios", options, optionKeys);
  if ((options.checks ?? options.promises) === undefined)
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
  { promises = [], checks = promises, duration = defaultDuration }: ScenarioOptions,
  topology: Topology,
  system: System,
): Scenario {
  return scenario({
    name: "generated",
    question: "Does any check fail under a generated topology, workload and fault schedule?",
    source: "generated",
    claims: [],
    topology,
    faults: [],
    duration,
    seeds: { first: 1, count: 1 },
    cases: [{ system, expect: checks.map(holds) }],
  });
}

function generateWorkloads(options: ScenarioOptions, { zones }: Topology): fc.Arbitrary<Workload> {
  const { workload = writtenWorkloads, duration = defaultDuration } = options;
  return workload({ clients: zones.reduce((sum, zone) => sum + (zone.clients ?? 0), 0), duration });
}

function generateFaults(
  { faults = {} }: ScenarioOptions,
  base: Scenario,
): fc.Arbitrary<FaultSpec[]> {
  if (faults === "none") return fc.constant([]);
  return randomFaults(base, faults);
}

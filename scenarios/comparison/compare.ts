/**
 * Runs one scenario's requests and faults on several systems in turn. Like a single run, it is a
 * pure function.
 */

import type { ComparedSystem, Comparison } from "../../properties/comparison-result.ts";
import type { SystemUnderTest } from "../../properties/system-checks.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { type Progress, runScenario } from "../engine/run.ts";
import { toFaultBands } from "../engine/runner/fault-bands.ts";
import { prepare } from "../engine/runner/prepare.ts";
import { tool, version } from "../engine/runner/version.ts";
import type { Scenario } from "../engine/scenario.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import { withConsistencyLevel } from "./consistency-level.ts";
import type { Contender } from "./contenders.ts";
import { translateFaults } from "./fault-translation.ts";
import { createRunMonitor, withRunMonitor } from "./run-monitor.ts";
import { buildSharedWorld, findCaseForSystem, type SharedWorld } from "./shared-world.ts";
import { summarizeSystemRun } from "./system-summary.ts";

export type { Contender };

export interface CompareOptions {
  readonly seed: number;
  onProgress?(contender: string, done: Progress): void;
}

/** Number of time windows in the report's timeline. */
const windowCount = 100;

/**
 * Runs the scenario on each contender.
 *
 * @throws RangeError with a user-facing message if the scenario cannot be deployed on a system
 */
export function compare(
  scenario: Scenario,
  contenders: readonly Contender[],
  { seed, onProgress }: CompareOptions,
): Comparison {
  const world = buildSharedWorld(scenario, seed);
  const { faults, phases, clientSettings } = world.assembled;
  const window = Math.ceil(phases.loadEnds / windowCount);
  return {
    tool,
    version,
    scenario: scenario.name,
    question: scenario.question,
    seed,
    requests: { count: world.script.operations.length, hash: world.hash },
    faults: toFaultBands(faults, phases.loadEnds),
    loadEnds: phases.loadEnds,
    deadline: clientSettings.timeout / 1_000,
    window,
    systems: contenders.map((contender) =>
      runContender({ ...world, window }, contender, seed, (done) =>
        onProgress?.(contender.name, done),
      ),
    ),
  };
}

function runContender(
  world: SharedWorld & { readonly window: number },
  { name, system: defaultSystem, level, changes = {} }: Contender,
  seed: number,
  onProgress: (done: Progress) => void,
): ComparedSystem {
  const matchingCase = findCaseForSystem(world.scenario, defaultSystem.name);
  const system = (matchingCase?.system ?? defaultSystem).with(changes) as SystemUnderTest;
  const script = level === undefined ? world.script : withConsistencyLevel(world.script, level);
  // `world.like` is the case that supplies the workload. The empty check name keeps none of its
  // expectations.
  const buildScenario = (chosen: SystemUnderTest, faults: readonly FaultSpec[]): Scenario =>
    scriptedScenario(world.scenario, { ...world.like, system: chosen }, { ...script, faults }, "");
  const [faultFree] = prepare(buildScenario(system, []), { seed, changes: {} });
  const { deployment, placements } = faultFree!.assembled;
  const { faults, lacks: missingMachines } = translateFaults(
    script.faults,
    world.assembled.deployment,
    deployment,
  );
  const roles = [...new Set(placements.map(({ role }) => role))];
  const monitor = createRunMonitor(system, roles);
  const { recording } = runScenario(buildScenario(withRunMonitor(system, monitor), faults), {
    seed,
    changes: {},
    mode: "fast",
    record: false,
    onProgress,
  });
  return {
    ...summarizeSystemRun(name, world, monitor.seen(), recording.result.cases[0]!),
    ...(missingMachines.length === 0 ? {} : { lacks: missingMachines }),
  };
}

/** One scenario's requests and faults on several systems, one after the other. Pure, as a run is. */

import type { ComparedSystem, Comparison } from "../../properties/comparison-result.ts";
import type { SystemUnderTest } from "../../properties/system-checks.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { type Progress, runScenario } from "../engine/run.ts";
import { bandsOf } from "../engine/runner/bands.ts";
import { prepare } from "../engine/runner/prepare.ts";
import { tool, version } from "../engine/runner/version.ts";
import type { Scenario } from "../engine/scenario.ts";
import { scriptedScenario } from "../engine/shrinking/scripted-scenario.ts";
import { atLevel, type Level } from "./at-level.ts";
import { sameFaults } from "./same-faults.ts";
import { ownCase, type SharedWorld, sharedWorld } from "./shared-world.ts";
import { watched, watchRun } from "./watch.ts";
import { whatCameOut } from "./what-came-out.ts";

/** Who takes part. */
export interface Contender {
  /** "cassandra:ONE" */
  readonly name: string;
  /** With its usual settings; where the scenario has a case of it, that one's are used. */
  readonly system: SystemUnderTest;
  /** Consistency of all requests. Absent: as the scenario asks. */
  readonly level?: Level;
  /** Settings of the system as texts, where these decide its consistency. */
  readonly changes?: Readonly<Record<string, string>>;
}

export interface CompareOptions {
  readonly seed: number;
  onProgress?(contender: string, done: Progress): void;
}

/** How many stretches of a run a page draws. */
const windows = 100;

/** Throws a RangeError, whose message is a sentence, for what cannot be laid out. */
export function compare(
  scenario: Scenario,
  contenders: readonly Contender[],
  { seed, onProgress }: CompareOptions,
): Comparison {
  const world = sharedWorld(scenario, seed);
  const { faults, phases, clientSettings } = world.assembled;
  const window = Math.ceil(phases.loadEnds / windows);
  return {
    tool,
    version,
    scenario: scenario.name,
    question: scenario.question,
    seed,
    requests: { count: world.script.operations.length, hash: world.hash },
    faults: bandsOf(faults, phases.loadEnds),
    loadEnds: phases.loadEnds,
    deadline: clientSettings.timeout / 1_000,
    window,
    systems: contenders.map((contender) =>
      runOne({ ...world, window }, contender, seed, (done) => onProgress?.(contender.name, done)),
    ),
  };
}

function runOne(
  world: SharedWorld & { readonly window: number },
  { name, system: usual, level, changes = {} }: Contender,
  seed: number,
  onProgress: (done: Progress) => void,
): ComparedSystem {
  const own = ownCase(world.scenario, usual.name);
  const system = (own?.system ?? usual).with(changes) as SystemUnderTest;
  const script = level === undefined ? world.script : atLevel(world.script, level);
  const laidOut = (chosen: SystemUnderTest, faults: readonly FaultSpec[]): Scenario =>
    scriptedScenario(world.scenario, { ...world.like, system: chosen }, { ...script, faults }, "");
  const [calm] = prepare(laidOut(system, []), { seed, changes: {} });
  const { deployment, placements } = calm!.assembled;
  const { faults, lacks } = sameFaults(script.faults, world.assembled.deployment, deployment);
  const roles = [...new Set(placements.map(({ role }) => role))];
  const watch = watchRun(system, roles);
  const { recording } = runScenario(laidOut(watched(system, watch), faults), {
    seed,
    changes: {},
    mode: "fast",
    record: false,
    onProgress,
  });
  return {
    ...whatCameOut(name, world, watch.seen(), recording.result.cases[0]!),
    ...(lacks.length === 0 ? {} : { lacks }),
  };
}

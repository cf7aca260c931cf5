/** The tasks of `run --claims`: one for each seed of each scenario. */

import type { RunResult } from "../../../properties/results/run-result.ts";
import { findScenario } from "../../catalog/catalog.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import type { TaskList, TaskRunner } from "../../parallel/task-list.ts";
import type { Io } from "../../terminal/io.ts";
import type { RunRequest } from "./run-request.ts";
import { runSeed } from "./run-seed.ts";
import { storeRun } from "./store-run.ts";

/** The plan for one scenario: its run request, seeds and output folder. */
export interface ClaimRunPlan<Request = RunRequest> {
  readonly request: Request;
  readonly seeds: SeedRange;
  readonly folder: string | undefined;
}

interface ClaimRun {
  readonly result: RunResult;
  /** The text for standard error, which only the main thread can print. */
  readonly notes: string;
}

/** A scenario contains functions, so a worker thread loads its own copy. */
type PortablePlan = ClaimRunPlan<Omit<RunRequest, "scenario">>;

export const countSeeds = ({ seeds }: PortablePlan): number => seeds.last - seeds.first + 1;

export function listClaimTasks(io: Io, plans: readonly ClaimRunPlan[]): TaskList<ClaimRun> {
  return {
    kind: "claims",
    input: plans.map(({ request: { scenario: _, ...request }, ...plan }) => ({ ...plan, request })),
    count: plans.reduce((sum, plan) => sum + countSeeds(plan), 0),
    run(index) {
      const { position, seed } = locateTask(plans, index);
      io.showProgress?.(formatTitle(plans, position, seed));
      return runPlan(io, plans[position]!, seed);
    },
  };
}

export const loadClaimRunner =
  (io: Io, plans: readonly PortablePlan[]): TaskRunner<ClaimRun> =>
  async (index) => {
    const { position, seed } = locateTask(plans, index);
    const plan = plans[position]!;
    io.showProgress?.(formatTitle(plans, position, seed));
    const { parameters } = plan.request;
    const scenario = applyScenarioOptions(
      await findScenario(io, parameters.scenario, { fileTables: parameters.fileTables }),
      parameters,
    );
    return runPlan(io, { ...plan, request: { ...plan.request, scenario } }, seed);
  };

const formatTitle = (plans: readonly PortablePlan[], position: number, seed: number): string =>
  `${plans[position]!.request.parameters.scenario} (${position + 1} of ${plans.length}), seed ${seed}`;

function locateTask(plans: readonly PortablePlan[], index: number) {
  let [position, offset] = [0, index];
  for (; offset >= countSeeds(plans[position]!); position += 1) {
    offset -= countSeeds(plans[position]!);
  }
  return { position, seed: plans[position]!.seeds.first + offset };
}

function runPlan(io: Io, { request, folder }: ClaimRunPlan, seed: number): ClaimRun {
  const { output } = runSeed(request, { seed, record: folder !== undefined });
  let notes = "";
  const err = { ...io.err, write: (text: string) => void (notes += text) };
  if (folder !== undefined) storeRun({ ...io, err }, folder, request, output);
  return { result: output.recording.result, notes };
}

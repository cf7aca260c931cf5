import type { RunResult } from "../../../properties/results/run-result.ts";
import { sampleCases } from "../../../properties/study/sample.ts";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import { withExtraFaults } from "../../../scenarios/engine/guided-search/guide.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { skipFaultGuards } from "../../../scenarios/engine/runner/evaluate/fault-effects.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { seedVerdict } from "../../../scenarios/engine/search-verdict.ts";
import type { FileContent } from "../../../scenarios/fault-matrix/columns.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { describeUserCodeError } from "../../catalog/user-scenario/user-code-error.ts";
import { scratchFile } from "../../files/scratch-file.ts";
import { createCrashLine, createSeedLine, type SeedLine } from "../../formats/seed-line.ts";
import type { StoredInputs } from "../../formats/stored-inputs.ts";
import type { SweepPlan, SweepUnit } from "../../formats/sweep-plan.ts";
import { applyScenarioOptions, type ScenarioOptions } from "../../options/scenario-options.ts";
import { applyVariant } from "../../options/vary.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import { runAndAwaitTimers } from "../../process/real-timers.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatUnitReplay } from "./failure-groups.ts";

/** One run of a sweep, with the options specific to that run. */
export interface RunOrder extends SweepUnit {
  readonly coverage?: true;
  /** Faults to use instead of randomly generated ones. */
  readonly faults?: readonly FaultSpec[];
}

export interface SweepInputs {
  readonly sharedOptions: SweepPlan["manner"];
  /** The content of each YAML or JSON scenario by name, for workers on other machines. */
  readonly texts?: Readonly<Record<string, string>> | undefined;
  /** The table files that the cells of a fault matrix refer to. */
  readonly tables?: FileContent["tables"];
  /** The content of `--workload`. */
  readonly workload?: Workload;
  /** True for `run --seeds`, which counts every check and ends at the first exception. */
  readonly isCampaign?: true;
}

export interface WorkerTask extends RunOrder, SweepInputs {
  /** The URL of the folder that contains the scenarios. */
  readonly scenarios: string;
  /**
   * The base directory for the paths of user scenarios. If it is absent, user scenarios cannot be
   * run.
   */
  readonly directory?: string | undefined;
  readonly inputs?: StoredInputs;
}

/**
 * Performs one run. An exception is returned as a result line, so that one crash does not abort the
 * other runs.
 */
export async function runUnit(task: WorkerTask): Promise<SeedLine> {
  const { scenarios, directory, coverage, faults, scenario: name, seed, variant, workload } = task;
  if (variant?.cell) return runMatrixCell(task);
  const options = applyVariant(task.sharedOptions, variant);
  const { changes, maxEvents, mode = "fast" } = options;
  const io = { scenarios: new URL(scenarios), directory };
  const source = await findScenario(io, name, {
    ...options,
    replacement: workload,
    text: task.texts?.[name],
    ...task.inputs,
  });
  const configured = configure(source, options);
  const scenario = faults === undefined ? configured : withExtraFaults(configured, faults);
  const scratch = scratchFile();
  try {
    const run = await runAndAwaitTimers(() =>
      runScenario(scenario, {
        seed,
        settings: changes,
        mode,
        scratch,
        record: false,
        skipsMetrics: name.startsWith(fuzzPrefix) && !variant && !task.isCampaign,
        ...(workload && { workload }),
        ...(maxEvents === undefined ? {} : { maxEvents }),
        ...(coverage ? { coverage } : {}),
      }),
    );
    const result = skipFaultGuards(run.recording.result);
    return {
      ...createSeedLine(result, coverage ? run.reached : undefined),
      ...(faults && { faults }),
      ...(variant && { variant }),
      // Generated deployments differ between seeds, so their metrics are comparable only in pairs.
      ...((!source.generate || variant) && { samples: sampleCases(result) }),
      ...(task.isCampaign && { campaign: listCampaignDetails(result) }),
    };
  } catch (error) {
    if (task.isCampaign)
      throw error instanceof UsageError
        ? error
        : new OwnCrash(error, formatUnitReplay(task, options));
    const userError = describeUserCodeError(error, directory ?? "");
    return {
      ...createCrashLine(task, userError ?? error),
      ...(userError !== undefined && { inUserCode: true }),
      ...(variant && { variant }),
    };
  } finally {
    scratch.close();
  }
}

async function runMatrixCell(task: WorkerTask): Promise<SeedLine> {
  const {
    scenario,
    seed,
    tables = [],
    sharedOptions: { maxEvents },
  } = task;
  const { cell, ...variant } = task.variant!;
  const { runCell } = await import("../../../scenarios/fault-matrix/run-matrix.ts");
  return runCell(cell!, tables, { seed, ...(maxEvents && { maxEvents }) }).then(
    ({ result, outcome }) => ({
      ...createSeedLine({ ...result, scenario }),
      variant,
      samples: sampleCases(result),
      ...outcome,
    }),
    (error) => ({ ...createCrashLine(task, error), variant }),
  );
}

/** The seeds of one combination share a scenario, so that it is previewed only once. */
const configuredScenarios = new WeakMap<Scenario, Map<string, Scenario>>();

function configure(source: Scenario, options: ScenarioOptions): Scenario {
  const byOptions = configuredScenarios.get(source) ?? new Map<string, Scenario>();
  const key = JSON.stringify(options);
  const scenario = byOptions.get(key) ?? applyScenarioOptions(source, options);
  configuredScenarios.set(source, byOptions.set(key, scenario));
  return scenario;
}

const listCampaignDetails = ({ cases, sentence }: RunResult) => ({
  cases: cases.map((each) => ({
    name: each.name,
    properties: each.properties.map(({ name, expected, verdict }) => ({ name, expected, verdict })),
  })),
  ...(seedVerdict({ cases }) !== "holds" && {
    sentence,
  }),
});

export const createUnitRunner =
  (_: unknown, input: { shared: Omit<WorkerTask, keyof RunOrder>; orders: readonly RunOrder[] }) =>
  (index: number): Promise<SeedLine> =>
    runUnit({ ...input.orders[index]!, ...input.shared });

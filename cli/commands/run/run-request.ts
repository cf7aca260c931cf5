import type { RegionalPrices } from "../../../properties/results/bills.ts";
import type { CapacityTargets } from "../../../properties/results/capacity-result.ts";
import { hasTargets } from "../../../properties/results/capacity-result.ts";
import { defaultPrices } from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import type { AnswerOptions } from "../../../scenarios/capacity/case-plan.ts";
import type { RunOptions } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import type { SystemFlag } from "../../catalog/system-suffix.ts";
import type { RunParameters, SeedRange } from "../../formats/run-types.ts";
import { listTargetArgs, readTargets, type TargetFlags } from "../../options/capacity-targets.ts";
import { type FaultFlags, readFaultFlags } from "../../options/fault-flags.ts";
import { parseJobs } from "../../options/jobs.ts";
import { parseScale } from "../../options/scale-flag.ts";
import { applyScenarioOptions, parseLength } from "../../options/scenario-options.ts";
import { type SdkFlag, sdkSetting } from "../../options/sdk-flag.ts";
import { type ChosenSeed, chooseRunSeed, chooseSeed, parseSeedRange } from "../../options/seed.ts";
import { checkChanges, readChanges } from "../../options/settings.ts";
import { validateRun } from "../../options/validate-run.ts";
import type { VaryFlags } from "../../options/vary.ts";
import { isStudy, loadVariant } from "../../options/vary.ts";
import { hasCapacityAnswer } from "../../options/workload/file-plan.ts";
import { type LoadFlags, readTableAndWorkload } from "../../options/workload/load-flags.ts";
import { chooseWorkload, type WorkloadInput } from "../../options/workload-input.ts";
import { UsageError } from "../../process/usage-error.ts";
import { replayCommand } from "../../run-store/replay-command.ts";
import type { PageFlag } from "../../run-store/single-page.ts";
import type { Io } from "../../terminal/io.ts";
import type { OutputFlags } from "../command.ts";
import { toPlanOptions } from "./plan-options.ts";
import { readPrices } from "./price-file.ts";

export interface RunFlags
  extends FaultFlags,
    LoadFlags,
    PageFlag,
    SdkFlag,
    SystemFlag,
    TargetFlags,
    VaryFlags,
    OutputFlags {
  readonly claims?: readonly string[];
  readonly jobs?: string;
  readonly scenario?: string;
  readonly seed?: string;
  readonly seeds?: string;
  readonly set?: readonly string[];
  readonly out?: string;
  /** The names of the metrics to print in the summary. */
  readonly metrics?: readonly string[];
  readonly bill?: true;
  readonly advise?: true;
  readonly prices?: string;
  readonly workload?: string;
  readonly scale?: string;
  readonly check?: true;
  readonly checkDeterminism?: true;
  readonly maxEvents?: string;
  /** The number of random server priority orders per run. */
  readonly pct?: string;
  readonly for?: string;
  readonly mainOnly?: true;
  readonly report: boolean;
  readonly reportOnly?: true;
  readonly shrink?: boolean;
  readonly traceAll?: true;
  readonly verbose?: true;
}

export interface RunRequest {
  readonly scenario: Scenario;
  /** The parameters that determine the run, from which the replay command is built. */
  readonly parameters: RunParameters;
  /** Where the seed came from, such as the command line or a random draw. */
  readonly seedFrom: ChosenSeed["seedFrom"];
  readonly seeds: SeedRange | undefined;
  /** The workload from `--workload`, if any. */
  readonly input: WorkloadInput | undefined;
  /** The prices for the bill. Absent if no bill was requested. */
  readonly prices?: RegionalPrices;
  readonly targets?: CapacityTargets;
  /** The check that a shrunk file fails. The run proves nothing if the case no longer has it. */
  readonly requiredCheck?: string;
  readonly flags: RunFlags;
}

/**
 * Validates the flags and reads the workload, if there is one.
 *
 * @param isPartial the command may run only the beginning, and limits the size of that part
 * @param runsFileSeeds the command is a study, which uses the `seeds` of a file
 * @throws UsageError for invalid input
 */
export function readRequest(
  io: Io,
  scenario: Scenario,
  flags: RunFlags,
  { isPartial = false, runsFileSeeds = false } = {},
): RunRequest {
  const changes = readChanges([...sdkSetting(flags), ...(flags.set ?? [])], scenario);
  const seeds = flags.seeds === undefined ? undefined : parseSeedRange(flags.seeds);
  const { seed, seedFrom } =
    seeds !== undefined
      ? { seed: seeds.first, seedFrom: "given" as const }
      : runsFileSeeds
        ? chooseSeed(io, flags.seed, scenario.file?.seed)
        : chooseRunSeed(io, flags.seed, scenario);
  const maxEvents = flags.maxEvents === undefined ? undefined : parseLimit(flags.maxEvents);
  const pct = flags.pct === undefined ? undefined : parseDepth(flags.pct);
  const scale = parseScale(flags);
  validateOutputFlags(flags);
  const prices = flags.prices === undefined ? defaultPrices : readPrices(io, flags.prices);
  const isBilled = flags.bill === true || flags.prices !== undefined;
  const targets = readTargets(flags);
  if ((flags.advise || hasTargets(targets)) && !hasCapacityAnswer(scenario)) {
    throw new UsageError(
      `${flags.advise ? "--advise needs" : "--max-throttled and --max-cost need"} my-table or a DynamoDB table under the key table, which ${scenario.name} does not have`,
    );
  }
  const overrides = readTableAndWorkload(io, flags);
  const input =
    flags.workload === undefined
      ? undefined
      : chooseWorkload(io, flags.workload, {
          scale,
          flags: overrides.load,
          table: overrides.table?.described,
          scenario,
        });
  const parameters: RunParameters = {
    scenario: scenario.name,
    seed,
    mode: flags.check ? "check" : "fast",
    changes,
    ...(input === undefined ? {} : { workload: input.source }),
    ...overrides,
    ...readFaultFlags(io, flags),
    ...(pct === undefined ? {} : { pct }),
    ...(flags.for === undefined ? {} : { for: formatDuration(parseLength(flags.for)) }),
    ...(flags.mainOnly ? { mainOnly: true } : {}),
    ...(maxEvents === undefined ? {} : { maxEvents }),
  };
  const chosen = applyScenarioOptions(scenario, parameters);
  const skipsSize = isPartial || isStudy(chosen, flags);
  validateRun(chosen, parameters, { workload: input?.workload, skipsSize });
  return {
    scenario: chosen,
    parameters,
    seedFrom,
    seeds,
    input,
    ...(isBilled && { prices }),
    targets,
    flags,
  };
}

/** Reads the scenario again for the request's `--workload`, which needed the names of its tables. */
export async function startForWorkload(
  { scenarios, directory }: Io,
  request: RunRequest,
): Promise<RunRequest> {
  const { parameters, input } = request;
  if (input === undefined || !hasCapacityAnswer(request.scenario)) return request;
  const io = { scenarios, directory };
  const { scenario } = await loadVariant(io, parameters.scenario, parameters, {}, input.workload);
  return { ...request, scenario };
}

export function validateOutputFlags({ jobs, out }: RunFlags): void {
  parseJobs(jobs);
  if (out === "") throw new UsageError("--out is empty: expected the path of a folder");
}

/** Returns the length of the longest case's workload in µs, if `--for` limits it. */
export const findLoadEnd = ({ scenario, parameters, input }: RunRequest): number | undefined =>
  parameters.for === undefined
    ? undefined
    : checkChanges(scenario, parameters.changes, input?.workload);

/** A request log that is too long for memory is in a scratch file, which other threads cannot read. */
export const canCopyWorkload = ({ input }: RunRequest): boolean =>
  input?.log?.scratch === undefined;

export function warnAboutUnusedJobs(io: Io, { flags }: RunRequest): void {
  if (flags.jobs === undefined || parseJobs(flags.jobs) === 1) return;
  io.err.write(
    "quorate: warning: --jobs has no effect, because this workload is too long to copy between threads\n",
  );
}

export function createRunOptions(
  {
    parameters,
    input,
    prices,
    targets,
  }: Pick<RunRequest, "parameters" | "input" | "prices" | "targets">,
  seed: number,
  record: boolean,
): RunOptions {
  const { changes, mode, maxEvents } = parameters;
  const metricsPlan = input?.sourceMetrics && {
    ...toPlanOptions({ parameters, input, prices }),
    seed,
  };
  const options: RunOptions & AnswerOptions = {
    seed,
    settings: changes,
    mode,
    record,
    testsCauses: "shown",
    ...(input === undefined ? {} : { workload: input.workload }),
    ...(metricsPlan && { metricsPlan }),
    ...(maxEvents === undefined ? {} : { maxEvents }),
    ...(prices === undefined ? {} : { usage: true, prices }),
    targets,
  };
  return options;
}

/** Returns the command that reproduces the run and its verdict. */
export const formatRunCommand = (
  { parameters, flags }: RunRequest,
  seed = parameters.seed,
): string => [replayCommand({ ...parameters, seed }), ...listTargetArgs(flags)].join(" ");

export function parseLimit(text: string): number {
  const limit = /^\d+$/.test(text) ? Number(text) : 0;
  if (limit >= 1 && Number.isSafeInteger(limit)) return limit;
  throw new UsageError(`invalid --max-events "${text}": expected an integer of at least 1`);
}

export function parseDepth(text: string): number {
  const depth = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (depth >= 1) return depth;
  throw new UsageError(
    `invalid --pct "${text}": expected the number of priority orders per run, at least 1`,
  );
}

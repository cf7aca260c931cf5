import { resolve } from "node:path";
import { Option } from "commander";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { listScenarioFiles } from "../../catalog/catalog-files.ts";
import { isDataFile } from "../../catalog/user-scenario/path.ts";
import { readScenarioText } from "../../catalog/user-scenario/scenario-text.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { readTargets } from "../../options/capacity-targets.ts";
import { parseScale } from "../../options/scale-flag.ts";
import { type SdkFlag, sdkOption, sdkSetting } from "../../options/sdk-flag.ts";
import { chooseSeed } from "../../options/seed.ts";
import { collect, parseChanges, resolveTableChanges } from "../../options/settings.ts";
import { rejectVary } from "../../options/vary.ts";
import { findDefaultScenario, isAboutTable } from "../../options/workload/file-plan.ts";
import {
  type LoadFlags,
  readTableAndWorkload,
  withLoadFlags,
} from "../../options/workload/load-flags.ts";
import { describeUserTable, resolveUserTable } from "../../options/workload/user-table.ts";
import { workloadLines } from "../../options/workload/workload-lines.ts";
import {
  type MetricsInput,
  readWorkloadFile,
  type WorkloadInput,
} from "../../options/workload-input.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { displayPath, type InputFile, isFolder, readInputFile } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { scenarioOption } from "../replay/stored-argument.ts";
import { loadStoredScenario, rejectUnrepeatable } from "../replay/stored-version.ts";
import { toPlanOptions } from "../run/plan-options.ts";
import { readPrices } from "../run/price-file.ts";
import { computeAdvice } from "./advice.ts";
import { renderAdvice } from "./advice-summary.ts";

interface Flags extends LoadFlags, SdkFlag {
  readonly maxThrottled?: string;
  readonly scenario?: string;
  readonly workload?: string;
  readonly scale?: string;
  readonly prices?: string;
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly json?: true;
  readonly color: boolean;
}

/** `quorate advise`: recommends a configuration that meets a throttling target with headroom. */
export const adviseCommand: CommandFactory = (io, done) =>
  withLoadFlags(
    createCommand(io, "advise", "recommend a DynamoDB configuration for a workload")
      .argument(
        "[what]",
        "a scenario's name or file, the folder or config.json of its run, or a workload file",
      )
      .option(
        "--max-throttled <share>",
        "the share of requests that may be throttled after retries; default 0.1%",
      )
      .option("--workload <file>", "CloudWatch metrics, a request log, or preset:<name>")
      .option("--scale <factor>", "multiply the request rate of the workload file")
      .option("--prices <file>", "use the prices in this JSON file instead of those of us-east-1")
      .option(
        "--seed <n>",
        "the seed of every plan; default a scenario file's seed, else $QUORATE_SEED, else 1",
      )
      .addOption(sdkOption())
      .addOption(scenarioOption())
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--json", "print only one JSON document on standard output")
      // `advise` writes no report, but accepts this flag so that `plan` commands can be reused.
      .addOption(new Option("--no-report").hideHelp())
      .option("--no-color", "disable colors, like the NO_COLOR environment variable"),
  )
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate advise --wcu 100 --rate 120/s --writes 1",
        output: ["…", "possible fixes", "…", "… on-demand mode", "…"],
      }),
    )
    .action(async (source: string | undefined, flags: Flags) => {
      const { maxThrottled } = readTargets(flags);
      const { parameters, input, notes, ...origin } = await readAdviceRequest(io, source, flags);
      const prices = flags.prices === undefined ? undefined : readPrices(io, flags.prices);
      let result: ReturnType<typeof computeAdvice>;
      try {
        const onTrial = (trialDescription: string): void => io.showProgress?.(trialDescription);
        const options = { maxThrottled, onTrial, skipsLatency: !flags.json };
        result = computeAdvice(
          { ...toPlanOptions({ parameters, input, prices }), ...options },
          parameters,
          { priceFile: flags.prices, ...origin },
        );
      } finally {
        io.showProgress?.();
      }
      const table = origin.scenario && isAboutTable(origin.scenario) ? undefined : result.table;
      const inputNotes = [
        ...notes,
        ...describeUserTable({ ...parameters, ...(table && { table }) }),
        ...describeInput(input),
      ];
      const advice = { ...result.advice, notes: [...inputNotes, ...result.advice.notes] };
      io.out.write(
        flags.json
          ? `${printableJson(advice, 2)}\n`
          : renderAdvice(
              advice,
              createPaint(io.out, io, flags.color),
              getOutputWidth(io.out),
              resolveUserTable(parameters),
            ),
      );
      done(exitCode.holds);
    });

interface AdviceRequest {
  readonly scenario: Scenario | undefined;
  readonly isNamed?: boolean;
  readonly parameters: RunParameters;
  readonly input: WorkloadInput | MetricsInput | undefined;
  readonly notes: readonly string[];
}

async function readAdviceRequest(
  io: Io,
  source: string | undefined,
  flags: Flags,
): Promise<AdviceRequest> {
  const overrides = readTableAndWorkload(io, { workload: source, ...flags });
  const run = source === undefined ? undefined : readStoredRunFile(io, source);
  if (run === undefined) {
    if (flags.scenario !== undefined)
      throw new UsageError("--scenario applies only to a stored run: expected a run's folder");
    const [name, argument] =
      source && isScenario(io, source) ? [source] : [findDefaultScenario(flags), source];
    if (argument !== undefined && flags.workload !== undefined)
      throw new UsageError(`expected one workload, but got "${argument}" and --workload`);
    const workload = argument ?? flags.workload;
    const changes = parseChanges([...sdkSetting(flags), ...(flags.set ?? [])]);
    const scenario =
      name === undefined ? undefined : await findScenario(io, name, { changes, ...overrides });
    if (scenario) rejectVary("advise", scenario, flags);
    const { seed, seedFrom } = chooseSeed(io, flags.seed, scenario?.file?.seed);
    const scale = parseScale({ ...flags, ...(workload !== undefined && { workload }) });
    const input =
      workload === undefined ? undefined : readInput(io, workload, scale, overrides, scenario);
    const parameters: RunParameters = {
      scenario: name ?? "my-table",
      seed: seedFrom === "drawn" ? 1 : seed,
      mode: "fast",
      changes: resolveTableChanges(changes, scenario),
      ...overrides,
      ...(input && { workload: input.source }),
    };
    return { scenario, isNamed: name === source, parameters, input, notes: [] };
  }
  const recorded = parseRunFile(run.text, displayPath(io, run.file)).run;
  if (recorded.shrunk)
    throw new UsageError(`${source} is the run of a shrunk file: expected a run with a workload`);
  const sources = { file: run.file, flags, followsPaths: !run.isReport };
  const { scenario, stored: parameters } = await rejectUnrepeatable(recorded, () =>
    loadStoredScenario(io, recorded, sources),
  );
  const { workload } = parameters;
  const hasOverridingFlags =
    Object.keys(overrides).length > 0 ||
    (flags.workload ?? flags.set ?? flags.sdk ?? flags.scale ?? flags.seed) !== undefined;
  const ignoredFlagsNote =
    "The stored run defines the table, workload, settings and seed, so flags for them were ignored.";
  return {
    scenario,
    parameters,
    input: workload && readInput(io, workload.from, workload.scale, parameters, scenario),
    notes: hasOverridingFlags ? [ignoredFlagsNote] : [],
  };
}

/** CloudWatch metrics and request logs can be JSON or YAML too, but have no key `systems`. */
function isScenario(io: Io, path: string): boolean {
  if (!isDataFile(path)) return listScenarioFiles(io.scenarios).has(resolveScenarioAlias(path));
  try {
    const text = readScenarioText(resolve(io.directory, path), path);
    return /^systems\s*:/m.test(text) || Object.hasOwn(tryParseJson(text) ?? {}, "systems");
  } catch (error) {
    // The reader of workload files reports its own errors.
    if (error instanceof UsageError) return false;
    throw error;
  }
}

const readInput = (
  io: Io,
  path: string,
  scale: number,
  { table, load = {}, workload }: Pick<RunParameters, "table" | "load" | "workload">,
  scenario: Scenario | undefined,
): WorkloadInput | MetricsInput =>
  readWorkloadFile(io, path, {
    scale,
    flags: load,
    table: table?.described,
    scenario,
    secretPositions: workload?.secretPositions,
  });

const describeInput = (input: AdviceRequest["input"]): readonly string[] =>
  input !== undefined && "metrics" in input
    ? (input.metrics.remarks ?? [])
    : workloadLines(input).map(([name, text]) => (name === "columns" ? `columns: ${text}` : text));

/** Returns undefined if the path is not a stored run, in which case it may be a workload file. */
function readStoredRunFile(io: Io, source: string): InputFile | undefined {
  const isRun = source.endsWith("config.json") || isFolder(resolve(io.directory, source));
  return isRun ? readInputFile(io, source) : undefined;
}

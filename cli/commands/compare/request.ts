import { findBaseCase } from "../../../scenarios/comparison/base-case.ts";
import { explainNotComparable } from "../../../scenarios/comparison/comparable.ts";
import type { CompareOptions, Contender } from "../../../scenarios/comparison/compare.ts";
import { addLevelsToNames, loadContenders } from "../../../scenarios/comparison/contenders.ts";
import {
  distributeChanges,
  resolveComparedNames,
} from "../../../scenarios/comparison/setting-changes.ts";
import { applyTopologyChanges } from "../../../scenarios/engine/overrides/topology-changes.ts";
import type { Case, Scenario } from "../../../scenarios/engine/scenario.ts";
import { listedSystems } from "../../../scenarios/systems/registry/databases.ts";
import { at } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { findScenario, previewFile } from "../../catalog/catalog.ts";
import { loadForSystems } from "../../catalog/other-systems.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { isDataFile } from "../../catalog/user-scenario/path.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { readFaultFlags, rejectLateFaults } from "../../options/fault-flags.ts";
import { type Parallelism, parseParallelism } from "../../options/jobs.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { applyScenarioOptions, hasFixedLength } from "../../options/scenario-options.ts";
import { type ChosenSeed, chooseRunSeed, parseSeedRange } from "../../options/seed.ts";
import { parseChanges } from "../../options/settings.ts";
import { rejectVary } from "../../options/vary.ts";
import { type LoadFlags, readTableAndWorkload } from "../../options/workload/load-flags.ts";
import { rejectAsUsage, UsageError, withRangeErrorsAsUsage } from "../../process/usage-error.ts";
import { formatTableArgs, formatWorkloadArgs } from "../../run-store/replay-command.ts";
import type { PageFlag } from "../../run-store/single-page.ts";
import type { Io } from "../../terminal/io.ts";
import { parseLimit } from "../run/run-request.ts";

export interface CompareFlags extends LoadFlags, PageFlag {
  readonly systems?: string;
  readonly faults?: string;
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly seeds?: string;
  readonly maxEvents?: string;
  readonly pacelc?: true;
  readonly jobs?: string;
  readonly out?: string;
  readonly report: boolean;
  readonly verbose?: true;
  readonly json?: true;
  readonly color: boolean;
}

/**
 * The parsed flags of a comparison, as plain data. Worker threads receive it, so that they neither
 * read an input file again nor draw another seed.
 */
export interface CompareInput {
  readonly name: string;
  readonly flags: CompareFlags;
  readonly load: ReturnType<typeof readTableAndWorkload>;
  readonly faults: ReturnType<typeof readFaultFlags>;
  readonly seeds: SeedRange | undefined;
  readonly chosen: ChosenSeed;
}

export interface CompareRequest extends ChosenSeed {
  readonly scenario: Scenario;
  readonly contenders: readonly Contender[];
  /** The contenders' names without the levels that the workload adds, as the JSON has them. */
  readonly listedNames: readonly string[];
  readonly options: Omit<CompareOptions, "seed">;
  readonly seeds: SeedRange | undefined;
  readonly flags: CompareFlags;
  /** The words of the replay command, without the seed. */
  readonly replayWords: readonly string[];
  readonly input: CompareInput;
  readonly parallelism: Parallelism;
}

/** @throws UsageError for invalid input */
export async function readComparison(
  io: Io,
  name: string,
  flags: CompareFlags,
): Promise<CompareRequest> {
  const seeds = flags.seeds === undefined ? undefined : parseSeedRange(flags.seeds);
  if (flags.out === "") throw new UsageError("--out is empty: expected the path of a folder");
  const load = readTableAndWorkload(io, flags);
  const faults = readFaultFlags(io, flags);
  const chosen =
    seeds === undefined
      ? chooseRunSeed(io, flags.seed, await previewFile(io, name, getLoadOptions(flags)))
      : { seed: seeds.first, seedFrom: "given" as const };
  return loadComparison(io, { name, flags, load, faults, seeds, chosen });
}

export async function loadComparison(io: Io, input: CompareInput): Promise<CompareRequest> {
  const { name, flags, load, faults, seeds, chosen } = input;
  const parallelism = parseParallelism(flags.jobs);
  const changes = parseChanges(flags.set);
  const systems = splitSystems(flags);
  const source = await loadForSystems(changes, systems, (own, isPreview) =>
    findScenario(isPreview ? { ...io, err: undefined } : io, name, {
      systems,
      isMoved: true,
      changes: own,
      ...load,
    }),
  );
  rejectVary("compare", source, flags);
  const adjusted = applyOptions(source, { ...load, ...faults, changes });
  const { scenario, settings } = withRangeErrorsAsUsage(() =>
    applyTopologyChanges(adjusted, changes),
  );
  const reason = explainNotComparable(scenario);
  // A copy of a demonstration describes the user's own table, but Regions need a file's topology.
  const isCopy = scenario.isDemonstration && isDataFile(name);
  const { table } = scenario.cases[0]!;
  if (reason !== undefined && !(isCopy && table && !table.regions)) {
    if (isCopy)
      throw new UsageError(
        `${name} is a demonstration about one database: remove its key demonstration to compare it`,
      );
    const comparableScenarios = (await readScenarioIndex(io)).filter(
      ({ comparable }) => comparable,
    );
    throw new UsageError(
      `${name} ${reason}; expected one of the ${counted(comparableScenarios.length, "scenario")} that \`quorate compare\` lists, such as cp-vs-ap, or a scenario file`,
    );
  }
  if (faults.schedule !== undefined) {
    const { duration = scenario.duration } = findBaseCase(scenario);
    rejectLateFaults(faults.schedule, at(duration));
  }
  const unconfiguredContenders = await readContenders(scenario, flags);
  const resolveNames = (given: typeof changes) =>
    withRangeErrorsAsUsage(() =>
      resolveComparedNames(unconfiguredContenders, given, scenario.file),
    );
  const contenders = withRangeErrorsAsUsage(() =>
    distributeChanges(unconfiguredContenders, resolveNames(settings)),
  );
  const set = Object.entries(resolveNames(changes)).map((each) => each.join("="));
  const deadline = parseDuration(changes["client.timeout"] ?? "");
  const options = {
    keepsFaults: flags.faults !== undefined,
    keepsLength: hasFixedLength(load.load),
    lowersRate: flags.rate === undefined && !flags.set?.some((each) => /\brate\b/.test(each)),
    references: await Promise.all(listedSystems.map((each) => each.load([]))),
    ...(deadline === undefined ? {} : { deadline }),
    ...(flags.maxEvents !== undefined && { maxEvents: parseLimit(flags.maxEvents) }),
  };
  const replayWords = ["npx", "quorate", "compare", name];
  if (flags.pacelc) replayWords.push("--pacelc");
  if (flags.systems !== undefined) replayWords.push("--systems", flags.systems);
  if (flags.faults !== undefined) replayWords.push("--faults", flags.faults);
  replayWords.push(...set.flatMap((change) => ["--set", change]));
  replayWords.push(...formatTableArgs(load), ...formatWorkloadArgs(load.load));
  if (flags.maxEvents !== undefined) replayWords.push("--max-events", flags.maxEvents);
  return {
    scenario,
    contenders: addLevelsToNames(scenario, contenders),
    listedNames: contenders.map((each) => each.name),
    options,
    seeds,
    flags: { ...flags, set },
    replayWords,
    input: { ...input, flags: { ...flags, set } },
    parallelism,
    ...chosen,
  };
}

/**
 * Applies the flags to the case that supplies the workload and faults, or to every case of a
 * scenario file. Other scenarios' expectations are removed first and restored afterward,
 * because the flags would drop a case that expects only failures as a control run.
 */
function applyOptions(source: Scenario, options: Parameters<typeof applyScenarioOptions>[1]) {
  const { compared, ...rest } = source;
  const baseCase = withRangeErrorsAsUsage(() => findBaseCase(source));
  // The name of a case selects its column, here and in the commands that a comparison prints.
  if (baseCase.column !== undefined)
    return applyScenarioOptions({ ...source, keepsIdenticalCases: true }, options);
  const input = { ...rest, cases: [{ ...baseCase, expect: [] }] };
  const changed = applyScenarioOptions(input, options);
  if (changed === input) return source;
  const restored = { ...changed.cases[0]!, expect: baseCase.expect };
  const restoreExpectations = (each: Case): Case => (each === baseCase ? restored : each);
  return {
    ...changed,
    cases: source.cases.map(restoreExpectations),
    ...(compared && { compared: restoreExpectations(compared) }),
  };
}

export const formatCompareReplay = (
  { replayWords }: CompareRequest,
  ...seed: readonly string[]
): string => [...replayWords, ...seed].map(shellQuote).join(" ");

const splitSystems = ({ systems }: CompareFlags) => systems?.split(",").map((spec) => spec.trim());

async function readContenders(scenario: Scenario, flags: CompareFlags) {
  const { systems, pacelc } = flags;
  const specs = splitSystems(flags);
  if (specs?.includes("")) {
    throw new UsageError(
      `invalid --systems "${systems}": expected comma-separated names, such as dynamodb,postgres`,
    );
  }
  const contenders = await loadContenders(scenario, specs, ({ levels, allLevels = levels }) =>
    pacelc ? allLevels : levels,
  ).catch(rejectAsUsage);
  const names = contenders.map(({ name }) => name);
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate === undefined) return contenders;
  throw new UsageError(`--systems lists ${duplicate} twice: expected each system only once`);
}

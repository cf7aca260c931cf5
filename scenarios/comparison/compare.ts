/**
 * Gives one scenario's requests and faults to several systems, as the cases of one ordinary run.
 * Like that run, it is a pure function.
 */

import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import { isRecorded, type Workload } from "../../sim/client/workload/workload.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import { getSystemFamily } from "../../sim/parts/settings/system-family.ts";
import { type CasePlan, type Progress, performPlan } from "../engine/run.ts";
import { describeFaultBands } from "../engine/runner/evaluate/fault-bands.ts";
import { tool, version } from "../engine/runner/version.ts";
import type { Scenario } from "../engine/scenario.ts";
import { readScenario, resolveScenario } from "../engine/scenario.ts";
import { caseKeys } from "../engine/scenario-keys.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import {
  describeIgnoredCases,
  findSharedQuestion,
  hasDifferentLoads,
  hasOwnSetup,
  withoutColumnLevels,
} from "./base-case.ts";
import { mapLayoutWorkloads } from "./client-layout.ts";
import { type Column, setUpColumn } from "./column.ts";
import {
  addUnappliedExpectations,
  type ColumnCase,
  listColumnExpectations,
  needsReplay,
  prepareColumn,
} from "./column-case.ts";
import {
  type ColumnRun,
  createEmptyColumn,
  describeEventLimit,
  planColumns,
} from "./column-plan.ts";
import type { Contender } from "./contenders.ts";
import { type ExtendedScenario, extendLeaderFault } from "./fault-duration.ts";
import { identifyRequests, prepareSharedSetup, recordSharedRequests } from "./shared-world.ts";

export type { Contender };

export interface CompareOptions {
  readonly seed: number;
  /**
   * Runs a demonstration's faults as written. By default, a fault on the leader is extended
   * until every system can fail over. Faults are never extended in a user's scenario, or in one
   * that is about one database's setup.
   */
  readonly keepsFaults?: boolean;
  /** Extends the fault only if it then still ends before the workload does. */
  readonly keepsLength?: boolean;
  /** An extended workload keeps its number of requests. By default, it keeps its rate. */
  readonly lowersRate?: boolean;
  /**
   * Systems that the fault must outlast even if they are not compared, so that a column's results
   * do not depend on the other columns.
   */
  readonly references?: readonly System[];
  /** The time within which a request counts as served. Defaults to 1 s or the scenario's timeout. */
  readonly deadline?: Duration;
  /** Stops each run after this many events. A stopped column is unknown and has no metrics. */
  readonly maxEvents?: number;
  onProgress?(contender: string, done: Progress): void;
}

const contenderKeys: OptionKeys<Contender> = {
  name: true,
  system: true,
  settings: true,
  table: true,
  level: { reads: true, writes: true },
  ownCase: caseKeys,
  replacesSettings: false,
  deployment: false,
  obstacle: false,
  unlisted: false,
};

const windowCount = 100;

/**
 * Runs the scenario on each contender.
 *
 * @throws RangeError with a user-facing message if the scenario cannot be deployed on a system
 */
export function compare(
  input: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
): Comparison {
  validateOptions("compare", options, {
    seed: true,
    keepsFaults: true,
    keepsLength: true,
    lowersRate: true,
    references: true,
    deadline: true,
    maxEvents: true,
    onProgress: true,
  });
  validateOptions("compare", { contenders }, { contenders: contenderKeys });
  return performPlan(planComparison(readScenario(input), contenders, options));
}

/** Gives every column the clients, requests and faults that the seed draws for a generated scenario. */
export function drawComparison(
  sample: Scenario,
  contenders: readonly Contender[],
  seed: number,
): readonly [Scenario, readonly Contender[]] {
  const { generate: _, ...drawn } = resolveScenario(sample, { seed, changes: {} });
  const redraw = (each: Contender): Contender => {
    const ownCase = each.ownCase && drawn.cases[sample.cases.indexOf(each.ownCase)];
    return ownCase ? { ...each, ownCase } : each;
  };
  return [drawn, contenders.map(redraw)];
}

/**
 * Prepares the shared requests and faults for `compare`, with one case for each contender that can run them.
 *
 * @param original the scenario from which `input` was derived by rewriting its base case
 */
export function planComparison(
  input: Scenario,
  contenders: readonly Contender[],
  options: CompareOptions,
  original = input,
): CasePlan<ColumnRun, Comparison> {
  if (input.generate)
    return planComparison(...drawComparison(input, contenders, options.seed), options);
  const { seed, keepsFaults = false, maxEvents } = options;
  const source = withoutColumnLevels(input);
  const columns = contenders.map((each) => inColumn(each, () => setUpColumn(source, each)));
  const systems = listTimedSystems(columns, options);
  const isExtensible = source.isDemonstration && !hasOwnSetup(source) && !keepsFaults;
  const extension = isExtensible ? extendLeaderFault(source, systems, options) : undefined;
  // The systems that a file lists get the random faults that `run` gives them.
  const faultPeers = input.cases.flatMap((each) => {
    const { system } = columns.find(({ ownCase }) => ownCase === each) ?? each;
    return each.column ? { ...each, system } : [];
  });
  const scenario = { ...(extension?.scenario ?? source), faultPeers };
  const shared = prepareSharedSetup(scenario, seed, maxEvents);
  const differsByCase = hasDifferentLoads(scenario);
  const ownLengths = differsByCase ? scenario.cases.map(({ duration = 0 }) => duration) : [];
  const loadEnds = Math.max(shared.assembled.phases.loadEnds, ...ownLengths);
  const isReplayed = input !== original || needsReplay(input, contenders);
  const script = isReplayed ? recordSharedRequests(shared, seed) : undefined;
  const faults = [...shared.plannedFaults, ...shared.randomFaults];
  const settling = faults.length > 0 && { settle: computeSettleTime(scenario, systems) };
  const setup = {
    ...shared,
    ...(script && { script: { ...script, ...settling } }),
    deadline: options.deadline ?? shared.deadline,
    window: Math.ceil(loadEnds / windowCount),
  };
  const notes = [...(extension ? [extension.note] : []), ...describeIgnoredCases(source)];
  // A demonstration's question is about its own faults.
  const question =
    source.isDemonstration && keepsFaults ? undefined : findSharedQuestion(source, contenders);
  const header: Omit<Comparison, "systems" | "verdict" | "sentence"> = {
    tool,
    version,
    scenario: scenario.name,
    question: question ?? "",
    seed,
    requests: identifyRequests(script?.operations ?? []),
    faults: describeFaultBands({ ...shared.assembled, schedule: faults }),
    loadEnds,
    deadline: setup.deadline / 1_000,
    window: setup.window,
    ...(differsByCase && { differsByCase }),
    ...(notes.length === 0 ? {} : { notes }),
    ...(extension && { extendedBy: extension.extendedBy }),
  };
  const isCut = maxEvents && script && script.length < shared.assembled.phases.loadEnds;
  const stopped = isCut && {
    obstacle: describeEventLimit("the recording of the requests", maxEvents),
  };
  const all = contenders.map((contender, index) => {
    const expect = listColumnExpectations(original, contender, columns[index]!, input === original);
    // Without shared requests, a column draws its own at the comparison's rate.
    const column = withArrivals(columns[index]!, script ? undefined : extension?.arrivals);
    return inColumn(contender, () =>
      prepareColumn(setup, contender.name, { ...stopped, ...column }, expect, seed),
    );
  });
  // A case can refer to an earlier one of its file, whatever the order of the columns.
  const position = ({ column }: ColumnCase) => input.cases.indexOf(column.ownCase!);
  const ordered = all.toSorted((one, other) => position(one) - position(other));
  const running = addUnappliedExpectations(original, scenario.file?.hasCases ? ordered : all);
  const plan = running.length > 0 ? planColumns(setup, running, options) : undefined;
  return {
    cases: plan?.cases ?? [],
    configHash: plan?.configHash ?? "",
    start: (index) => plan!.start(index),
    combine(runs) {
      const { run, systems: ran = [] } = plan?.combine(runs) ?? {};
      const compared = all.map(
        (it) =>
          ran.find(({ name }) => name === it.name) ?? createEmptyColumn(it.name, it.obstacle!),
      );
      const isEmpty = compared.every(({ notComparable }) => notComparable);
      const [{ name, notComparable }] = compared as [ComparedSystem];
      const sentence = `No database could run the scenario. On ${name}, ${notComparable}.`;
      return {
        ...header,
        ...(isEmpty && (run?.verdict ?? "holds") === "holds"
          ? { verdict: "unknown", sentence }
          : { verdict: run!.verdict, sentence: run!.checkSummary ?? run!.sentence }),
        ...summarizeRequests(compared),
        systems: compared,
      };
    },
  };
}

function withArrivals(column: Column, arrivals: ExtendedScenario["arrivals"]): Column {
  if (arrivals === undefined) return column;
  const change = (workload: Workload) =>
    isRecorded(workload) ? workload : { ...workload, arrivals };
  return { ...column, layout: mapLayoutWorkloads(column.layout, change) };
}

/** Columns that draw their own requests differ if their clients do, or if those wait for responses. */
function summarizeRequests(columns: readonly ComparedSystem[]) {
  const [first, ...others] = columns.flatMap(({ sentRequests }) => sentRequests ?? []);
  if (first === undefined) return {};
  const differBySystem = others.some(({ hash }) => hash !== first.hash);
  return { requests: { ...first, ...(differBySystem && { differBySystem }) } };
}

/** Lists the systems whose failover and recovery times determine the length of the experiment. */
export function listTimedSystems(
  columns: readonly Column[],
  { references = [] }: Pick<CompareOptions, "references">,
): readonly System[] {
  const compared = columns.map(({ system }) => system);
  const isAbsent = ({ name }: System) =>
    !compared.some((system) => getSystemFamily(system.name) === getSystemFamily(name));
  return [...compared, ...references.filter(isAbsent)];
}

/** Names the column in an error about the user's input. */
function inColumn<Result>({ name }: Contender, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw error instanceof RangeError ? new RangeError(`${name}: ${error.message}`) : error;
  }
}

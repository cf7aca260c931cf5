/** Reads the flags of `quorate plan`, and formats the commands that its output suggests. */

import type { TestedOpposite } from "../../../properties/capacity/capacity-answer.ts";
import type { CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import {
  type CaseSummary,
  findWorstPlan,
  type PlannedCase,
  summarizeCases,
  type UnplannedCase,
} from "../../../properties/capacity/plan-cases.ts";
import type { CapacityTargets } from "../../../properties/results/capacity-result.ts";
import { testOppositeAssumptions } from "../../../scenarios/advice/opposite-assumptions.ts";
import {
  listInputWarnings,
  listTableWarnings,
} from "../../../scenarios/capacity/input-warnings.ts";
import type { PlanOptions } from "../../../scenarios/capacity/plan/plan.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { optionsByPath } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { readTargets, type TargetFlags } from "../../options/capacity-targets.ts";
import { parseScale } from "../../options/scale-flag.ts";
import { type SdkFlag, sdkSetting } from "../../options/sdk-flag.ts";
import { chooseSeed } from "../../options/seed.ts";
import { parseChanges, resolveTableChanges } from "../../options/settings.ts";
import {
  type CasePlan,
  isAboutTable,
  isPlanned,
  planCases,
} from "../../options/workload/file-plan.ts";
import { type LoadFlags, readTableAndWorkload } from "../../options/workload/load-flags.ts";
import { workloadLines } from "../../options/workload/workload-lines.ts";
import { readWorkloadFile } from "../../options/workload-input.ts";
import { formatRunOptions, replayCommand } from "../../run-store/replay-command.ts";
import type { Io } from "../../terminal/io.ts";
import type { OutputFlags } from "../command.ts";
import { readPrices } from "../run/price-file.ts";

export interface PlanFlags extends LoadFlags, SdkFlag, TargetFlags, OutputFlags {
  readonly workload?: string;
  readonly scale?: string;
  readonly prices?: string;
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly out?: string;
  readonly report: boolean;
}

/** Has the options and the plan of the case that decides the answer. */
export interface PlanRequest extends CasePlan {
  readonly cases: readonly (PlannedCase | UnplannedCase)[];
  /** The question of the scenario, if its author wrote one. */
  readonly question: string | undefined;
  /** The same input as the parameters of `run`. */
  readonly parameters: RunParameters;
  readonly targets: CapacityTargets;
  /** Sentences about how the workload file was read. */
  readonly inputNotes: readonly string[];
  readonly flags: PlanFlags;
}

/** @throws UsageError for invalid input */
export function readPlanRequest(
  io: Io,
  flags: PlanFlags,
  scenario?: Scenario,
  isNamed = true,
): PlanRequest {
  const targets = readTargets(flags);
  const changes = resolveTableChanges(
    parseChanges([...sdkSetting(flags), ...(flags.set ?? [])]),
    scenario,
  );
  const { seed } = chooseSeed(io, flags.seed, scenario?.file?.seed ?? 1);
  const scale = parseScale(flags);
  const overrides = readTableAndWorkload(io, flags);
  const table = overrides.table?.described;
  const { load = {} } = overrides;
  const input =
    flags.workload === undefined
      ? undefined
      : readWorkloadFile(io, flags.workload, { scale, flags: load, table, scenario });
  const hasMetrics = input !== undefined && "metrics" in input;
  const options: PlanOptions = {
    load,
    settings: changes,
    seed,
    ...(table && { table }),
    ...(input && (hasMetrics ? { metrics: input.metrics, scale } : { workload: input.workload })),
    ...(flags.prices !== undefined && { prices: readPrices(io, flags.prices) }),
  };
  const cases = planCases(options, scenario, { isNamed });
  return {
    ...findWorstPlan(cases.filter(isPlanned), targets),
    cases: cases.map((each) => (isPlanned(each) ? { name: each.name, plan: each.ownPlan } : each)),
    question: (scenario && !isAboutTable(scenario) && scenario.question) || undefined,
    parameters: {
      scenario: scenario?.name ?? "my-table",
      seed,
      mode: "fast",
      changes,
      ...overrides,
      ...(input && { workload: input.source }),
    },
    targets,
    inputNotes: hasMetrics
      ? (input.metrics.remarks ?? [])
      : workloadLines(input).map(([, text]) => text),
    flags,
  };
}

export interface PlanResult {
  readonly plan: CapacityPlan;
  readonly opposites: readonly TestedOpposite[];
  /** Explains where the plan's input differs from the user's table or traffic. */
  readonly warnings: readonly string[];
  /** Present if there are several cases. */
  readonly caseSummary: CaseSummary | undefined;
}

export function runPlan(request: PlanRequest): PlanResult {
  const { name, options, plan, targets, warnings, cases } = request;
  return {
    plan,
    caseSummary: cases.length > 1 ? summarizeCases(cases, name, targets) : undefined,
    opposites: testOppositeAssumptions(options, plan, targets),
    warnings: [
      ...warnings,
      ...listInputWarnings(options, plan, listTableWarnings(options.table, plan)),
    ],
  };
}

export const formatPlanCommand = ({ parameters, table, flags }: PlanRequest): string =>
  [
    "npx quorate plan",
    table === undefined ? "" : shellQuote(parameters.scenario),
    formatRunOptions(parameters),
    flags.seed === undefined ? "" : `--seed ${parameters.seed}`,
    flags.prices === undefined ? "" : `--prices ${shellQuote(flags.prices)}`,
    flags.maxThrottled === undefined ? "" : `--max-throttled ${shellQuote(flags.maxThrottled)}`,
    flags.maxCost === undefined ? "" : `--max-cost ${shellQuote(flags.maxCost)}`,
  ]
    .filter((part) => part !== "")
    .join(" ");

/** Returns the `run` command that simulates the plan's worst moment message by message. */
export function formatWorstMomentCommand(
  { parameters, table }: PlanRequest,
  { worstMoment }: CapacityPlan,
): string | undefined {
  // The flags of the worst moment do not describe a file's cases, tenants or timeline.
  if (table !== undefined) return undefined;
  const { workload: _, ...withoutFile } = parameters;
  const settings = Object.entries(parameters.changes).filter(([it]) => !optionsByPath.has(it));
  const changes = { ...Object.fromEntries(settings), ...worstMoment.changes };
  return replayCommand({ ...withoutFile, load: worstMoment.load, changes });
}

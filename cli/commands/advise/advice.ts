/**
 * Adds commands to capacity advice. In the result, `asItIs` is the outcome of the current
 * configuration, `cures` are the fixes that helped, and `others` are the fixes that did not.
 */

import { formatPlanAnswer, listUnmodeled } from "../../../properties/capacity/capacity-answer.ts";
import type { CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import {
  describeMissingConsumers,
  describeUnmodeled,
  omitUnknownStream,
} from "../../../properties/capacity/capacity-verdict.ts";
import {
  type AdviceOptions,
  adviseOnCase,
  type CapacityAdvice,
  type TestedFix,
} from "../../../scenarios/advice/advice.ts";
import {
  defaultMaxThrottled,
  hasLateConsumer,
  isAcceptable,
  toCacheKey,
} from "../../../scenarios/advice/trials.ts";
import { tryPlan } from "../../../scenarios/capacity/case-plan.ts";
import { type Planner, planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { WorkloadFlagValues } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { shareText } from "../../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { type CasePlan, isPlanned, planCases } from "../../options/workload/file-plan.ts";
import { omitOverridden } from "../../options/workload/load-flags.ts";
import { withRangeErrorsAsUsage, withUsageErrors } from "../../process/usage-error.ts";
import { formatRunOptions, formatWorkloadArgs } from "../../run-store/replay-command.ts";
import type { UserTable } from "../../tables/stored-table.ts";
import { formatAdviceAnswer, formatTarget } from "./advice-answer.ts";

export interface FixResult extends Omit<TestedFix, "flags" | "load"> {
  /** The flags that apply the fix, as typed on a command line. */
  readonly flags: string;
  /** The complete `plan` command that reproduces the result. */
  readonly replay: string;
}

export interface Advice extends CapacityAdvice<FixResult> {
  /** The headline: the recommendation, and the assumptions that decide it. */
  readonly answer: string;
}

interface AdviceSource {
  readonly priceFile?: string | undefined;
  readonly scenario?: Scenario | undefined;
  /** False if the scenario only stands in for flags. */
  readonly isNamed?: boolean;
}

/** Advice simulates the kinds of admission control that a plan does not model. */
const planWithGac: Planner = ({ settings: { admission: _, ...settings } = {}, ...options }) =>
  planCapacity({ ...options, settings });

/**
 * Advises on each case of the scenario. The result is the advice that also serves the other cases,
 * if there is one, and its warnings have the advice for those.
 *
 * @param parameters the same input as `options`, in the form from which commands are built
 * @throws UsageError if the options do not fit together
 */
export function computeAdvice(
  { maxThrottled = defaultMaxThrottled, skipsLatency, onTrial, ...given }: AdviceOptions,
  parameters: RunParameters,
  { priceFile, scenario, isNamed = true }: AdviceSource = {},
): { readonly advice: Advice; readonly table: UserTable | undefined } {
  const planned = planCases(given, scenario, { isNamed, planner: planWithGac }).filter(isPlanned);
  const allows = createAnswerCheck(planned, maxThrottled);
  const cases = planned.map((each) => {
    const options = { ...each.options, maxThrottled, skipsLatency, onTrial };
    const advice = withRangeErrorsAsUsage(() =>
      withUsageErrors(() => adviseOnCase(options, allows)),
    );
    return { ...each, advice, load: advice.cures[0]?.load ?? given.load };
  });
  const [best] = cases
    .map((own) => {
      const others = cases
        .filter((other) => other !== own)
        .map((other) => {
          const plan = tryPlan({ ...other.options, load: own.load }, planWithGac);
          const wasLate = hasLateConsumer(other.plan);
          const isServed =
            !(plan instanceof Error) && isAcceptable(plan, maxThrottled, { wasLate });
          const effect =
            plan instanceof Error
              ? `does not apply (${plan.message})`
              : `throttles ${shareText(plan.throttledShare)} of requests${hasLateConsumer(plan) && !wasLate ? ", and the stream consumer falls behind" : ""}`;
          const text = `In the case ${other.name}, this configuration ${effect}. For that case alone: ${formatAdviceAnswer(other.advice)}`;
          return { isServed, text };
        });
      return { ...own, others, missed: others.filter(({ isServed }) => !isServed).length };
    })
    .sort(
      (one, other) =>
        one.missed - other.missed || other.plan.throttledShare - one.plan.throttledShare,
    );
  const { name, table, others, missed, warnings } = best!;
  const advice = addCommands(best!.advice, best!, parameters, priceFile);
  const unmodeled = [...new Set(cases.flatMap(listUnmodeledInAdvice))];
  const missingConsumers = [...new Set(cases.flatMap(listMissingConsumers))];
  const answer = [
    unmodeled.length + missingConsumers.length > 0 && "Unknown.",
    unmodeled.length > 0 && describeUnmodeled(unmodeled),
    missingConsumers.length > 0 && describeMissingConsumers(missingConsumers),
    missed > 0 && "No recommendation serves every case.",
    others.length > 0 && `This advice is for the case ${name}.`,
    advice.answer,
  ];
  return {
    table,
    advice: {
      ...advice,
      answer: answer.filter(Boolean).join(" "),
      warnings: [...others.map(({ text }) => text), ...warnings, ...advice.warnings],
    },
  };
}

/** A plan covers every case. If its answer is Yes now, a fix must keep it so. */
function createAnswerCheck(cases: readonly CasePlan[], maxThrottled: number) {
  const isYes = (plan: CapacityPlan | Error): boolean =>
    !(plan instanceof Error) && formatPlanAnswer(omitUnknownStream(plan), { maxThrottled }).isYes;
  // The search itself checks the case that it sizes the table for.
  if (cases.length === 1 || !cases.every(({ plan }) => isYes(plan))) return () => true;
  const answers = new Map<string, boolean>();
  return (load: WorkloadFlagValues): boolean => {
    const key = toCacheKey(load);
    const answer =
      answers.get(key) ??
      cases.every(({ options }) => isYes(tryPlan({ ...options, load }, planWithGac)));
    answers.set(key, answer);
    return answer;
  };
}

/** The skipped lines of a log matter only if the recommended configuration has no room for them. */
function listUnmodeledInAdvice({ options, plan, advice }: CasePlan & { advice: CapacityAdvice }) {
  const load = plan.withSkippedLines && advice.cures[0]?.load;
  const recommended = load ? tryPlan({ ...options, load }, planWithGac) : plan;
  const { maxThrottled } = advice;
  const { unmodeled = [] } = plan;
  return recommended instanceof Error
    ? unmodeled
    : listUnmodeled({ ...recommended, unmodeled }, { maxThrottled });
}

/** A recommendation can change the number of shards, on which a consumer's limits depend. */
function listMissingConsumers({ options, plan, advice }: CasePlan & { advice: CapacityAdvice }) {
  const load = options.table?.consumers && advice.cures[0]?.load;
  const recommended = load ? tryPlan({ ...options, load }, planWithGac) : plan;
  return [plan, recommended].flatMap((each) =>
    each instanceof Error ? [] : (each.missingConsumers ?? []),
  );
}

function addCommands(
  advice: CapacityAdvice,
  { table, options }: CasePlan,
  parameters: RunParameters,
  priceFile: string | undefined,
): Advice {
  const { scenario, seed, changes, table: tableFile, fileTables, workload } = parameters;
  const usesPlan = (options.settings?.admission ?? "gac") === "gac";
  const addCommand = ({ what, flags, load, ...outcome }: TestedFix): FixResult => ({
    what,
    flags: formatWorkloadArgs(flags).map(shellQuote).join(" "),
    replay: [
      usesPlan ? "npx quorate plan" : "npx quorate run",
      ...(usesPlan && table === undefined ? [] : [shellQuote(scenario)]),
      ...(seed === 1 && usesPlan ? [] : [`--seed ${seed}`]),
      formatRunOptions({
        changes: omitOverridden(changes, load),
        load,
        ...(tableFile && { table: tableFile }),
        ...(fileTables && { fileTables }),
        ...(workload && { workload }),
      }),
      ...(priceFile === undefined ? [] : [`--prices ${shellQuote(priceFile)}`]),
      // Without a limit, a plan accepts no throttling at all.
      ...(usesPlan ? [`--max-throttled ${formatTarget(advice.maxThrottled)}`] : []),
    ].join(" "),
    ...outcome,
  });
  const hasRunOptions = (parameters.schedule ?? parameters.weather ?? parameters.for) !== undefined;
  return {
    answer: formatAdviceAnswer(advice),
    ...advice,
    cures: advice.cures.map(addCommand),
    others: advice.others.map(addCommand),
    notes: [
      ...advice.notes,
      ...(hasRunOptions ? ["The run's faults and --for do not apply to advice."] : []),
    ],
  };
}

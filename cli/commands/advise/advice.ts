/**
 * Adds commands to capacity advice. In the result, `asItIs` is the outcome of the current
 * configuration, `cures` are the fixes that helped, and `others` are the fixes that did not.
 */

import {
  type AdviceOptions,
  adviseOnCapacity,
  type CapacityAdvice,
  type TestedFix,
} from "../../../scenarios/capacity/advice.ts";
import { isDataFile } from "../../catalog/user-scenario/path.ts";
import { formatWorkloadArgs } from "../../options/workload/load-flags.ts";
import {
  formatRunOptions,
  type RunParameters,
  shellQuote,
} from "../../run-store/replay-command.ts";
import { withRangeErrorsAsUsage, withUsageErrors } from "../../usage-error.ts";
import { formatAdviceAnswer } from "./advice-answer.ts";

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

/**
 * @param parameters the same input as `options`, in the form from which commands are built
 * @throws UsageError if the options do not fit together
 */
export function computeAdvice(
  options: AdviceOptions,
  parameters: RunParameters,
  priceFile?: string,
): Advice {
  const { scenario, seed, changes, table: tableFile, workload } = parameters;
  const isPlanned = (changes.admission ?? "gac") === "gac";
  const addCommand = ({ what, flags, load, ...outcome }: TestedFix): FixResult => ({
    what,
    flags: formatWorkloadArgs(flags).map(shellQuote).join(" "),
    replay: [
      isPlanned ? "npx quorate plan" : "npx quorate run",
      ...(isPlanned && !isDataFile(scenario) ? [] : [shellQuote(scenario)]),
      ...(seed === 1 && isPlanned ? [] : [`--seed ${seed}`]),
      formatRunOptions({
        changes,
        load,
        ...(tableFile && { table: tableFile }),
        ...(workload && { workload }),
      }),
      ...(priceFile === undefined ? [] : [`--prices ${shellQuote(priceFile)}`]),
    ].join(" "),
    ...outcome,
  });
  const advice = withRangeErrorsAsUsage(() => withUsageErrors(() => adviseOnCapacity(options)));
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

/**
 * Adds commands to capacity advice and formats it for the terminal. In the result, `asItIs` is the
 * outcome of the current configuration, `cures` are the fixes that helped, and `others` are the
 * fixes that did not.
 */

import { formatLongTime } from "../../../properties/capacity-answer.ts";
import { countText, dollarText, shareText } from "../../../properties/number-text.ts";
import {
  type AdviceOptions,
  adviseOnCapacity,
  type CapacityAdvice,
  type TestedFix,
  type TrialOutcome,
} from "../../../scenarios/capacity/advice.ts";
import { formatWorkloadArgs } from "../../options/workload/load-flags.ts";
import {
  formatRunOptions,
  type RunParameters,
  shellQuote,
} from "../../run-store/replay-command.ts";
import { printable } from "../../terminal/printable.ts";
import { indented, type Paint, table } from "../../terminal/terminal.ts";
import { UsageError, withUsageErrors } from "../../usage-error.ts";

export interface FixResult extends Omit<TestedFix, "flags" | "load"> {
  /** The flags that apply the fix, as typed on a command line. */
  readonly flags: string;
  /** The complete `plan` command that reproduces the result. */
  readonly replay: string;
}

export type Advice = CapacityAdvice<FixResult>;

/**
 * @param parameters the same input as `options`, in the form from which commands are built
 * @throws UsageError if the options do not fit together
 */
export function computeAdvice(
  options: AdviceOptions,
  parameters: RunParameters,
  priceFile?: string,
): Advice {
  const { seed, changes, table: tableFile, workload } = parameters;
  const isPlanned = (changes.admission ?? "gac") === "gac";
  const addCommand = ({ what, flags, load, ...outcome }: TestedFix): FixResult => ({
    what,
    flags: formatWorkloadArgs(flags).map(shellQuote).join(" "),
    replay: [
      isPlanned ? "npx quorate plan" : "npx quorate run my-table",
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
  const advice = search(options);
  const hasRunOptions = (parameters.schedule ?? parameters.weather ?? parameters.for) !== undefined;
  return {
    ...advice,
    cures: advice.cures.map(addCommand),
    others: advice.others.map(addCommand),
    notes: [
      ...advice.notes,
      ...(hasRunOptions ? ["The run's faults and --for do not apply to advice."] : []),
    ],
  };
}

function search(options: AdviceOptions): CapacityAdvice {
  try {
    return withUsageErrors(() => adviseOnCapacity(options));
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

/** Renders the recommendation, followed by every configuration that was tried. */
export function renderAdvice(advice: Advice, paint: Paint, width: number): string {
  const { asItIs, cures, others, maxThrottled, length, notes } = advice;
  const paragraph = (sentences: readonly string[]): string =>
    indented(table([[{ text: sentences }]], width - 2));
  const rows = [
    { what: "current configuration", flags: "", ...asItIs },
    ...cures,
    ...others.map((fix) => ({ ...fix, what: `no improvement: ${fix.what}` })),
  ];
  // Flags and commands get lines of their own, so that they can be copied.
  const lines = rows.flatMap((row) => [
    `  ${formatOutcome(row)}  ${printable(describeFix(row))}`,
    ...(row.flags === ""
      ? []
      : [`${" ".repeat(2 * columnWidth + 4)}${paint.dim(printable(row.flags))}`]),
  ]);
  const [best] = cures;
  return [
    `\n${paint.bold("advice")}\n`,
    paragraph([
      ...describeRecommendation(advice),
      `The target is at most ${Number((maxThrottled * 100).toPrecision(6))}% of requests throttled after retries (--max-throttled), in a workload of ${countText(asItIs.requests)} requests over ${formatLongTime(length)}.`,
    ]),
    best === undefined ? "" : `  ${printable(best.replay)}\n`,
    `\n${paint.bold("possible fixes")}\n`,
    `  ${paint.dim(formatColumns("throttled", "per month"))}\n`,
    `${lines.join("\n")}\n`,
    notes.length === 0
      ? ""
      : `\n${paint.bold("notes")}\n${notes.map((note) => paragraph([note])).join("")}`,
  ].join("");
}

function describeRecommendation({ asItIs, cures: [best] }: Advice): readonly string[] {
  const describe = ({ throttledShare, month = 0 }: TrialOutcome): string =>
    `throttles ${throttledShare === 0 ? "no" : `${shareText(throttledShare)} of`} requests and costs ${dollarText(month)} per month`;
  const current = `The current configuration ${describe(asItIs)}.`;
  if (best === undefined) {
    const verdict = asItIs.meetsTarget
      ? "No cheaper configuration that meets the target was found."
      : "No configuration that was tried serves more requests.";
    return [verdict, current];
  }
  const verdict = best.meetsTarget
    ? "Recommended"
    : "No configuration that was tried meets the target. The closest is";
  return [`${verdict}: ${describeFix(best)}. It ${describe(best)}.`, current];
}

const describeFix = ({
  what,
  changesApplication,
}: Pick<FixResult, "what" | "changesApplication">): string =>
  changesApplication ? `${what} (changes the application)` : what;

const columnWidth = 11;

const formatColumns = (...cells: readonly string[]): string =>
  cells.map((cell) => cell.padStart(columnWidth)).join("");

const formatOutcome = ({ throttledShare, month = 0 }: TrialOutcome): string =>
  formatColumns(throttledShare === 0 ? "none" : shareText(throttledShare), dollarText(month));

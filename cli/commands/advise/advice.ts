/**
 * Computes capacity advice for a run and formats it for the terminal. Each possible fix is tried in
 * a separate run, called a trial. In the result, `asItIs` is the outcome of the current
 * configuration, `cures` are the fixes that helped, and `others` are the fixes that did not.
 */

import { defaultPrices } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import { countText, dollarText, measureText, shareText } from "../../../properties/number-text.ts";
import type { CaseRecording } from "../../../properties/result.ts";
import {
  type CapacityAdvice,
  type TestedFix,
  type TrialOutcome,
  testFixes,
} from "../../../scenarios/capacity/advice.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { WorkloadFlagValues } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import { formatWorkloadArgs } from "../../options/workload/load-flags.ts";
import { type RunParameters, replayCommand, shellQuote } from "../../run-store/replay-command.ts";
import {
  type Cell,
  indented,
  type Paint,
  renderColumns,
  table,
  widestCell,
} from "../../terminal/terminal.ts";
import { UsageError, withUsageErrors } from "../../usage-error.ts";
import type { RunRequest } from "../run/run-request.ts";
import { runSeed } from "../run/run-seed.ts";

export interface FixResult extends TrialOutcome {
  /** A description of the fix, such as "on-demand mode". */
  readonly what: string;
  /** The flags that apply the fix, as typed on a command line. */
  readonly flags: string;
  /** The complete command that runs this trial. */
  readonly replay: string;
}

export type Advice = CapacityAdvice<FixResult>;

/**
 * Tries each applicable fix and ranks the results.
 *
 * @param base the scenario before the run's flags are applied
 * @param before the original run, if it has already finished with billing enabled
 */
export function computeAdvice(
  base: Scenario,
  request: RunRequest,
  before?: CaseRecording,
  onTrial?: (what: string) => void,
): Advice {
  if (base.about === undefined) {
    throw new UsageError(
      `cannot advise on ${base.name}, because it defines its own tables: expected a run of my-table`,
    );
  }
  // `asked` holds the run's parameters. `input` is a request log or preset, whose keys a fix cannot
  // change.
  const { asked, prices, input } = request;
  const withLoad = (load: WorkloadFlagValues): RunParameters =>
    Object.keys(load).length === 0 ? asked : { ...asked, load };
  const {
    asItIs,
    cures: fixes,
    others,
  } = withUsageErrors(() =>
    testFixes(
      { table: asked.table?.described, load: asked.load, prices, onTrial },
      { isDrawn: input === undefined, before, run: (load) => run(base, request, withLoad(load)) },
    ),
  );
  const addCommand = ({ what, flags, load, ...outcome }: TestedFix): FixResult => ({
    what,
    flags: formatWorkloadArgs(flags).map(shellQuote).join(" "),
    replay: replayCommand(withLoad(load)),
    ...outcome,
  });
  return { asItIs, cures: fixes.map(addCommand), others: others.map(addCommand) };
}

function run(base: Scenario, request: RunRequest, asked: RunParameters): CaseRecording {
  const scenario = applyScenarioOptions(base, asked);
  const billed = { ...request, scenario, asked, prices: request.prices ?? defaultPrices };
  const { output } = runSeed(billed, { seed: asked.seed, record: false });
  return output.recording.cases[0]!;
}

/** Renders the trials as a table, with the most effective fix first. */
export function renderAdvice(
  { asItIs, cures: fixes, others }: Advice,
  paint: Paint,
  width: number,
): string {
  const paragraph = (sentence: string): string =>
    indented(table([[{ text: sentence }]], width - 2));
  const heading = `\n${paint.bold("possible fixes")}\n`;
  if (fixes.length + others.length === 0) {
    const why =
      asItIs.served === asItIs.requests
        ? "All requests were served, and no cheaper configuration is available to try."
        : "No table setting can raise the limits that throttled these requests.";
    return heading + paragraph(why);
  }
  const rows: readonly (readonly string[])[] = [
    ["current configuration", ...formatOutcome(asItIs), ""],
    ...fixes.map((fix) => [fix.what, ...formatOutcome(fix), fix.flags]),
    ...others.map((fix) => [`no improvement: ${fix.what}`, ...formatOutcome(fix), fix.flags]),
  ];
  const columnTitles = ["", "served", "p99 latency", "per month", "flags"];
  const cells: readonly (readonly Cell[])[] = [
    columnTitles.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) => row.map((text) => ({ text }))),
  ];
  const widths = columnTitles.map((_, column) => widestCell(cells, column) + 2);
  return (
    heading +
    indented(renderColumns(cells, widths)) +
    paragraph(
      "Each fix ran with the same workload and seed. Monthly costs are extrapolated from this run.",
    ) +
    (others.some(({ what }) => what.startsWith("auto scaling"))
      ? paragraph(
          "Auto scaling takes minutes to react, so a longer workload would show more of its effect.",
        )
      : "")
  );
}

/** `waited` is the p99 latency in ms, and `month` is the monthly cost in dollars. */
const formatOutcome = ({ requests, served, waited, month }: TrialOutcome): readonly string[] => [
  requests === served ? `all ${countText(requests)}` : shareText(served / requests),
  waited === undefined ? "–" : measureText({ value: waited, unit: "ms" }),
  month === undefined ? "–" : dollarText(month),
];

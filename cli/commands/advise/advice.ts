/** Runs capacity advice for a command line, and formats it for the terminal. */

import { usualPrices } from "../../../properties/dynamodb/billing/monthly-bill.ts";
import { countText, dollarText, measureText, shareText } from "../../../properties/number-text.ts";
import type { CaseRecording } from "../../../properties/result.ts";
import {
  type CapacityAdvice,
  type Outcome,
  type TestedFix,
  testFixes,
} from "../../../scenarios/capacity/advice.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { LoadTexts } from "../../../scenarios/inputs/workload/told-load.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { loadWords } from "../../options/workload/load-flags.ts";
import { type Asked, quoted, replayCommand } from "../../run-store/replay-command.ts";
import { type Cell, drawn, indented, type Paint, table, widest } from "../../terminal/terminal.ts";
import { UsageError, withUsageErrors } from "../../usage-error.ts";
import type { RunRequest } from "../run/run-request.ts";
import { runSeed } from "../run/run-seed.ts";

export interface Tried extends Outcome {
  readonly what: string;
  /** As they are typed. */
  readonly flags: string;
  /** The whole line that runs it. */
  readonly replay: string;
}

export type Advice = CapacityAdvice<Tried>;

/**
 * @param base the scenario as it is without the run's flags
 * @param before the run, if it is over already and was billed
 */
export function adviceOn(
  base: Scenario,
  request: RunRequest,
  before?: CaseRecording,
  onTrial?: (what: string) => void,
): Advice {
  if (base.about === undefined) {
    throw new UsageError(`${base.name} has tables of its own: expected a run of my-table`);
  }
  const { asked, prices, input } = request;
  const withLoad = (load: LoadTexts): Asked =>
    Object.keys(load).length === 0 ? asked : { ...asked, load };
  const { asItIs, cures, others } = withUsageErrors(() =>
    testFixes(
      { table: asked.table?.described, load: asked.load, prices, onTrial },
      { isDrawn: input === undefined, before, run: (load) => run(base, request, withLoad(load)) },
    ),
  );
  const addCommand = ({ what, flags, load, ...outcome }: TestedFix): Tried => ({
    what,
    flags: loadWords(flags).map(quoted).join(" "),
    replay: replayCommand(withLoad(load)),
    ...outcome,
  });
  return { asItIs, cures: cures.map(addCommand), others: others.map(addCommand) };
}

function run(base: Scenario, request: RunRequest, asked: Asked): CaseRecording {
  const scenario = scenarioAsked(base, asked);
  const billed = { ...request, scenario, asked, prices: request.prices ?? usualPrices };
  const { output } = runSeed(billed, { seed: asked.seed, record: false });
  return output.recording.cases[0]!;
}

/** A table of what was tried, in the order of what it brings. */
export function adviceBlock(
  { asItIs, cures, others }: Advice,
  paint: Paint,
  width: number,
): string {
  const said = (sentence: string): string => indented(table([[{ text: sentence }]], width - 2));
  const head = `\n${paint.bold("what would help")}\n`;
  if (cures.length + others.length === 0) {
    const why =
      asItIs.served === asItIs.requests
        ? "Everything was served, and nothing that could be tried would cost less."
        : "None of the limits that refused requests can be moved by a setting of the table.";
    return head + said(why);
  }
  const rows: readonly (readonly string[])[] = [
    ["as it is", ...figuresOf(asItIs), ""],
    ...cures.map((one) => [one.what, ...figuresOf(one), one.flags]),
    ...others.map((one) => [`no better: ${one.what}`, ...figuresOf(one), one.flags]),
  ];
  const heads = ["", "served", "99 % waited", "a month", "flags"];
  const cells: readonly (readonly Cell[])[] = [
    heads.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) => row.map((text) => ({ text }))),
  ];
  const widths = heads.map((_, column) => widest(cells, column) + 2);
  return (
    head +
    indented(drawn(cells, widths)) +
    said("Each was tried on the same load with the same seed. A month goes on like this run.") +
    (others.some(({ what }) => what.startsWith("auto scaling"))
      ? said("Auto scaling takes minutes: a longer load shows more of it.")
      : "")
  );
}

const figuresOf = ({ requests, served, waited, month }: Outcome): readonly string[] => [
  requests === served ? `all ${countText(requests)}` : shareText(served / requests),
  waited === undefined ? "–" : measureText({ value: waited, unit: "ms" }),
  month === undefined ? "–" : dollarText(month),
];

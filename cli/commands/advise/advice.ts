/** Tries each cure on the same load with the same seed, and tells what came of it and what it costs. */

import type { RegionalPrices } from "../../../properties/bills.ts";
import { monthlyBill } from "../../../properties/monthly-bill.ts";
import { countText, dollarText, measureText, shareText } from "../../../properties/number-text.ts";
import type { CaseRecording } from "../../../properties/result.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { loadWords } from "../../options/workload/load-flags.ts";
import { withQuantities } from "../../options/workload/table-quantities.ts";
import { readTold } from "../../options/workload/told-load.ts";
import { type Asked, quoted, replayCommand } from "../../run-store/replay-command.ts";
import { type Cell, drawn, indented, type Paint, table, widest } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { usualPrices } from "../run/price-file.ts";
import type { RunRequest } from "../run/run-request.ts";
import { runSeed } from "../run/run-seed.ts";
import { type Cure, curesFor, type Suffered, savingsFor, type Told } from "./cures.ts";

/** What a load came to with one table. */
export interface Outcome {
  readonly requests: number;
  readonly served: number;
  /** ms that 99 % of callers waited at most, retries included; absent: nobody was served. */
  readonly waited: number | undefined;
  /** $ a month that goes on like it, in the capacity mode of its table; absent: nothing was used. */
  readonly month: number | undefined;
}

export interface Tried extends Outcome {
  readonly what: string;
  /** As they are typed. */
  readonly flags: string;
  /** The whole line that runs it. */
  readonly replay: string;
}

export interface Advice {
  readonly asItIs: Outcome;
  /** Those that serve more, or as much for less, the best first. */
  readonly cures: readonly Tried[];
  /** Tried as well, and no better. */
  readonly others: readonly Tried[];
}

interface Trial extends Outcome {
  readonly suffered: Suffered;
}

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
  const { asked, prices = usualPrices } = request;
  const told = toldBy(request);
  const first = trialOf(before ?? run(base, request, asked), told, prices);
  const { suffered, ...asItIs } = first;
  const isWell = first.served === first.requests;
  const cures = isWell ? savingsFor(suffered, told) : curesFor(suffered, told);
  const tried = cures.map((cure): Tried => {
    onTrial?.(cure.what);
    const changed = withCure(asked, cure);
    const next = { ...request, asked: changed };
    const { suffered: _, ...outcome } = trialOf(run(base, next, changed), toldBy(next), prices);
    const flags = loadWords(cure.flags).map(quoted).join(" ");
    return { what: cure.what, flags, replay: replayCommand(changed), ...outcome };
  });
  const helps = (one: Outcome): boolean =>
    one.served > first.served * 1.001 ||
    (one.served >= first.served && (one.month ?? 0) < (first.month ?? 0) * 0.99);
  return {
    asItIs,
    cures: tried.filter(helps).sort(better),
    others: tried.filter((one) => !helps(one)),
  };
}

const better = (one: Outcome, other: Outcome): number =>
  Math.round(1_000 * (other.served / other.requests - one.served / one.requests)) ||
  (one.month ?? 0) - (other.month ?? 0);

function withCure(asked: Asked, { flags, without }: Cure): Asked {
  const kept = Object.entries(asked.load ?? {}).filter(([name]) => !without.includes(name));
  return { ...asked, load: { ...Object.fromEntries(kept), ...flags } };
}

function toldBy({ asked, input }: RunRequest): Told {
  const { load = {}, table: given } = asked;
  const bare = { name: "my-table", capacity: { mode: "on-demand" }, indexes: [] } as const;
  const table = withQuantities({ ...bare, ...given?.described }, readTold(load).table);
  return { table, load, isDrawn: input === undefined };
}

function run(base: Scenario, request: RunRequest, asked: Asked): CaseRecording {
  const scenario = scenarioAsked(base, asked);
  const billed = { ...request, scenario, asked, prices: request.prices ?? usualPrices };
  const { output } = runSeed(billed, { seed: asked.seed, record: false });
  return output.recording.cases[0]!;
}

function trialOf(
  { result: { measures }, usage }: CaseRecording,
  { table }: Told,
  { list }: RegionalPrices,
): Trial {
  const requests = measures.requests?.value ?? 0;
  const served = Math.round(requests * (measures.requestsServed?.value ?? 0));
  const waits = ["writeLatencyP99", "eventualReadLatencyP99", "strongReadLatencyP99"].flatMap(
    (name) => measures[name]?.value ?? [],
  );
  const bill = usage && monthlyBill(usage, list);
  const way = table.capacity.mode === "provisioned" ? "provisioned" : "onDemand";
  const whole = served === 0 ? 1 : requests / served;
  return {
    requests,
    served,
    waited: waits.length === 0 ? undefined : Math.max(...waits),
    month: bill?.month[way],
    suffered: {
      refused: refusedIn(measures),
      needs: new Map(
        (usage?.busiest ?? []).map(({ of, read, write }) => [
          of,
          { read: read * whole, write: write * whole },
        ]),
      ),
    },
  };
}

const refusedIn = (measures: CaseRecording["result"]["measures"]): Suffered["refused"] =>
  new Map(
    Object.entries(measures).flatMap(([name, { value }]) => {
      const [, reason] = /^refused((?:Table|Index)\w+)$/.exec(name) ?? [];
      return reason === undefined || value === 0 ? [] : [[reason, value] as const];
    }),
  );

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

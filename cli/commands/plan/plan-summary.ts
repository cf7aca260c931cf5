/**
 * The terminal output of `quorate plan`. An "opposite" is a plan that was repeated with one
 * assumption reversed, and it is "deciding" if that changes the answer or the cost.
 */

import {
  isDeciding,
  isThrottled,
  type TestedOpposite,
} from "../../../properties/capacity/capacity-answer.ts";
import {
  describeReachedLimit,
  formatLongTime,
} from "../../../properties/capacity/capacity-limit-text.ts";
import type {
  Assumption,
  CapacityPlan,
  CapacitySeries,
} from "../../../properties/capacity/capacity-plan.ts";
import type { CaseSummary } from "../../../properties/capacity/plan-cases.ts";
import {
  type CapacityAnswer,
  getAnswerWord,
  getExplanation,
} from "../../../properties/results/capacity-result.ts";
import { type Field, labelFirst } from "../../../reports/summary/layout.ts";
import { isRateAssumption, listTableWarnings } from "../../../scenarios/capacity/input-warnings.ts";
import type { DescribedTable } from "../../../scenarios/engine/described-table.ts";
import { listStatedFlags } from "../../../scenarios/inputs/tables/table-text.ts";
import { toShownFlag } from "../../../sim/parts/text/flag-name.ts";
import {
  bytesText,
  countText,
  dollarText,
  plainText,
  shareText,
} from "../../../sim/parts/text/number-text.ts";
import { describeUserTable, resolveUserTable } from "../../options/workload/user-table.ts";
import { renderCaseAnswers, renderTable } from "../../terminal/layout.ts";
import { printable } from "../../terminal/printable.ts";
import {
  type Paint,
  renderFields,
  renderParagraph,
  table,
  widestCell,
} from "../../terminal/terminal.ts";
import type { PlanRequest, PlanResult } from "./plan-request.ts";

export interface PlanDisplay {
  readonly paint: Paint;
  readonly width: number;
  readonly quiet: boolean;
  /** The path of the page, if one was written. */
  readonly report: string | undefined;
  readonly worstMomentCommand: string | undefined;
}

export function renderAnswerLine(
  answer: CapacityAnswer,
  paint: Paint,
  warnings: readonly string[] = [],
): string {
  const color = paint.verdict[answer.isYes ? "holds" : answer.isUnknown ? "unknown" : "broken"];
  return [
    `answer: ${color(paint.bold(`${getAnswerWord(answer)}.`))} ${printable(getExplanation(answer))}\n`,
    ...warnings.map((warning) => `${paint.bold("warning:")} ${printable(warning)}\n`),
  ].join("");
}

export const renderCaseSummary = (
  { answers, table: figures, heading }: CaseSummary,
  { paint, width, quiet }: Pick<PlanDisplay, "paint" | "width" | "quiet">,
): string =>
  [
    renderCaseAnswers(answers, paint, width),
    ...(quiet ? [] : [renderTable(figures, paint, width)]),
    renderParagraph(heading, width, paint.bold),
  ].join("\n");

/** Quiet output keeps the notes and caveats, because they qualify the answer. */
export function renderPlanSummary(
  { parameters, table: described = parameters.table, inputNotes }: PlanRequest,
  { plan, opposites }: PlanResult,
  { paint, width, quiet, report, worstMomentCommand }: PlanDisplay,
): string {
  const caveats = labelFirst("caveat", plan.caveats);
  const userTable = resolveUserTable(parameters);
  const [warned] = listTableWarnings(userTable, plan);
  const isNew = (note: string): boolean => note !== warned;
  if (quiet) {
    const tableNotes = labelFirst("table", described?.described.notes?.filter(isNew) ?? []);
    const lines = [...tableNotes, ...labelFirst("workload", inputNotes), ...caveats];
    return lines.length === 0 ? "" : renderFields(lines, width);
  }
  const { month } = plan.bill;
  const isOutgrown = plan.usage.growingReads?.some(({ exceedsCapacity }) => exceedsCapacity);
  const tableLines = describeUserTable({
    ...parameters,
    ...(described && { table: described }),
  }).filter(isNew);
  const lines: readonly Field[] = [
    ...labelFirst("limit", plan.limits.slice(0, 5).map(describeReachedLimit)),
    ...labelFirst("Regions", describeRegions(plan)),
    ...labelFirst("hot keys", describeHotKeys(plan)),
    ...labelFirst("stream", describeStream(plan)),
    ["storage", describeStorage(plan)],
    [
      "per month",
      `${dollarText(month.onDemand)} in on-demand mode${isThrottled(plan, 0) || isOutgrown ? " if every request is served" : ""}, ${dollarText(month.provisioned)} in provisioned mode${plan.mode === "on-demand" ? " at 70% peak utilization" : ""}`,
    ],
    ...labelFirst("not billed", plan.usage.untold),
    ...labelFirst("table", tableLines),
    ...labelFirst("workload", inputNotes),
    ...describeAssumptions(
      plan.assumptions.filter((each) => !isRateAssumption(each)),
      opposites,
      userTable,
    ),
    ...caveats,
    ...labelFirst("report", report === undefined ? [] : [report]),
  ];
  return [
    "",
    renderResources(plan, paint, width),
    renderFields(lines, width),
    worstMomentCommand === undefined
      ? "A plan does not check consistency; `quorate run` does.\n"
      : `A plan does not check consistency. To see its worst moment, at ${formatLongTime(plan.worstMoment.at)}, message by message:\n${printable(worstMomentCommand)}\n`,
  ].join("\n");
}

/** Assumptions for these flags are printed only if deciding. `--json` and the report list all. */
const testedFlags = ["--keys", "--sort-keys", "--items", "--start", "--warm-wcu"];

/** @param printedTable the table described earlier. An assumption stated there is not repeated. */
export function describeAssumptions(
  assumptions: readonly Assumption[],
  opposites: readonly TestedOpposite[],
  printedTable: DescribedTable | undefined,
): readonly Field[] {
  const statedFlags = printedTable === undefined ? [] : listStatedFlags(printedTable);
  const decidingFlags = opposites.filter(isDeciding).map(({ assumption }) => assumption);
  const shown = assumptions.filter(
    ({ flag }) => decidingFlags.includes(flag) || !testedFlags.includes(flag),
  );
  const phrases = shown.flatMap(({ summary, flag }) =>
    summary === undefined || statedFlags.includes(flag) ? [] : `${summary} (${toShownFlag(flag)})`,
  );
  const sentences = shown.flatMap(({ text, summary, flag }) =>
    summary === undefined ? `${text} (${toShownFlag(flag)})` : [],
  );
  const harmlessConditions = opposites
    .filter((each) => !isDeciding(each))
    .map((each) => each.condition);
  const sensitivityNote = `The answer is the same, and the cost is within 20% for 12 months, if ${harmlessConditions.join(", or if ")}.`;
  return [
    ...labelFirst("assumed", [...(phrases.length === 0 ? [] : [phrases.join(", ")]), ...sentences]),
    ...labelFirst("checked", harmlessConditions.length === 0 ? [] : [sensitivityNote]),
  ];
}

/** Lists the keys that need at least half of a partition's throughput. */
const describeHotKeys = ({ hotKeys }: CapacityPlan): readonly string[] =>
  hotKeys
    .filter(({ peak, limit }) => peak >= limit / 2)
    .slice(0, 3)
    .map(
      ({ key, resource, direction, share, peak, limit }) =>
        `${key} gets ${shareText(share)} of the ${direction}s of ${resource}: up to ${plainText(peak)} of a partition's ${plainText(limit)} ${getUnit(direction)}`,
    );

function describeStorage({ storedBytes, usage }: CapacityPlan): string {
  const range = describeRange(storedBytes.start, storedBytes.end, bytesText);
  return usage.initialOverheadBytes === undefined
    ? range
    : `${range}, including ${bytesText(usage.initialOverheadBytes)} of billed overhead for the existing items`;
}

function describeStream({ stream, periods }: CapacityPlan): readonly string[] {
  if (stream === undefined) return [];
  const { records, maxAge, expired, discarded, backlog } = stream;
  const expiredNote = expired >= 0.5 ? `; ${countText(expired)} expired unprocessed` : "";
  const discardedNote = discarded ? `; ${countText(discarded)} discarded at the maximum age` : "";
  return [
    `${countText(records)} records in ${formatLongTime(periods.at(-1)!.length)}, ${countText(backlog.at(-1) ?? 0)} unprocessed at the end; the oldest waited ${formatLongTime(maxAge)}${expiredNote}${discardedNote}`,
  ];
}

const describeRegions = ({ usage: { regions = 1 } }: CapacityPlan): readonly string[] =>
  regions === 1
    ? []
    : [
        `Capacity is that of the first Region. Storage and cost cover ${regions === 2 ? "both" : `all ${regions}`}.`,
      ];

const getUnit = (direction: "read" | "write"): string => (direction === "read" ? "RCU" : "WCU");

function describeRange(from: number, to: number, format: (value: number) => string): string {
  const [first, last] = [format(from), format(to)];
  return first === last ? first : `${first} to ${last}`;
}

function renderResources({ resources, length }: CapacityPlan, paint: Paint, width: number): string {
  const head = [
    "",
    "",
    "requested",
    "peak minute",
    "consumed",
    "capacity",
    "throttles",
    "partitions",
  ];
  const perSecond = (units: number): string => plainText(units / (length / 1e6));
  const rows = resources.flatMap((resource) =>
    (["write", "read"] as const).map((direction, index) => {
      const series = resource[direction];
      const { start, end } = resource.partitions;
      return [
        index === 0 ? `${resource.kind === "gsi" ? "GSI" : "table"} ${resource.name}` : "",
        getUnit(direction),
        perSecond(series.requestedUnits),
        plainText(series.peakRequested),
        perSecond(series.consumedUnits),
        describeCapacity(series),
        countText(series.throttleEvents.reduce((sum, events) => sum + events, 0)),
        index === 0 ? describeRange(start, end, countText) : "",
      ];
    }),
  );
  const cells = [
    head.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) => row.map((text) => ({ text }))),
  ];
  const needed = head.reduce((sum, _, column) => sum + widestCell(cells, column) + 2, 0);
  if (needed <= width) return table(cells, width);
  // Long names get lines of their own, so that the columns stay aligned.
  const lines = table(
    cells.map((row) => row.slice(1)),
    needed,
  ).split(/(?<=\n)/);
  const names = cells.map(([name]) => (name!.text === "" ? "" : `${printable(name!.text)}\n`));
  return lines.map((line, row) => `${names[row]}${line}`).join("");
}

function describeCapacity({ provisioned, ceiling }: CapacitySeries): string {
  const values = provisioned ?? ceiling ?? [];
  if (values.length === 0) return "–";
  return describeRange(Math.min(...values), Math.max(...values), countText);
}

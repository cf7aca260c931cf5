import { measureText } from "../../../properties/metrics/measure-text.ts";
import { verdictSymbols } from "../../../reports/summary/layout.ts";
import { countText, nameText } from "../../../sim/parts/text/number-text.ts";
import { printable } from "../../terminal/printable.ts";
import { type Cell, type Paint, renderColumns, widestCell } from "../../terminal/terminal.ts";
import type { ClaimResult } from "./claim-evaluation.ts";
import type { ClaimMetric, ControlRun } from "./claim-results.ts";

const idWidth = 4;

/**
 * Renders each claim's statement, followed by one row per scenario with its verdict, metrics and
 * control run results.
 */
export function renderClaimsTable(
  claims: readonly ClaimResult[],
  paint: Paint,
  width: number,
): string {
  const head = ["", "scenario", "verdict", "metric", "control run"].map((text) => ({
    text,
    paint: paint.dim,
  }));
  const scenarioCells = claims.map(({ scenario, verdict }) => [
    { text: scenario ?? "" },
    { text: formatVerdict(verdict) },
  ]);
  const fixedWidths = [idWidth, widestCell([head.slice(1), ...scenarioCells], 0) + 2, 11];
  const remainingWidth = Math.max(40, width - fixedWidths.reduce((sum, each) => sum + each, 0));
  const widths = [...fixedWidths, Math.floor(remainingWidth / 2), Math.ceil(remainingWidth / 2)];
  const rows = claims.flatMap((claim, index) => {
    const isSameClaim = claims[index - 1]?.id === claim.id;
    const scenarioRow = createRow(claim, paint, Math.floor(remainingWidth / 2) - 2);
    const claimRow = [{ text: claim.id, paint: paint.bold }, { text: claim.statement }];
    return isSameClaim ? [scenarioRow] : [claimRow, scenarioRow];
  });
  return renderColumns([head, ...rows], widths);
}

function createRow(claim: ClaimResult, paint: Paint, columnWidth: number): readonly Cell[] {
  const { scenario, verdict } = claim;
  const isShown = verdict !== "not shown";
  return [
    { text: "" },
    { text: scenario ?? "" },
    { text: formatVerdict(verdict), paint: paint.verdict[isShown ? verdict : "unknown"] },
    { text: isShown ? formatMetrics(claim).map((text) => splitLongWords(text, columnWidth)) : "" },
    {
      text: isShown
        ? formatControlRuns(claim).map((text) => splitLongWords(text, columnWidth))
        : "",
    },
  ];
}

/** A claim that holds can be about data loss or throttling, so it gets no check mark. */
const formatVerdict = (verdict: ClaimResult["verdict"]): string =>
  verdict === "not shown" || verdict === "holds"
    ? verdict
    : `${verdictSymbols[verdict]} ${verdict}`;

const formatMetrics = ({ figures: metrics, sentence }: ClaimResult): readonly string[] =>
  metrics.length === 0 ? [sentence ?? ""] : metrics.map(formatMetric);

/**
 * Formats a metric, such as "longest outage 2.31 s". With several seeds, appends a range such as
 * "(2.05 s to 2.60 s)".
 */
function formatMetric({ name, value, unit, low, high }: ClaimMetric): string {
  if (value === null) return `${nameText(name)} not measured`;
  const spread =
    low === undefined || high === undefined || low === high
      ? ""
      : ` (${measureText({ value: low, unit })} to ${measureText({ value: high, unit })})`;
  return `${nameText(name)} ${measureText({ value, unit })}${spread}`;
}

const formatControlRuns = ({ counterRuns }: ClaimResult): readonly string[] =>
  counterRuns.length === 0 ? ["no control run"] : counterRuns.map(formatControlRun);

function formatControlRun({ case: name, property, verdict, seeds }: ControlRun): string {
  const count = seeds.holds + seeds.broken + seeds.unknown;
  const seedNote = count === 1 ? "" : ` on ${countText(seeds.broken)} of ${countText(count)} seeds`;
  const textByVerdict = {
    broken: `failed${seedNote}, as expected`,
    holds: count === 1 ? "did not fail" : `did not fail on any of ${countText(count)} seeds`,
    unknown: "could not be checked",
  };
  return `${name}: ${property} ${textByVerdict[verdict]}`;
}

/** Splits words that are wider than the column, after a hyphen if possible. */
function splitLongWords(text: string, width: number): string {
  return printable(text)
    .split(" ")
    .flatMap((word) => splitWord(word, width))
    .join(" ");
}

function splitWord(word: string, width: number): readonly string[] {
  if (word.length <= width) return [word];
  const hyphen = word.lastIndexOf("-", width - 1);
  const end = hyphen > 0 ? hyphen + 1 : width;
  return [word.slice(0, end), ...splitWord(word.slice(end), width)];
}

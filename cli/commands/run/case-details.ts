import { valueText } from "../../../properties/metrics/measure-text.ts";
import { describeRunEvidence } from "../../../properties/outcome/evidence.ts";
import { describeCheckStatus, describeVerdict } from "../../../properties/outcome/expectations.ts";
import { allowsCheckMark, describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import { describeStanding } from "../../../properties/outcome/standing-text.ts";
import { getCaseLabel, isAllowedFailure } from "../../../properties/results/lead.ts";
import { listCaseChecks } from "../../../properties/results/limit-results.ts";
import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { formatEntry } from "../../../reports/summary/case-rows.ts";
import { formatReason } from "../../../reports/summary/check-summary.ts";
import { verdictSymbols } from "../../../reports/summary/layout.ts";
import { countText } from "../../../sim/parts/text/number-text.ts";
import { printable } from "../../terminal/printable.ts";
import {
  type Cell,
  indented,
  type Paint,
  renderFields,
  renderParagraph,
  table,
  widestCell,
} from "../../terminal/terminal.ts";
import { paintOutcome } from "./outcome-lines.ts";

/** Renders every case with all of its checks and metrics, for `--verbose`. */
export const renderCaseDetails = (result: RunResult, paint: Paint, width: number): string =>
  result.cases.map((each) => renderCase(result, each, paint, width)).join("\n");

function renderCase(run: RunResult, result: CaseResult, paint: Paint, width: number): string {
  const { verdict, sentence, evidence, warnings = [] } = result;
  const outcome = describeCaseOutcome(result);
  const note = `(${describeVerdict({ verdict, cases: [result] }).toLowerCase()})`;
  const unexpected = verdict === "holds" ? "" : `  ${paint.verdict[verdict](note)}`;
  const canMark = allowsCheckMark(result);
  const head = ["check", "expected", "result", "checked", "reason"].map((text) => ({
    text,
    paint: paint.dim,
  }));
  const rows = listCaseChecks(run, result).map((each) => checkRow(each, canMark, paint));
  const label = getCaseLabel(run, result);
  // `trace --case` and the stored files use the name.
  const name = result.name.endsWith(label) ? result.name : `${label} (${result.name})`;
  const setup = run.setup?.cases?.[run.cases.indexOf(result)];
  const fields = [
    ...(setup ? [["setup", setup] as const] : []),
    ["availability", outcome.availability ? formatEntry(outcome.availability) : "not measured"],
    ["consistency", formatEntry(outcome.consistency)],
    ["data loss", formatEntry(outcome.loss)],
  ] as const;
  const blocks = [
    renderParagraph(sentence, width - 4) +
      warnings
        .map((text) => renderParagraph(`warning: ${text}`, width - 4, paint.verdict.unknown))
        .join(""),
    renderFields(fields, width - 2),
    table([head, ...rows], width - 2),
    ...(evidence ? [renderFields(describeRunEvidence(evidence), width - 2)] : []),
    renderMetricTable(result.measures, width - 2),
  ];
  const heading = `${paint.bold(printable(name))}  ${paintOutcome(outcome.tone, outcome.label, paint)}`;
  return `${heading}${unexpected}\n${indented(blocks.join("\n"))}`;
}

/** Renders the metrics in two columns if they fit, filling the first column before the second. */
function renderMetricTable(metrics: CaseResult["measures"], width: number): string {
  const cells = Object.entries(metrics).map(([name, measure]) => [
    { text: name },
    { text: valueText(name, measure) },
  ]);
  // The width of one name and its value, each with two spaces of padding.
  const pairWidth = widestCell(cells, 0) + widestCell(cells, 1) + 4;
  if (2 * pairWidth > width + 2) return table(cells, width);
  const half = Math.ceil(cells.length / 2);
  const emptyCells = [{ text: "" }, { text: "" }];
  const rows = cells
    .slice(0, half)
    .map((leftCells, index) => [...leftCells, ...(cells[half + index] ?? emptyCells)]);
  return table(rows, width);
}

function checkRow(property: PropertyResult, canMark: boolean, paint: Paint): readonly Cell[] {
  const { name, expected, checked } = property;
  const { symbol, text, color } = describeCheckStatus(property, canMark);
  return [
    { text: name },
    { text: isAllowedFailure(property) ? "either" : expected },
    {
      text: symbol === undefined ? text : `${verdictSymbols[symbol]} ${text}`,
      ...(color && { paint: paint.verdict[color] }),
    },
    { text: countText(checked) },
    { text: [formatReason(property), describeStanding(property)].filter(Boolean).join("; ") },
  ];
}

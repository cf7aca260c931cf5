import { describeRunEvidence } from "../../../properties/evidence.ts";
import { listKeyMetrics } from "../../../properties/metrics/metric-labels.ts";
import {
  countOf,
  countText,
  instantText,
  measureText,
  valueText,
} from "../../../properties/number-text.ts";
import { describeCheckStatus, describeVerdict } from "../../../properties/outcome/expectations.ts";
import { hasHiddenLosses, qualifyReason } from "../../../properties/outcome/loss.ts";
import { allowsCheckMark, describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../../properties/result.ts";
import { printable } from "../../terminal/printable.ts";
import {
  type Cell,
  indented,
  type Paint,
  renderFields,
  table,
  verdictSymbols,
  widestCell,
} from "../../terminal/terminal.ts";
import { listOutcomeFields, paintOutcome } from "./outcome-lines.ts";

interface DisplayOptions {
  readonly paint: Paint;
  readonly width: number;
  /** Whether to show every check and metric, instead of only the most relevant ones. */
  readonly verbose: boolean;
}

/** Renders every case with its checks and metrics. */
export const renderVerdictBlock = (result: RunResult, display: DisplayOptions): string =>
  result.cases.map((each) => renderCase(each, result.figures ?? [], display)).join("\n");

/** Renders a line such as "verdict: holds — no acknowledged write was lost". */
export const verdictLine = ({ verdict, sentence, cause }: RunResult, paint: Paint): string =>
  `verdict: ${paint.verdict[verdict](paint.bold(verdict))} — ${printable(cause === undefined ? sentence : `${sentence} ${cause}`)}\n`;

function renderCase(
  result: CaseResult,
  keyMetricNames: readonly string[],
  display: DisplayOptions,
): string {
  const { paint, width, verbose } = display;
  const { name, verdict, sentence, properties, measures, evidence, warnings = [] } = result;
  const outcome = describeCaseOutcome(result);
  const note = `(${describeVerdict({ verdict, cases: [result] }).toLowerCase()})`;
  const unexpected = verdict === "holds" ? "" : `  ${paint.verdict[verdict](note)}`;
  const canMark = allowsCheckMark(result);
  const head = ["check", "expected", "result", "checked", "reason"].map((text) => ({
    text,
    paint: paint.dim,
  }));
  const qualified = properties.map((each) => ({ ...each, reason: qualifyReason(each, result) }));
  const rows = verbose ? qualified : collapseInvariants(qualified);
  const checks = table([head, ...rows.map((each) => checkRow(each, canMark, paint))], width - 2);
  const keyMetrics = listKeyMetrics({ figures: keyMetricNames, cases: [result] });
  const shown = verbose
    ? measures
    : Object.fromEntries(keyMetrics.map((each) => [each, measures[each]!]));
  const hiddenCount = Object.keys(measures).filter(
    (each) => !(each in shown) && !faultLatencyMetrics.has(each),
  ).length;
  return [
    `${paint.bold(printable(name))}  ${paintOutcome(outcome.tone, outcome.label, paint)}${unexpected}\n`,
    indented(table([[{ text: sentence }]], width - 2)),
    ...warnings.map((text) =>
      indented(table([[{ text: `warning: ${text}`, paint: paint.verdict.unknown }]], width - 2)),
    ),
    "\n",
    indented(renderFields(listOutcomeFields(outcome), width - 2)),
    "\n",
    indented(checks),
    evidence === undefined
      ? ""
      : `\n${indented(renderFields(describeRunEvidence(evidence), width - 2))}`,
    "\n",
    indented(renderMetricTable(shown, hasHiddenLosses(result), width - 2)),
    indented(renderFaultLatencies(measures, paint, width - 2)),
    hiddenCount === 0
      ? ""
      : `  ${paint.dim(`${countOf(hiddenCount, "more metric")} with --verbose`)}\n`,
  ].join("");
}

type Row = Pick<
  PropertyResult,
  "name" | "kind" | "expected" | "verdict" | "checked" | "reason" | "at" | "operations"
>;

/**
 * Collapses the invariants that held into one row, because every run checks them. All other checks
 * keep their own rows.
 */
function collapseInvariants(properties: readonly PropertyResult[]): readonly Row[] {
  const passedInvariants = properties.filter(
    ({ kind, expected, verdict }) =>
      kind === "invariant" && expected === "holds" && verdict === "holds",
  );
  if (passedInvariants.length < 2) return properties;
  return [
    ...properties.filter((each) => !passedInvariants.includes(each)),
    {
      name: `${passedInvariants.length} invariants`,
      kind: "invariant",
      expected: "holds",
      verdict: "holds",
      checked: passedInvariants.reduce((sum, { checked }) => sum + checked, 0),
      reason: "checked at every relevant event",
      at: undefined,
      operations: [],
    },
  ];
}

/** Renders the metrics in two columns if they fit, filling the first column before the second. */
function renderMetricTable(
  measures: CaseResult["measures"],
  isLossPartial: boolean,
  width: number,
): string {
  const cells = Object.entries(measures).map(([name, measure]) => [
    { text: name === "lost" && isLossPartial ? "lost (in final reads)" : name },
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

/**
 * The request kinds that have their own latency metrics, keyed by the prefix of the metric name.
 */
export const requestKinds = {
  write: "writes",
  strongRead: "strong reads",
  eventualRead: "eventual reads",
};

const when = ["Before", "During", "After"].map((each) => `Latency${each}FaultsP99`);
const faultLatencyMetrics = new Set(
  Object.keys(requestKinds).flatMap((kind) => when.map((name) => kind + name)),
);

/**
 * Renders p99 latency before, during and after faults. Returns an empty string for a run without
 * faults.
 */
function renderFaultLatencies(
  measures: CaseResult["measures"],
  paint: Paint,
  width: number,
): string {
  const rows = Object.entries(requestKinds)
    .map(([kind, text]) => ({ text, found: when.map((name) => measures[`${kind}${name}`]) }))
    .filter(({ found }) => found.some((measure) => measure !== undefined))
    .map(({ text, found }) => [text, ...found.map((each) => (each ? measureText(each) : "–"))]);
  if (rows.length === 0) return "";
  const head = ["p99 latency", "before faults", "during", "after"];
  const cells = rows.map((row) => row.map((text) => ({ text })));
  return `\n${table([head.map((text) => ({ text, paint: paint.dim })), ...cells], width)}`;
}

function checkRow(property: Row, canMark: boolean, paint: Paint): readonly Cell[] {
  const { name, expected, checked } = property;
  const { symbol, text, color } = describeCheckStatus(property, canMark);
  return [
    { text: name },
    { text: expected },
    {
      text: symbol === undefined ? text : `${verdictSymbols[symbol]} ${text}`,
      ...(color && { paint: paint.verdict[color] }),
    },
    { text: countText(checked) },
    { text: formatReason(property) },
  ];
}

/** Formats the reason, with the time and the operations involved if they are known. */
function formatReason({ at, reason, operations, verdict }: Row): string {
  const when = at === undefined ? "" : `at ${instantText(at, 6)}: `;
  const shown = operations.slice(0, 4).map((request) => `r${request}`);
  const more = operations.length > 4 ? ` and ${operations.length - 4} more` : "";
  const requestList =
    verdict === "holds" || shown.length === 0 ? "" : ` (${shown.join(", ")}${more})`;
  return `${when}${reason}${requestList}`;
}

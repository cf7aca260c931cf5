import { verdictSymbols } from "../../../reports/summary/layout.ts";
import { type CheckedRow, isKnownDisagreement } from "../../../scenarios/validation/row.ts";
import { printable } from "../../terminal/printable.ts";
import {
  type Cell,
  type Paint,
  renderColumns,
  renderParagraph,
  widestCell,
} from "../../terminal/terminal.ts";

/**
 * Renders one line per row: the published value, the measured value, and whether they agree within
 * the tolerance.
 */
export function renderValidationTable(
  title: string,
  rows: readonly CheckedRow[],
  paint: Paint,
  width: number,
): string {
  const head = ["", "published", "measured", "tolerance", "", "source"];
  const cells = rows.map((each): readonly Cell[] => {
    const { row, unit, expected, measured, verdict } = each;
    const { published, tolerance, toleranceBelow, side: allowedDirection, source } = row;
    const toleranceDigits = countDecimals(tolerance, unit);
    const input =
      typeof published === "number" ? countDecimals(published, unit) : toleranceDigits + 1;
    // Show as many decimals as the published value has, but at least as many as the tolerance and
    // at most one more.
    const digits = Math.max(toleranceDigits, Math.min(input, toleranceDigits + 1));
    const format = (value: number): string => formatValue(value, unit, digits);
    const sign = allowedDirection === undefined ? "±" : allowedDirection === "above" ? "+" : "−";
    const isUndecided = verdict === "unknown" && measured !== undefined;
    return [
      { text: row.calibration ? `${row.row} (calibration)` : row.row },
      { text: expected === undefined ? "none" : format(expected.value) },
      {
        text:
          measured === undefined
            ? "none"
            : isUndecided
              ? `${format(measured.from)} to ${format(measured.until)}`
              : format(measured.value),
      },
      {
        text:
          toleranceBelow === undefined || allowedDirection !== undefined
            ? `${sign} ${formatValue(allowedDirection === "below" ? (toleranceBelow ?? tolerance) : tolerance, unit, toleranceDigits)}`
            : `−${format(toleranceBelow)} +${format(tolerance)}`,
      },
      {
        text: `${verdictSymbols[verdict]} ${isKnownDisagreement(each) ? "disagrees" : verdict}`,
        paint: paint.verdict[verdict],
      },
      { text: source, paint: paint.dim },
    ];
  });
  const tableRows = [head.map((text) => ({ text, paint: paint.dim })), ...cells];
  // Each column's width includes a gap of two spaces.
  const [descriptionWidth = 0, ...otherWidths] = head.map(
    (_, column) => widestCell(tableRows, column) + 2,
  );
  // Only the description column wraps, so that the numbers of a row stay on one line.
  const availableWidth = width + 2 - otherWidths.reduce((sum, each) => sum + each, 0);
  const reasons = new Set(rows.filter(isKnownDisagreement).map(({ row }) => row.disagreement!));
  const notes = [...reasons].map((reason) =>
    renderParagraph(`Known disagreement: ${printable(reason)}`, width),
  );
  return `${paint.bold(title)}\n${renderColumns(tableRows, [Math.min(descriptionWidth, Math.max(20, availableWidth)), ...otherWidths])}${notes.join("")}`;
}

/** Returns the number of decimal places in a value, up to six. */
function countDecimals(input: number, unit: string): number {
  const size = unit === "share" ? input * 100 : input;
  return String(Number(size.toFixed(6))).split(".")[1]?.length ?? 0;
}

function formatValue(value: number, unit: string, digits: number): string {
  if (unit === "share") {
    const text = (value * 100).toFixed(digits);
    // Show a fraction below 1 that would round to 100 % as a lower bound instead, such as "> 99.9
    // %".
    return `${value < 1 && Number(text) === 100 ? `> ${(100 - 1 / Number(`1${"0".repeat(digits)}`)).toFixed(digits)}` : text} %`;
  }
  return `${value.toFixed(digits)}${unit === "" ? "" : ` ${unit}`}`;
}

import type { JudgedRow } from "../../../scenarios/validation/row.ts";
import { type Cell, drawn, type Paint, shape, widest } from "../../terminal/terminal.ts";

/** A line for each row: what others say, what came out, and whether that is near enough. */
export function validationTable(
  title: string,
  rows: readonly JudgedRow[],
  paint: Paint,
  width: number,
): string {
  const head = ["", "published", "measured", "tolerance", "", "source"];
  const cells = rows.map((each): readonly Cell[] => {
    const { row, unit, expected, measured, verdict } = each;
    const { published, tolerance, side, source } = row;
    const own = digitsOf(tolerance, unit);
    const given = typeof published === "number" ? digitsOf(published, unit) : own + 1;
    const digits = Math.max(own, Math.min(given, own + 1));
    const shown = (value: number): string => figureText(value, unit, digits);
    const sign = side === undefined ? "±" : side === "above" ? "+" : "−";
    const doubt = verdict === "unknown" && measured !== undefined;
    return [
      { text: row.row },
      { text: expected === undefined ? "nothing" : shown(expected.value) },
      {
        text:
          measured === undefined
            ? "nothing"
            : doubt
              ? `${shown(measured.from)} to ${shown(measured.until)}`
              : shown(measured.value),
      },
      { text: `${sign} ${figureText(tolerance, unit, own)}` },
      { text: `${shape[verdict]} ${verdict}`, paint: paint.verdict[verdict] },
      { text: source, paint: paint.dim },
    ];
  });
  const all = [head.map((text) => ({ text, paint: paint.dim })), ...cells];
  const [first = 0, ...others] = head.map((_, column) => widest(all, column) + 2);
  // What a figure is of is wrapped, so that every row stays one.
  const room = width + 2 - others.reduce((sum, each) => sum + each, 0);
  return `${paint.bold(title)}\n${drawn(all, [Math.min(first, Math.max(20, room)), ...others])}`;
}

/** How many digits a figure has after its point, as it was given; six at most. */
function digitsOf(given: number, unit: string): number {
  const size = unit === "share" ? given * 100 : given;
  return String(Number(size.toFixed(6))).split(".")[1]?.length ?? 0;
}

function figureText(value: number, unit: string, digits: number): string {
  if (unit === "share") {
    const text = (value * 100).toFixed(digits);
    // Nothing that is not everything reads as all.
    return `${value < 1 && Number(text) === 100 ? `> ${(100 - 1 / Number(`1${"0".repeat(digits)}`)).toFixed(digits)}` : text} %`;
  }
  return `${value.toFixed(digits)}${unit === "" ? "" : ` ${unit}`}`;
}

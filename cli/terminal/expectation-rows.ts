/** Renders the table of expectations as text. */

import {
  listExpectationColumns,
  mergeEqualGroups,
} from "../../reports/summary/expectation-rows.ts";
import type { ExpectationRow } from "../../reports/summary/layout.ts";
import { verdictSymbols } from "../../reports/summary/layout.ts";
import {
  type Cell,
  fitColumns,
  indented,
  type Paint,
  renderColumns,
  renderParagraph,
} from "./terminal.ts";

/** Unlike a scorecard, this table omits no column in a narrow terminal. */
export function renderExpectationRows(
  all: readonly ExpectationRow[],
  paint: Paint,
  width: number,
): string {
  if (all.length === 0) return "";
  const rows = mergeEqualGroups(all);
  const columns = listExpectationColumns(rows);
  const cells: readonly (readonly Cell[])[] = [
    columns.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) =>
      columns.map((column) => ({
        text: row[column] ?? "–",
        ...(column === "result" &&
          row.verdict !== "holds" && { paint: paint.verdict[row.verdict] }),
      })),
    ),
  ];
  const widths = fitColumns(cells, width);
  const symbols = [
    " ",
    ...rows.map(({ verdict }) => (verdict === "holds" ? " " : verdictSymbols[verdict])),
  ];
  const headings = [
    "",
    ...rows.map(({ group }, index) =>
      group === undefined || group === rows[index - 1]?.group
        ? ""
        : renderParagraph(group, width, paint.bold),
    ),
  ];
  return cells
    .map(
      (row, index) =>
        headings[index]! + symbols[index] + indented(renderColumns([row], widths)).slice(1),
    )
    .join("");
}

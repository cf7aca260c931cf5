import { nameText, valueText } from "../../../properties/number-text.ts";
import { hasHiddenLosses, visibleLossLabel } from "../../../properties/outcome/loss.ts";
import { describeCaseOutcome, toneSymbols } from "../../../properties/outcome/outcome.ts";
import type { RunResult } from "../../../properties/result.ts";
import {
  type Cell,
  indented,
  type Paint,
  renderColumns,
  widestCell,
} from "../../terminal/terminal.ts";

const columnWidth = (cells: readonly Cell[]): number => {
  const rows = cells.map((cell) => [cell]);
  return widestCell(rows, 0) + 2;
};

/**
 * Renders the scenario's key metrics with one row per case, using as many metrics as fit. Each row
 * starts with the symbol of the case's outcome. Returns an empty string if there is only one case or
 * the scenario names no metrics.
 */
export function renderCasesTable(
  { cases, figures = [] }: RunResult,
  paint: Paint,
  width: number,
): string {
  const measured = figures.filter((name) => cases.some(({ measures }) => name in measures));
  if (cases.length < 2 || measured.length === 0) return "";
  const names: readonly Cell[] = cases.map((each) => ({
    text: `${toneSymbols[describeCaseOutcome(each).tone]} ${each.name}`,
  }));
  const columns = measured.map((name) => ({
    head: name === "lost" && cases.some(hasHiddenLosses) ? visibleLossLabel : nameText(name),
    cells: cases.map(({ measures }): Cell => {
      const measure = measures[name];
      return { text: measure === undefined ? "–" : valueText(name, measure) };
    }),
  }));

  const widths = [columnWidth(names)];
  for (const { head, cells } of columns) {
    const words = head.split(" ").map((text) => ({ text }));
    const needed = columnWidth([...words, ...cells]);
    if (widths.reduce((sum, each) => sum + each, needed) > width - 2) break;
    widths.push(needed);
  }
  if (widths.length === 1) return "";
  const visibleColumns = columns.slice(0, widths.length - 1);
  const heads = visibleColumns.map(({ head }) => ({ text: head, paint: paint.dim }));
  const rows = names.map((name, index) => [
    name,
    ...visibleColumns.map(({ cells }) => cells[index]!),
  ]);
  return `\n${paint.bold("comparison of cases")}\n${indented(renderColumns([[{ text: "" }, ...heads], ...rows], widths))}`;
}

import { nameText, valueText } from "../../../properties/number-text.ts";
import type { RunResult } from "../../../properties/result.ts";
import { type Cell, drawn, indented, type Paint, shape, widest } from "../../terminal/terminal.ts";

const roomFor = (cells: readonly Cell[]): number => {
  const rows = cells.map((cell) => [cell]);
  return widest(rows, 0) + 2;
};

/**
 * The figures that a scenario is about, a line for each of its cases: what it was run for. As many
 * figures as there is room for; nothing for a single case, or where no figure is named.
 */
export function casesTable(
  { cases, figures = [] }: RunResult,
  paint: Paint,
  width: number,
): string {
  const measured = figures.filter((name) => cases.some(({ measures }) => name in measures));
  if (cases.length < 2 || measured.length === 0) return "";
  const names: readonly Cell[] = cases.map(({ name, verdict }) => ({
    text: `${shape[verdict]} ${name}`,
  }));
  const columns = measured.map((name) => ({
    head: nameText(name),
    cells: cases.map(({ measures }): Cell => {
      const measure = measures[name];
      return { text: measure === undefined ? "–" : valueText(name, measure) };
    }),
  }));

  const widths = [roomFor(names)];
  for (const { head, cells } of columns) {
    const words = head.split(" ").map((text) => ({ text }));
    const needed = roomFor([...words, ...cells]);
    if (widths.reduce((sum, each) => sum + each, needed) > width - 2) break;
    widths.push(needed);
  }
  if (widths.length === 1) return "";
  const shown = columns.slice(0, widths.length - 1);
  const heads = shown.map(({ head }) => ({ text: head, paint: paint.dim }));
  const rows = names.map((name, index) => [name, ...shown.map(({ cells }) => cells[index]!)]);
  return `\n${paint.bold("the cases side by side")}\n${indented(drawn([[{ text: "" }, ...heads], ...rows], widths))}`;
}

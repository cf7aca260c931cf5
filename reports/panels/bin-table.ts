import type { Span } from "../bins.ts";
import { type Markup, markup } from "../escape.ts";
import { renderHtmlTable } from "./table.ts";

interface BinColumn<Bin extends Span> {
  readonly head: string;
  readonly bins: readonly Bin[];
  readonly text: (bin: Bin) => string;
}

/**
 * Renders the data of a time-series chart as a table with one row per bin. The page's script reads
 * tooltips from this table, so the numbers are stored only once. All columns must have the same
 * bins.
 */
export function renderBinTable<Bin extends Span>(
  caption: string,
  width: number,
  columns: readonly BinColumn<Bin>[],
): Markup {
  const first = columns[0]?.bins ?? [];
  const digits = width % 1_000_000 === 0 ? 0 : 3;
  const seconds = (micros: number): string => (micros / 1_000_000).toFixed(digits);
  const rows = first.map((_, index) => index);
  return renderHtmlTable({
    caption,
    attributes: markup` class="bins" data-from="${first[0]?.from ?? 0}" data-width="${width}"`,
    columns: [
      {
        head: "Seconds",
        cell: (index) =>
          `${seconds(first[index]?.from ?? 0)} to ${seconds(first[index]?.until ?? 0)}`,
      },
      ...columns.map(({ head, bins, text }) => ({
        head,
        cell: (index: number) => {
          const bin = bins[index];
          return bin === undefined ? "" : text(bin);
        },
      })),
    ],
    rows,
  });
}

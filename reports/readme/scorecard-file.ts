/** Renders the scorecard of a comparison as a standalone SVG file. */

import { standardColumns } from "../../properties/outcome/case-cells.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../../properties/outcome/scorecard.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import { createScorecard } from "../comparison/scorecard.ts";
import { type Markup, markup } from "../text/escape.ts";
import { drawParagraph, pictureTop, pictureWidth, renderPictureFile } from "./picture-file.ts";

const style = `
.none,.unknown{--tint:var(--raised);--tone:var(--soft)}.good{--tint:var(--ok-tint);--tone:var(--ok)}
.degraded{--tint:var(--unknown-tint);--tone:var(--unknown-ink)}.bad{--tint:var(--failed-tint);--tone:var(--failed)}
.transient{--tint:var(--raised)}.cell rect{fill:var(--tint)}.cell .strong{fill:var(--tone)}
`;

const nameWidth = 188;
const gap = 3;
const padding = 8;

/** The picture has a fixed width. */
const maxColumns = 4;

export function renderScorecardFile(comparison: Comparison): string {
  const { systems, shared } = separateSharedSettings(comparison.systems);
  const { columns, rows, notes, ...scorecard } = createScorecard({ ...comparison, systems });
  // The outages, consistency and lost writes matter most, and are next to each other.
  const end = Math.max(maxColumns, columns.indexOf(standardColumns.lost.heading) + 1);
  const select = <Item>(items: readonly Item[]) => items.slice(end - maxColumns, end);
  return drawScorecardFile(comparison.question, {
    ...scorecard,
    columns: select(columns),
    rows: rows.map((row) => ({ ...row, cells: select(row.cells).map(shortenCell) })),
    notes: [...notes, ...shared.map((setting) => `Every database has ${setting}.`)],
  });
}

/** A narrow cell has room for only the first two parts of its detail. */
const shortenCell = (cell: ScorecardCell | undefined): ScorecardCell | undefined =>
  cell && {
    ...cell,
    detail: cell.detail === "details" ? "" : cell.detail?.split("; ", 2).join("; "),
  };

/** A setting that every database has belongs in the footnote, not in every row. */
function separateSharedSettings(systems: readonly ComparedSystem[]) {
  const getSetup = ({ setup }: ComparedSystem) => setup?.standard ?? setup;
  const lists = systems.map((system) => Object.entries(getSetup(system)?.settings ?? {}));
  const isShared = ([name, value]: readonly [string, unknown]): boolean =>
    systems.every((system) => getSetup(system)?.settings?.[name] === value);
  return {
    shared: (lists[0] ?? []).filter(isShared).map((setting) => setting.join("=")),
    systems: systems.map((system, index): ComparedSystem => {
      const { setup } = system;
      const settings = Object.fromEntries(lists[index]!.filter((setting) => !isShared(setting)));
      if (setup === undefined) return system;
      const standard = setup.standard && { standard: { ...setup.standard, settings } };
      return { ...system, setup: { ...setup, settings, ...standard } };
    }),
  };
}

export function drawScorecardFile(
  title: string,
  { headline, columns, rows, notes }: Scorecard & { readonly headline: string },
): string {
  const width = (pictureWidth - nameWidth) / columns.length;
  const summary = drawParagraph(headline, { y: pictureTop });
  const headings = columns.map((text, index) =>
    drawParagraph(text, {
      x: nameWidth + index * width + padding,
      y: summary.bottom + 12,
      width: width - 2 * padding,
      style: "strong soft",
    }),
  );
  let y = Math.max(...headings.map(({ bottom }) => bottom)) + 4;
  const drawnRows = rows.map((row) => {
    const { body, bottom } = drawRow(row, y, width);
    y = bottom + gap;
    return body;
  });
  const footnotes = drawParagraph(notes.join(" "), { y: y + 8, style: "soft" });
  return renderPictureFile({
    title,
    altText: headline,
    style,
    bottom: footnotes.bottom - 4,
    body: [summary.body, headings.map(({ body }) => body), drawnRows, footnotes.body],
  });
}

function drawRow(
  { name: database, detail: settings = "", cells }: ScorecardRow,
  y: number,
  width: number,
): { readonly body: Markup; readonly bottom: number } {
  const drawText = (text: string, detail: string, x: number, maxWidth: number) => {
    const first = drawParagraph(text, { x, y: y + 5, width: maxWidth, style: "strong" });
    const lines = detail.replaceAll(/[,;] /g, "\n");
    const second = drawParagraph(lines, { x, y: first.bottom, width: maxWidth, style: "soft" });
    return { body: [first.body, second.body], bottom: second.bottom + 5 };
  };
  // The settings repeat the level, which would not fit beside the database.
  const name = drawText(database.replace(/:\S+/, ""), settings, 0, nameWidth - padding);
  const texts = cells.map((cell, index) => {
    const x = nameWidth + index * width + padding;
    return drawText(cell?.text ?? "–", cell?.detail ?? "", x, width - padding - gap);
  });
  const bottom = Math.max(name.bottom, ...texts.map((text) => text.bottom));
  const drawnCells = texts.map(
    ({ body }, index) =>
      markup`<g class="cell ${cells[index]?.tone ?? "none"}${cells[index]?.isTransient && " transient"}"><rect x="${nameWidth + index * width}" y="${y}" width="${width - gap}" height="${bottom - y}" rx="3"/>${body}</g>`,
  );
  return { body: markup`${name.body}${drawnCells}\n`, bottom };
}

import { toneSymbols } from "../../properties/outcome/outcome.ts";
import {
  describeUniform,
  isProblem,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from "../../properties/outcome/scorecard.ts";
import { type Markup, markup } from "../text/escape.ts";
import { drawCellAxis, drawCellPicture } from "./cell-pictures.ts";

export type FileLink = (file: string) => Markup;

const linkNeighbor: FileLink = (file) => markup`<a href="./${file}">Scenario file</a>`;

export function renderScorecard(scorecard: Scorecard, linkFile = linkNeighbor): Markup {
  const { subject, columns, rows, legend, isTinted = false, hasOwnAxes } = scorecard;
  const notes = [...scorecard.notes, ...describeUniform(scorecard.uniform)];
  const headings = [subject, ...columns];
  const axes = columns.map((_, at) =>
    hasOwnAxes
      ? undefined
      : drawCellAxis(rows.find(({ cells }) => cells[at]?.picture)?.cells[at]?.picture),
  );
  const footer =
    axes.some(Boolean) &&
    markup`<tfoot aria-hidden="true"><tr><td></td>${axes.map((axis) => markup`<td>${axis}</td>`)}</tr></tfoot>`;
  const keys = legend?.map(
    ({ look, text }) =>
      markup`<li>${look && markup`<span class="sample"><i class="${look}"></i></span>`}${text}</li>`,
  );
  const renderCells = ({ cells, absence }: ScorecardRow) =>
    absence === undefined
      ? cells.map((cell, index) => renderCell(cell, columns[index]!, scorecard, linkFile))
      : markup`<td colspan="${Math.max(columns.length, 1)}">${absence}</td>`;
  const body = rows.map(
    (
      row,
    ) => markup`${renderGroup(row.group, headings.length)}<tr>${renderName(row, subject)}${renderCells(row)}</tr>
`,
  );
  return markup`${keys && markup`<ul class="key-list cell-key">${keys}</ul>`}<div class="wide" tabindex="0" role="group" aria-label="Scorecard"><table class="scorecard${isTinted && " tinted"}"><thead><tr>${headings.map((text) => markup`<th scope="col">${text}</th>`)}</tr></thead><tbody>
${body}</tbody>${footer}</table></div>${notes.length > 0 && markup`<p class="small soft scorecard-notes">${notes.join(" ")}</p>`}`;
}

export const renderGroup = (group: ScorecardRow["group"], span: number) =>
  group &&
  markup`<tr class="group"><th colspan="${span}" scope="colgroup"><b>${group.name}</b> ${group.answer}</th></tr>`;

const renderName = ({ name, link, detail }: ScorecardRow, heading: string): Markup =>
  markup`<th scope="row" data-heading="${heading}">${link ? markup`<a href="${link}">${name}</a>` : name}${detail && markup` <span class="soft">${detail}</span>`}</th>`;

/** A narrow column would otherwise put "none seen", or a number and its unit, on two lines. */
const keepShort = (text: string) =>
  text.replace(text.length < 10 ? / /g : /(?<=\d) (?=(?:[µm]?s|min|h)\b|%)/g, "\u00a0");

function renderCell(
  cell: ScorecardCell | undefined,
  heading: string,
  { isTinted, hasOwnAxes }: Scorecard,
  linkFile: FileLink,
): Markup {
  if (cell === undefined) return markup`<td class="is-absent" data-heading="${heading}">–</td>`;
  const { tone, detail, explanation, replay, picture } = cell;
  // A symbol repeats what a color says.
  const isColored = isTinted ? isProblem(cell) : tone === "bad";
  const text =
    cell.text &&
    markup`<b>${isColored && `${toneSymbols[tone!]}\u00a0`}${keepShort(cell.text)}</b>`;
  const note = explanation
    ? markup`<details class="under"><summary>${detail ?? "details"}</summary>${explanation}</details>`
    : detail && markup`<span class="under">${detail}</span>`;
  return markup`<td class="is-${tone ?? "plain"}${cell.isTransient && " is-transient"}" data-heading="${heading}">${replay ? markup`<details><summary>${text}</summary>${linkFile(replay.file)} <code>${replay.command}</code></details>` : text}${picture && drawCellPicture(picture)}${hasOwnAxes && drawCellAxis(picture)}${note}</td>`;
}

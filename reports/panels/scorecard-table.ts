import { toneSymbols } from "../../properties/outcome/outcome.ts";
import {
  isProblem,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from "../../properties/outcome/scorecard.ts";
import { type Markup, markup, trusted } from "../text/escape.ts";

/** On a phone, each row becomes a card whose cells repeat their headings. */
const style = `
.scorecard{border-collapse:separate;border-spacing:3px 2px;margin:0 -3px;width:calc(100% + 6px);line-height:1.3}
.scorecard :is(th,td){padding:3px 10px;border:0;vertical-align:middle;overflow-wrap:break-word;white-space:normal}
.scorecard tr>:first-child{padding-left:0}.scorecard thead th{white-space:normal}.scorecard tbody th{color:var(--ink);white-space:normal;overflow-wrap:anywhere;min-width:150px}.scorecard .under{font-weight:400}.scorecard thead th:first-child{width:22%}
.scorecard td{border-radius:3px;background:var(--raised)}.scorecard .is-unknown{color:var(--soft)}.scorecard b{font-weight:650}.scorecard .under>summary{cursor:pointer}
.scorecard .is-good{background:var(--ok-tint);color:var(--ok)}.scorecard .is-degraded{background:var(--unknown-tint);color:var(--unknown-ink)}.scorecard .is-transient{background:var(--raised)}.scorecard .is-bad{background:var(--failed-tint);color:var(--failed)}
.scorecard .group th{padding-top:10px;font-weight:400}.scorecard-notes{margin-top:4px}
@media (max-width:700px){.scorecard,.scorecard tbody{display:block;width:auto;margin:0}.scorecard thead,.scorecard .is-absent{display:none}.scorecard tr{display:grid;grid-template-columns:repeat(2,minmax(0,1fr));gap:3px;margin-top:12px}.scorecard tbody th,.scorecard [colspan]{grid-column:1/-1}
.scorecard td[data-heading]::before{content:attr(data-heading);display:block;font-size:12px;color:var(--soft)}}
`;

type FileLink = (file: string) => Markup;

/** Renders the scorecard as a table that brings its own style. */
export function renderScorecard(
  { subject, columns, rows, notes }: Scorecard,
  linkFile: FileLink = (file) => markup`<a href="./${file}">Scenario file</a>`,
): Markup {
  const headings = [subject, ...columns];
  return markup`<style>${trusted(style)}</style><div class="wide" tabindex="0" role="group" aria-label="Scorecard"><table class="scorecard"><thead><tr>${headings.map((text) => markup`<th scope="col">${text}</th>`)}</tr></thead><tbody>
${rows.map((row) => [renderGroup(row, headings.length), renderRow(row, columns, linkFile)])}</tbody></table></div>${notes.length > 0 && markup`<p class="small soft scorecard-notes">${notes.join(" ")}</p>`}`;
}

const renderGroup = ({ group }: ScorecardRow, span: number) =>
  group &&
  markup`<tr class="group"><th colspan="${span}" scope="colgroup"><b>${group.name}</b> ${group.answer}</th></tr>`;

const renderDetail = (detail: string | undefined) =>
  detail && markup`<span class="under">${detail}</span>`;

function renderRow(row: ScorecardRow, columns: readonly string[], linkFile: FileLink): Markup {
  const { name, link, absence } = row;
  const cells =
    absence === undefined
      ? row.cells.map((cell, index) => renderCell(cell, columns[index]!, linkFile))
      : markup`<td colspan="${Math.max(columns.length, 1)}">${absence}</td>`;
  return markup`<tr><th scope="row">${link ? markup`<a href="${link}">${name}</a>` : name}${renderDetail(row.detail)}</th>${cells}</tr>
`;
}

function renderCell(cell: ScorecardCell | undefined, heading: string, linkFile: FileLink): Markup {
  if (cell === undefined) return markup`<td class="is-absent" data-heading="${heading}">–</td>`;
  const { tone, detail, explanation, replay } = cell;
  const text = markup`<b>${isProblem(cell) && `${toneSymbols[tone!]}\u00a0`}${cell.text}</b>`;
  const note = explanation
    ? markup`<details class="under"><summary>${detail}</summary>${explanation}</details>`
    : renderDetail(detail);
  return markup`<td class="is-${tone ?? "plain"}${cell.isTransient && " is-transient"}" data-heading="${heading}">${replay ? markup`<details><summary>${text}</summary>${linkFile(replay.file)} <code>${replay.command}</code></details>` : text}${note}</td>`;
}

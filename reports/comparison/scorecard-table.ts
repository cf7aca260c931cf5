import type { OutcomeEntry } from "../../properties/outcome/outcome.ts";
import type { Comparison } from "../../properties/results/comparison-result.ts";
import { type Markup, markup, trusted } from "../escape.ts";
import { createScorecard, type ScorecardRow } from "./scorecard.ts";

/** On a phone, each row becomes a card whose cells repeat their headings. */
const style = `
.scorecard{border-collapse:separate;border-spacing:3px 2px;margin:0 -3px;width:calc(100% + 6px);line-height:1.3;table-layout:fixed}
.scorecard :is(th,td){padding:3px 10px;border:0;vertical-align:middle;overflow-wrap:break-word}
.scorecard tr>:first-child{padding-left:0}.scorecard thead th{white-space:normal}.scorecard tbody th{color:var(--ink);white-space:normal;overflow-wrap:anywhere;min-width:150px}.scorecard .under{font-weight:400}.scorecard thead th:first-child{width:19%}
.scorecard td{border-radius:3px;background:var(--raised);color:var(--soft)}.scorecard b{font-weight:650}
.scorecard .is-good{background:var(--ok-tint);color:var(--ok)}.scorecard .is-degraded{background:var(--unknown-tint);color:var(--unknown-ink)}.scorecard .is-bad{background:var(--failed-tint);color:var(--failed)}
.scorecard-notes{margin-top:4px}
@media (max-width:700px){.scorecard,.scorecard tbody{display:block;width:auto;margin:0}.scorecard thead{display:none}.scorecard tr{display:grid;grid-template-columns:repeat(2,minmax(0,1fr));gap:3px;margin-top:12px}.scorecard tbody th,.scorecard [colspan]{grid-column:1/-1}
.scorecard td[data-heading]::before{content:attr(data-heading);display:block;font-size:12px;color:var(--soft)}}
`;

/** Renders the scorecard as a table that brings its own style. */
export function renderScorecard(comparison: Comparison): Markup {
  const { columns, rows, notes } = createScorecard(comparison);
  const headings = ["Database and settings", ...columns];
  return markup`<style>${trusted(style)}</style><table class="scorecard"><thead><tr>${headings.map((text) => markup`<th scope="col">${text}</th>`)}</tr></thead><tbody>
${rows.map((row) => renderRow(row, columns))}</tbody></table><p class="small soft scorecard-notes">${notes.join(" ")}</p>`;
}

function renderRow(row: ScorecardRow, columns: readonly string[]): Markup {
  const cells =
    row.notComparable === undefined
      ? row.cells.map((cell, index) => renderCell(cell, columns[index]!))
      : markup`<td colspan="${Math.max(columns.length, 1)}">Not compared, because ${row.notComparable}</td>`;
  return markup`<tr><th scope="row">${row.database}<span class="under">${row.settings}</span></th>${cells}</tr>
`;
}

const renderCell = (cell: OutcomeEntry | undefined, heading: string): Markup =>
  cell === undefined
    ? markup`<td data-heading="${heading}">–</td>`
    : markup`<td class="is-${cell.tone}" data-heading="${heading}"><b>${cell.text}</b>${cell.detail !== undefined && markup`<span class="under">${cell.detail}</span>`}</td>`;

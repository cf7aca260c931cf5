/** Renders an index page that links the stored runs in a folder. */

import type { Verdict } from "../../properties/results/verdict.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { renderHeaderTag, renderPageHeader } from "../layout/page-header.ts";
import { listScript } from "../layout/page-scripts.generated.ts";
import { renderHtmlTable } from "../layout/table.ts";
import { renderOutcomeBadge, renderVerdictBadge } from "../layout/verdict-badge.ts";
import { storedStyle } from "../style/sheets.generated.ts";
import { type Markup, type MarkupPart, markup, trusted } from "../text/escape.ts";
import type { StoredEntry, StoredView } from "./stored-view.ts";

/** Distinguishes a generated index from a user's own file with the same name. */
export const storedPageMarker = renderHeaderTag("stored").markup;

/** The maximum number of characters in all rows, which keeps the page below 2 MB. */
const budget = 1_500_000;

const [rowMarkupLength, badgeMarkupLength] = [250, 150];

function countEntriesThatFit(entries: readonly StoredEntry[]): number {
  let remaining = budget;
  const firstOverBudget = entries.findIndex((entry) => {
    const { name, options, sentence = "", page = "", outcome } = entry;
    remaining -= rowMarkupLength + name.length + options.length + sentence.length + page.length;
    if (outcome !== undefined) remaining -= badgeMarkupLength + JSON.stringify(outcome).length;
    return remaining < 0;
  });
  return firstOverBudget < 0 ? entries.length : firstOverBudget;
}

const headings = { sweep: "Sweeps", run: "Runs", comparison: "Comparisons" } as const;

export function renderStoredPage({ name, entries }: StoredView): string {
  const visibleEntries = entries.slice(0, countEntriesThatFit(entries));
  const sections = (["sweep", "run", "comparison"] as const).map((kind) => {
    const rows = visibleEntries.filter((entry) => entry.kind === kind);
    return rows.length > 0 && renderSection(headings[kind], rows);
  });
  const omitted = entries.length - visibleEntries.length;
  const question = `Which results are stored in ${name}?`;
  return renderPlainPage(
    question,
    markup`<style>${trusted(storedStyle)}</style>${renderPageHeader({ command: "stored", subject: name, question })}
<p class="lede"><b>${formatSummary(entries)}</b>. <code>npx quorate stored</code> generates this page. Runs stored later are added to it.</p>
<p class="find" hidden><label for="find">Find</label><input id="find" type="search"><output id="found" for="find"></output></p>
${sections}${omitted > 0 && markup`<p class="note">${countOf(omitted, "older result")} not listed. Run <code>npx quorate stored</code> on a subfolder to list its contents.</p>`}
<script>${trusted(listScript.text)}</script>`,
    `'${listScript.digest}'`,
  ).markup;
}

/** Formats a summary such as "41 runs and 3 sweeps: 3 failed, 1 unknown, 40 passed". */
function formatSummary(entries: readonly StoredEntry[]): string {
  const countMatching = (matches: (entry: StoredEntry) => boolean) =>
    entries.filter(matches).length;
  const kinds = (["run", "sweep", "comparison"] as const)
    .map((kind) => [kind, countMatching((entry) => entry.kind === kind)] as const)
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => countOf(count, kind));
  const verdicts = Object.entries({ broken: "failed", unknown: "unknown", holds: "passed" })
    .map(([verdict, word]) => [countMatching((entry) => entry.verdict === verdict), word] as const)
    .filter(([count]) => count > 0)
    .map(([count, word]) => `${countText(count)} ${word}`);
  return `${joinWithAnd(kinds)}${verdicts.length > 0 ? `: ${verdicts.join(", ")}` : ""}`;
}

const renderSection = (heading: string, rows: readonly StoredEntry[]): Markup =>
  markup`<section><h2>${heading}</h2><div class="wide" tabindex="0">${renderHtmlTable({
    attributes: markup` class="stored"`,
    columns: [
      { head: "Scenario", cell: nameCell },
      { head: "Seed", cell: ({ seeds }) => seeds },
      { head: "Verdict", cell: ({ verdict }) => verdict && renderVerdict(verdict) },
      { head: "Result", cell: renderResult },
      ...(rows.some(({ date }) => date !== undefined)
        ? [{ head: "Date in UTC", cell: ({ date }: StoredEntry): MarkupPart => date }]
        : []),
    ],
    rows,
  })}</div></section>
`;

/** A run that meets its expectations may have lost data, so it gets no check mark. */
const renderVerdict = (verdict: Verdict): Markup =>
  verdict === "holds" ? markup`<span class="soft">${verdict}</span>` : renderVerdictBadge(verdict);

const renderResult = ({ outcome, sentence }: StoredEntry): MarkupPart =>
  outcome === undefined
    ? sentence
    : markup`${renderOutcomeBadge(outcome.tone, outcome.label)}${outcome.caseLabel !== undefined && markup` <span class="soft">in the case “${outcome.caseLabel}”</span>`}<div>${sentence}</div>`;

const nameCell = ({ name, page, options }: StoredEntry): Markup =>
  markup`${page === undefined ? name : markup`<a href="${page}">${name}</a>`}${options !== "" && markup`<span class="under">${options}</span>`}`;

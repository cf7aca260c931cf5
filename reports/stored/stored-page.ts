/** A list of what is stored in a folder, which links the pages there. */

import { countOf, countText } from "../../properties/number-text.ts";
import { type Markup, markup, type Part, trusted } from "../escape.ts";
import { plainPage } from "../html-page.ts";
import { listScript } from "../page-scripts.generated.ts";
import { table } from "../panels/table.ts";
import { badge } from "../panels/verdict-badge.ts";
import type { StoredEntry, StoredView } from "./stored-view.ts";

/** What tells such a page from somebody's own file of the same name. */
export const storedPageSign = '<header data-page="stored">';

/** Characters of all rows together, so that the page stays below 2 MB. */
const budget = 1_500_000;

/** How many of the first rows there is room for. */
function roomFor(entries: readonly StoredEntry[]): number {
  let left = budget;
  const first = entries.findIndex(({ name, options, sentence = "", page = "" }) => {
    left -= 250 + name.length + options.length + sentence.length + page.length;
    return left < 0;
  });
  return first < 0 ? entries.length : first;
}

const style = `
th button{font:inherit;color:inherit;background:none;border:0;padding:0;text-align:left}th button:hover{text-decoration:underline}
th[aria-sort=ascending] button::after{content:" ↑"}th[aria-sort=descending] button::after{content:" ↓"}
.stored td{overflow-wrap:anywhere}.stored td:nth-child(1){min-width:220px}.stored td:nth-child(4){width:56%}.stored td:nth-child(2),.stored td:nth-child(3),.stored td:nth-child(5){white-space:nowrap}
@media (max-width:700px){.stored tr{display:flex;flex-wrap:wrap;gap:2px 14px;padding:8px 0;border-bottom:1px solid var(--hair)}.stored td,.stored th{border:0;padding:0}.stored td:nth-child(1),.stored td:nth-child(4){flex:1 0 100%}}
`;

const headings = { sweep: "Sweeps", run: "Runs", comparison: "Comparisons" } as const;

export function storedPage({ name, entries }: StoredView): string {
  const shown = entries.slice(0, roomFor(entries));
  const sections = (["sweep", "run", "comparison"] as const).map((kind) => {
    const rows = shown.filter((entry) => entry.kind === kind);
    return rows.length > 0 && section(headings[kind], rows);
  });
  const more = entries.length - shown.length;
  return plainPage(
    `Stored in ${name}`,
    markup`${trusted(storedPageSign)}<style>${trusted(style)}</style>
<h1>${summaryOf(entries)}</h1>
<p class="lede">Stored in <code>${name}</code>. <code>npx quorate stored</code> makes this page; runs that are stored later are added to it.</p>
</header><p class="find" hidden><label for="find">Find</label><input id="find" type="search"><output id="found" for="find"></output></p>
${sections}${more > 0 && markup`<p class="note">${countOf(more, "older one")} not listed: <code>npx quorate stored</code> with a folder within this one lists what is there.</p>`}
<script>${trusted(listScript.text)}</script>`,
    `'${listScript.digest}'`,
  ).markup;
}

/** "41 runs and 3 sweeps: 40 hold, 3 broke, 1 is unknown" */
function summaryOf(entries: readonly StoredEntry[]): string {
  const countThat = (isWanted: (entry: StoredEntry) => boolean) => entries.filter(isWanted).length;
  const kinds = (["run", "sweep", "comparison"] as const)
    .map((kind) => [kind, countThat((entry) => entry.kind === kind)] as const)
    .filter(([, count]) => count > 0)
    .map(([kind, count]) => countOf(count, kind));
  const verdicts = (
    [
      ["broken", "broke"],
      ["unknown", "unknown"],
      ["holds", "held"],
    ] as const
  )
    .map(([verdict, word]) => [countThat((entry) => entry.verdict === verdict), word] as const)
    .filter(([count]) => count > 0)
    .map(([count, word]) => `${countText(count)} ${word}`);
  return `${kinds.join(" and ")}${verdicts.length > 0 ? `: ${verdicts.join(", ")}` : ""}`;
}

const section = (heading: string, rows: readonly StoredEntry[]): Markup =>
  markup`<section><h2>${heading}</h2><div class="wide" tabindex="0">${table({
    attributes: markup` class="stored"`,
    columns: [
      { head: "Scenario", cell: nameCell },
      { head: "Seed", cell: ({ seeds }) => seeds },
      { head: "Verdict", cell: ({ verdict }) => verdict && badge(verdict) },
      { head: "What came out", cell: ({ sentence }) => sentence },
      ...(rows.some(({ date }) => date !== undefined)
        ? [{ head: "When, UTC", cell: ({ date }: StoredEntry): Part => date }]
        : []),
    ],
    rows,
  })}</div></section>
`;

const nameCell = ({ name, page, options }: StoredEntry): Markup =>
  markup`${page === undefined ? name : markup`<a href="${page}">${name}</a>`}${options !== "" && markup`<span class="under">${options}</span>`}`;

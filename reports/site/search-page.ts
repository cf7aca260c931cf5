/** The search page. It contains the text of the whole site, so it needs no server. */

import { searchScript } from "../layout/page-scripts.generated.ts";
import { escapeScript, markup, trusted } from "../text/escape.ts";
import type { DocsPage } from "./docs-pages.ts";
import { renderPageHead, renderSearchForm, renderSitePage } from "./layout.ts";
import { type Site, toFileName } from "./site-model.ts";
import { tourStops } from "./tour-stops.ts";

/** `browser/search.ts` reads these fields. */
interface SearchEntry {
  readonly kind: "Scenario" | "Tour" | "Claim" | "Documentation";
  readonly title: string;
  /** The scenario's name, the claim's ID, or the title of the page that has the section. */
  readonly name: string;
  readonly text: string;
  readonly url: string;
}

const listSearchEntries = (site: Site, docs: readonly DocsPage[]): readonly SearchEntry[] => [
  ...site.pages.map(
    ({ name, question, outcome, sentence, cause = "" }): SearchEntry => ({
      kind: "Scenario",
      title: question,
      name,
      text: `${outcome.label}. ${sentence} ${cause}`.trim(),
      url: toFileName(name),
    }),
  ),
  ...tourStops.map(
    ({ id, title, question, paragraphs }): SearchEntry => ({
      kind: "Tour",
      title: question,
      name: title,
      text: paragraphs.flat().join(" "),
      url: `tour.html#${id}`,
    }),
  ),
  ...site.claims.map(
    ({ id, statement, scenarios }): SearchEntry => ({
      kind: "Claim",
      title: statement,
      name: id,
      text: scenarios.length === 0 ? "" : `Tested by ${scenarios.join(", ")}.`,
      url: `claims.html#${id}`,
    }),
  ),
  ...docs
    .filter(({ isManual }) => isManual)
    .flatMap(({ file, title, sections }) =>
      sections.map(
        ({ heading, level, anchor, text }): SearchEntry => ({
          kind: "Documentation",
          title: heading,
          name: level === 1 ? "" : title,
          text,
          url: level === 1 ? file : `${file}#${anchor}`,
        }),
      ),
    ),
];

export const renderSearchPage = (site: Site, docs: readonly DocsPage[]): string =>
  renderSitePage(site, { title: "Search", current: "search", script: searchScript }, [
    renderPageHead("Search", "Find a scenario, a claim or a section of the documentation."),
    renderSearchForm(),
    markup`<noscript><p class="note">Search needs JavaScript. You can browse the <a href="scenarios.html">scenarios</a>, the <a href="claims.html">claims</a> and the <a href="docs/index.html">documentation</a> without it.</p></noscript>
<p id="found" role="status"></p><ol id="matches"></ol><p class="note"><button type="button" id="more" hidden>Show more results</button></p>
<script type="application/json" id="entries">${trusted(escapeScript(listSearchEntries(site, docs)))}</script>`,
  ]);

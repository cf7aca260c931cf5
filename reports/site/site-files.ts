import { parseDocs, renderDocsPage } from "./docs-pages.ts";
import { renderFrontPage } from "./front-page.ts";
import { renderBugsPage, renderClaimsPage, renderScenariosPage } from "./list-pages.ts";
import { renderSearchPage } from "./search-page.ts";
import type { Site } from "./site-model.ts";
import { renderTourPage } from "./tour-page.ts";

/** Renders every page except the reports, the comparisons and the playground, keyed by its path. */
export function renderSiteFiles(site: Site): ReadonlyMap<string, string> {
  const docs = parseDocs(site);
  return new Map([
    ...docs.map((page) => [page.file, renderDocsPage(site, page)] as const),
    ["scenarios.html", renderScenariosPage(site)],
    ["claims.html", renderClaimsPage(site)],
    ["bugs.html", renderBugsPage(site)],
    ["tour.html", renderTourPage(site)],
    ["search.html", renderSearchPage(site, docs)],
    ["index.html", renderFrontPage(site)],
  ]);
}

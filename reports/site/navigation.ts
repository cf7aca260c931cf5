/** The navigation bar of every page of the site. It has its own style and needs no script. */

import { navigationStyle } from "../style/sheets.generated.ts";
import { type Markup, markup, trusted } from "../text/escape.ts";

const sections = [
  ["tour", "Tour", "tour.html"],
  ["scenarios", "Scenarios", "scenarios.html"],
  ["playground", "Playground", "playground.html"],
  ["docs", "Docs", "docs/index.html"],
  ["claims", "Claims", "claims.html"],
  ["bugs", "Injected bugs", "bugs.html"],
] as const;

export type SiteSection = (typeof sections)[number][0] | "home" | "search";

export interface NavigationOptions {
  /** The section that the page belongs to. Reports and comparisons belong to "scenarios". */
  readonly current: SiteSection;
  readonly hasPlayground: boolean;
  /** The relative path from the page's folder to the site's root, such as "../". */
  readonly root?: string;
  /** Opens the page's scenario in the playground. */
  readonly playgroundLink?: string | undefined;
}

// On a narrow screen, the list of links is a popover behind the Menu button.
/** Three replicas, two of which form a quorum. */
const logo = markup`<svg viewBox="0 0 22 20" aria-hidden="true"><circle cx="11" cy="5" r="4.6"/><circle cx="5" cy="15" r="4.6"/><circle cx="17" cy="15" r="3.8" fill="none" stroke="var(--ok)" stroke-width="1.6"/></svg>`;

/** Renders the bar, which is 44 px high and belongs before the page's `main` element. */
export function renderSiteNavigation({
  current,
  hasPlayground,
  root = "",
  playgroundLink,
}: NavigationOptions): Markup {
  const mark = (section: SiteSection): Markup | false =>
    section === current && markup` aria-current="page"`;
  const links = sections
    .filter(([section]) => hasPlayground || section !== "playground")
    .map(
      ([section, label, file]) =>
        markup`<li><a href="${root}${file}"${mark(section)}>${label}</a></li>`,
    );
  return markup`<style>${trusted(navigationStyle)}</style><nav class="site-nav" aria-label="Site"><div><a class="site-name" href="${root}index.html"${mark("home")}>${logo}Quorate</a><button type="button" popovertarget="site-links">Menu</button><ul id="site-links" popover>${links}</ul>${hasPlayground && playgroundLink && markup`<a class="site-open" href="${root}${playgroundLink}">Open<span> in the</span> playground</a>`}<form role="search" action="${root}search.html"><input type="search" name="q" placeholder="Search" aria-label="Search the site"></form></div></nav>
`;
}

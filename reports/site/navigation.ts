/** The navigation bar of every page of the site. It has its own style and needs no script. */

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
const style = `
.site-nav{height:44px;border-bottom:1px solid var(--hair);background:var(--paper);font:14px/1 var(--sans)}
.site-nav>div{display:flex;align-items:center;gap:28px;height:100%;max-width:1168px;margin:0 auto;padding:0 24px}
.site-nav a{color:var(--soft);text-decoration:none;white-space:nowrap}.site-nav a:hover,.site-nav a[aria-current]{color:var(--ink)}
.site-nav .site-name{display:flex;align-items:center;gap:8px;height:100%;color:var(--ink);font-size:16px;font-weight:700;letter-spacing:-.01em}
.site-nav svg{width:22px;min-width:0;height:20px;fill:var(--ok)}
.site-nav ul{list-style:none;margin:0;padding:0;border:0;background:var(--paper)}
.site-nav .site-open{color:var(--ok);font-weight:600}
.site-nav form{margin-left:auto;min-width:0}
.site-nav input{width:220px;max-width:100%;height:30px;padding:0 10px;font:13px var(--sans);color:var(--ink);background:var(--raised);border:1px solid var(--hair);border-radius:6px}
.site-nav input::placeholder{color:var(--soft)}.site-nav button{height:30px;padding:0 12px;border-radius:6px}
@media (min-width:901px){.site-nav button{display:none}.site-nav ul{display:flex;gap:22px;position:static;height:43px;flex:none;overflow:visible}
.site-nav li a{display:block;line-height:43px}.site-nav li a[aria-current]{box-shadow:0 1px var(--ok),inset 0 -1px var(--ok)}}
@media (max-width:900px){.site-nav>div{gap:12px;padding:0 16px}.site-nav input{font-size:16px}.site-open+form{display:none}.site-open{margin-left:auto}.site-nav button{order:1}
.site-nav ul{position:absolute;inset:44px 0 auto;width:100%;padding:6px 0;border-bottom:1px solid var(--hair);box-shadow:0 12px 24px #0002}
.site-nav li a{display:block;padding:14px 16px;font-size:16px}.site-nav li a[aria-current]{box-shadow:inset 3px 0 var(--ok)}}
@media (max-width:440px){.site-open span{display:none}}
`;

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
  return markup`<style>${trusted(style)}</style><nav class="site-nav" aria-label="Site"><div><a class="site-name" href="${root}index.html"${mark("home")}>${logo}Quorate</a><button type="button" popovertarget="site-links">Menu</button><ul id="site-links" popover>${links}</ul>${hasPlayground && playgroundLink && markup`<a class="site-open" href="${root}${playgroundLink}">Open<span> in the</span> playground</a>`}<form role="search" action="${root}search.html"><input type="search" name="q" placeholder="Search" aria-label="Search the site"></form></div></nav>
`;
}

/** The frame and the small parts that the site's own pages share. */

import { patternSheet } from "../drawing/patterns.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { renderOutcomeBadge } from "../layout/verdict-badge.ts";
import { siteStyle } from "../style/sheets.generated.ts";
import { join, type Markup, type MarkupPart, markup, trusted } from "../text/escape.ts";
import { renderSiteNavigation, type SiteSection } from "./navigation.ts";
import type { Site, SitePage } from "./site-model.ts";

interface PageFrame {
  readonly title: string;
  readonly current: SiteSection;
  /** The relative path from the page's folder to the site's root. */
  readonly root?: string;
  readonly script?: { readonly text: string; readonly digest: string };
}

const footer = markup`<footer class="site-footer">Every result on this site comes from a simulation that you can reproduce with the command next to it. The model follows published papers and manuals, not Amazon's code, so its milliseconds are not measurements of the real service.</footer>`;

export function renderSitePage(
  { hasPlayground }: Site,
  { title, current, root = "", script }: PageFrame,
  content: MarkupPart,
): string {
  const navigation = renderSiteNavigation({ current, hasPlayground, root });
  return renderPlainPage(
    current === "home" ? title : `${title} · Quorate`,
    markup`<style>${trusted(siteStyle)}</style>${patternSheet}${content}${footer}${script && markup`<script>${trusted(script.text)}</script>`}`,
    script && `'${script.digest}'`,
    { navigation },
  ).markup;
}

export const renderPageHead = (title: string, lede: MarkupPart): Markup =>
  markup`<header class="page-head"><h1>${title}</h1><p class="lede">${lede}</p></header>`;

/** A browser would break a line after any hyphen, so each word or option is a box of its own. */
export const renderCommand = (command: string): Markup =>
  markup`<p class="command"><code>${join(
    command.split(/(?<! --\S+) /).map((word) => markup`<span>${word}</span>`),
    " ",
  )}</code></p>`;

export const renderOutcome = ({ outcome: { tone, label, caseLabel } }: SitePage): Markup =>
  markup`<div>${renderOutcomeBadge(tone, label)}${caseLabel !== undefined && markup`<span class="under">${caseLabel}</span>`}</div>`;

export const renderRunAnswer = ({ question, sentence, cause }: SitePage): Markup =>
  markup`<p class="run-answer"><span class="under">${question}</span> <b>${sentence}</b> <span class="soft">${cause}</span></p>`;

export const renderSearchForm = (): Markup =>
  markup`<form class="search-form" role="search" aria-label="Scenarios, documentation and claims" action="search.html"><input type="search" name="q" id="query" maxlength="200" autocomplete="off" placeholder="hot key, write skew, lease…" aria-label="Search scenarios, documentation and claims"><button>Search</button></form>`;

export const getPlaygroundLink = (
  scenario: string,
  seed: number,
  key: "scenario" | "file" = "scenario",
): string => `playground.html#${key}=${encodeURIComponent(scenario)}&seed=${seed}&v=4`;

export const getPlanLink = (options?: string): string =>
  `playground.html#tab=plan${options === undefined ? "" : `&options=${encodeURIComponent(options)}`}`;

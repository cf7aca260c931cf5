/** Renders the website's navigation pages: scenarios, claims, injected bugs and documentation. */

import { countOf } from "../../properties/number-text.ts";
import type { RunResult } from "../../properties/result.ts";
import { type Markup, type MarkupPart, markup, trusted } from "../escape.ts";
import { renderPlainPage } from "../html-page.ts";
import { renderHtmlTable } from "../panels/table.ts";
import { renderVerdictBadge } from "../panels/verdict-badge.ts";
import { renderArticle } from "./markdown.ts";

/** The summary of a scenario's report that other pages display. */
export interface SitePage extends Pick<RunResult, "question" | "verdict" | "sentence" | "seed"> {
  readonly name: string;
  /** The topic heading, such as "Failover and leader election". */
  readonly topic: string;
  /** True if a page compares several databases on this scenario. */
  readonly isCompared: boolean;
}

/** An injectable bug and the check that must catch it. */
export interface SiteBug {
  readonly system: string;
  readonly name: string;
  readonly statement: string;
  readonly caughtBy: string;
}

export interface SiteClaim {
  readonly id: string;
  readonly group: string;
  readonly statement: string;
  /** The names of the scenarios that demonstrate the claim. */
  readonly scenarios: readonly string[];
}

export interface Site {
  readonly pages: readonly SitePage[];
  readonly claims: readonly SiteClaim[];
  /** True if the site includes the in-browser playground. */
  readonly hasPlayground: boolean;
}

/** A documentation page: its name, such as "my-table", and its Markdown source. */
export interface SiteArticle {
  readonly name: string;
  readonly text: string;
}

/** Returns the file name of the page that compares databases on this scenario. */
export const getComparisonFileName = (name: string): string => toFileName(`compare-${name}`);

const toFileName = (name: string): string => `${encodeURIComponent(name)}.html`;

/**
 * Renders the navigation links.
 *
 * @param up the relative path from the page's folder to the site root
 */
const renderNavigation = ({ hasPlayground }: Pick<Site, "hasPlayground">, up = ""): Markup =>
  markup`<p class="eyebrow"><a href="${up}index.html">Scenarios</a> · <a href="${up}claims.html">Claims</a> · <a href="${up}bugs.html">Injected bugs</a> · <a href="${up}docs/index.html">Documentation</a>${hasPlayground && markup` · <a href="${up}playground.html">Playground</a>`}</p>`;

const groupByName = <Item>(
  items: readonly Item[],
  getName: (item: Item) => string,
): readonly (readonly [string, readonly Item[]])[] =>
  [...new Set(items.map(getName))].map((name) => [
    name,
    items.filter((item) => getName(item) === name),
  ]);

export function renderSiteIndex(site: Site): string {
  const topics = groupByName(site.pages, ({ topic }) => topic).map(
    ([topic, pages]) =>
      markup`<section><h2>${topic}</h2><div class="wide">${renderHtmlTable({
        columns: [
          { head: "Question", cell: questionCell },
          {
            head: "Verdict",
            cell: ({ verdict }) =>
              markup`<span class="${verdict}">${renderVerdictBadge(verdict, verdict)}</span>`,
          },
          { head: "Result", cell: ({ sentence }) => sentence },
        ],
        rows: pages,
      })}</div></section>`,
  );
  return renderPage("Quorate: what happens inside DynamoDB", [
    renderNavigation(site),
    markup`<h1>What happens inside DynamoDB, and inside the databases it is compared with</h1>
<p class="lede">${countOf(site.pages.length, "scenario")}, each of which answers a question with a checked simulation. Every page starts with an animation of the key moment in the run and gives the command that reproduces it.</p>`,
    topics,
  ]);
}

const questionCell = ({ name, question, isCompared }: SitePage): Markup =>
  markup`<a href="${toFileName(name)}">${question}</a><span class="under">${name}${isCompared && markup` · <a href="${getComparisonFileName(name)}">several databases side by side</a>`}</span>`;

export function renderBugsPage(
  bugs: readonly SiteBug[],
  site: Pick<Site, "hasPlayground">,
): string {
  const systems = groupByName(bugs, ({ system }) => system).map(
    ([system, systemBugs]) =>
      markup`<section><h2>${system}</h2><div class="wide">${renderHtmlTable({
        columns: [
          { head: "Bug", cell: ({ name }) => markup`<code>${name}</code>` },
          { head: "Incorrect behavior", cell: ({ statement }) => statement },
          { head: "Caught by", cell: ({ caughtBy }) => caughtBy },
        ],
        rows: systemBugs,
      })}</div></section>`,
  );
  return renderPage("Injected bugs", [
    renderNavigation(site),
    markup`<h1>Injected bugs and the checks that catch them</h1>
<p class="lede">A check that has never failed is untested. <code>npx quorate bugs --bug NAME</code> shows how quickly each bug is caught.</p>`,
    systems,
  ]);
}

export function renderClaimsPage(site: Site): string {
  const pagesByName = new Map(site.pages.map((each) => [each.name, each]));
  const groups = groupByName(site.claims, ({ group }) => group).map(
    ([group, claims]) =>
      markup`<section><h2>${group}</h2><div class="wide">${renderHtmlTable({
        columns: [
          { head: "", cell: ({ id }) => id },
          { head: "Claim", cell: ({ statement }) => statement },
          {
            head: "Demonstrated by",
            cell: ({ scenarios }) => renderScenarioLinks(scenarios, pagesByName),
          },
        ],
        rows: claims,
      })}</div></section>`,
  );
  return renderPage("Claims", [
    renderNavigation(site),
    markup`<h1>Common claims about these databases, and the scenarios that test them</h1>`,
    groups,
  ]);
}

function renderScenarioLinks(
  names: readonly string[],
  pagesByName: ReadonlyMap<string, SitePage>,
): MarkupPart {
  if (names.length === 0) return "no scenario";
  return names.map((name, index) => {
    const page = pagesByName.get(name);
    const link = page === undefined ? name : markup`<a href="${toFileName(name)}">${name}</a>`;
    return markup`${index > 0 && ", "}${link}${page !== undefined && page.verdict !== "holds" && ` (${page.verdict})`}`;
  });
}

const articleStyle = `<style>main{max-width:860px}h1{margin:8px 0 16px}h2{margin:40px 0 8px}h3{margin:24px 0 8px}p{margin:12px 0}pre{background:var(--raised);padding:14px 18px;border-radius:4px;font-size:13px;line-height:1.45}pre code{font-size:1em}li{margin:4px 0}</style>`;

/** Renders the pages of docs/ and an index of them, keyed by file name. */
export function renderArticlePages(
  articles: readonly SiteArticle[],
  site: Pick<Site, "hasPlayground">,
): ReadonlyMap<string, string> {
  const names = new Set(articles.map(({ name }) => name));
  const linkTo = (target: string): string | undefined => {
    const [, name = "", anchor = ""] = /^([\w-]+)\.md(#.*)?$/.exec(target) ?? [];
    if (names.has(name)) return toFileName(name) + anchor;
    return /^(https:|#)/.test(target) ? target : undefined;
  };
  const rendered = articles.map(({ name, text }) => ({ name, ...renderArticle(text, linkTo) }));
  const listed = markup`<h1>Documentation</h1><ul>${rendered.map(({ name, title }) => markup`<li><a href="${toFileName(name)}">${title}</a></li>`)}</ul>`;
  return new Map(
    [...rendered, { name: "index", title: "Documentation", content: listed }].map(
      ({ name, title, content }) => [
        toFileName(name),
        renderPage(title, [trusted(articleStyle), renderNavigation(site, "../"), content]),
      ],
    ),
  );
}

const renderPage = (title: string, content: readonly MarkupPart[]): string =>
  renderPlainPage(title, content).markup;

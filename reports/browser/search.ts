/** Searches the entries that the site's search page contains. */

/*! Includes MiniSearch, copyright Luca Ongaro, under the MIT license. */
import MiniSearch, { type SearchResult } from "minisearch";
import { flagOrWordPattern, splitQuery, splitText, toTerm } from "../text/search-terms.ts";
import { onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { getById, readJson, selectAll } from "./dom.ts";

/** See `site/search-page.ts`. */
type Entry = Readonly<Record<"kind" | "title" | "name" | "text" | "url", string>>;

const pageSize = 20;
const excerptLength = 220;

const entries = readJson<readonly Entry[]>("entries");
const input = getById<HTMLInputElement>("query");
const list = getById("matches");
const moreButton = getById("more");

const index = new MiniSearch({
  fields: ["title", "name", "text"],
  tokenize: splitText,
  processTerm: toTerm,
  searchOptions: {
    tokenize: splitQuery,
    combineWith: "AND",
    prefix: (term) => term.length > 2,
    boost: { title: 3, name: 3 },
    boostDocument: (id: number) => (entries[id]!.kind === "Scenario" ? 1.5 : 1),
  },
});
index.addAll(entries.map((entry, id) => ({ ...entry, id })));

function createElement(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

function renderMatch({ id, terms }: SearchResult): HTMLElement {
  const { kind, title, name, text, url } = entries[id]!;
  const isMatch = (word: string): boolean =>
    splitText(word).some((each) => terms.includes(toTerm(each) ?? ""));
  const highlight = (plain: string): (Node | string)[] =>
    plain
      .split(new RegExp(`(${flagOrWordPattern.source})`, "u"))
      .map((part) => (isMatch(part) ? createElement("mark", part) : part));
  const firstMatch =
    [...text.matchAll(flagOrWordPattern)].find(([word]) => isMatch(word))?.index ?? 0;
  const from = firstMatch < excerptLength - 40 ? 0 : text.lastIndexOf(" ", firstMatch - 60) + 1;
  const until = text.indexOf(" ", from + excerptLength);
  const excerpt = `${from > 0 ? "… " : ""}${until < 0 ? text.slice(from) : `${text.slice(from, until)} …`}`;
  const link = createElement("a", title);
  link.setAttribute("href", url);
  const source = createElement("span", kind, name && " · ", name);
  source.className = "under";
  return createElement("li", source, link, createElement("p", ...highlight(excerpt)));
}

let matches: readonly SearchResult[] = [];

function showMore(count = pageSize): void {
  const resultCount = list.children.length;
  list.append(...matches.slice(resultCount, resultCount + count).map(renderMatch));
  moreButton.hidden = list.children.length === matches.length;
}

function search(count = pageSize): void {
  const query = input.value.trim();
  const exact = index.search(query);
  matches =
    exact.length > 0 ? exact : index.search(query, { fuzzy: (term) => term.length > 4 && 0.2 });
  const results = `${matches.length} ${matches.length === 1 ? "result" : "results"}`;
  let status = `${results} for ${exact.length > 0 ? "" : "words similar to "}“${query}”`;
  if (matches.length === 0) status = `Nothing matches “${query}”. Try fewer or different words.`;
  getById("found").textContent = query === "" ? "" : status;
  list.replaceChildren();
  showMore(count);
}

input.addEventListener("input", () => {
  search();
  updateAddress({ q: input.value, results: undefined });
});
input.form!.addEventListener("submit", (event) => {
  event.preventDefault();
  list.querySelector("a")?.focus();
});
moreButton.addEventListener("click", () => {
  const resultCount = list.children.length;
  showMore();
  updateAddress({ results: list.children.length });
  selectAll("a", list)[resultCount]?.focus();
});
addEventListener("keydown", (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const focusTargets = [input, ...selectAll("a", list)];
  const current = focusTargets.indexOf(event.target as HTMLElement);
  if (step === undefined || current < 0) return;
  event.preventDefault();
  focusTargets[current + step]?.focus();
});

/** The forms of other pages send the query as `?q=`. */
function showAddress(): void {
  const { values } = parseAddress();
  const query = values.get("q") ?? new URLSearchParams(location.search).get("q") ?? "";
  input.value = query.slice(0, input.maxLength);
  search(Math.max(pageSize, Number(values.get("results")) || 0));
}

onAddressChange(showAddress);
showAddress();
input.focus();

/** Filters the list of requests, and shows the selected one. */

import { countOf, countText, instantText, lengthText } from "../../sim/parts/text/number-text.ts";
import { drawMessageRow } from "../inspector/message-row.ts";
import { linkRequest } from "../inspector/path-text.ts";
import {
  listProblems,
  renderEventCard,
  renderRequestCard,
  renderStatus,
} from "../inspector/request-card.ts";
import {
  type CaseRequests,
  findRequest,
  type RequestDetails,
  readRow,
} from "../inspector/request-details.ts";
import { markup } from "../text/escape.ts";
import { fromDeltas } from "../viewer/request-table.ts";
import { hasOwnView, parseAddress, readFragment, updateAddress } from "./address.ts";
import { keepFields } from "./address-fields.ts";
import { findEnclosing, nameFileInCommands, selectAll, splitWords } from "./dom.ts";
import { readData } from "./page-data.ts";
import { findTimeline, reveal } from "./panels.ts";
import { getView, onViewChange, setView } from "./view-state.ts";
import { readRequests, setMessageDrawer } from "./viewer.ts";

const parseId = (query: string): number => Number(/^(?:r|op )?(\d+)$/i.exec(query.trim())?.[1]);

const pageLength = 10;
const cases = new Map<number, CaseRequests>();

function readCase(number: number): CaseRequests {
  if (!cases.has(number)) {
    const table = readRequests(number)!;
    cases.set(number, {
      number,
      table,
      details: readData<RequestDetails>(`request-details-${number}`)!,
    });
  }
  return cases.get(number)!;
}

/** An ID finds its request whatever the filters are. Whole words win, so that "k1" does not find "k10". */
function findRows(
  data: CaseRequests,
  query: string,
  problem: string,
  incidentId: string,
): number[] {
  const { table, details } = data;
  const incident = details.incidents.find(({ id }) => id === incidentId);
  const rows = (incident ? fromDeltas(incident.rowDeltas) : [...table.id.keys()]).filter(
    (row) => problem === "all" || listProblems(table.flags[row] ?? 0).includes(problem),
  );
  const words = splitWords(query);
  if (words.length === 0) return rows;
  const matches = rows.flatMap((row) => {
    const { summary, client, flags } = readRow(data, row);
    const result = details.texts[details.attempts[row]!.at(-1)![3]];
    const text = [summary, client, result, ...listProblems(flags)].join(" ").toLowerCase();
    return words.every((word) => text.includes(word))
      ? { row, words: text.split(/[\s=,:/()]/) }
      : [];
  });
  const exact = matches.filter((match) => words.every((word) => match.words.includes(word)));
  const byId = findRequest(data, parseId(query));
  const found = byId ? [byId, ...exact] : exact.length > 0 ? exact : matches;
  return [...new Set(found.map(({ row }) => row))];
}

function renderList(data: CaseRequests, rows: readonly number[], wanted: number): string {
  const found = findRequest(data, wanted);
  const lines = rows.map((row) => {
    const { id, start, client, summary, flags } = readRow(data, row);
    const latency = data.details.attempts[row]!.reduce(
      (sum, [, backoff, length]) => sum + backoff + length,
      0,
    );
    const shown = row === found?.row ? wanted : id;
    return markup`<tr data-request="${shown}"><td>${linkRequest(data.number, shown)}${shown !== id && ` (a retry of r${id})`}</td><td class="number">${instantText(start)}</td><td>${client}</td><td><code>${summary}</code></td><td>${renderStatus(flags)}</td><td class="number">${lengthText(latency)}</td></tr>`;
  });
  return markup`<table><thead><tr><th>ID</th><th class="number">Sent</th><th>Client</th><th>Request</th><th>Result</th><th class="number">Latency</th></tr></thead><tbody>${lines}</tbody></table>`
    .markup;
}

function mountCase(inspector: HTMLElement): void {
  const number = Number(inspector.dataset.requests);
  const panel = inspector.closest("details")!;
  const find = (selector: string) => inspector.querySelector<HTMLInputElement>(selector);
  const [list, card, search] = [
    find(".request-list")!,
    find(".request-card")!,
    find("[type=search]")!,
  ];
  let rows: number[] = [];
  const rowKey = `row-${number}`;
  let first = 0;

  function markSelection(): void {
    const request = card.hidden ? undefined : findRequest(readCase(number), getView().op);
    for (const line of selectAll("tbody tr", list))
      line.ariaCurrent = String(
        request?.attempts.some(({ id }) => id === Number(line.dataset.request)) ?? false,
      );
  }
  function showPage(start: number): void {
    if (start < 0 || start >= Math.max(1, rows.length)) return;
    first = start;
    if (hasOwnView()) updateAddress({ [rowKey]: first === 0 ? undefined : first + 1 });
    const page = rows.slice(first, first + pageLength);
    list.innerHTML = renderList(readCase(number), page, parseId(search.value));
    find("output")!.value =
      rows.length === 0
        ? "No request on this page matches."
        : `${countText(first + 1)} to ${countText(first + page.length)} of ${countOf(rows.length, "request")}`;
    for (const button of selectAll("[data-page]", inspector))
      button.hidden = rows.length <= pageLength;
    markSelection();
  }
  function filter(start = 0): void {
    rows = findRows(
      readCase(number),
      search.value,
      find("input:checked")?.value ?? "all",
      find("select")?.value ?? "",
    );
    showPage(start < rows.length ? start : 0);
  }
  /** The list is drawn on demand, at the page that the address names. */
  function drawList(): void {
    const row = Number(parseAddress().values.get(rowKey));
    if (list.childElementCount === 0)
      filter(row > 0 ? Math.floor((row - 1) / pageLength) * pageLength : 0);
  }
  function showSelection(): void {
    if (!inspector.isConnected) return;
    const { case: selectedCase = 1, op, ev } = getView();
    card.hidden = selectedCase !== number || (op ?? ev) === undefined;
    markSelection();
    if (card.hidden) return;
    const data = readCase(number);
    card.innerHTML = (
      op === undefined ? renderEventCard(data, ev!) : renderRequestCard(data, op)
    ).markup;
    nameFileInCommands(card);
    drawList();
    reveal(card);
    // The list keeps the focus, so that the reader can go on to the next request.
    if (list.contains(document.activeElement))
      return card.firstElementChild!.scrollIntoView({ block: "center" });
    card.focus({ preventScroll: true });
    card.scrollIntoView();
  }
  const select = (op: number): void => setView({ case: number, op, ev: undefined });

  for (const controls of selectAll(".request-filters,.request-pages", inspector))
    controls.hidden = false;
  panel.addEventListener("toggle", drawList, { once: true });
  const selectFields = (selector: string) => selectAll<HTMLInputElement>(selector, inspector);
  keepFields(
    {
      [`find-${number}`]: [search],
      [`result-${number}`]: selectFields("[type=radio]"),
      [`among-${number}`]: selectFields("select"),
    },
    () => filter(),
  );
  inspector.addEventListener("click", (event) => {
    const { request, page, zoom } = findEnclosing(event, "[data-request],button")?.dataset ?? {};
    if (page) showPage(first + Number(page) * pageLength);
    if (zoom) zoomTo(number, zoom.split(" ").map(Number));
    if (request === undefined || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    select(Number(request));
  });
  search.addEventListener("keydown", ({ key }) => {
    if (key !== "Enter") return;
    const id = Number(find(".request-list a")?.dataset.request ?? parseId(search.value));
    if (!Number.isNaN(id)) select(id);
  });
  list.addEventListener("keydown", (event) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const index = first + selectAll("a", list).indexOf(event.target as HTMLElement) + (step ?? 0);
    if (!step || rows[index] === undefined) return;
    event.preventDefault();
    showPage(index - (index % pageLength));
    selectAll("a", list)[index % pageLength]!.focus();
  });
  onViewChange((view, previous) => {
    if (
      view.op !== previous.op ||
      view.ev !== previous.ev ||
      (view.case ?? 1) !== (previous.case ?? 1)
    )
      showSelection();
  });
  // A link to the current selection changes nothing, but the reader may have left its panel.
  document.addEventListener("click", (event) => {
    const link = findEnclosing(event, "a[href*='op=']");
    if (link?.getAttribute("href") === `#${readFragment()}` && !event.defaultPrevented)
      showSelection();
  });
  showSelection();
}

function zoomTo(number: number, [start = 0, end = 0]: readonly number[]): void {
  const margin = Math.ceil((end - start) / 10) + 50;
  setView({ from: Math.max(0, start - margin), until: end + margin, panel: "timeline" });
  findTimeline(number)?.scrollIntoView({ block: "end" });
}

export function mountInspector(): void {
  // The playground mounts each new run.
  cases.clear();
  setMessageDrawer((frame, number) => drawMessageRow(readCase(number), frame));
  for (const inspector of selectAll(".inspector")) mountCase(inspector);
}

/** Adds a time cursor across all charts, tooltips, deep links and buttons. A report is complete without this script. */

import {
  appendSvg,
  enableCopyButtons,
  findEnclosing,
  getById,
  readJson,
  selectAll,
  setAttributes,
} from "./dom.ts";
import {
  findFocusedChart,
  left,
  readPointerX,
  readTimeRange,
  right,
  timeToX,
  xToTime,
} from "./time-axis.ts";

const tooltip = getById("tip");
/**
 * Maps the section element of each case to the time, in µs, at which the reader has pinned the
 * cursor.
 */
const pinned = new Map<Element, number | undefined>();

// Replace each SVG title with an ARIA label, because browsers are slow to show titles. Screen
// readers read the label, and this script shows it as a tooltip.
for (const title of selectAll("svg title")) {
  const shape = title.parentElement!;
  shape.setAttribute("aria-label", title.textContent);
  shape.removeAttribute("aria-labelledby");
  // ARIA allows a label only on an element that has a role.
  if (!shape.hasAttribute("role")) shape.setAttribute("role", "img");
  title.remove();
}

/**
 * Draws the cursor in each of a case's charts whose range includes `time`, and removes the cursor
 * from the other charts.
 */
function drawCursor(section: Element, time: number | undefined): void {
  const label = time === undefined ? "" : `${(time / 1e6).toFixed(3)} s`;
  for (const chart of selectAll<SVGSVGElement>("svg.over-time", section)) {
    const range = readTimeRange(chart);
    let cursor = chart.querySelector(".cursor");
    if (time === undefined || time < range[0] || time > range[1]) {
      cursor?.remove();
      continue;
    }
    if (!cursor) {
      cursor = appendSvg(chart, "g", { class: "cursor" });
      appendSvg(cursor, "line", { y1: 14, y2: chart.viewBox.baseVal.height - 22 });
      appendSvg(cursor, "text", { y: 10, "text-anchor": "middle" });
    }
    const x = timeToX(range, time);
    const [line, text] = cursor.children;
    setAttributes(line!, { x1: x, x2: x });
    setAttributes(text!, { x });
    text!.textContent = label;
  }
  const readout = section.querySelector(".now");
  if (readout) readout.textContent = label && `t = ${label}`;
}

function pinCursor(section: Element, time: number | undefined): void {
  pinned.set(section, time);
  drawCursor(section, time);
}

function readPointerTime(chart: SVGSVGElement, event: MouseEvent): number | undefined {
  const x = readPointerX(chart, event);
  return x < left || x > right ? undefined : Math.round(xToTime(readTimeRange(chart), x));
}

/** Shows the tooltip near the given position. An empty text hides the tooltip. */
function showTooltip(text: string, x = 0, y = 0): void {
  tooltip.hidden = text === "";
  tooltip.textContent = text;
  if (text === "") return;
  const box = tooltip.getBoundingClientRect();
  tooltip.style.left = `${Math.max(8, Math.min(x + 14, innerWidth - box.width - 8))}px`;
  tooltip.style.top = `${y + 18 + box.height > innerHeight ? y - box.height - 12 : y + 18}px`;
}

/** Formats the row of the chart's data table that contains the time, one column per line. */
function formatRowAt(chart: SVGSVGElement, time: number | undefined): string {
  const table = chart.closest("figure")?.querySelector<HTMLTableElement>("table.bins");
  if (!table || time === undefined) return "";
  const row =
    table.tBodies[0]!.rows[
      Math.floor((time - Number(table.dataset.from)) / Number(table.dataset.width))
    ];
  if (!row) return "";
  const headings = table.tHead!.rows[0]!.cells;
  const [start, ...values] = [...row.cells].map((cell) => cell.textContent);
  const lines = values.flatMap((value, index) =>
    value === "" ? [] : `${headings[index + 1]!.textContent}  ${value}`,
  );
  return [`${start} s`, ...lines].join("\n");
}

document.addEventListener("pointermove", (event) => {
  const chart = findEnclosing<SVGSVGElement>(event, "svg");
  const section = chart?.closest(".case");
  if (!chart || !section) {
    showTooltip("");
    for (const each of selectAll(".case")) drawCursor(each, pinned.get(each));
    return;
  }
  const timedElement = findEnclosing(event, "[data-t]");
  const time = chart.classList.contains("over-time")
    ? readPointerTime(chart, event)
    : timedElement
      ? Number(timedElement.dataset.t)
      : undefined;
  drawCursor(section, time ?? pinned.get(section));
  const label = findEnclosing(event, "svg [aria-label]")?.getAttribute("aria-label");
  showTooltip(label ?? formatRowAt(chart, time), event.clientX, event.clientY);
});

document.addEventListener("click", (event) => {
  const chart = findEnclosing<SVGSVGElement>(event, "svg.over-time");
  const section = chart?.closest(".case");
  const time = chart && section ? readPointerTime(chart, event) : undefined;
  if (!section || time === undefined) return;
  const wasPinned = pinned.get(section) === time;
  pinCursor(section, wasPinned ? undefined : time);
  const prefix = section.id === "case-1" ? "" : `${section.id.replace("-", "=")}&`;
  const seconds = (time / 1e6).toFixed(6).replace(/0{1,3}$/, "");
  history.replaceState(null, "", wasPinned ? `#${section.id}` : `#${prefix}t=${seconds}`);
});

document.addEventListener("keydown", (event) => {
  const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  const chart = findFocusedChart();
  if (!direction || !chart) return;
  const [from, until] = readTimeRange(chart);
  const section = chart.closest(".case")!;
  const moved = (pinned.get(section) ?? from) + (direction * (until - from)) / 200;
  const time = Math.min(until, Math.max(from, moved));
  pinCursor(section, Math.round(time));
  const box = chart.getBoundingClientRect();
  showTooltip(formatRowAt(chart, time), box.left, box.bottom);
  event.preventDefault();
});

/**
 * Scrolls to the time, operation or event in the URL fragment: #t=12.480, #op=381 or #ev=91234. A
 * prefix such as case=2& selects a later case.
 */
function followLink(): void {
  const hash = decodeURIComponent(location.hash.slice(1));
  const [, caseNumber = 1, kind, value] = /^(?:case=(\d+)&)?(t|op|ev)=([\d.]+)$/.exec(hash) ?? [];
  const section = kind && document.getElementById(`case-${caseNumber}`);
  if (!section) return;
  if (kind !== "t") {
    const target = document.getElementById(hash);
    const noun = kind === "op" ? "Operation" : "Event";
    if (!target)
      return showTooltip(
        `${noun} ${value} is not drawn on this page. The run's files contain it.`,
        20,
        20,
      );
    pinCursor(section, Number(target.dataset.t));
    return target.scrollIntoView({ block: "center" });
  }
  const time = Math.round(Number(value) * 1e6);
  const closeUp = section.querySelector<SVGSVGElement>(".close svg.over-time");
  // Without a close-up chart, [1, 0] is an empty range, so the whole run is shown.
  const [from, until] = closeUp ? readTimeRange(closeUp) : [1, 0];
  const view = section.querySelector<HTMLInputElement>(
    time >= from && time <= until ? ".pick-close" : ".pick-whole",
  );
  if (view) view.checked = true;
  pinCursor(section, time);
  section.querySelector(".timeline")!.parentElement!.scrollIntoView();
}
addEventListener("hashchange", followLink);

for (const chart of selectAll(".timeline svg.over-time")) chart.setAttribute("tabindex", "0");
enableCopyButtons();

const download = getById<HTMLAnchorElement>("download");
const results = `${JSON.stringify(readJson("results"), null, 2)}\n`;
download.href = URL.createObjectURL(new Blob([results], { type: "application/json" }));
download.hidden = false;

followLink();

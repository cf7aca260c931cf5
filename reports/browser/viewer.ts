/** Draws the figures of `viewer/figure.ts`, and redraws the visible ones when the view changes. */

import { drawInParts, layOutAligned } from "../viewer/align-charts.ts";
import type { Chart, Drawing, RowFrame } from "../viewer/chart.ts";
import { listChartData } from "../viewer/chart-csv.ts";
import { type RequestTable, unpackRequests } from "../viewer/request-table.ts";
import {
  createZoomButtons,
  drawOverlay,
  enablePointer,
  type Figure,
  getSpan,
  handleKey,
} from "./chart-controls.ts";
import { createToolbar } from "./chart-export.ts";
import { maxPrintHeight, printWidth, selectAll } from "./dom.ts";
import { mountIncidents } from "./incidents.ts";
import { readData } from "./page-data.ts";
import { showTooltip } from "./tooltip.ts";
import { getView, onViewChange } from "./view-state.ts";

const figures = new Set<Figure>();
const tables = new WeakMap<RequestTable, RequestTable>();

export function readRequests(caseNumber: number): RequestTable | undefined {
  const packed = readData<RequestTable>(`requests-${caseNumber}`);
  if (packed && !tables.has(packed)) tables.set(packed, unpackRequests(packed));
  return packed && tables.get(packed);
}

type MessageDrawer = (frame: RowFrame, caseNumber: number) => Drawing | undefined;
let messageDrawer: MessageDrawer | undefined;

export function setMessageDrawer(drawer: MessageDrawer): void {
  messageDrawer = drawer;
}

/** Returns the figures of one picture that are next to each other, including this one. */
function listRowFigures(figure: Figure): readonly Figure[] {
  const getPane = ({ canvas }: Figure) => canvas.closest<HTMLElement>(".pane");
  const own = getPane(figure);
  if (!own) return [figure];
  return [...figures].filter((each) => {
    const pane = getPane(each);
    const isBeside = pane?.parentElement === own.parentElement && pane.offsetTop === own.offsetTop;
    return each === figure || (isBeside && pane !== own);
  });
}

function getDrawOptions(figure: Figure, width: number) {
  const { chart, caseNumber } = figure;
  const view = getView();
  const hasRequests = chart.rows.some(({ kind }) => kind === "outcomes" || kind === "latency");
  return {
    span: getSpan(figure),
    width,
    op: (view.case ?? 1) === caseNumber ? view.op : undefined,
    requests: hasRequests ? readRequests(caseNumber) : undefined,
    drawMessages: (frame: RowFrame) => messageDrawer?.(frame, caseNumber),
  };
}

/** Does nothing if the figure is hidden or up to date. */
function draw(figure: Figure): void {
  const width = figure.canvas.clientWidth;
  if (width < 100) return;
  const [{ span, op }, drawn] = [getDrawOptions(figure, width), figure.layout?.frame];
  const isSameSpan = drawn?.span.from === span.from && drawn.span.until === span.until;
  if (isSameSpan && drawn.width === width && drawn.op === op) return;
  // A selected request adds rows to the chart of its case only.
  const row = getView().op === undefined ? listRowFigures(figure) : [figure];
  const layouts = layOutAligned(row.map((each) => [each.chart, getDrawOptions(each, width)]));
  for (const [index, each] of row.entries()) {
    each.layout = layouts[index]!;
    // The `markup` template has escaped all text.
    each.canvas.innerHTML = each.layout.svg.markup;
  }
}

function showCursor(time = getView().t): void {
  const span = time === undefined ? undefined : { from: time, until: time };
  for (const figure of figures) if (!figure.chart.axis) drawOverlay(figure, "time-cursor", span);
}

/** Charts this close to the window are drawn too, so that scrolling never shows an outdated one. */
const nearby = 200;
let isPrinting = false;

function drawVisible(): void {
  if (isPrinting) return;
  for (const figure of figures) {
    const { canvas } = figure;
    if (!canvas.isConnected) {
      figures.delete(figure);
      observer.unobserve(canvas);
    }
    if (canvas.closest("details:not([open])")) continue;
    const { top, bottom } = canvas.getBoundingClientRect();
    // The first drawing sets the height, which must not change while a link scrolls past it.
    if (!figure.layout || (bottom > -nearby && top < innerHeight + nearby)) draw(figure);
  }
  showCursor();
}

const observer = new IntersectionObserver(drawVisible, { rootMargin: `${nearby - 1}px` });
onViewChange(drawVisible);
addEventListener("resize", drawVisible);
addEventListener("toggle", drawVisible, true);
addEventListener("touchmove", () => showTooltip(""));

function drawForPrinting(): void {
  isPrinting = true;
  for (const figure of figures) {
    // Every case with an open panel prints, although the screen shows only one.
    const isInPrintedCase = figure.canvas.closest(".case")?.querySelector(".panel[open]");
    if (figure.canvas.clientWidth === 0 && !isInPrintedCase) continue;
    const parts = drawInParts(figure.chart, getDrawOptions(figure, printWidth), maxPrintHeight);
    figure.canvas.innerHTML = parts.map(({ markup }) => markup).join("");
    delete figure.layout;
  }
}
addEventListener("beforeprint", drawForPrinting);
addEventListener("afterprint", () => {
  isPrinting = false;
  drawVisible();
});

/** Makes the figures in `root` interactive. It skips those that already are. */
export function mountViewer(root: ParentNode): void {
  mountIncidents(root, mountViewer);
  for (const canvas of selectAll(".viewer > .canvas:not(.mounted)", root)) {
    const element = canvas.parentElement!;
    const chart = readData<Chart>("chart", element)!;
    const caseNumber = Number(element.dataset.case);
    const end = Math.max(Number(element.dataset.end), chart.span.until);
    const figure: Figure = { canvas, chart, caseNumber, end };
    canvas.classList.add("mounted");
    const toolbar = createToolbar(
      () => {
        draw(figure);
        const [svg, data] = [canvas.querySelector("svg")!, listChartData(chart, figure.layout!)];
        return { name: chart.id, title: svg.ariaLabel ?? "", svg, data };
      },
      chart.axis
        ? ""
        : `Drag to zoom${chart.rows.some((row) => row.isDetail) ? ", which adds rows" : ""}`,
    );
    canvas.after(toolbar);
    figures.add(figure);
    observer.observe(canvas);
    if (chart.axis) continue;
    const ariaLabel = `${chart.title}. The arrow keys move the cursor, plus and minus zoom, and Enter selects a request.`;
    Object.assign(canvas, { tabIndex: 0, role: "application", ariaLabel });
    canvas.onkeydown = (event) => handleKey(figure, event);
    enablePointer(figure, showCursor);
    toolbar.prepend(...createZoomButtons(figure));
  }
  drawVisible();
}

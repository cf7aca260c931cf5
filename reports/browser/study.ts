/** Draws a study's charts, and shows the replay command of the selected run. */

import { measureText } from "../../properties/metrics/measure-text.ts";
import type { StudyData } from "../study/study-protocol.ts";
import type { CsvCell } from "../text/csv.ts";
import { hasOwnView, onAddressChange, parseAddress, updateAddress } from "./address.ts";
import { keepFields } from "./address-fields.ts";
import { createToolbar } from "./chart-export.ts";
import {
  appendSvg,
  enableCopyButtons,
  getById,
  maxPrintHeight,
  printWidth,
  readJson,
} from "./dom.ts";
import {
  drawStudyChart,
  listStudyCharts,
  type StudyChart,
  seriesColors,
  type Target,
} from "./study-charts.ts";

const data = readJson<StudyData>("study-data");
const container = getById("study-charts");
const getField = (name: string) => getById<HTMLSelectElement>(`study-${name}`);
const getMetric = () => data.metrics[getField("metric").selectedIndex]!;
let selected = readSelection();
let width = 0;
/** Each function marks the selected run in one chart. */
let markers: (() => void)[] = [];

/** The address numbers the cases from 1. */
function readSelection(): StudyData["selected"] {
  const { values } = parseAddress();
  const [number, seed] = ["case", "run"].map((key) => Number.parseInt(values.get(key) ?? "", 10));
  const point = number! - 1;
  return data.points[point] && Number.isSafeInteger(seed) ? { point, seed: seed! } : data.selected;
}

function choose(point: number, seed?: number): void {
  select(point, seed);
  if (hasOwnView()) updateAddress({ case: point + 1, run: selected.seed }, { anchor: "study" });
}

function select(
  point: number,
  seed = getMetric().spreads[point]?.worstSeed ?? selected.seed,
): void {
  selected = { point, seed };
  const { spreads, unit } = getMetric();
  const runs = spreads[point]?.runs.toSorted(([, one], [, other]) => other - one) ?? [];
  const options = runs.map(
    ([each, value, , text = measureText({ value, unit })]) =>
      new Option(`${data.runNoun} ${each}: ${text}`, `${each}`),
  );
  if (!runs.some(([each]) => each === seed))
    options.push(new Option(`${data.runNoun} ${seed}`, `${seed}`));
  getField("run").replaceChildren(...options);
  getField("run").value = String(seed);
  getField("point").selectedIndex = point;
  getById("study-replay").textContent = data.points[point]!.replay.join(String(seed));
  getById("study-replay").nextElementSibling!.textContent = "Copy";
  for (const mark of markers) mark();
}

function createElement(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

/** A study with many seeds draws only some of its runs. `runs.csv` has them all. */
function listChartRuns({ kind, targets }: StudyChart): CsvCell[][] {
  const names =
    kind === "trade-off" ? [data.tradeOff[0], getField("against").value] : [getMetric().name];
  const points = [...new Set(targets.map(({ point }) => point))];
  const rows = data.metrics
    .filter(({ name }) => names.includes(name))
    .flatMap(({ name, unit, spreads }) =>
      points.flatMap((point) => {
        const { runs = [], p50 } = spreads[point] ?? {};
        return runs.map(([seed, value, isBound]) => [
          data.points[point]!.label,
          name,
          unit,
          p50,
          seed,
          value,
          `${!!isBound}`,
        ]);
      }),
    );
  return [["point", "metric", "unit", "median", data.runNoun, "value", "lower_bound"], ...rows];
}

function createFigure(chart: StudyChart): HTMLElement {
  const { kind, title, caption, legend, targets } = chart;
  const svg = drawStudyChart(chart, { width });
  const [x, y] = [svg.scale("x")!, svg.scale("y")!];
  const locate = (target: Target) => ({ cx: x.apply(target.x), cy: y.apply(target.y) });
  svg.onclick = ({ clientX, clientY }) => {
    const { left, top } = svg.getBoundingClientRect();
    const distances = targets
      .map(locate)
      .map(({ cx, cy }) => Math.hypot(left + cx - clientX, top + cy - clientY));
    const nearest = targets[distances.indexOf(Math.min(...distances))];
    if (nearest) choose(nearest.point, nearest.seed);
  };
  markers.push(() => {
    svg.querySelector(".selected-run")?.remove();
    const isCell = kind === "heat-map";
    const target = targets.find(
      ({ point, seed }) => point === selected.point && (isCell || seed === selected.seed),
    );
    const size = isCell ? { rx: 34, ry: 15 } : { rx: 7, ry: 7 };
    if (target) appendSvg(svg, "ellipse", { class: "selected-run", ...size, ...locate(target) });
  });
  const keys = legend.filter(Boolean).map((name, index) => {
    const key = createElement("li", name);
    key.style.setProperty("--series", seriesColors[index]!);
    return key;
  });
  const figure = createElement(
    "figure",
    createElement("figcaption", createElement("h3", title), caption),
    Object.assign(createElement("ul", ...keys), { className: "key-list" }),
    Object.assign(createElement("div", svg), { className: "wide", tabIndex: 0 }),
    createToolbar(() => ({
      name: kind === "distribution" ? `${title} distribution` : title,
      title,
      svg: svg as SVGSVGElement,
      data: listChartRuns(chart),
      keys: keys.map((key) => ({
        text: `● ${key.textContent}`,
        fill: getComputedStyle(key).getPropertyValue("--series"),
      })),
    })),
  );
  figure.dataset.chart = kind;
  return figure;
}

function draw(size = { width: container.clientWidth, maxHeight: Number.POSITIVE_INFINITY }): void {
  // The playground removes a study when its scenario changes.
  if (!container.isConnected) return;
  width = size.width;
  markers = [];
  const charts = listStudyCharts(data, getMetric(), size, getField("against").value);
  container.replaceChildren(...charts.map(createFigure));
  select(selected.point, selected.seed);
}

keepFields({ metric: [getField("metric")], against: [getField("against")] }, () => draw());
if (hasOwnView())
  onAddressChange(() => {
    const { point, seed } = readSelection();
    select(point, seed);
  });
getField("point").onchange = () => choose(getField("point").selectedIndex);
getField("run").onchange = () => choose(selected.point, Number(getField("run").value));
getById("study-fields").hidden = false;
enableCopyButtons();
draw();
new ResizeObserver(() => {
  if (container.clientWidth > 0 && container.clientWidth !== width)
    requestAnimationFrame(() => draw());
}).observe(container);
addEventListener("beforeprint", () => draw({ width: printWidth, maxHeight: maxPrintHeight }));
addEventListener("afterprint", () => draw());

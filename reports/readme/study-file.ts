/** Renders one chart of a study's page as a standalone SVG file. */

import { parseHTML } from "linkedom";
import type { Study } from "../../properties/results/study-result.ts";
import { withServedLatencies } from "../../properties/study/served-latencies.ts";
import {
  drawStudyChart,
  listStudyCharts,
  type StudyChart,
  seriesColors,
} from "../browser/study-charts.ts";
import { measureText } from "../drawing/text-fit.ts";
import { selectStudyData } from "../study/study-data.ts";
import { markup, round, trusted } from "../text/escape.ts";
import {
  drawParagraph,
  lineHeight,
  pictureTop,
  pictureWidth,
  renderPictureFile,
} from "./picture-file.ts";

/** The metric and the chart default to those that the page shows first. */
export function renderStudyFile(
  study: Study,
  { title, metric, chart: kind }: { title: string; metric?: string; chart?: StudyChart["kind"] },
): string {
  const leadMetrics = metric === undefined ? study.leadMetrics : [metric];
  const { data } = selectStudyData({ ...withServedLatencies(study), leadMetrics }, () => "");
  const shown = data.metrics.find(({ name }) => name === (metric ?? name));
  const charts = shown ? listStudyCharts(data, shown, { width: pictureWidth }) : [];
  const chart = charts.find((each) => each.kind === (kind ?? each.kind));
  if (chart === undefined) throw new Error(`the study has no such chart of ${leadMetrics[0]}`);
  const caption = drawParagraph(chart.caption, { y: pictureTop, style: "soft" });
  let [x, y] = [pictureWidth, caption.bottom];
  const legend = chart.legend.filter(Boolean).map((name, index) => {
    const width = measureText(name, { size: 13 }) + 36;
    if (x + width > pictureWidth) [x, y] = [0, y + lineHeight];
    x += width;
    return markup`<text x="${x - width}" y="${y}"><tspan fill="${seriesColors[index]}">●</tspan> ${name}</text>`;
  });
  const { document } = parseHTML("<html></html>");
  const svg = drawStudyChart(chart, { width: pictureWidth, document });
  for (const name of ["aria-label", "role"]) svg.removeAttribute(name);
  svg.querySelector("style")?.remove();
  // Rounded coordinates are the same on every machine.
  const text = String(svg).replace(/\d+\.\d{5,}/g, (digits) => String(round(Number(digits))));
  const medians = data.points.map(
    ({ label }, at) => `${label}: ${shown!.spreads[at]?.medianText ?? "not measured"}`,
  );
  return renderPictureFile({
    title,
    altText: `Median ${shown!.label}. ${medians.join("; ")}.`,
    style: "svg{color:var(--ink)}",
    bottom: y + 12 + chart.options.height!,
    body: markup`${caption.body}${legend}<g transform="translate(0 ${y + 12})">${trusted(text)}</g>`,
  });
}

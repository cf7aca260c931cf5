/** Renders a plan's answer and the chart of its table's writes as a standalone SVG file. */

import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { buildCapacityChart } from "../plan/capacity-panel.ts";
import { viewerStyle } from "../style/sheets.generated.ts";
import { markup } from "../text/escape.ts";
import { layOutChart } from "../viewer/draw-chart.ts";
import { drawParagraph, pictureTop, pictureWidth, renderPictureFile } from "./picture-file.ts";

export function renderCapacityFile(plan: CapacityPlan): string {
  const { sentence } = formatPlanAnswer(plan);
  const chart = buildCapacityChart(plan, plan.resources[0]!, "Write");
  const answer = drawParagraph(sentence, { y: pictureTop });
  const top = answer.bottom + 12;
  const { svg, height } = layOutChart(chart, { width: pictureWidth });
  return renderPictureFile({
    title: "Can this table handle this workload, and what does it cost?",
    altText: `${sentence} ${chart.title}.`,
    style: viewerStyle,
    bottom: top + height - 8,
    body: markup`${answer.body}<g transform="translate(0 ${top})">${svg}</g>`,
  });
}

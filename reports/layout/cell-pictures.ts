/** Draws the bars, spreads and strips in a table's cells. They stretch with their cells. */

import type { CellPicture } from "../../properties/outcome/scorecard.ts";
import { type Markup, markup } from "../text/escape.ts";

const toPercent = (share: number) => 100 * share;

const drawMark = (look: string, from: number, until?: number): Markup =>
  markup`<i class="${look}" style="left:${toPercent(from)}%${until !== undefined && markup`;width:${toPercent(until - from)}%`}"></i>`;

/** The figures beside a picture say the same in words. */
export function drawCellPicture(picture: CellPicture): Markup {
  return markup`<div class="in-cell ${picture.kind}" aria-hidden="true">${drawShapes(picture)}</div>`;
}

function drawShapes(picture: CellPicture) {
  if (picture.kind === "bar") return picture.length > 0 && drawMark("amount", 0, picture.length);
  if (picture.kind === "spread") {
    const { runs, median, limits, upperBound = 0 } = picture;
    return [
      upperBound > Math.max(...runs) && drawMark("bound", Math.max(...runs), upperBound),
      drawMark("range", Math.min(...runs), Math.max(...runs)),
      runs.map((at) => drawMark("run", at)),
      runs.length > 1 && drawMark("median", median),
      limits.map((at) => drawMark("limit", at)),
    ];
  }
  const { windows } = picture;
  // Each path is drawn over the one before it, from the top edge down.
  const drawPath = (look: string, getHeight: (unserved: number, stale: number) => number) =>
    markup`<path class="${look}" d="${windows.map((each, at) => {
      const height = each ? toPercent(getHeight(...each)) : 0;
      return height > 0 && markup`M${at} 0h1v${height}h-1z`;
    })}"/>`;
  return markup`<svg viewBox="0 0 ${windows.length} 100" preserveAspectRatio="none">${drawPath("served", () => 1)}${drawPath("stale", (unserved, stale) => unserved + stale)}${drawPath("unserved", (unserved) => unserved)}</svg>`;
}

export function drawCellAxis(picture: CellPicture | undefined): Markup | undefined {
  if (picture === undefined || picture.kind === "bar") return undefined;
  const faults = picture.kind === "strip" && picture.faults.map((it) => drawMark("fault", ...it));
  return markup`<div class="in-cell axis">${faults}${picture.axis.map((text) => markup`<span>${text}</span>`)}</div>`;
}

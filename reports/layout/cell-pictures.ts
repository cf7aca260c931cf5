/** Draws the bars, spreads and strips in a table's cells. They stretch with their cells. */

import type { CellPicture } from "../../properties/outcome/scorecard.ts";
import { sum } from "../statistics/collections.ts";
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
  const { layers } = picture;
  // Each layer is its own picture, because a pattern inside a stretched picture would stretch too.
  return layers.map(({ look, shares }, index) => {
    const bars = shares.flatMap((share, at) => {
      const top = sum(layers.slice(0, index).map((above) => above.shares[at]!));
      return share > 0 ? markup`M${at} ${toPercent(top)}h1v${toPercent(share)}h-1z` : [];
    });
    return (
      bars.length > 0 &&
      markup`<svg class="${look}" viewBox="0 0 ${shares.length} 100" preserveAspectRatio="none"><path d="${bars}"/></svg>`
    );
  });
}

export function drawCellAxis(picture: CellPicture | undefined): Markup | undefined {
  if (picture === undefined || picture.kind === "bar") return undefined;
  const faults = picture.kind === "strip" && picture.faults.map((it) => drawMark("fault", ...it));
  return markup`<div class="in-cell axis">${faults}${picture.axis.map((text) => markup`<span>${text}</span>`)}</div>`;
}

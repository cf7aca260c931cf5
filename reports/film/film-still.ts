/** Draws one step of an animation as a still image that shows all of its events at once. */

import type { Film, FilmStep } from "../../properties/result.ts";
import { listBallots } from "../drawing/status-strip.ts";
import { type Markup, markup } from "../escape.ts";
import { layOutAnimation } from "./film-layout.ts";
import { computeMessagePath, formatMessageLabel } from "./film-messages.ts";
import {
  drawLeaseRing,
  drawRole,
  getLeaseRingLength,
  getLongestLease,
  getRemainingLease,
  listRolePeriods,
} from "./film-roles.ts";
import { drawPartitionLine, drawZones, findPartitionLinePositions } from "./film-stage.ts";

export function drawAnimationStill(film: Film, step: FilmStep): Markup {
  const layout = layOutAnimation(film, 760);
  const ballots = listBallots(film.statuses);
  // A step without messages is a wait, so show its start rather than its end.
  const at = step.messages.length === 0 ? step.from : step.until;
  const roles = [...layout.places].map(([role, position]) => {
    const remainingLease = getRemainingLease(film, role, at);
    const length = getLeaseRingLength(position);
    const ringAttributes = markup` class="film-lease" stroke-dasharray="${(remainingLease / getLongestLease(film)) * length} ${length}"`;
    return markup`${remainingLease > 0 && position.part === "keeper" && drawLeaseRing(position, remainingLease, ringAttributes)}${drawRole(position, listRolePeriods(role, film, at, at).at(-1)!, ballots)}`;
  });
  const partitionLines = film.cuts
    .filter(({ from, until }) => from <= step.until && until > step.from)
    .flatMap(({ groups }) =>
      findPartitionLinePositions(layout, groups).map((x) => drawPartitionLine(x, layout)),
    );
  const columnWidth = layout.zones[0]?.width ?? 0;
  const messages = step.messages.map((message) =>
    drawMessageArrow(message, layout.places, columnWidth),
  );
  return markup`<svg viewBox="0 0 ${layout.width} ${layout.height}" role="img" aria-label="${step.text}">${drawZones(layout)}${partitionLines}${messages.map(({ line }) => line)}${roles}${messages.map(({ label }) => label)}</svg>`;
}

/**
 * Returns the line and the label separately, because lines go behind the roles and labels in front.
 */
function drawMessageArrow(
  message: FilmStep["messages"][number],
  places: Parameters<typeof computeMessagePath>[1],
  columnWidth: number,
): { readonly line: Markup; readonly label: Markup } {
  const path = computeMessagePath(message, places);
  if (path === undefined) return { line: markup``, label: markup`` };
  const [[x, y], [endX, endY]] = path;
  const [dx, dy] = [endX - x, endY - y];
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  // The unit vector along the path, which orients the arrowhead.
  const [ux, uy] = [dx / length, dy / length];
  const end =
    message.fate === "dropped"
      ? markup`<path class="film-lost" d="M${endX - 8} ${endY - 8}l16 16m0 -16l-16 16"/>`
      : markup`<path class="film-head" d="M${endX} ${endY}L${endX - ux * 13 - uy * 6} ${endY - uy * 13 + ux * 6}L${endX - ux * 13 + uy * 6} ${endY - uy * 13 - ux * 6}z"/>`;
  // Put the label at the midpoint, or nearer the sender if the path crosses another column, where
  // the midpoint would overlap a role.
  const labelFraction = Math.abs(dx) > columnWidth * 1.2 ? 0.27 : 0.5;
  const [middleX, middleY] = [x + dx * labelFraction, y + dy * labelFraction];
  // Place the label beside a mostly vertical arrow, and above or below any other.
  const position =
    Math.abs(uy) > 0.7
      ? markup` x="${middleX - uy * 10}" y="${middleY + 4}" text-anchor="${uy > 0 ? "end" : "start"}"`
      : markup` x="${middleX}" y="${middleY + Math.sign(ux) * 14 + 3}" text-anchor="middle"`;
  const group = message.group ?? "";
  return {
    line: markup`<g class="film-arrow ${group}"><path class="film-way" d="M${x} ${y}L${endX} ${endY}"/>${end}</g>`,
    label: markup`<g class="film-arrow ${group}"><text${position}>${formatMessageLabel(message)}</text></g>`,
  };
}

/** The paths and labels of messages in an animation. */

import type { DrawnMessage } from "../../properties/result.ts";
import type { Point } from "./animation-sheet.ts";
import type { RolePosition } from "./film-layout.ts";

/**
 * Paths are offset to the right of the line between two roles, so that a response does not overlap
 * its request.
 */
const pathOffset = 9;

/**
 * Returns the path from the sender's edge to the receiver's edge, or undefined if either role is
 * not drawn. The path of a dropped message ends 62% of the way there.
 */
export function computeMessagePath(
  { from, to, fate }: DrawnMessage,
  places: ReadonlyMap<string, RolePosition>,
): readonly [Point, Point] | undefined {
  const [sender, receiver] = [places.get(from), places.get(to)];
  if (sender === undefined || receiver === undefined || sender === receiver) return undefined;
  const [dx, dy] = [receiver.x - sender.x, receiver.y - sender.y];
  const length = Math.sqrt(dx * dx + dy * dy);
  const [ux, uy] = [dx / length, dy / length];
  const at = ({ x, y }: RolePosition, along: number): Point => [
    x + ux * along - uy * pathOffset,
    y + uy * along + ux * pathOffset,
  ];
  const start = at(sender, sender.radius + 4);
  const end = at(receiver, -receiver.radius - 6);
  if (fate !== "dropped") return [start, end];
  return [start, [start[0] + (end[0] - start[0]) * 0.62, start[1] + (end[1] - start[1]) * 0.62]];
}

const maxLabelLength = 26;

/**
 * Returns the message text up to the first comma, without request numbers. Falls back to the
 * message kind if the text is long or mostly log positions.
 */
export function formatMessageLabel({ text, kind, group }: DrawnMessage): string {
  if (group === "replication" || group === "background") return kind.replaceAll("-", " ");
  const label = text
    .replace(/,.*$/s, "")
    .replace(/\br\d+ ?/, "")
    .replace(/ (strong|eventual)$/, "")
    .trim();
  return label !== "" && label.length <= maxLabelLength ? label : kind.replaceAll("-", " ");
}

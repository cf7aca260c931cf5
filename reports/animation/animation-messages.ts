/** The paths and labels of messages in an animation. */

import type { Animation, AnimationStep } from "../../properties/results/animation.ts";
import type { DrawnMessage } from "../../properties/results/diagram-data.ts";
import { type Box, createLabelSpace, intersects } from "../drawing/label-space.ts";
import { measureText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";
import { getRemainingLease, isReplica, listRolePeriods } from "./animation-labels.ts";
import {
  type AnimationLayout,
  getHalfHeight,
  type RolePosition,
  replicaRadius,
} from "./animation-layout.ts";
import { baselines } from "./animation-roles.ts";
import type { Point } from "./animation-sheet.ts";

export interface MessageArrow {
  readonly message: DrawnMessage;
  /** Points along the path, from the sender to the receiver. */
  readonly points: readonly Point[];
  /** The line with its head, or with a cross if the message is dropped. */
  readonly line: Markup;
  /** Absent if there is no room for it, or if it would repeat another label. */
  readonly label: Markup | undefined;
}

type Positions = ReadonlyMap<string, RolePosition>;

/** The candidate positions of a label, best first: fractions of the path, and distances from it. */
const labelFractions = [0.5, 0.35, 0.65, 0.2, 0.8];
const labelShifts = [0, 9, 18];

/** Draws the messages of a step, with labels that overlap neither a role nor each other. */
export function drawMessageArrows(
  animation: Animation,
  step: AnimationStep,
  positions: Positions,
  { width, height }: AnimationLayout,
): readonly MessageArrow[] {
  const space = createLabelSpace();
  const obstacles = [...positions.values()].flatMap((position) =>
    listRoleBoxes(position, animation, step),
  );
  const labeled = new Set<string>();
  return step.messages.flatMap((message) => {
    const curve = computeCurve(message, positions);
    if (curve === undefined) return [];
    const text = formatMessageLabel(message);
    const key = JSON.stringify([message.from, message.to, text]);
    const halfWidth = measureText(text, { size: 12 }) / 2 + 3;
    const boxes = (labeled.has(key) ? [] : labelShifts)
      .flatMap((shift) =>
        labelFractions.map((fraction) => placeLabel(curve, fraction, halfWidth, shift)),
      )
      .filter((box) => box.left > 0 && box.right < width && box.bottom < height)
      .filter((box) => !obstacles.some((other) => intersects(box, other)));
    const chosen = labeled.has(key) ? undefined : space.claim(boxes);
    const box = chosen === undefined ? undefined : boxes[chosen];
    labeled.add(key);
    const label =
      box &&
      markup`<text class="film-word" x="${box.left + halfWidth}" y="${box.bottom - 3}">${text}</text>`;
    const points = (curve.isStraight ? [0, 1] : [0, 0.25, 0.5, 0.75, 1]).map(curve.at);
    return [{ message, points, line: drawLine(curve, message.fate === "dropped"), label }];
  });
}

function listRoleBoxes(
  position: RolePosition,
  animation: Animation,
  step: AnimationStep,
): readonly Box[] {
  const { x, y, width, role } = position;
  const createBox = (halfWidth: number, top: number, bottom: number): Box => ({
    left: x - halfWidth,
    right: x + halfWidth,
    top: y + top,
    bottom: y + bottom,
  });
  if (!isReplica(role))
    return [createBox(width / 2, -getHalfHeight(position), getHalfHeight(position))];
  const hasNote = listRolePeriods(role, animation, step).some(({ note }) => note !== "");
  const linesBelow =
    Number(hasNote) + Number(getRemainingLease(animation, role.role, step.from) > 0);
  const ringRadius = replicaRadius + 8;
  return [
    createBox(width / 2, animation.logs ? -144 : -100, baselines.machine + 4),
    createBox(ringRadius, -ringRadius, ringRadius),
    ...(linesBelow === 0
      ? []
      : [createBox(width / 2, ringRadius, baselines.note - 11 + linesBelow * 15)]),
  ];
}

interface Curve {
  readonly isStraight: boolean;
  at(fraction: number): Point;
}

/** Returns the box of a label to the right of the direction of travel. */
function placeLabel(curve: Curve, fraction: number, halfWidth: number, shift: number): Box {
  const [x, y] = curve.at(fraction);
  const [unitX, unitY] = getDirection(curve.at(fraction - 0.05), curve.at(fraction + 0.05));
  const [centerX, centerY] = [
    x - unitY * (halfWidth * Math.abs(unitY) + 3 + shift),
    y + unitX * (10 + shift),
  ];
  return {
    left: centerX - halfWidth,
    right: centerX + halfWidth,
    top: centerY - 7,
    bottom: centerY + 7,
  };
}

function getDirection([x, y]: Point, [endX, endY]: Point): Point {
  const [dx, dy] = [endX - x, endY - y];
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  return [dx / length, dy / length];
}

/** A path is this far to the right of the line between two roles, so that a response does not overlap its request. */
const pathOffset = 7;

/**
 * Returns undefined if either role is not drawn. A path bends around other roles in the same row.
 * The path of a dropped message ends 62% of the way there.
 */
function computeCurve(
  { from, to, fate: deliveryOutcome }: DrawnMessage,
  positions: Positions,
): Curve | undefined {
  const [sender, receiver] = [positions.get(from), positions.get(to)];
  if (sender === undefined || receiver === undefined || sender === receiver) return undefined;
  const isBetween = ({ x, y }: RolePosition): boolean =>
    y === sender.y && (x - sender.x) * (x - receiver.x) < 0;
  const isStraight = sender.y !== receiver.y || ![...positions.values()].some(isBetween);
  const middle: Point = [(sender.x + receiver.x) / 2, (sender.y + receiver.y) / 2];
  // A request and its response bend by different amounts, so that they do not overlap.
  const side = Math.sign(receiver.x - sender.x);
  const bend = (isReplica(sender.role) ? 140 : 60) + side * 14;
  // The control point of a quadratic Bézier curve.
  const control: Point = isStraight ? middle : [middle[0], middle[1] + bend];
  const [start, end] = [findEdge(sender, control, 1), findEdge(receiver, control, -1)];
  const drawnFraction = deliveryOutcome === "dropped" ? 0.62 : 1;
  const at = (fraction: number): Point => {
    const t = fraction * drawnFraction;
    const interpolate = (axis: 0 | 1): number =>
      isStraight
        ? start[axis] + (end[axis] - start[axis]) * t
        : (1 - t) * (1 - t) * start[axis] + 2 * t * (1 - t) * control[axis] + t * t * end[axis];
    return [interpolate(0), interpolate(1)];
  };
  return { isStraight, at };
}

/** Returns the point just outside a role in the direction of `target`, moved to one side. */
function findEdge(position: RolePosition, target: Point, side: 1 | -1): Point {
  const { x, y, width, role } = position;
  const [unitX, unitY] = getDirection([x, y], target);
  const distance = isReplica(role)
    ? replicaRadius + 8
    : Math.min((width / 2 + 3) / Math.abs(unitX), (getHalfHeight(position) + 3) / Math.abs(unitY));
  const offset = pathOffset * side;
  // A box has a flat edge, so the offset runs along it.
  if (!isReplica(role) && unitY !== 0)
    return [x + unitX * distance - Math.sign(unitY) * offset, y + unitY * distance];
  return [x + unitX * distance - unitY * offset, y + unitY * distance + unitX * offset];
}

function drawLine(curve: Curve, isDropped: boolean): Markup {
  const [[x, y], [middleX, middleY], [endX, endY]] = [curve.at(0), curve.at(0.5), curve.at(1)];
  const [unitX, unitY] = getDirection(curve.at(0.97), [endX, endY]);
  // The "Q" control point is chosen so that the curve passes through the middle point.
  const path = curve.isStraight
    ? markup`L`
    : markup`Q${2 * middleX - (x + endX) / 2} ${2 * middleY - (y + endY) / 2} `;
  const end = isDropped
    ? markup`<path class="film-lost" d="M${endX - 7} ${endY - 7}l14 14m0 -14l-14 14"/>`
    : markup`<path class="film-head" d="M${endX} ${endY}l${-unitX * 9 - unitY * 4} ${-unitY * 9 + unitX * 4}l${unitY * 8} ${-unitX * 8}z"/>`;
  return markup`<path class="film-way" d="M${x} ${y}${path}${endX} ${endY}"/>${end}`;
}

const maxLabelLength = 26;

/**
 * Returns the message text up to the first comma, without request numbers and keys. Falls back to the
 * message kind if the text is long or mostly log positions.
 */
function formatMessageLabel({ text, kind, group }: DrawnMessage): string {
  if (group === "replication" || group === "background") return kind.replaceAll("-", " ");
  const label = text
    .replace(/,.*$/s, "")
    .replace(/\br\d+ ?/, "")
    .replace(/^ask | @\d+$/g, "")
    .replace(/^(prepare|promised) (\d+)\.[a-z]\b/, "$1 $2")
    .replace(/ (strong|eventual)$/, "")
    .replace(/ \S+=/, " ")
    .replace(/^(get|delete) \S+/, "$1")
    .trim();
  return label !== "" && label.length <= maxLabelLength ? label : kind.replaceAll("-", " ");
}

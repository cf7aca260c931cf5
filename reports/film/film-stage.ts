/**
 * Draws an animation (a `Film`) as one animated SVG image. `times.second(t)` converts a simulated
 * time to playback seconds. `sheet.shown`, `sheet.moved` and `sheet.drawn` return CSS classes that
 * show, move or progressively draw an element during a playback interval.
 */

import { instantText } from "../../properties/number-text.ts";
import type { Film, FilmStep } from "../../properties/result.ts";
import { listBallots } from "../drawing/status-strip.ts";
import { type Markup, markup } from "../escape.ts";
import { type AnimationSheet, createAnimationSheet } from "./animation-sheet.ts";
import { type FilmLayout, layOutAnimation } from "./film-layout.ts";
import { computeMessagePath, formatMessageLabel } from "./film-messages.ts";
import {
  drawLeaseRing,
  drawRole,
  getLeaseRingLength,
  getLongestLease,
  getRemainingLease,
  listRolePeriods,
} from "./film-roles.ts";
import type { FilmTimes, StepTimes } from "./film-times.ts";

export interface FilmPicture {
  readonly film: Film;
  readonly times: FilmTimes;
  /** The prefix of its CSS classes. Must be unique on the page. */
  readonly id: string;
  /** The time in seconds of the frame shown when animation is off. */
  readonly still: number;
}

/** The state used while drawing. */
interface DrawingContext extends FilmPicture {
  readonly layout: FilmLayout;
  readonly sheet: AnimationSheet;
  readonly ballots: readonly number[];
}

/** Returns the content for an SVG element, together with its layout and style sheet. */
export function drawAnimationStage(picture: FilmPicture): {
  readonly body: Markup;
  readonly layout: FilmLayout;
  readonly sheet: AnimationSheet;
} {
  const { film, id, times, still } = picture;
  const layout = layOutAnimation(film);
  const sheet = createAnimationSheet(id, times.length, still);
  const drawing = { ...picture, layout, sheet, ballots: listBallots(film.statuses) };
  const body = markup`${drawZones(layout)}${drawNetworkPartitions(drawing)}${film.steps.map((step, index) => drawStep(step, times.steps[index]!, drawing))}`;
  return { body, layout, sheet };
}

/** Draws an invisible shape over each role, which a page can make clickable. */
export const drawNodeTargets = ({ roles }: Film, { places }: FilmLayout): readonly Markup[] =>
  roles.map(({ role, machine, zone, part }) => {
    const { x, y, radius } = places.get(role)!;
    return markup`<circle class="film-node" data-role="${role}" data-machine="${machine}" data-zone="${zone}" data-part="${part}" cx="${x}" cy="${y}" r="${radius + 4}"><title>${role}${machine !== role && ` on ${machine}`}</title></circle>`;
  });

export const drawZones = ({ zones, height }: FilmLayout): Markup =>
  markup`${zones.map(({ zone, left, width }) => markup`<rect class="film-zone" data-zone="${zone}" x="${left}" y="0" width="${width}" height="${height}" rx="8"/><text class="film-zone-name" x="${left + 14}" y="24">zone ${zone}</text>`)}`;

/** Draws a line between adjacent zones that a network partition separates. */
function drawNetworkPartitions({ film, layout, sheet, times }: DrawingContext): readonly Markup[] {
  return film.cuts.flatMap((partition) => {
    const lines = findPartitionLinePositions(layout, partition.groups);
    return film.steps.flatMap((step, index) => {
      const { from, until, second } = times.steps[index]!;
      if (partition.from > step.until || partition.until <= step.from) return [];
      const shown = sheet.shown(partition.from <= step.from ? from : second(partition.from), until);
      return lines.map((x) => markup`<g class="${shown}">${drawPartitionLine(x, layout)}</g>`);
    });
  });
}

export const drawPartitionLine = (x: number, { height }: FilmLayout): Markup =>
  markup`<path class="film-cut" d="M${x} 0V${height}"/>`;

/**
 * Returns the x coordinate between each pair of adjacent zones that are in different groups of a
 * network partition.
 */
export function findPartitionLinePositions(
  { zones }: FilmLayout,
  groups: readonly (readonly string[])[],
): readonly number[] {
  const findSide = (roles: readonly string[]): number =>
    groups.findIndex((group) => roles.every((role) => group.includes(role)));
  return zones.slice(1).flatMap((zone, index) => {
    const before = zones[index]!;
    const [one, other] = [findSide(before.roles), findSide(zone.roles)];
    const isPartitioned = one !== -1 && other !== -1 && one !== other;
    return isPartitioned ? [(before.left + before.width + zone.left) / 2] : [];
  });
}

function drawStep(step: FilmStep, times: StepTimes, drawing: DrawingContext): Markup {
  const { film, layout, sheet, ballots } = drawing;
  const roles = [...layout.places].flatMap(([role, position]) =>
    listRolePeriods(role, film, step.from, step.until).map((period, index, all) => {
      const from = index === 0 ? times.from : times.second(period.from);
      const until = index === all.length - 1 ? times.until : times.second(period.until);
      return markup`<g class="${sheet.shown(from, until)}">${drawRole(position, period, ballots)}</g>`;
    }),
  );
  const paths = step.messages.map((message) => drawMessagePath(message, times, drawing));
  const messages = step.messages.map((message) => drawMessage(message, times, drawing));
  return markup`${paths}${drawLeases(step, times, drawing)}${roles}${messages}${drawClock(times, drawing)}
`;
}

/**
 * Draws a shrinking ring for each replica ("keeper") that holds a lease at the start of the step.
 */
function drawLeases(
  step: FilmStep,
  times: StepTimes,
  { film, layout, sheet }: DrawingContext,
): readonly Markup[] {
  const longestLease = getLongestLease(film);
  return [...layout.places].flatMap(([role, position]) => {
    const [remainingAtStart, remainingAtEnd] = [
      getRemainingLease(film, role, step.from),
      getRemainingLease(film, role, step.until),
    ];
    if (remainingAtStart === 0 || position.part !== "keeper") return [];
    const expiresAt = times.second(step.from + remainingAtStart);
    const moving = sheet.drawn(
      times.second(step.from),
      expiresAt,
      [remainingAtStart / longestLease, remainingAtEnd / longestLease],
      getLeaseRingLength(position),
    );
    const shown = sheet.shown(times.from, remainingAtEnd === 0 ? expiresAt : times.until);
    const ring = drawLeaseRing(position, remainingAtStart, markup` class="film-lease ${moving}"`);
    return [markup`<g class="${shown}">${ring}</g>`];
  });
}

type Message = FilmStep["messages"][number];

function drawMessagePath(
  message: Message,
  times: StepTimes,
  { layout, sheet }: DrawingContext,
): Markup {
  const path = computeMessagePath(message, layout.places);
  if (path === undefined) return markup``;
  const [[x, y], [endX, endY]] = path;
  const shown = sheet.shown(times.second(message.sentAt), times.until);
  return markup`<path class="film-way ${message.group ?? ""} ${shown}" d="M${x} ${y}L${endX} ${endY}"/>`;
}

function drawMessage(
  message: Message,
  times: StepTimes,
  { layout, sheet }: DrawingContext,
): Markup {
  const path = computeMessagePath(message, layout.places);
  if (path === undefined) return markup``;
  const [, [endX, endY]] = path;
  const [from, until] = [times.second(message.sentAt), times.second(message.arrivedAt)];
  const lost =
    message.fate === "dropped" &&
    markup`<path class="film-lost ${sheet.shown(until, times.until)}" d="M${endX - 8} ${endY - 8}l16 16m0 -16l-16 16"/>`;
  return markup`${lost}<g class="film-message ${message.group ?? ""} ${sheet.moved(from, until, path)}"><circle r="7"/><text y="-13">${formatMessageLabel(message)}</text></g>`;
}

/** Shows the simulated time at each event. */
function drawClock(
  { instants, from, until }: StepTimes,
  { sheet, layout }: DrawingContext,
): readonly Markup[] {
  return instants.map(([at, second], index) => {
    const shown = sheet.shown(index === 0 ? from : second, instants[index + 1]?.[1] ?? until);
    return markup`<text class="film-clock ${shown}" x="${layout.width - 14}" y="24">${instantText(at, 6)}</text>`;
  });
}

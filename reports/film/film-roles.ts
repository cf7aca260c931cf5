/** Draws a role in an animation (a `Film`), with its status, its copy of the item and its lease. */

import { lengthText } from "../../properties/number-text.ts";
import type { Film, StatusInterval } from "../../properties/result.ts";
import { getBallotClass } from "../drawing/status-strip.ts";
import { estimateTextWidth, fitText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../escape.ts";
import type { RolePosition } from "./film-layout.ts";

/** A role's state during an interval in which it does not change. */
export interface RolePeriod {
  readonly from: number;
  readonly until: number;
  readonly status: StatusInterval | undefined;
  /** The role's copy of the item, as display text. */
  readonly copy: string;
}

/** Splits an interval into the periods between changes to the role's state. */
export function listRolePeriods(
  role: string,
  { statuses, copies }: Film,
  from: number,
  until: number,
): readonly RolePeriod[] {
  const roleStatuses = statuses.filter((status) => status.role === role);
  const roleCopies = copies.filter((copy) => copy.role === role);
  const instants = [
    ...roleStatuses.map((status) => status.from),
    ...roleCopies.map(({ at }) => at),
  ];
  const boundaries = [
    ...new Set([from, ...instants.filter((at) => at > from && at <= until)]),
  ].sort((one, other) => one - other);
  return boundaries.map((start, index) => ({
    from: start,
    until: boundaries[index + 1] ?? until,
    status: roleStatuses.findLast((status) => status.from <= start && status.until >= start),
    copy: (roleCopies.findLast(({ at }) => at <= start) ?? roleCopies[0])?.text ?? "",
  }));
}

/**
 * Draws a client as a small circle, an intermediary such as a router ("between") as a box, and a
 * replica as a circle that holds its copy of the item. In a status, `look` is the visual style and
 * `as` is the status text.
 */
export function drawRole(
  { x, y, radius, part, name }: RolePosition,
  { status, copy }: Pick<RolePeriod, "status" | "copy">,
  ballots: readonly number[],
): Markup {
  if (part === "between") {
    const halfWidth = Math.max(estimateTextWidth(name) * 0.65 + 10, radius);
    return markup`<rect class="film-between" x="${x - halfWidth}" y="${y - radius}" width="${halfWidth * 2}" height="${radius * 2}" rx="6"/><text class="film-name" x="${x}" y="${y + 5}">${name}</text>`;
  }
  const label = markup`<text class="film-name" x="${x}" y="${y + radius + (part === "client" ? 17 : 25)}">${name}</text>`;
  if (part === "client") {
    return markup`<circle class="film-client" cx="${x}" cy="${y}" r="${radius}"/>${label}`;
  }
  const {
    look: style = "standby",
    as: statusText = "",
    label: epoch = "",
    ballot = 0,
  } = status ?? {};
  const isDown = style === "down";
  const cross =
    isDown && markup`<path class="film-cross" d="M${x - 16} ${y - 16}l32 32m0 -32l-32 32"/>`;
  return markup`<g class="${getBallotClass(ballot, ballots)} is-${style}"><circle class="film-core" cx="${x}" cy="${y}" r="${radius}"/>${cross}${!isDown && markup`<text class="film-copy${copy.length > 5 && " is-long"}" x="${x}" y="${y + 6}">${fitText(copy, radius * 2 - 8, copy.length > 5 ? 7.2 : 9)}</text>`}${label}<text class="film-status" x="${x}" y="${y + radius + 41}">${isDown ? statusText : `${statusText} ${epoch}`.trim()}</text></g>`;
}

/** Returns the remaining time of a role's lease in µs, or 0 if it has no valid lease. */
export function getRemainingLease({ leases }: Film, role: string, at: number): number {
  const held = leases.findLast((lease) => lease.role === role && lease.at <= at);
  return held === undefined ? 0 : Math.max(0, held.until - at);
}

/** Returns the longest lease in the animation, which is drawn as a full ring. */
export const getLongestLease = ({ leases }: Film): number =>
  Math.max(1, ...leases.map(({ at, until }) => until - at));

export const getLeaseRingLength = ({ radius }: RolePosition): number =>
  2 * Math.PI * (radius + ringGap);

const ringGap = 7;

/** Draws the lease as a ring that starts at the top and runs clockwise. */
export function drawLeaseRing(
  { x, y, radius }: RolePosition,
  remaining: number,
  attributes: Markup,
): Markup {
  const ringRadius = radius + ringGap;
  return markup`<path${attributes} d="M${x} ${y - ringRadius}a${ringRadius} ${ringRadius} 0 1 1 -0.1 0"/><text class="film-status" x="${x}" y="${y + radius + 57}">lease: ${lengthText(remaining)} left</text>`;
}

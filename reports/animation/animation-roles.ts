/** Draws a role in an animation (a `Animation`), with its status, its copy of the item and its lease. */

import type { Animation, LogChange } from "../../properties/results/animation.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import { measureText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { RolePeriod } from "./animation-labels.ts";
import { getHalfHeight, logWidth, type RolePosition, replicaRadius } from "./animation-layout.ts";

/** The baselines of a replica's labels, relative to its center. */
export const baselines = { title: -56, machine: -41, lease: 51, note: 51, noteBelowLease: 66 };

/** Draws a client or an intermediary. */
export function drawBox(position: RolePosition): Markup {
  const { x, y, width, lines, role } = position;
  const half = getHalfHeight(position);
  const text = lines.map(
    (line, index) =>
      markup`<text class="${index === 0 ? "film-box-name" : "film-status"}" x="${x}" y="${y - half + 16 + index * 14}">${line}</text>`,
  );
  return markup`<rect class="film-${role.part}" x="${x - width / 2}" y="${y - half}" width="${width}" height="${half * 2}" rx="${role.part === "client" ? half : 6}"/>${text}`;
}

/** Draws a replica as a circle that holds its copy of the item. */
export function drawReplica(
  { x, y, lines: [machine] }: RolePosition,
  { status, title, value, note }: RolePeriod,
  { ballots, hasLease }: { readonly ballots: readonly number[]; readonly hasLease: boolean },
): Markup {
  const { look = "standby", ballot = 0 } = status ?? {};
  const isLarge = value.length === 1 && measureText(value[0]!, { size: 16, style: "bold" }) <= 50;
  const content =
    look === "down"
      ? markup`<path class="film-cross" d="M${x - 14} ${y - 14}l28 28m0 -28l-28 28"/>`
      : value.map(
          (line, index) =>
            markup`<text class="film-copy${!isLarge && " is-long"}" x="${x}" y="${y + (isLarge ? 6 : 4) + (index - (value.length - 1) / 2) * 13}">${line}</text>`,
        );
  const drawLabel = (style: string, baseline: number, text: string | undefined) =>
    Boolean(text) && markup`<text class="${style}" x="${x}" y="${y + baseline}">${text}</text>`;
  return markup`<g class="${getBallotClass(ballot, ballots)} is-${look}"><circle class="film-core" cx="${x}" cy="${y}" r="${replicaRadius}"/>${content}${drawLabel("film-name", machine === undefined ? baselines.machine : baselines.title, title)}${drawLabel("film-status", baselines.machine, machine)}${drawLabel("film-status film-note", hasLease ? baselines.noteBelowLease : baselines.note, note)}</g>`;
}

export const listBallots = ({ statuses, logs = [] }: Animation): readonly number[] =>
  [...new Set([...statuses.map(({ ballot }) => ballot), ...logs.flatMap(({ epochs }) => epochs)])]
    .filter((ballot) => ballot > 0)
    .sort((one, other) => one - other);

/** The theme has six ballot colors. */
const getBallotClass = (ballot: number, ballots: readonly number[]): string =>
  ballot > 0 ? `ballot b${ballots.indexOf(ballot) % 6}` : "ballot";

/** Draws the end of a log above its replica. A long position is abbreviated. */
export function drawLog(
  { x, y }: RolePosition,
  { last, durable, committed, epochs, vote }: LogChange,
  ballots: readonly number[],
): Markup {
  const [first, size] = [last - epochs.length + 1, logWidth / 4];
  const entries = epochs.map((epoch, index) => {
    const position = first + index;
    const style = `${position <= committed ? " done" : ""}${position > durable ? " ram" : ""}`;
    return markup`<path class="${getBallotClass(epoch, ballots)}${style}" d="M${index * size + 1} 0h24v20h-24z"/><text x="${(index + 0.5) * size}" y="14">${position < 1_000 ? String(position) : `..${String(position).slice(-2)}`}</text>`;
  });
  const marker =
    last > 0 &&
    committed >= first - 1 &&
    markup`<path class="film-commit" d="M${(Math.min(committed, last) - first + 1) * size} -1l-4 -6h8z"/>`;
  return markup`<g class="film-log" transform="translate(${x - logWidth / 2} ${y - 110})">${entries}${marker}<text class="film-status" x="${logWidth / 2}" y="35">${vote}</text></g>`;
}

/** Returns the longest lease in the animation, which is drawn as a full ring. */
export const getLongestLease = ({ leases }: Animation): number =>
  Math.max(1, ...leases.map(({ at, until }) => until - at));

const ringRadius = replicaRadius + 6;
export const leaseRingLength = 2 * Math.PI * ringRadius;

/** Draws the lease as a ring that starts at the top and runs clockwise. */
export const drawLeaseRing = (
  { x, y }: RolePosition,
  remaining: number,
  attributes: Markup,
): Markup =>
  markup`<path${attributes} d="M${x} ${y - ringRadius}a${ringRadius} ${ringRadius} 0 1 1 -0.1 0"/><text class="film-status film-lease-text" x="${x}" y="${y + baselines.lease}">lease: ${lengthText(remaining)}</text>`;

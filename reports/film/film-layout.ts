/**
 * The positions of roles in an animation (a `Film`). Each zone is a column. A role's `part` selects
 * its row: storage roles ("keeper") at the top, intermediaries such as routers ("between") in the
 * middle, and clients at the bottom.
 */

import type { Film, FilmRole } from "../../properties/result.ts";
import { shortenNames } from "../drawing/short-names.ts";

export interface FilmLayout {
  readonly width: number;
  readonly height: number;
  readonly zones: readonly ZoneColumn[];
  readonly places: ReadonlyMap<string, RolePosition>;
}

export interface ZoneColumn {
  readonly zone: string;
  readonly left: number;
  readonly width: number;
  readonly roles: readonly string[];
}

export interface RolePosition {
  readonly x: number;
  readonly y: number;
  /** The distance from the center to where messages start and end. */
  readonly radius: number;
  readonly part: FilmRole["part"];
  /** The role's name, shortened to fit. */
  readonly name: string;
}

const gap = 20;
const rows = {
  keeper: { y: 86, radius: 37 },
  between: { y: 284, radius: 15 },
  client: { y: 352, radius: 14 },
} as const;
/**
 * Every other column draws its storage roles lower by this much, so that messages between its
 * neighbors pass freely.
 */
const staggerOffset = 50;

export function layOutAnimation({ roles }: Film, width = 1120): FilmLayout {
  const zones = [...new Set(roles.map(({ zone }) => zone))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const columnWidth = (width - gap * (zones.length - 1)) / Math.max(zones.length, 1);
  const columns = zones.map((zone, index): ZoneColumn => {
    const inside = roles.filter((role) => role.zone === zone).map(({ role }) => role);
    return { zone, left: index * (columnWidth + gap), width: columnWidth, roles: inside };
  });
  const names = new Map(parts.flatMap((part) => [...shortenRowNames(part, columns, roles)]));
  const places = columns.flatMap((column, index) =>
    positionRoles(column, index % 2 === 1, roles, names),
  );
  return { width, height: 402, zones: columns, places: new Map(places) };
}

const parts = ["keeper", "between", "client"] as const;

/**
 * Shortens the names of one row together, removing shared words first, to fit the narrowest slot.
 */
function shortenRowNames(
  part: FilmRole["part"],
  columns: readonly ZoneColumn[],
  roles: readonly FilmRole[],
): ReadonlyMap<string, string> {
  const rowRoles = roles.filter((role) => role.part === part);
  const slotWidths = columns.map(
    ({ zone, width }) => width / Math.max(rowRoles.filter((role) => role.zone === zone).length, 1),
  );
  return shortenNames(
    rowRoles.map(({ role }) => role),
    // Allow for bold text with an outline.
    (Math.min(...slotWidths) - 28) * 0.85,
  );
}

function positionRoles(
  { zone, left, width }: ZoneColumn,
  isLow: boolean,
  roles: readonly FilmRole[],
  names: ReadonlyMap<string, string>,
) {
  return parts.flatMap((part) => {
    const inside = roles.filter((role) => role.zone === zone && role.part === part);
    const step = width / Math.max(inside.length, 1);
    const { y, radius } = rows[part];
    return inside.map(({ role }, index): readonly [string, RolePosition] => [
      role,
      {
        x: left + step * (index + 0.5),
        y: part === "keeper" && isLow ? y + staggerOffset : y,
        radius: Math.min(radius, step / 2 - 4),
        part,
        name: names.get(role) ?? role,
      },
    ]);
  });
}

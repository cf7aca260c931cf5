/**
 * The positions of roles in an animation (a `Animation`). Each zone is a column. A role's `part` selects
 * its row: replicas ("keeper") at the top, intermediaries such as routers ("between") in the middle,
 * and clients at the bottom. Replicas stay in place. The other roles appear only in the steps in
 * which they take part, which leaves room for full labels.
 */

import type { Animation, AnimationRole } from "../../properties/results/animation.ts";
import { labelFont, measureText } from "../drawing/text-fit.ts";
import { findMax } from "../statistics/collections.ts";
import { isReplica, listRolePeriods } from "./animation-labels.ts";

export interface AnimationLayout {
  /** Exceeds `stageWidth` only if the labels do not fit otherwise. */
  readonly width: number;
  readonly height: number;
  readonly zones: readonly ZoneColumn[];
  /** The positions of the roles in each step. */
  readonly steps: readonly ReadonlyMap<string, RolePosition>[];
}

interface ZoneColumn {
  readonly zone: string;
  readonly left: number;
  readonly top: number;
  /** The room above the replicas for their logs. */
  readonly inset: number;
  readonly height: number;
  readonly width: number;
  readonly roles: readonly string[];
}

export interface RolePosition {
  readonly role: AnimationRole;
  readonly x: number;
  readonly y: number;
  /** The width of the role with its labels. */
  readonly width: number;
  /** The machine name of a replica, or the lines in the box of any other role. */
  readonly lines: readonly string[];
}

export const stageWidth = 1120;
/** The width of the layout for phones. Below `stageWidth`, zones wrap onto further rows. */
const narrowWidth = 356;
/** The width of the stills that replace the player in print. A sheet shrinks them by a fifth. */
const paperWidth = 880;
const stillRowHeight = 132;
const logHeight = 44;
export const logWidth = 104;
export const replicaRadius = 29;
const rowCenters = { keeper: 100, between: 216, client: 274 } as const;
const parts = ["keeper", "between", "client"] as const;
const [zoneGap, roleGap] = [6, 4];

export function layOutAnimation(animation: Animation, width = stageWidth): AnimationLayout {
  const full = layOut(animation, false, width);
  return full.width <= width ? full : layOut(animation, true, width);
}

export const layOutForPaper = (animation: Animation): AnimationLayout =>
  layOutAnimation(animation, paperWidth);

export const layOutForPhone = (animation: Animation): AnimationLayout =>
  layOut(animation, false, narrowWidth);

/** Lays out an animation of one step without intermediaries. The replicas of a zone are stacked. */
export function layOutStill(animation: Animation, total: number): AnimationLayout {
  const sized = animation.roles.map((role) => measureRole(role, animation, !isReplica(role)));
  const names = [...new Set(animation.roles.map(({ zone }) => zone))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const columns = names.map((zone) => sized.filter(({ role }) => role.zone === zone));
  const rowCount = findMax(
    columns.map((each) => each.filter(({ role }) => isReplica(role)).length),
  );
  const hasClient = !animation.roles.every(isReplica);
  const height = 32 + rowCount * stillRowHeight + (hasClient ? 56 : 4);
  const perRow = names.length === 4 ? 2 : Math.min(3, names.length);
  const evenWidth = (total + zoneGap) / perRow - zoneGap;
  const width = Math.max(evenWidth, ...sized.map((each) => each.width + 2 * roleGap));
  const zones = names.map((zone, index) => ({
    ...{ zone, width, height, inset: 0, roles: columns[index]!.map(({ role }) => role.role) },
    left: (index % perRow) * (width + zoneGap),
    top: Math.floor(index / perRow) * (height + zoneGap),
  }));
  const positions = zones.flatMap((zone, index) => {
    const [replicas, clients] = [true, false].map((wanted) =>
      columns[index]!.filter(({ role }) => isReplica(role) === wanted),
    );
    const rows = replicas!.map((each, row) => ({ roles: [each], y: 96 + row * stillRowHeight }));
    return [...rows, { roles: clients!, y: height - 20 }].flatMap((row) => spreadRow(row, zone));
  });
  const steps = [new Map(positions.map((position) => [position.role.role, position]))];
  const right = Math.round(perRow * (width + zoneGap) - zoneGap);
  return { width: right, height: zones.at(-1)!.top + height, zones, steps };
}

type SizedRole = Omit<RolePosition, "x" | "y">;

const measureRow = (row: readonly SizedRole[]): number =>
  row.reduce((total, { width }) => total + width + roleGap, 0);

/** A compact layout leaves machine names to the tooltips. */
function layOut(animation: Animation, isCompact: boolean, width: number): AnimationLayout {
  const sizedRoles = animation.roles.map((role) => {
    const isNameOnly = width === narrowWidth && role.part === "between";
    return measureRole(isNameOnly ? { ...role, label: "" } : role, animation, isCompact);
  });
  const rolesByStep = listActiveRoles(animation).map((active) =>
    sizedRoles.filter(({ role }) => isReplica(role) || active.has(role.role)),
  );
  const zones = layOutZones(animation, rolesByStep, width);
  const steps = rolesByStep.map((roles) => {
    const positions = zones.flatMap((column) =>
      splitIntoRows(roles, column.zone, width).flatMap((row) => spreadRow(row, column)),
    );
    return new Map(positions.map((position) => [position.role.role, position]));
  });
  const right = findMax(zones.map((zone) => zone.left + zone.width));
  const bottom = findMax(zones.map(({ top, height }) => top + height));
  return { width: Math.max(Math.round(right), width), height: bottom, zones, steps };
}

interface Row {
  readonly roles: readonly SizedRole[];
  readonly y: number;
}

/** On a phone, each client and intermediary has a row of its own. */
function splitIntoRows(all: readonly SizedRole[], zone: string, width: number): readonly Row[] {
  const rows = parts.map((part) => ({
    roles: all.filter(({ role }) => role.zone === zone && role.part === part),
    y: rowCenters[part],
  }));
  if (width !== narrowWidth) return rows;
  const boxes = rows.slice(1).flatMap(({ roles }) => roles.toReversed());
  return [rows[0]!, ...boxes.map((box, index) => ({ roles: [box], y: 200 + index * 46 }))];
}

/** Each zone is wide enough for its name and for its widest row in any step. */
function layOutZones(
  { roles, logs }: Animation,
  rolesByStep: readonly (readonly SizedRole[])[],
  total: number,
): readonly ZoneColumn[] {
  const names = [...new Set(roles.map(({ zone }) => zone))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const listRows = (zone: string) =>
    rolesByStep.flatMap((each) => splitIntoRows(each, zone, total));
  const minWidths = names.map((zone) =>
    Math.max(
      measureText(`zone ${zone}`, { size: 13, style: "bold" }) + 16,
      ...listRows(zone).map((row) => measureRow(row.roles)),
    ),
  );
  const rows: number[][] = [[]];
  for (const width of minWidths) {
    const used = rows.at(-1)!.reduce((sum, each) => sum + each + zoneGap, 0);
    if (total < stageWidth && used > 0 && used + width > total) rows.push([]);
    rows.at(-1)!.push(width);
  }
  const inset = logs ? logHeight : 0;
  let bottom = -zoneGap;
  return rows.flatMap((row) => {
    const centers = names
      .slice(0, row.length)
      .flatMap(listRows)
      .map(({ y }) => y);
    const [top, height] = [bottom + zoneGap, inset + Math.max(156, ...centers) + 22];
    bottom = top + height;
    let right = -zoneGap;
    return fillColumns(row, total - zoneGap * (row.length - 1)).map((width) => {
      const [zone, left] = [names.shift()!, right + zoneGap];
      right = left + width;
      const members = roles.filter((each) => each.zone === zone).map(({ role }) => role);
      return { zone, left, width, top, inset, height, roles: members };
    });
  });
}

/** Gives each role of a row an equal part of the column's spare width. */
function spreadRow(
  { roles: row, y }: Row,
  { left, width, top, inset }: ZoneColumn,
): RolePosition[] {
  const spare = (width - measureRow(row)) / row.length;
  return row.map((each, index) => ({
    ...each,
    x: Math.round(
      left + measureRow(row.slice(0, index)) + spare * (index + 0.5) + (each.width + roleGap) / 2,
    ),
    y: top + inset + y,
  }));
}

/** Makes the columns equally wide, except for those that need more than their share. */
function fillColumns(minWidths: readonly number[], total: number): readonly number[] {
  let [remainingWidth, count] = [total, minWidths.length];
  for (const width of minWidths.toSorted((one, other) => other - one)) {
    if (width <= remainingWidth / count) break;
    remainingWidth -= width;
    count -= 1;
  }
  return minWidths.map((width) => (count === 0 ? width : Math.max(width, remainingWidth / count)));
}

/** A step without a request keeps the clients and intermediaries of the step before it. */
function listActiveRoles({ steps, roles }: Animation): readonly ReadonlySet<string>[] {
  const nonReplicas = new Set(roles.filter((each) => !isReplica(each)).map(({ role }) => role));
  const participants = steps.map(({ messages, client }) =>
    messages
      .flatMap(({ from, to }) => [from, to])
      .concat(client ?? [])
      .filter((role) => nonReplicas.has(role)),
  );
  const hasAny = (active: readonly string[]): boolean => active.length > 0;
  return participants.map(
    (_, index) =>
      new Set(participants.slice(0, index + 1).findLast(hasAny) ?? participants.find(hasAny)),
  );
}

function measureRole(role: AnimationRole, animation: Animation, isCompact: boolean): SizedRole {
  if (!isReplica(role)) {
    const lines = listBoxLines(role, isCompact);
    const widths = lines.map((line, index) =>
      measureText(line, index === 0 ? labelFont : { size: 12 }),
    );
    return { role, lines, width: Math.max(...widths) + 10 };
  }
  const lines = isCompact ? [] : [role.label === undefined ? role.machine : role.role];
  const periods = animation.steps.flatMap((step) => listRolePeriods(role, animation, step));
  const hasLease = animation.leases.some((lease) => lease.role === role.role);
  const width = Math.max(
    animation.logs ? logWidth : replicaRadius * 2 + 14,
    ...lines.map((line) => measureText(line, { size: 12 })),
    ...periods.flatMap(({ title, note }) => [
      measureText(title, { size: 13, style: "bold" }),
      measureText(note, { size: 12 }),
    ]),
    hasLease ? measureText("lease: 000 ms", { size: 12 }) : 0,
  );
  return { role, lines, width };
}

function listBoxLines({ role, part, label }: AnimationRole, isCompact: boolean): readonly string[] {
  if (part === "client") return [isCompact ? "client" : role];
  if (!label) return [role];
  return isCompact ? label.replace(" ", "\n").split("\n") : [label, role];
}

export const getHalfHeight = ({ role, lines }: RolePosition): number =>
  isReplica(role) ? replicaRadius : 5 + lines.length * 7;

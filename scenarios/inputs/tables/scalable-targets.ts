/** Joins the resources of Application Auto Scaling, in any file format, and selects a table's. */

import { getCapacitySetting } from "../../engine/table-note.ts";
import { listDecidedSettings } from "./missing-values.ts";
import { type AddNote, type Impact, type Note, noImpact, warnIgnored } from "./notes.ts";
import {
  isOn,
  isUnresolved,
  quote,
  type ScalingRule,
  toPlaceholderText,
} from "./table-resource.ts";

/** A scalable target, a policy or a scheduled action. */
export interface ScalingResource {
  readonly id: string;
  /** "table/NAME" or "table/NAME/index/INDEX". A plan omits it if it depends on a new resource. */
  readonly resourceId: unknown;
  /** Such as "dynamodb:table:WriteCapacityUnits". */
  readonly dimension: unknown;
  /** False if the template's condition for the resource is false. */
  readonly isCreated?: boolean;
  readonly notes: readonly Note[];
}

export interface ScalingPolicy {
  /** False for a step or predictive policy, and for target tracking of a customized metric. */
  readonly isTracking: boolean;
  readonly settings: Pick<
    ScalingRule,
    "target" | "scaleInCooldown" | "scaleOutCooldown" | "isScaleInSuspended"
  >;
}

type ScalingLimits = Omit<ScalingRule, "index" | "kind">;

export interface ScalableTarget extends ScalingResource {
  /** Omitted for a policy or scheduled action whose target is not in the file. */
  readonly limits?: ScalingLimits;
}

interface TargetParts extends Pick<ScalingRule, "min" | "max" | "schedule"> {
  readonly suspended: Readonly<Record<"scaleIn" | "scaleOut" | "schedule", unknown>>;
  readonly policies: readonly ScalingPolicy[];
}

export function joinLimits({ min, max, schedule = [], suspended, policies }: TargetParts) {
  const [tracking] = policies.filter(({ isTracking }) => isTracking);
  const isScheduleOff = isOn(suspended.schedule) && !isUnresolved(suspended.schedule);
  const limits: ScalingLimits = {
    min,
    max,
    target: undefined,
    ...tracking?.settings,
    ...(policies.length === 0 && { policy: "none" }),
    ...(policies.some(({ isTracking }) => !isTracking) && { policy: "other" }),
    schedule: isScheduleOff ? [] : schedule,
    isScaleInSuspended: [suspended.scaleIn, tracking?.settings.isScaleInSuspended].find(isOn),
    isScaleOutSuspended: [suspended.scaleOut].find(isOn),
  };
  return limits;
}

const dailyPattern =
  /^cron\(\S+ \S+ [*?] \* [*?](?: \*)?\)$|^rate\((?:\d{1,3} minutes?|1?\d hours?|1 day)\)$/;

/** True if a scheduled action runs at least once on every day. */
export const runsDaily = (schedule: unknown, start: unknown, end: unknown): boolean =>
  !start && !end && dailyPattern.test(String(schedule));

const isOpen = (value: unknown): boolean => value === undefined || isUnresolved(value);

/** False if the namespace or dimension shows that a resource scales another service. */
export const mayScaleTable = (namespace: unknown, dimension: unknown): boolean =>
  [namespace, dimension].every((each) => isOpen(each) || String(each).startsWith("dynamodb"));

const rangeFlags = "--wcu MIN..MAX, --rcu MIN..MAX";

/**
 * Returns the rules for the table that has one of `names`. A target that belongs to no table in the
 * file (`allNames`) might be meant for this one, so it is reported.
 */
export function selectScalingRules(
  targets: readonly ScalableTarget[],
  names: readonly string[],
  allNames: readonly string[],
  note: AddNote,
): readonly ScalingRule[] {
  return targets.flatMap((target): ScalingRule[] => {
    const { id, resourceId, dimension, notes, isCreated = true, limits } = target;
    const [, table = "", index] =
      /^table\/(.+?)(?:\/index\/(.+))?$/s.exec(toPlaceholderText(resourceId)) ?? [];
    const [kind, otherKind] = listKinds(dimension);
    const isOwn = names.includes(table);
    if (!isOwn && allNames.includes(table)) return [];
    const ignore = (reason: string, impact: Impact) => {
      const resource = limits ? "target" : "resource";
      const text = `Ignored the auto scaling ${resource} ${id}: ${reason}.`;
      note(warnIgnored(id, text, isCreated ? impact : noImpact, rangeFlags));
      return [];
    };
    if (!isOwn || otherKind !== undefined) {
      const couldMatch = isOwn || isOpen(resourceId) || names.some((name) => canBe(name, table));
      return ignore(
        `${quote(isOwn ? dimension : resourceId)} does not identify the capacity of a table in this file`,
        couldMatch ? describeUnreadTarget(target) : noImpact,
      );
    }
    // The flag that replaces a capacity also replaces its auto scaling.
    const decides = [getCapacitySetting(kind!, index)];
    for (const each of notes)
      note(listDecidedSettings(each).length > 0 ? { ...each, decides, index } : each);
    if (!isCreated) return ignore("its condition is false", noImpact);
    if (limits === undefined)
      return ignore("its target is not in this file", describeUnreadTarget(target, index));
    return [{ ...limits, index, kind: kind! }];
  });
}

/** Whether a name with unresolved parts can stand for the given one. */
function canBe(name: string, given: string): boolean {
  if (!isUnresolved(name)) return false;
  const [prefix, suffix] = [
    name.slice(0, name.indexOf("${")),
    name.slice(name.lastIndexOf("}") + 1),
  ];
  return given.startsWith(prefix) && given.endsWith(suffix);
}

function listKinds(dimension: unknown): readonly ScalingRule["kind"][] {
  const [, units] = /:(Read|Write)CapacityUnits$/.exec(String(dimension)) ?? [];
  return units === undefined ? ["write", "read"] : [units === "Read" ? "read" : "write"];
}

/** A target that is not evaluated could change each capacity that its dimension allows. */
export function describeUnreadTarget({ id, dimension }: ScalingResource, index?: unknown): Impact {
  const [, level] = /^dynamodb:(table|index):/.exec(String(dimension)) ?? [];
  const decides = (level === undefined ? ["table", "index"] : [level]).flatMap((each) =>
    listKinds(dimension).map((kind) => getCapacitySetting(kind, each === "index" || undefined)),
  );
  const flags = decides.map((setting) => `--${setting}`).join(", ");
  return { missing: `the auto scaling from ${id} (${flags})`, decides, index };
}

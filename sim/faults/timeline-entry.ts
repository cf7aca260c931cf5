/**
 * A timeline entry is the short form of a fault, such as
 * `{ "at": "10s", "crash": "leader", "for": "5s" }`. Its action is the key that names the fault.
 */

import { parseDuration } from "../parts/text/duration-text.ts";
import { suggestNearest } from "../parts/text/nearest.ts";
import { FaultError, type FaultLocation, withKind } from "./fault-error.ts";
import { endOfWorkload } from "./fault-interval.ts";
import type { Field } from "./field.ts";
import { type FaultKindName, faultKindNames, faultKinds } from "./kinds.ts";
import { disabledField } from "./shape.ts";

export type RawFault = Readonly<Record<string, unknown>>;

export const kindAliases: Readonly<Record<string, FaultKindName>> = {
  "power-loss": "crash",
  outage: "zone-outage",
  partition: "cut",
  isolate: "cut",
  stepdown: "step-down",
  switchover: "step-down",
};

/** The keys that name the fault of a timeline entry. */
export const timelineActions: readonly string[] = [...faultKindNames, ...Object.keys(kindAliases)];

const timeKeys = ["at", "for", "until"];

export const isTimelineEntry = (entry: RawFault): boolean =>
  !("kind" in entry) && ["at", "heal", ...timelineActions].some((key) => key in entry);

/**
 * Converts an entry to the long form. The value of its action goes to the fault's first field. For
 * a fault on one machine or zone, a list of targets gives one fault for each.
 *
 * @throws RangeError that starts with `where`
 */
export function expandTimelineEntry(entry: RawFault, where: FaultLocation): readonly RawFault[] {
  const action = findAction(entry, where);
  const kind = kindAliases[action] ?? (action as FaultKindName);
  const location = withKind(where, action);
  const fault = {
    kind,
    ...readInterval(entry, kind, location),
    ...readOptions(entry, action, kind, location),
  };
  const value = entry[action];
  if (action === "isolate") return [{ ...fault, groups: [toList(value), ["other-zones"]] }];
  if (kind === "cut") rejectSingleSide(value, location);
  const [firstFieldName = ""] = listEntryFields(kind);
  const field = getFields(kind)[firstFieldName]!;
  const isOptional = field.whenAbsent.kind !== "refused";
  if (isOptional && (value === "all" || value === true)) return [fault];
  const isListOfTargets = field.unit === "name" && Array.isArray(value) && value.length > 0;
  return (isListOfTargets ? value : [value]).map((target) => ({
    ...fault,
    [firstFieldName]: normalize(target, field, action, location),
  }));
}

const getFields = (kind: FaultKindName): Readonly<Record<string, Field<unknown>>> =>
  faultKinds[kind].fields;

/** Reads the keys of an entry other than its action and its times. */
function readOptions(
  entry: RawFault,
  action: string,
  kind: FaultKindName,
  where: FaultLocation,
): RawFault {
  const fields: ReturnType<typeof getFields> = { ...getFields(kind), disabled: disabledField };
  const optionNames = [...listEntryFields(kind).slice(1), "disabled"];
  const known = [...("until" in fields ? timeKeys : ["at"]), ...optionNames];
  const options: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(entry)) {
    if (name === action) continue;
    if (!known.includes(name))
      throw new FaultError(where, `: there is no field "${name}"; ${suggestNearest(name, known)}`, [
        name,
      ]);
    if (optionNames.includes(name)) options[name] = normalize(value, fields[name]!, name, where);
  }
  return options;
}

function rejectSingleSide(value: unknown, where: FaultLocation): void {
  const sides = [value].flat();
  if (sides.length !== 1 || typeof sides[0] !== "string") return;
  throw new FaultError(
    where,
    ` has only one side, "${value}"; expected isolate: ${value}, or two or more sides such as [a, [b, c]]`,
    [sides[0]],
  );
}

/** Lists a fault's fields without its times. The first one takes the value of the entry's action. */
export function listEntryFields(kind: FaultKindName): readonly string[] {
  const names = Object.keys(faultKinds[kind].fields).filter((name) => !/^(from|until)$/.test(name));
  // An entry cannot have the key "bridge" twice, so the field of that name comes first.
  return names.includes(kind) ? [kind, ...names.filter((name) => name !== kind)] : names;
}

function findAction(entry: RawFault, where: FaultLocation): string {
  const [action, another] = Object.keys(entry).filter((key) => timelineActions.includes(key));
  if (another !== undefined) {
    throw new FaultError(
      where,
      ` has both "${action}" and "${another}"; expected one fault per entry`,
      [another],
    );
  }
  if (action !== undefined) return action;
  const unknown = Object.keys(entry).find((key) => ![...timeKeys, "disabled"].includes(key));
  const actions = [...timelineActions, "heal"];
  if (unknown === undefined)
    throw new FaultError(where, ` names no fault; expected one of ${actions.join(", ")}`);
  throw new FaultError(
    where,
    `: there is no fault "${unknown}"; ${suggestNearest(unknown, actions)}`,
    [unknown],
  );
}

/** Without `for` or `until`, a restart has no length of its own, and any other fault lasts to the end. */
function readInterval(entry: RawFault, kind: FaultKindName, where: FaultLocation): RawFault {
  const from = parseTime(entry.at, "at", where);
  if (!("until" in faultKinds[kind].fields)) return { from };
  if (entry.for !== undefined && entry.until !== undefined) {
    throw new FaultError(where, ' has both "for" and "until"; expected only one of them', [
      "until",
    ]);
  }
  if (entry.for === undefined && entry.until === undefined) {
    return { from, until: kind === "restart" ? from : endOfWorkload };
  }
  const name = entry.for === undefined ? "until" : "for";
  const until = parseTime(entry[name], name, where) + (name === "for" ? from : 0);
  if (until >= from) return { from, until };
  throw new FaultError(
    where,
    `: "${name}" is ${JSON.stringify(entry[name])}; expected the fault to end after it starts at ${entry.at}`,
    [name, entry[name]],
  );
}

/** Accepts a single place for a list of places, and requires a unit for times. */
function normalize(
  value: unknown,
  { unit }: Field<unknown>,
  name: string,
  where: FaultLocation,
): unknown {
  if (isTimeUnit(unit)) return parseTime(value, name, where);
  if (unit === "places") return toList(value);
  return unit.endsWith("groups of places") && Array.isArray(value) ? value.map(toList) : value;
}

const toList = (value: unknown): unknown => (typeof value === "string" ? [value] : value);

export const isTimeUnit = (unit: string): boolean => unit === "µs" || unit === "µs since the start";

/** Parses a time such as "10s" or "-50ms". A plain number other than 0 would be ambiguous. */
export function parseTime(value: unknown, name: string, where: FaultLocation): number {
  if (value === 0) return 0;
  const text = typeof value === "string" ? value.trim() : "";
  const length = parseDuration(text.replace(/^[-+]/, ""));
  const isNegative = text.startsWith("-") && length !== 0;
  if (length !== undefined && !(isNegative && timeKeys.includes(name))) {
    return isNegative ? -length : length;
  }
  throw new FaultError(
    where,
    `: "${name}" is ${JSON.stringify(value) ?? "missing"}; expected a time with a unit, such as 10s, 500ms or 2min`,
    [name, value],
  );
}

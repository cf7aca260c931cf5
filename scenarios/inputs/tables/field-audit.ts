/** Reports the fields of a definition that are ignored, unknown or unresolved. */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { isObject, type JsonObject } from "../parsing.ts";
import { type Note, noteAssumed, noteIgnored, warnIgnored } from "./notes.ts";
import { isFalse, isUnresolved, quote } from "./table-resource.ts";

export interface FieldRule {
  /** Why the field is ignored although it can affect capacity or cost. */
  readonly ignored?: string;
  /** What is assumed if the value is unresolved. */
  readonly fallback?: string;
  /** The flags that replace the ignored or unresolved value. */
  readonly flags?: string;
  readonly note?: Partial<Pick<Note, "kind" | "affectsAnswer">>;
  /** The rules for the fields of an object, or of each object in a list. */
  readonly fields?: FieldRules;
}

export type FieldRules = Readonly<Record<string, FieldRule>>;

/** Rules for space-separated fields that are irrelevant, or that are validated where they are read. */
export const known = (names: string): FieldRules =>
  Object.fromEntries(names.split(" ").map((name) => [name, {}]));

export const notBilled: FieldRule = {
  ignored: "not included in the bill",
  note: { kind: "not-billed" },
};

/** Returns a note for each field that is set but not used as written. */
export function auditFields(object: JsonObject, rules: FieldRules, prefix = ""): readonly Note[] {
  return Object.entries(object).flatMap(([name, value]) => {
    if (isUnset(value)) return [];
    const path = `${prefix}${name}`;
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined) {
      const hint = didYouMean(name, Object.keys(rules));
      return noteIgnored(
        path,
        `Ignored the unknown field ${quote(path)}${hint.endsWith("?") ? hint : "."}`,
      );
    }
    if (rule.ignored !== undefined) {
      return isDisabled(value) ? [] : noteIgnoredField(name, rule);
    }
    return (Array.isArray(value) ? value : [value]).flatMap((each) => auditValue(each, rule, path));
  });
}

export function noteIgnoredField(name: string, { ignored, flags, note }: FieldRule): Note {
  const list = ["Ignored ", name, `: ${ignored}.`] as const;
  return { ...noteIgnored(name, list.join(""), flags), ...note, list };
}

function auditValue(value: unknown, rule: FieldRule, path: string): readonly Note[] {
  const { fields, fallback = fields && "it is ignored" } = rule;
  if (fallback !== undefined && isUnresolved(value)) {
    const text = `${path} is ${quote(value)}, which the file does not resolve, so ${fallback}.`;
    const missing = `the value of ${quote(value)} in ${path}${rule.flags ? ` (${rule.flags})` : ""}`;
    return [{ ...noteAssumed(path, text, rule.flags), missing, field: path }];
  }
  if (fields === undefined) return [];
  if (isObject(value)) return auditFields(value, fields, `${path}.`);
  return [warnIgnored(path, `Ignored ${path}: expected an object, found ${quote(value)}.`)];
}

/** Tools write null, "" or an empty list for a field that the user left out. */
const isUnset = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  value === "" ||
  (typeof value === "object" && Object.values(value).every(isUnset));

function isDisabled(value: unknown): boolean {
  if (Array.isArray(value)) return value.every(isDisabled);
  if (!isObject(value)) return isFalse(value) || isUnset(value) || value === 0;
  const enabled = Object.entries(value).find(([name]) => /enabled$/i.test(name));
  return enabled === undefined ? Object.values(value).every(isDisabled) : isDisabled(enabled[1]);
}

/** Works out what an unknown key, or a fault in another tool's style, was meant to be. */

import { stringify } from "yaml";
import type { JsonObject } from "../../../../scenarios/inputs/parsing.ts";
import { scenarioFileSchema } from "../../../../scenarios/scenario-file/schema/schema.ts";
import { readSchedule } from "../../../../sim/faults/read-schedule.ts";
import { timelineActions } from "../../../../sim/faults/timeline-entry.ts";
import { findNearestName, findSynonym } from "../../../../sim/parts/text/nearest.ts";
import { listSynonyms, normalizeTerm } from "../../../../sim/parts/text/synonyms.ts";

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly examples?: readonly unknown[];
}

function listForms(schema: Schema): readonly Schema[] {
  const [, section, name = ""] = schema.$ref?.split("/") ?? [];
  if (section) return listForms(Object(scenarioFileSchema)[section][name]);
  return [schema, ...(schema.anyOf ?? schema.allOf ?? []).flatMap(listForms)];
}

const listKeys = (schema: Schema) =>
  listForms(schema).flatMap(({ properties = {} }) => Object.entries(properties));

/** Reads a key such as "metrics.availability" as nested keys, and corrects each of them. */
function splitDottedKey([first, ...rest]: readonly string[], schema: Schema): string[] | undefined {
  if (first === undefined) return [];
  const keys = new Map(listKeys(schema));
  // The reader checks the keys that a schema does not list, such as the names of settings.
  if (keys.size === 0)
    return listForms(schema).some(({ type }) => type === "object") ? [first, ...rest] : undefined;
  const name = findNearestName(first, [...keys.keys()]);
  const nested = name === undefined ? undefined : splitDottedKey(rest, keys.get(name)!);
  return nested && [name!, ...nested];
}

const formatNestedKeys = ([first, ...rest]: readonly string[]): string =>
  rest.length === 0 ? `${first}: …` : `${first}: { ${formatNestedKeys(rest)} }`;

/**
 * The key may be misspelled, a synonym, one level too high, a path, or the value of another key.
 *
 * @param isInPath the key is a step of a path, as in `--set`, where dots stand for nesting
 * @param section "settings" or "client", if the key is valid there
 */
export function correctKey(key: string, schema: object, isInPath: boolean, section?: string) {
  const own = listKeys(schema);
  const nested = own.flatMap(([parent, child]) =>
    listKeys(child).map(([name, each]) => [`${parent}.${name}`, each] as const),
  );
  const schemas = new Map([...own, ...nested]);
  const names = own.map(([name]) => name);
  const path =
    findSynonym(key, names) ??
    findSynonym(key, [...schemas.keys()]) ??
    (/^\w+(\.\w+)+$/.test(key) ? splitDottedKey(key.split("."), schema)?.join(".") : undefined) ??
    (section && `${section}.${key}`) ??
    findNearestName(key, names);
  if (path === undefined) {
    const owner = own.find(([, each]) => listForms(each).some((it) => it.examples?.includes(key)));
    return owner && { hint: `did you mean ${owner[0]}: ${key}?` };
  }
  // A synonym may take other values, as "writes" does for "readRatio".
  const steps = path.split(".");
  const term = normalizeTerm(steps.at(-1)!);
  const isSynonym = term !== normalizeTerm(key) && listSynonyms(key).includes(term);
  const meaning =
    isSynonym && listForms(schemas.get(path) ?? {})[0]!.description?.split(/(?<=\.) /)[0];
  const written = isInPath || steps.length === 1 ? path : formatNestedKeys(steps);
  return { steps, hint: `did you mean ${written}?${meaning ? ` ${meaning}` : ""}` };
}

/** Rewrites an entry such as {type: crash, target: leader}, which names its fault in a value. */
export function correctFault(entry: JsonObject): string | undefined {
  const typeKey = ["type", "kind", "action", "fault"].find((key) => key in entry);
  // "kind" and "from" make the long form of a fault.
  if (typeKey === undefined || (typeKey === "kind" && "from" in entry)) return undefined;
  const { [typeKey]: type, ...fields } = entry;
  const pairs = Object.entries(fields).map(
    ([key, value]) =>
      [findSynonym(key, ["at"]) ?? findSynonym(key, ["for", "until"]), value] as const,
  );
  const target = pairs.find(([key]) => key === undefined)?.[1] ?? "leader";
  const named = findNearestName(String(type), timelineActions) ?? "crash";
  const action = /^(partition|cut)$/.test(named) && typeof target === "string" ? "isolate" : named;
  const fault = {
    at: "10s",
    [action]: target,
    ...Object.fromEntries(pairs.filter(([key]) => key)),
  };
  const start = "a fault's name is a key: expected an entry such as";
  try {
    readSchedule([fault]);
    return `${start} ${stringify(fault, { collectionStyle: "flow", lineWidth: 0 }).trim()}`;
  } catch {
    return `${start} { at: 10s, crash: leader, for: 5s }; docs/generated/faults.md lists all faults`;
  }
}

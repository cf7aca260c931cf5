/** Replaces values of a scenario file by path, and reads the key `vary`, which lists such values. */

import type { Variant, Variation } from "../../properties/results/study-result.ts";
import { isPath, maxCombinations, validateValues } from "../engine/overrides/variants.ts";
import { InputError, isObject } from "../inputs/parsing.ts";
import { type ParsedDocument, parseScenarioDocument } from "./document.ts";
import type { Entry } from "./entry.ts";

export function readVary(section: Entry | undefined): Variation {
  const entries = section?.entries("a mapping such as {workload.rate: [10/s, 50/s]}") ?? [];
  const vary: [string, string[]][] = [];
  for (const entry of entries) {
    const texts = entry
      .items("a list of values, as in workload.rate: [10/s, 50/s]", maxCombinations)
      .map((item) => {
        const { value } = item;
        if (value === null || !isPath(entry.key)) return item.text("a single value");
        return typeof value === "string" && !yamlValue.test(value) ? value : JSON.stringify(value);
      });
    vary.push([entry.key, texts]);
    entry.attempt(() => validateValues(Object.fromEntries(vary)));
  }
  return Object.fromEntries(vary);
}

/** A list, a mapping, a quoted text, a number or a boolean. Anything else is plain text. */
const yamlValue = /^[[{"]|^(-?[\d.]+(e[-+]?\d+)?|true|false)$/;

/** @throws InputError for a path that leads through a single value or past the end of a list */
export function applyEdits(document: ParsedDocument, edits: Variant["values"]): ParsedDocument {
  let { data } = document;
  for (const [path, text] of Object.entries(edits)) {
    const value = yamlValue.test(text) ? parseScenarioDocument(text, path).data : text;
    try {
      data = replaceValue(data, path.split("."), 0, value);
    } catch (error) {
      const inCase = error instanceof InputError && findPathInCases(data, path);
      if (!inCase) throw error;
      throw new InputError(`the file has no ${path} outside its cases: did you mean ${inCase}?`);
    }
  }
  return { ...document, data };
}

/** Returns the path in the first case that has the list entry which the path leads through. */
function findPathInCases(data: unknown, path: string): string | undefined {
  const { cases } = Object(data);
  const steps = path.split(".");
  if (!Array.isArray(cases) || !steps.some(isIndex)) return undefined;
  const index = cases.findIndex((each) => {
    try {
      replaceValue(each, steps, 0, null);
      return true;
    } catch (error) {
      if (error instanceof InputError) return false;
      throw error;
    }
  });
  return index === -1 ? undefined : `cases.${index}.${path}`;
}

const isIndex = (step: string): boolean => /^(0|[1-9]\d*)$/.test(step);

/** Copies each container on the path, because a YAML alias may share it. */
function replaceValue(
  node: unknown,
  steps: readonly string[],
  depth: number,
  value: unknown,
): unknown {
  const step = steps[depth];
  if (step === undefined) return value;
  const parent = steps.slice(0, depth).join(".");
  const container = expandShortForm(node, parent) ?? (isIndex(step) ? [] : {});
  const replace = (child: unknown) => replaceValue(child, steps, depth + 1, value);
  if (isObject(container)) return { ...container, [step]: replace(container[step]) };
  if (!Array.isArray(container))
    throw new InputError(`${parent} is a single value in the file, so it has no "${step}"`);
  if (isIndex(step) && Number(step) < container.length)
    return container.with(Number(step), replace(container[Number(step)]));
  const last = container.length - 1;
  const hint =
    last < 0
      ? "the file lists none"
      : `expected ${parent}.0${last > 0 ? ` to ${parent}.${last}` : ""}`;
  throw new InputError(`${parent} has no entry "${step}": ${hint}`);
}

function expandShortForm(node: unknown, path: string): unknown {
  if (typeof node !== "string") return node;
  if (path === "systems") return [node];
  if (/^(cases\.\d+\.)?table$/.test(path)) return { file: node };
  return /^systems\.\d+$/.test(path) ? { system: node } : node;
}

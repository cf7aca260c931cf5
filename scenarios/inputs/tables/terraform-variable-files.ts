/** Finds the `.tfvars` files that Terraform loads only with `-var-file`, and that change a table. */

import { InputError, type JsonObject } from "../parsing.ts";
import { type Note, noImpact, warnIgnored } from "./notes.ts";
import type { Secrets } from "./secrets.ts";
import type { TableResource, UnreadFiles } from "./table-resource.ts";
import { isSensitive } from "./terraform-resource.ts";

export interface VariableFiles {
  readonly files: UnreadFiles;
  /** The declarations of the variables that `--parameter` does not set. */
  readonly variables: ReadonlyMap<string, unknown>;
  /** The secrets that `evaluate` has read. */
  readonly secrets: Secrets;
  /** Evaluates the tables again with other values. */
  evaluate(values: JsonObject): readonly TableResource[];
}

export function catchInputError<Value>(compute: () => Value): Value | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** Names and Regions only label the parts of a table. */
const serializeSettings = (tables: readonly TableResource[]): string =>
  JSON.stringify(
    tables.map(({ shape, scaling, notes = [] }) => [
      shape,
      scaling,
      notes.flatMap(({ decides }) => decides ?? []),
    ]),
    (key, value) =>
      /(?:Name|Arn|^index)$/.test(key)
        ? undefined
        : typeof value === "number"
          ? String(value)
          : value,
  );

/** A list or object is not printed, because the parts that the table does not use may be secret. */
function formatFlag(name: string, value: unknown, isSecret: boolean): string {
  const isShown = !isSecret && typeof value !== "object" && /^[\w.-]{1,40}$/.test(String(value));
  return `--parameter ${name}=${isShown ? value : "VALUE"}`;
}

/** Returns a function that lists the notes for one of `tables`. */
export function createVariableFileAudit(
  tables: readonly TableResource[],
  { files, variables, secrets, evaluate }: VariableFiles,
) {
  const results = new Map<string, readonly TableResource[] | undefined>([["[]", tables]]);

  function evaluateInstances(id: string, entries: readonly [string, unknown][]) {
    const key = JSON.stringify(entries);
    if (!results.has(key))
      results.set(
        key,
        catchInputError(() => evaluate(Object.fromEntries(entries))),
      );
    return results.get(key)?.filter((table) => table.id === id);
  }

  const isUsed = (name: string, instances: readonly TableResource[]) =>
    instances.some(({ notes }) => notes?.some(({ subject }) => subject === `var.${name}`));

  /** Returns the assignments without which the file would give other settings. */
  function listDeciding(id: string, values: JsonObject) {
    const all = Object.entries(values).filter(([name]) => variables.has(name));
    const [own, changed] = [evaluateInstances(id, [])!, evaluateInstances(id, all)];
    const used = all.filter(([name]) => isUsed(name, [...own, ...(changed ?? [])]));
    if (changed === undefined) return used;
    const isSame = (entries: typeof all) => {
      const instances = evaluateInstances(id, entries);
      return instances && serializeSettings(instances) === serializeSettings(changed);
    };
    if (isSame([])) return [];
    const candidates = isSame(used) === false ? all : used;
    return candidates.reduce((kept, entry) => {
      const others = kept.filter((each) => each !== entry);
      return isSame(others) ? others : kept;
    }, candidates);
  }

  return (table: TableResource): readonly Note[] =>
    files.flatMap(([path, values]) => {
      if (values === undefined) {
        const text = `Ignored ${path}, which may set the table's variables: it cannot be parsed. Pass its values with --parameter NAME=VALUE.`;
        return [...variables.keys()].some((name) => isUsed(name, [table]))
          ? warnIgnored(path, text, noImpact)
          : [];
      }
      const flags = listDeciding(table.id, values).map(([name, value]) =>
        formatFlag(name, value, isSensitive(variables.get(name)) || secrets.has(value)),
      );
      const text = `Ignored ${path}, which has other values for this table. To use them, pass ${flags.join(" ")}.`;
      return flags.length > 0 ? warnIgnored(path, text, noImpact) : [];
    });
}

/** Extracts tables from Terraform source code, in HCL or in JSON syntax. */

import { asObject, InputError, type JsonObject, tryParseJson } from "../parsing.ts";
import type { HclParser } from "./hcl-expression.ts";
import { describeUnreadScaling } from "./missing-values.ts";
import { type Note, warnIgnored } from "./notes.ts";
import {
  isNumeric,
  type ParameterValues,
  rejectParameter,
  validateParameterNames,
} from "./parameters.ts";
import type { Secrets } from "./secrets.ts";
import {
  isUnresolved,
  type TableResource,
  variablesRemedy,
  workspaceReference,
} from "./table-resource.ts";
import { createBudget } from "./template-budget.ts";
import { convertResources } from "./terraform.ts";
import { evaluateModule, listSection } from "./terraform-evaluator.ts";
import { createModuleAudit } from "./terraform-modules.ts";
import { applyOverrides, isOverrideFile } from "./terraform-overrides.ts";
import { firstBlock } from "./terraform-resource.ts";

export interface TerraformSource {
  readonly hcl: HclParser;
  readonly secrets: Secrets;
  /** Returns the text of the module's other files, by file name. */
  readonly readModuleFiles?: (() => Readonly<Record<string, string>>) | undefined;
  readonly parameters?: ParameterValues | undefined;
}

export const isHcl = (text: string): boolean =>
  /^[ \t]*(?:resource|data|provider|terraform|module|variable|locals|output)(?:[ \t]+"?[\w-]+"?){0,2}\s*\{/m.test(
    text,
  );

/**
 * Returns the tables of one file. The module's other files supply variables, locals, GSIs,
 * replicas and auto scaling. An override file stands for all tables of its module.
 *
 * @throws InputError if the syntax is invalid, a limit is exceeded or the file defines no table
 */
export function findSourceTables(
  source: string | JsonObject,
  from: string,
  { hcl, secrets, readModuleFiles, parameters = {} }: TerraformSource,
): readonly TableResource[] {
  const budget = createBudget(from, "terraform show -json PLAN");
  let totalLength = 0;
  /** Returns an Error for invalid syntax. */
  const parse = (name: string, text: string): JsonObject | Error => {
    totalLength += text.length;
    budget.check("file", totalLength);
    const json = tryParseJson(text);
    budget.checkDocument(json);
    if (json !== undefined) return asObject(json);
    budget.addSource(text);
    try {
      return asObject(hcl.parseFile(name, text));
    } catch (error) {
      if (error instanceof InputError)
        throw new InputError(`cannot read ${name}: ${error.message}`);
      const cause = (error as Error).message.replace(/^parse config: \[(.*)\]$/s, "$1");
      return new InputError(`cannot parse ${name} as Terraform source code: ${cause}`);
    }
  };
  const own = typeof source === "string" ? parse(from, source) : source;
  if (own instanceof Error) throw own;
  const others = Object.entries(readModuleFiles?.() ?? {}).sort(byPrecedence);
  const ownName = from.split(/[/\\]/).at(-1)!;
  const isOverride =
    isOverrideFile(ownName) &&
    others.some(([name]) => !isOverrideFile(name) && !name.includes(".tfvars"));
  const [assignments, notes] = [[] as [string, JsonObject][], [] as Note[]];
  const files = isOverride ? [] : [own];
  const overrides: [string, JsonObject][] = isOverride ? [[ownName, own]] : [];
  for (const [name, text] of others) {
    const file = parse(name, text);
    if (file instanceof Error) notes.push(describeInvalidFile(name, text));
    else if (name.includes(".tfvars")) assignments.push([name, file]);
    else if (isOverrideFile(name)) overrides.push([name, file]);
    else files.push(file);
  }
  applyOverrides(
    files,
    overrides.sort(byPrecedence).map(([, file]) => file),
  );
  const { values, workspace } = convertParameters(parameters, files, from, hcl);
  assignments.push(["--parameter", values]);
  const module = { files, assignments, secrets, workspace };
  const { resources, emptyTable, explainEmptyModule } = evaluateModule(module, hcl, budget);
  const tables = convertResources(resources.flat(), isOverride ? undefined : resources[0]);
  if (tables.length === 0 && emptyTable !== undefined) {
    const { address, variables } = emptyTable;
    throw new InputError(
      `${from}: ${address} has no instances with the current ${variables.join(", ")}: set ${variables.length === 1 ? "another value" : "other values"} ${variablesRemedy}`,
    );
  }
  if (tables.length === 0) {
    throw new InputError(
      `${from} is Terraform source code (HCL) that creates no aws_dynamodb_table resource itself: expected the file that does, or the output of \`terraform show -json PLAN\`, which includes modules`,
    );
  }
  const listModuleNotes = createModuleAudit(
    files,
    assignments.map(([, each]) => each),
    budget,
    explainEmptyModule,
  );
  return tables.map((table) => ({
    ...table,
    notes: [...(table.notes ?? []), ...notes, ...listModuleNotes(table)],
  }));
}

function describeInvalidFile(name: string, text: string): Note {
  const note = warnIgnored(name, `Ignored ${name}: it is not valid Terraform source code.`);
  if (
    name.includes(".tfvars") ||
    isOverrideFile(name) ||
    /"aws_dynamodb_(?:global|table_r)/.test(text)
  )
    return { ...note, missing: `the content of ${name} (correct its syntax)` };
  return text.includes("aws_appautoscaling_") ? { ...note, ...describeUnreadScaling(name) } : note;
}

/** Parses a constant in JSON or HCL syntax. Returns undefined for any other text. */
function parseConstant(name: string, text: string, hcl: HclParser): unknown {
  const budget = createBudget(`the parameter ${name}`);
  const json = tryParseJson(text);
  budget.checkDocument(json);
  if (json !== undefined) return json;
  budget.addSource(text);
  try {
    const { value, ...rest } = hcl.parseFile(name, `value = ${text}\n`);
    return Object.keys(rest).length > 0 || isUnresolved(JSON.stringify(value)) ? undefined : value;
  } catch (error) {
    if (error instanceof InputError) throw error;
    return undefined;
  }
}

/**
 * Converts each text to the type of its variable, or else to the type of its default. As with
 * `terraform -var`, the text is an expression for `any` and for collections.
 */
function convertParameters(
  given: ParameterValues,
  files: readonly JsonObject[],
  from: string,
  hcl: HclParser,
) {
  const variables = new Map(listSection(files, "variable"));
  const workspaceNames = JSON.stringify(files).includes(workspaceReference)
    ? [workspaceReference, "workspace"].filter((name) => !variables.has(name))
    : [];
  validateParameterNames(given, [...variables.keys(), ...workspaceNames], from);
  const convert = (name: string, text: string): unknown => {
    const { default: initial, type = typeof (initial ?? "") } = firstBlock(variables.get(name));
    const [kind = "any"] = /[a-z]+/.exec(String(type)) ?? [];
    const reject = (expected: string) => rejectParameter(from, name, expected);
    if (kind === "string") return text;
    if (kind === "number") return isNumeric(text) ? Number(text) : reject("a number");
    const value = parseConstant(name, text, hcl);
    // Terraform requires quotes around a string here, but plain text is unambiguous without them.
    if (kind === "any" && value === undefined)
      return /^\s*["[{]/.test(text) ? reject("a constant in HCL or JSON") : text;
    if (kind === "any") return value;
    if (kind.startsWith("bool"))
      return typeof value === "boolean" ? value : reject("true or false");
    return typeof value === "object" ? value : reject("a list or an object in HCL or JSON");
  };
  const values = Object.fromEntries(
    Object.entries(given).map(([name, text]) => [name, convert(name, text)]),
  );
  return { values, workspace: workspaceNames.map((name) => given[name]).find(Boolean) };
}

/** Terraform loads terraform.tfvars first and then the other files in alphabetical order. */
function byPrecedence(
  [left]: readonly [string, unknown],
  [right]: readonly [string, unknown],
): number {
  const key = (name: string) => (name.startsWith("terraform.tfvars") ? ` ${name}` : name);
  return key(left) < key(right) ? -1 : 1;
}

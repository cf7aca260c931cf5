/** Extracts tables from Terraform source code, in HCL or in JSON syntax. */

import { asObject, InputError, type JsonObject, tryParseJson } from "../parsing.ts";
import { createHclBudget } from "./hcl-budget.ts";
import type { HclParser } from "./hcl-expression.ts";
import { type Note, warnIgnored } from "./notes.ts";
import { type TableResource, variablesRemedy } from "./table-resource.ts";
import { convertResources } from "./terraform.ts";
import { evaluateModule, listSection } from "./terraform-evaluator.ts";
import { firstBlock } from "./terraform-resource.ts";

export interface TerraformSource {
  readonly hcl: HclParser;
  /** Returns the text of the module's other files, by file name. */
  readonly readModuleFiles?: (() => Readonly<Record<string, string>>) | undefined;
}

export const isHcl = (text: string): boolean =>
  /^[ \t]*(?:resource|data|provider|terraform|module|variable|locals|output)(?:[ \t]+"?[\w-]+"?){0,2}\s*\{/m.test(
    text,
  );

/**
 * Returns the tables of one file. The module's other files supply variables, locals, GSIs,
 * replicas and auto scaling.
 *
 * @throws InputError if the syntax is invalid, a limit is exceeded or the file defines no table
 */
export function findSourceTables(
  source: string | JsonObject,
  from: string,
  { hcl, readModuleFiles }: TerraformSource,
): readonly TableResource[] {
  const budget = createHclBudget(from);
  /** Returns an Error for invalid syntax. */
  const parse = (name: string, text: string): JsonObject | Error => {
    const json = tryParseJson(text);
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
  const [files, assignments, notes] = [[own], [] as [string, JsonObject][], [] as Note[]];
  for (const [name, text] of Object.entries(readModuleFiles?.() ?? {}).sort(byPrecedence)) {
    const file = /(?:^|_)override\.tf/.test(name) ? undefined : parse(name, text);
    if (file === undefined) notes.push(warnIgnored(name, `Ignored the override file ${name}.`));
    else if (file instanceof Error)
      notes.push(warnIgnored(name, `Ignored ${name}: it is not valid Terraform source code.`));
    else if (name.includes(".tfvars")) assignments.push([name, file]);
    else files.push(file);
  }
  for (const [name, module] of listSection(files, "module")) {
    if (!/dynamo/i.test(String(firstBlock(module).source))) continue;
    notes.push(
      warnIgnored(
        `module.${name}`,
        `Ignored module.${name}: modules are read only from a plan (terraform show -json PLAN).`,
      ),
    );
  }
  const { resources, emptyTable } = evaluateModule({ files, assignments }, hcl, budget);
  const tables = convertResources(resources.flat(), resources[0]);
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
  return tables.map((table) => ({ ...table, notes: [...(table.notes ?? []), ...notes] }));
}

/** Terraform loads terraform.tfvars first and then the other files in alphabetical order. */
function byPrecedence(
  [left]: readonly [string, string],
  [right]: readonly [string, string],
): number {
  const key = (name: string) => (name.startsWith("terraform.tfvars") ? ` ${name}` : name);
  return key(left) < key(right) ? -1 : 1;
}

/** Detects the format of a table definition file and extracts its tables. */

import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { detectFileKind } from "../file-kind.ts";
import { asObject, InputError, isObject, type JsonObject, tryParseJson } from "../parsing.ts";
import { sanitizeName } from "./api-shape.ts";
import { findTemplateTables, isResourceList } from "./cloudformation.ts";
import { auditFields, evaluated, irrelevant } from "./field-audit.ts";
import { noteAssumed } from "./notes.ts";
import { stackParameters, validateParameterNames, validateParameterValues } from "./parameters.ts";
import { createMask, type Secrets } from "./secrets.ts";
import { findServerlessTables, isServerless } from "./serverless.ts";
import { createIncludeLoader, type IncludeSource } from "./serverless-includes.ts";
import { applyIncludeParameters } from "./serverless-variables.ts";
import type { TableResource } from "./table-resource.ts";
import { createBudget, type TemplateBudget } from "./template-budget.ts";
import { findTerraformTables, isTerraform } from "./terraform-plan.ts";
import { findSourceTables, isHcl, type TerraformSource } from "./terraform-source.ts";
import { findWorkbenchTables, isWorkbench } from "./workbench.ts";
import { tryParseYaml } from "./yaml-template.ts";

/** The parsers are loaded on first use, so that they do not slow down every command. */
export interface TableParsers extends TerraformSource, IncludeSource {}

export const expected =
  "the output of `aws dynamodb describe-table`, a CloudFormation template, a serverless.yml, Terraform source code or a plan as JSON, or a NoSQL Workbench model";

/**
 * Returns the tables in `text` in the shape of the DynamoDB API, without validating them.
 *
 * @param from the name of the input, for error messages
 * @throws InputError if the text defines no table
 */
export function findTables(
  text: string,
  from: string,
  parsers: TableParsers,
): readonly TableResource[] {
  const budget = createBudget(from);
  budget.check("file", text.length);
  const parsed = tryParseJson(text) ?? tryParseYaml(text, parsers.loadYaml(), budget);
  budget.checkDocument(parsed);
  const document = isObject(parsed) && !(parsed instanceof Error) ? parsed : undefined;
  const tables = document === undefined ? [] : tablesIn(document, from, parsers, budget);
  if (tables.length > 0) return tables;
  if (isHcl(text)) return findSourceTables(text, from, parsers);
  if (parsed instanceof InputError && detectFileKind(text.slice(0, 20_000))?.flag !== "--workload")
    throw parsed;
  const cause = parsed instanceof Error ? ` (${explainSyntaxError(text, parsed)})` : "";
  throw new InputError(`${from} ${explainNoTables(text, document, cause)}`);
}

/** Common mistakes that YAML errors do not identify. Most come from copying a web page or chat. */
const strayText = [
  [/^\s*```/, "a Markdown code fence"],
  [/^\s*\/\//, "a // comment"],
  [/\u00a0/, "a no-break space"],
  [/\[\s*-\s*[,\]]/, 'a lone dash in a list, which needs quotes as in ["-", …]'],
] as const;

function explainSyntaxError(text: string, error: Error): string {
  const lines = text.split("\n");
  for (const [pattern, name] of strayText) {
    const index = lines.findIndex((line) => pattern.test(line));
    if (index >= 0) return `line ${index + 1} has ${name}; ${error.message}`;
  }
  return error.message;
}

function tablesIn(
  written: JsonObject,
  from: string,
  source: TableParsers,
  budget: TemplateBudget,
): readonly TableResource[] {
  const { parameters = {}, secrets } = source;
  const context = { parameters, budget, secrets };
  const isPlan = isTerraform(written);
  if (!isPlan && isObject(written.resource)) return findSourceTables(written, from, source);
  if (isServerless(written))
    return findServerlessTables(written, from, context, {
      loadInclude: createIncludeLoader(source, budget),
      fileNames: source.listFiles?.() ?? [],
    });
  const { document, names } = applyIncludeParameters(written, context);
  const declarations = asObject(document.Parameters);
  const implicit = isObject(document.Resources) || isResourceList(document) ? stackParameters : [];
  validateParameterNames(parameters, [...Object.keys(declarations), ...names, ...implicit], from);
  validateParameterValues(parameters, declarations, from);
  if (isPlan) return findTerraformTables(document, budget, secrets);
  if (isWorkbench(document)) {
    const tables = findWorkbenchTables(document);
    budget.addInstances(tables.length);
    return tables.map(budget.readResource);
  }
  if (isObject(document.Resources)) return findTemplateTables(document, context);
  // A file that a template includes holds only some of its resources, or just one.
  for (const Resources of [document, { Table: document }]) {
    if (isResourceList(Resources)) return findTemplateTables({ Resources }, context);
  }
  // describe-table, create-table and update-table wrap the definition in their output. The input of
  // create-table is unwrapped.
  const shape = asObject(document.Table ?? document.TableDescription ?? document);
  if (!Array.isArray(shape.KeySchema)) return [];
  budget.readResource(document);
  const notes = shape === document ? [] : auditFields(document, wrapperFields);
  return [{ id: String(shape.TableName), shape: { ...shape, ...readBackups(document) }, notes }];
}

const wrapperFields = {
  ...evaluated("Table TableDescription ContinuousBackupsDescription"),
  ...irrelevant("ResponseMetadata $metadata"),
};

/** The output of describe-continuous-backups can be merged into that of describe-table. */
function readBackups({ ContinuousBackupsDescription: backups }: JsonObject): JsonObject {
  const status = asObject(
    asObject(backups).PointInTimeRecoveryDescription,
  ).PointInTimeRecoveryStatus;
  return status === "ENABLED"
    ? { PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } }
    : {};
}

/** Returns the rest of an error sentence about an input with no tables. */
function explainNoTables(text: string, document: JsonObject | undefined, cause: string): string {
  const kind = detectFileKind(text.slice(0, 20_000));
  if (document !== undefined && /AWS::DynamoDB::\w*Table/.test(text)) {
    return "mentions a DynamoDB table, but not directly under Resources: expected a template without macros or includes, such as the output of `aws cloudformation get-template --template-stage Processed`";
  }
  if (kind?.flag === "--table" && document !== undefined) {
    return `is ${kind.is} but contains no DynamoDB table: expected at least one`;
  }
  if (kind?.flag === "--table")
    return `looks like ${kind.is} but cannot be parsed${cause}: expected valid JSON or YAML`;
  const isDamaged =
    document === undefined && /^\s*[{[]/.test(text) && tryParseJson(text) === undefined;
  if (isDamaged && kind === undefined) return `is not valid JSON: expected ${expected}`;
  if (kind === undefined) return `contains no table definition: expected ${expected}`;
  return `is ${kind.is}: expected ${kind.flag === undefined && !kind.instead.includes("--table") ? expected : kind.instead}`;
}

/** @throws InputError if the template's conditions leave out every table */
export function listDeployedTables(
  tables: readonly TableResource[],
  from: string,
): readonly TableResource[] {
  const deployed = tables.filter(({ isOmitted, isSecondary }) => !isOmitted && !isSecondary);
  if (deployed.length === 0) rejectOmitted(tables[0]!, from);
  return deployed;
}

function rejectOmitted({ id, findEnablingParameter }: TableResource, from: string): never {
  const parameter = shellQuote(findEnablingParameter?.() ?? "NAME=VALUE");
  throw new InputError(
    `${from} does not create the table ${id}, because its condition is false: change the condition with --parameter ${parameter}, or select the logical ID, as in ${from}#${id}`,
  );
}

export function selectTable(
  all: readonly TableResource[],
  from: string,
  wanted: string | undefined,
  secrets: Secrets,
): TableResource {
  const nameOf = ({ id, shape }: TableResource): string => sanitizeName(shape.TableName) ?? id;
  const tables =
    wanted === undefined
      ? listDeployedTables(all, from)
      : all.filter(({ id, isOmitted }) => !isOmitted || id === wanted);
  const names = tables.map(nameOf);
  if (wanted !== undefined) {
    const mask = createMask(secrets);
    const exact = tables.filter((each) =>
      [nameOf(each), each.id, mask(nameOf(each))].includes(wanted),
    );
    // The ID of a table in a Terraform module starts with the module's name.
    const inModules = tables.filter(({ id }) => id.endsWith(`.${wanted}`));
    const [chosen, ...others] = exact.length === 0 && inModules.length === 1 ? inModules : exact;
    if (chosen !== undefined && others.every(({ isReplica }) => isReplica)) return chosen;
    if (chosen !== undefined) {
      const alternatives = others.map((each) => `#${each.id === wanted ? nameOf(each) : each.id}`);
      const note = noteAssumed(
        wanted,
        `Several tables match ${wanted}, so the first is used (${alternatives.join(", ")}).`,
      );
      return { ...chosen, notes: [...(chosen.notes ?? []), note] };
    }
    const omitted = all.find((each) => [nameOf(each), mask(nameOf(each))].includes(wanted));
    if (omitted !== undefined) rejectOmitted(omitted, from);
    throw new InputError(`${from} has no table "${wanted}"${didYouMean(wanted, names)}`);
  }
  const distinct = tables.filter(({ isReplica }) => !isReplica);
  if (tables.length === 1 || distinct.length === 1) return distinct[0] ?? tables[0]!;
  throw new AmbiguousTableError(
    `${from} defines ${countOf(tables.length, "table")}: select one, as in ${from}#${names[0]}`,
    tables.map(({ id }, at) =>
      names.indexOf(names[at]!) === names.lastIndexOf(names[at]!) ? names[at]! : id,
    ),
  );
}

/** The file defines several tables, and none was selected. */
export class AmbiguousTableError extends InputError {
  /** The selector of each table: its name, or its logical ID if two tables share the name. */
  readonly tables: readonly string[];

  constructor(message: string, tables: readonly string[]) {
    super(message);
    this.tables = tables;
  }
}

import { resolve } from "node:path";
import { countOf } from "../../../properties/number-text.ts";
import type { DescribedTable } from "../../../scenarios/inputs/tables/table.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import type { Io } from "../../io.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { kindOf } from "../file-kind.ts";
import { isObject, jsonIn } from "../stored-parts.ts";
import { readText } from "../text-file.ts";
import { nameIn, type Part, partOf } from "./api-shape.ts";
import { type FoundTable, tablesInTemplate } from "./cloudformation.ts";
import { isTerraform, tablesInTerraform } from "./terraform.ts";
import { validateTable } from "./validate-table.ts";
import { isWorkbench, tablesInModel } from "./workbench.ts";
import { yamlIn } from "./yaml-text.ts";

const expected =
  "the output of `aws dynamodb describe-table`, a CloudFormation template, a Terraform plan as JSON or a NoSQL Workbench model";

/**
 * The table that a file describes; of several, the one behind "#".
 *
 * @throws UsageError that names the kind of a file that cannot be used, and what would do
 */
export function readTable(io: Io, given: string): DescribedTable {
  const { from, wanted, found } = foundBy(io, given);
  const { shape } = chosenOf(found, from, wanted);
  return validateTable(shape, from).described;
}

/** Every table that a file describes, in the shape of the API; or the one behind "#". */
export function readTableShapes(io: Io, given: string): readonly Part[] {
  const { from, wanted, found } = foundBy(io, given);
  const chosen = wanted === undefined ? found : [chosenOf(found, from, wanted)];
  return chosen.map(({ shape }) => validateTable(shape, from).request);
}

function foundBy(io: Io, given: string) {
  const [, from = given, wanted] = /^(.*)#([^#/\\]+)$/s.exec(given) ?? [];
  const text = textOf(io, from);
  const document = documentIn(text);
  const found = document === undefined ? [] : tablesIn(document);
  if (found.length === 0) throw new UsageError(`${from} ${whyNone(text, document)}`);
  return { from, wanted, found };
}

function textOf(io: Io, from: string): string {
  try {
    return readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the table ${from || '""'}: ${systemReason(error)}; expected ${expected}`,
    );
  }
}

/** JSON or YAML; undefined for what is neither. */
function documentIn(text: string): Part | undefined {
  const json = jsonIn(text);
  if (json !== undefined) return isObject(json) ? json : undefined;
  const value = yamlIn(text);
  return isObject(value) ? value : undefined;
}

function tablesIn(document: Part): readonly FoundTable[] {
  if (isTerraform(document)) return tablesInTerraform(document);
  if (isWorkbench(document)) return tablesInModel(document);
  if (isObject(document.Resources)) return tablesInTemplate(document);
  // describe-table, create-table and update-table print it within, create-table also takes it bare.
  const shape = partOf(document.Table ?? document.TableDescription ?? document);
  return Array.isArray(shape.KeySchema) ? [{ id: String(shape.TableName), shape }] : [];
}

function whyNone(text: string, document: Part | undefined): string {
  const kind = kindOf(text.slice(0, 20_000));
  if (kind?.flag === "--table" && document !== undefined) {
    return `is ${kind.is} without a DynamoDB table: expected one that has some`;
  }
  if (kind?.flag === "--table") return `is ${kind.is} and damaged: expected JSON or YAML`;
  const isDamaged = document === undefined && /^\s*[{[]/.test(text) && jsonIn(text) === undefined;
  if (isDamaged && kind === undefined) return `is damaged JSON: expected ${expected}`;
  if (kind === undefined) return `describes no table: expected ${expected}`;
  return `is ${kind.is}: expected ${kind.flag === undefined && !kind.instead.includes("--table") ? expected : kind.instead}`;
}

function chosenOf(
  found: readonly FoundTable[],
  from: string,
  wanted: string | undefined,
): FoundTable {
  const nameOf = ({ id, shape }: FoundTable): string => nameIn(shape.TableName) ?? id;
  const names = found.map(nameOf);
  if (wanted !== undefined) {
    const chosen = found.find((each) => nameOf(each) === wanted || each.id === wanted);
    if (chosen !== undefined) return chosen;
    throw new UsageError(`${from} has no table "${wanted}"${didYouMean(wanted, names)}`);
  }
  if (found.length === 1) return found[0]!;
  throw new UsageError(
    `${from} describes ${countOf(found.length, "table")}: expected one of them, as in --table ${from}#${names[0]}`,
  );
}

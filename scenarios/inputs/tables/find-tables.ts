/** Detects the format of a table definition file and extracts its tables. */

import type { Node } from "yaml";
import { countOf } from "../../../properties/number-text.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { kindOf } from "../file-kind.ts";
import { InputError, isObject, jsonIn, type Part, partOf } from "../parsing.ts";
import { nameIn } from "./api-shape.ts";
import { type FoundTable, tablesInTemplate } from "./cloudformation.ts";
import { isTerraform, tablesInTerraform } from "./terraform.ts";
import { isWorkbench, tablesInModel } from "./workbench.ts";

type YamlLoader = () => typeof import("yaml");

export const expected =
  "the output of `aws dynamodb describe-table`, a CloudFormation template, a Terraform plan as JSON or a NoSQL Workbench model";

/**
 * Returns the tables in `text` in the shape of the DynamoDB API, without validating them.
 *
 * @param from the name of the input, for error messages
 * @throws InputError if the text defines no table
 */
export function findTables(
  text: string,
  from: string,
  loadYaml: YamlLoader,
): readonly FoundTable[] {
  const document = documentIn(text, loadYaml);
  const found = document === undefined ? [] : tablesIn(document);
  if (found.length === 0) throw new InputError(`${from} ${whyNone(text, document)}`);
  return found;
}

/** JSON or YAML; undefined for what is neither. */
function documentIn(text: string, loadYaml: YamlLoader): Part | undefined {
  const json = jsonIn(text);
  if (json !== undefined) return isObject(json) ? json : undefined;
  const value = yamlIn(text, loadYaml);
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

export function chosenOf(
  found: readonly FoundTable[],
  from: string,
  wanted: string | undefined,
): FoundTable {
  const nameOf = ({ id, shape }: FoundTable): string => nameIn(shape.TableName) ?? id;
  const names = found.map(nameOf);
  if (wanted !== undefined) {
    const chosen = found.find((each) => nameOf(each) === wanted || each.id === wanted);
    if (chosen !== undefined) return chosen;
    throw new InputError(`${from} has no table "${wanted}"${didYouMean(wanted, names)}`);
  }
  if (found.length === 1) return found[0]!;
  throw new InputError(
    `${from} describes ${countOf(found.length, "table")}: expected one of them, as in --table ${from}#${names[0]}`,
  );
}

/**
 * What a YAML text says, with CloudFormation's short tags written out; undefined for a text that is
 * none. The parser is loaded when somebody has such a file: every command would wait for it.
 */
function yamlIn(text: string, loadYaml: YamlLoader): unknown {
  const yaml = loadYaml();

  /** `!Ref Name` is short for `{ Ref: Name }`, `!If [...]` for `{ "Fn::If": [...] }`. */
  function writtenOut(node: Node) {
    const tag = yaml.isAlias(node) ? undefined : node.tag;
    const [, name] = /^!(\w+)$/.exec(tag ?? "") ?? [];
    if (name === undefined || yaml.isAlias(node)) return undefined;
    delete node.tag;
    const map = new yaml.YAMLMap();
    const isShort = name === "Ref" || name === "Condition";
    map.add(new yaml.Pair(new yaml.Scalar(isShort ? name : `Fn::${name}`), node));
    return map;
  }

  try {
    const document = yaml.parseDocument(text, { logLevel: "silent" });
    if (document.errors.length > 0) return undefined;
    yaml.visit(document, { Node: (_, node) => writtenOut(node) });
    return document.toJS();
  } catch {
    // Aliases of aliases, which would fill the memory.
    return undefined;
  }
}

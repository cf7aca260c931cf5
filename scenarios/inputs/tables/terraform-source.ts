/** Extracts tables from Terraform source code, in HCL or in JSON syntax. */

import {
  asObject,
  asObjectArray,
  InputError,
  isObject,
  type JsonObject,
  tryParseJson,
} from "../parsing.ts";
import { evaluateTemplate, type HclParser, type Scope } from "./hcl-expression.ts";
import {
  type AddNote,
  describeDefault,
  isUnresolved,
  quote,
  type TableResource,
} from "./table-resource.ts";
import { convertResources, type TerraformResource } from "./terraform.ts";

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
 * Returns the tables of one file. The module's other files supply variables, locals and auto
 * scaling.
 *
 * @throws InputError if the syntax is invalid or the file defines no table
 */
export function findSourceTables(
  source: string | JsonObject,
  from: string,
  { hcl, readModuleFiles }: TerraformSource,
): readonly TableResource[] {
  const parse = (name: string, text: string): JsonObject => {
    try {
      return asObject(tryParseJson(text) ?? hcl.parseFile(name, text));
    } catch (error) {
      const cause = (error as Error).message.replace(/^parse config: \[(.*)\]$/s, "$1");
      throw new InputError(`cannot parse ${name} as Terraform source code: ${cause}`);
    }
  };
  const own = typeof source === "string" ? parse(from, source) : source;
  const [files, assignments, notes] = [[own], [] as [string, JsonObject][], [] as string[]];
  for (const [name, text] of Object.entries(readModuleFiles?.() ?? {}).sort(byPrecedence)) {
    try {
      if (/(?:^|_)override\.tf/.test(name)) notes.push(`Ignored the override file ${name}.`);
      else if (name.includes(".tfvars")) assignments.push([name, parse(name, text)]);
      else files.push(parse(name, text));
    } catch {
      notes.push(`Ignored ${name}: it is not valid Terraform source code.`);
    }
  }
  for (const [name, module] of listSection(files, "module")) {
    if (!/dynamo/i.test(String(asObjectArray([module].flat())[0]?.source))) continue;
    notes.push(
      `Ignored module.${name}: modules are read only from a plan (terraform show -json PLAN).`,
    );
  }
  const instantiate = createEvaluator(files, assignments, hcl);
  const resources = files.map((file) => listBlocks(file).filter(isRelevant).flatMap(instantiate));
  const tables = convertResources(resources.flat(), resources[0]);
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

/** A `resource` block before evaluation. */
interface Block {
  readonly type: string;
  readonly name: string;
  readonly body: JsonObject;
}

/** JSON syntax allows one object wherever HCL has a list of blocks. */
const asBlocks = (value: unknown): readonly JsonObject[] => asObjectArray([value].flat());

const listSection = (files: readonly JsonObject[], section: string): readonly [string, unknown][] =>
  files.flatMap((file) => asBlocks(file[section]).flatMap((each) => Object.entries(each)));

const listBlocks = (file: JsonObject): readonly Block[] =>
  listSection([file], "resource").flatMap(([type, named]) =>
    Object.entries(asObject(named)).flatMap(([name, bodies]) =>
      asBlocks(bodies).map((body) => ({ type, name, body })),
    ),
  );

const isRelevant = ({ type }: Block): boolean =>
  /^aws_(?:dynamodb_(?!table_item)|appautoscaling_|lambda_event_source_mapping)/.test(type);

/** Meta-arguments, and arguments that are not worth evaluating. */
const skipped =
  /^(?:count|for_each|provider|depends_on|lifecycle|provisioner|tags|server_side_encryption|deletion_protection_enabled|dynamic|\/\/)$/;

const blockNames =
  /^(?:attribute|ttl|replica|key_schema|global_table_witness|\w+_(?:index|throughput|configuration))$/;

/** Limits the instances of one block, since each is evaluated. */
const maxInstances = 200;

/** Returns a function that evaluates each instance of a block. */
function createEvaluator(
  files: readonly JsonObject[],
  assignments: readonly (readonly [file: string, values: JsonObject])[],
  hcl: HclParser,
): (block: Block) => readonly TerraformResource[] {
  const blocks = files.flatMap(listBlocks);
  const find = (section: string, wanted: string): unknown =>
    listSection(files, section).find(([name]) => name === wanted)?.[1];
  const inProgress = new Set<string>();

  function createScope(bound: JsonObject, note: AddNote): Scope {
    return (path) => {
      const [root = "", name = "", ...rest] = path;
      if (Object.hasOwn(bound, root)) return [bound, path];
      const reference = `${root}.${name}`;
      // A circular reference is unknown.
      if (inProgress.has(reference)) return undefined;
      inProgress.add(reference);
      const value = lookUp(root, name, note);
      inProgress.delete(reference);
      return [value, rest];
    };
  }

  function lookUp(root: string, name: string, note: AddNote): unknown {
    if (root === "local") return evaluate(find("locals", name), {}, note);
    if (root === "var") {
      const [file, values] = assignments.findLast(([, each]) => Object.hasOwn(each, name)) ?? [];
      const value =
        values === undefined ? asBlocks(find("variable", name))[0]?.default : values[name];
      if (values !== undefined) note(`Read variables from ${file}.`);
      else if (value !== undefined) note(describeDefault(`var.${name}`, value));
      return value;
    }
    const block = blocks.find(
      (each) => each.type === root && each.name === name && isRelevant(each),
    );
    if (block === undefined) return undefined;
    const instances = listInstances(block, () => {}).map(([key, bound]) => {
      const values = evaluateBody(block.body, bound, () => {});
      // The ID of a table is its name, and the ID of a scalable target is its resource ID.
      return [key, { id: values.name ?? values.resource_id, ...values }] as const;
    });
    return "count" in block.body || "for_each" in block.body
      ? Object.fromEntries(instances)
      : instances[0]?.[1];
  }

  function evaluate(value: unknown, bound: JsonObject, note: AddNote): unknown {
    if (typeof value === "string") return evaluateTemplate(value, createScope(bound, note), hcl);
    if (Array.isArray(value)) return value.map((each) => evaluate(each, bound, note));
    if (!isObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, each]) => [name, evaluate(each, bound, note)]),
    );
  }

  function evaluateBody(body: JsonObject, bound: JsonObject, note: AddNote): JsonObject {
    const values: Record<string, unknown> = {};
    for (const [name, value] of Object.entries(body)) {
      if (skipped.test(name)) continue;
      values[name] = blockNames.test(name)
        ? [value]
            .flat()
            .flatMap((each) =>
              isObject(each)
                ? evaluateBody(each, bound, note)
                : (evaluate(each, bound, note) ?? []),
            )
        : evaluate(value, bound, note);
    }
    for (const [name, generators] of listSection([body], "dynamic")) {
      const generated = asBlocks(generators).flatMap((generator): readonly unknown[] => {
        const collection = evaluate(generator.for_each, bound, note);
        // The placeholder is reported like any other unresolved value.
        if (typeof collection !== "object") return [collection];
        const iterator = String(generator.iterator ?? name).replace(/^\$\{(.*)\}$/, "$1");
        return Object.entries(collection ?? {}).map(([key, value]) =>
          evaluateBody(
            asBlocks(generator.content)[0] ?? {},
            { ...bound, [iterator]: { key, value } },
            note,
          ),
        );
      });
      values[name] = [values[name] ?? [], generated].flat();
    }
    return values;
  }

  /** Returns the key of each instance, and the values of `count` or `each` in it. */
  function listInstances(
    { type, name, body }: Block,
    note: AddNote,
  ): readonly (readonly [string, JsonObject])[] {
    const repeat = evaluate(body.for_each ?? body.count ?? 1, {}, note);
    const isCounted = body.for_each === undefined;
    const entries = isCounted
      ? []
      : Object.entries(typeof repeat === "object" ? (repeat ?? {}) : {});
    const count = isCounted ? Number(repeat) : entries.length;
    if (isUnresolved(repeat) || !(count <= maxInstances)) {
      note(
        `The instances of ${type}.${name} depend on ${quote(repeat)}, so one instance is assumed.`,
      );
      return [["0", isCounted ? { count: { index: 0 } } : {}]];
    }
    if (isCounted)
      return Array.from({ length: count }, (_, index) => [String(index), { count: { index } }]);
    return entries.map(([position, value]) => {
      const key = Array.isArray(repeat) ? String(value) : position;
      return [key, { each: { key, value } }];
    });
  }

  function findRegion({ body }: Block): unknown {
    const [, alias] = /^(?:\$\{)?aws\.([\w-]+)/.exec(String(body.provider)) ?? [];
    const providers = listSection(files, "provider").flatMap(([name, each]) =>
      name === "aws" ? asBlocks(each) : [],
    );
    return evaluate(providers.find((each) => each.alias === alias)?.region, {}, () => {});
  }

  return (block) => {
    const shared: string[] = [];
    return listInstances(block, (sentence) => shared.push(sentence)).map(([, bound]) => {
      const notes = [...shared];
      const values = evaluateBody(block.body, bound, (sentence) => notes.push(sentence));
      return {
        tables: String(block.body.resource_id).match(/(?<=\baws_dynamodb_table\.)[\w-]+/g),
        type: block.type,
        name: block.name,
        values,
        notes,
        region: findRegion(block),
      };
    });
  };
}

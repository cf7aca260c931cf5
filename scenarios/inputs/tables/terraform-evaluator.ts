/**
 * Evaluates the DynamoDB and auto scaling resources of a Terraform module. A value that the source
 * does not determine is undefined or a "${…}" placeholder. The budget bounds the total work.
 */

import { asObject, isObject, type JsonObject } from "../parsing.ts";
import {
  applyTypeDefaults,
  createCachedParser,
  evaluateTemplate,
  type HclExpression,
  type HclParser,
  selectPath,
} from "./hcl-expression.ts";
import { type Note, noteAssumed } from "./notes.ts";
import type { Secrets } from "./secrets.ts";
import {
  describeDefault,
  isOpaqueField,
  isUnresolved,
  quote,
  type UnsetVariables,
  workspaceReference,
} from "./table-resource.ts";
import type { TemplateBudget } from "./template-budget.ts";
import {
  asBlocks,
  firstBlock,
  isCollection,
  isSensitive,
  relevantTypes,
  type TerraformResource,
  tableType,
  toArnPlaceholder,
} from "./terraform-resource.ts";

interface ModuleFiles {
  readonly files: readonly JsonObject[];
  /** The `.tfvars` files, in the order in which Terraform loads them. */
  readonly assignments: readonly (readonly [file: string, values: JsonObject])[];
  readonly secrets: Secrets;
  readonly workspace: string | undefined;
}

/** A `resource` block before evaluation. */
interface Block {
  readonly type: string;
  readonly name: string;
  readonly address: string;
  readonly body: JsonObject;
}

/** The notes and input variables that the evaluation of a value has collected. */
interface Trace {
  readonly notes: Set<Note>;
  /** Whether each variable has a value other than null and "". */
  readonly variables: Map<string, boolean>;
}

interface Evaluator extends ModuleFiles {
  readonly budget: TemplateBudget;
  readonly parse: (template: string) => HclExpression | undefined;
  /** The unevaluated locals, variables and blocks, by reference. */
  readonly locals: ReadonlyMap<string, unknown>;
  readonly variables: ReadonlyMap<string, unknown>;
  readonly blocks: ReadonlyMap<string, Block>;
  readonly providers: readonly JsonObject[];
  /** The references that have been evaluated. An entry is undefined during its evaluation. */
  readonly results: Map<string, { readonly value: unknown; readonly trace: Trace } | undefined>;
}

/** The evaluator, with the values of `count`, `each` and iterators in the current block. */
interface Environment {
  readonly evaluator: Evaluator;
  readonly bindings: JsonObject;
  readonly trace: Trace;
  readonly unset: Readonly<Record<keyof UnsetVariables, string[]>>;
}

export const listSection = (
  files: readonly JsonObject[],
  section: string,
): readonly [string, unknown][] =>
  files.flatMap((file) => asBlocks(file[section]).flatMap((each) => Object.entries(each)));

const listBlocks = (file: JsonObject): readonly Block[] =>
  listSection([file], "resource")
    .filter(([type]) => relevantTypes.test(type))
    .flatMap(([type, named]) =>
      Object.entries(asObject(named)).flatMap(([name, bodies]) =>
        asBlocks(bodies).map((body) => ({ type, name, address: `${type}.${name}`, body })),
      ),
    );

/**
 * Returns the resources of each file. `emptyTable` is a table in the first file whose `count` or
 * `for_each` depends on variables and gives no instances.
 */
export function evaluateModule(module: ModuleFiles, hcl: HclParser, budget: TemplateBudget) {
  const { files } = module;
  // The first definition of a name wins.
  const index = <Value>(entries: readonly [string, Value][]) => new Map([...entries].reverse());
  const blocks = files.map(listBlocks);
  const evaluator: Evaluator = {
    ...module,
    budget,
    parse: createCachedParser(hcl, budget),
    locals: index(listSection(files, "locals")),
    variables: index(listSection(files, "variable")),
    blocks: index(blocks.flat().map((block): [string, Block] => [block.address, block])),
    providers: listSection(files, "provider").flatMap(([name, each]) =>
      name === "aws" ? asBlocks(each) : [],
    ),
    results: new Map(),
  };
  const resources = blocks.map((own) =>
    own.flatMap((block) => budget.within(block.address, () => instantiate(block, evaluator))),
  );
  const [emptyTable] = (blocks[0] ?? []).flatMap((block) => {
    const environment = createEnvironment(evaluator);
    if (block.type !== tableType || listInstances(block, environment).length > 0) return [];
    const variables = [...environment.trace.variables.keys()];
    return variables.length === 0 ? [] : [{ address: block.address, variables }];
  });
  /** Returns what was assumed if a `module` block has no instances, and otherwise undefined. */
  const explainEmptyModule = (name: string, body: JsonObject): readonly Note[] | undefined => {
    const environment = createEnvironment(evaluator);
    const block = { type: "module", name, address: `module.${name}`, body };
    return listInstances(block, environment).length > 0 ? undefined : [...environment.trace.notes];
  };
  return { resources, emptyTable, explainEmptyModule };
}

const createEnvironment = (evaluator: Evaluator, bindings: JsonObject = {}): Environment => ({
  evaluator,
  bindings,
  trace: { notes: new Set(), variables: new Map() },
  unset: { key: [], capacity: [] },
});

function mergeTrace({ evaluator, trace }: Environment, { notes, variables }: Trace): void {
  evaluator.budget.spend(notes.size + variables.size);
  for (const note of notes) trace.notes.add(note);
  for (const [variable, isSet] of variables) trace.variables.set(variable, isSet);
}

const listUnsetVariables = ({ variables }: Trace): readonly string[] =>
  [...variables].flatMap(([variable, isSet]) => (isSet ? [] : [variable]));

function evaluate(value: unknown, environment: Environment): unknown {
  const { budget, parse } = environment.evaluator;
  return budget.step(() => {
    if (typeof value === "string") {
      const scope = (path: readonly string[]) => resolvePath(path, environment);
      return evaluateTemplate(value, { scope, budget, parse });
    }
    if (Array.isArray(value)) return value.map((each) => evaluate(each, environment));
    if (!isObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, each]) => [name, evaluate(each, environment)]),
    );
  });
}

function resolvePath(path: readonly string[], environment: Environment) {
  const { evaluator, bindings } = environment;
  const [root = "", name = "", ...rest] = path;
  if (Object.hasOwn(bindings, root)) return [bindings, path] as const;
  const { results, budget } = evaluator;
  const reference = `${root}.${name}`;
  if (!results.has(reference)) {
    results.set(reference, undefined);
    const nested = createEnvironment(evaluator);
    const value = budget.within(reference, () => budget.step(() => lookUp(root, name, nested)));
    results.set(reference, { value, trace: nested.trace });
  }
  const result =
    results.get(reference) ?? budget.reject(`the definition of ${reference} is circular`);
  mergeTrace(environment, result.trace);
  if (root === "var" && isSensitive(evaluator.variables.get(name)))
    evaluator.secrets.add(selectPath(result.value, rest));
  return [result.value, rest] as const;
}

function lookUp(root: string, name: string, environment: Environment): unknown {
  const { evaluator } = environment;
  if (root === "local") return evaluate(evaluator.locals.get(name), environment);
  if (root === "var") return lookUpVariable(name, environment);
  if (`${root}.${name}` === workspaceReference) {
    environment.trace.variables.set(workspaceReference, evaluator.workspace !== undefined);
    return evaluator.workspace;
  }
  const block = evaluator.blocks.get(`${root}.${name}`);
  if (block === undefined) return undefined;
  const instances = listInstances(block, createEnvironment(evaluator)).map(({ key, bindings }) => {
    const values = evaluateBody(block.body, createEnvironment(evaluator, bindings));
    const arn = toArnPlaceholder({ address: block.address, key });
    // The ID of a table is its name, and the ID of a scalable target is its resource ID.
    return [key, { id: values.name ?? values.resource_id, arn, ...values }] as const;
  });
  return "count" in block.body || "for_each" in block.body
    ? Object.fromEntries(instances)
    : instances[0]?.[1];
}

function lookUpVariable(name: string, { evaluator, trace }: Environment): unknown {
  const { assignments, variables, budget, parse } = evaluator;
  const [file, values] = assignments.findLast(([, each]) => Object.hasOwn(each, name)) ?? [];
  const value = values === undefined ? firstBlock(variables.get(name)).default : values[name];
  if (file !== undefined)
    trace.notes.add(noteAssumed(`var.${name}`, `Read variables from ${file}.`));
  else if (value !== undefined)
    trace.notes.add(describeDefault(`var.${name}`, value, isSensitive(variables.get(name))));
  trace.variables.set(`var.${name}`, (value ?? "") !== "");
  const { type } = firstBlock(variables.get(name));
  return applyTypeDefaults(value, type, { scope: () => undefined, budget, parse });
}

/** Meta-arguments, and arguments that do not affect the simulation. */
const skipped =
  /^(?:count|for_each|provider|depends_on|lifecycle|provisioner|tags|server_side_encryption|deletion_protection_enabled|dynamic|\/\/)$/;

const blockNames =
  /^(?:attribute|ttl|replica|key_schema|projection|global_table_witness|\w+_(?:index|throughput|configuration))$/;

function evaluateBody(body: JsonObject, environment: Environment): JsonObject {
  const { budget } = environment.evaluator;
  const evaluateBlock = (block: JsonObject, bindings = environment.bindings) =>
    budget.step(() => evaluateBody(block, { ...environment, bindings }));
  budget.spend(5 * (1 + Object.keys(body).length));
  const values: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(body)) {
    if (skipped.test(name)) continue;
    values[name] = blockNames.test(name)
      ? [value]
          .flat()
          .flatMap((each) =>
            isObject(each) ? evaluateBlock(each) : (evaluate(each, environment) ?? []),
          )
      : evaluateArgument(name, value, environment);
  }
  for (const [name, dynamicBlocks] of listSection([body], "dynamic")) {
    const generated = asBlocks(dynamicBlocks).flatMap((generator): readonly unknown[] => {
      const collection = evaluate(generator.for_each, environment);
      // The placeholder is reported like any other unresolved value.
      if (!isCollection(collection))
        return [[collection, generator.for_each].find(isUnresolved) ?? `\${for_each}`];
      const iterator = String(generator.iterator ?? name).replace(/^\$\{(.*)\}$/, "$1");
      return Object.entries(collection).map(([key, value]) =>
        evaluateBlock(firstBlock(generator.content), {
          ...environment.bindings,
          [iterator]: { key, value },
        }),
      );
    });
    values[name] = [values[name] ?? [], generated].flat();
  }
  return values;
}

function evaluateArgument(name: string, source: unknown, environment: Environment): unknown {
  const nested = createEnvironment(environment.evaluator, environment.bindings);
  const value = evaluate(source, nested);
  if (!isOpaqueField(name)) mergeTrace(environment, nested.trace);
  const unset = !value || isUnresolved(value) ? listUnsetVariables(nested.trace) : [];
  if (name === "hash_key") environment.unset.key.push(...unset);
  if (/_capacity(?:_units)?$/.test(name)) environment.unset.capacity.push(...unset);
  return value;
}

/** Returns the key of each instance, and the values of `count` or `each` in it. */
function listInstances(
  { type, address, body }: Block,
  environment: Environment,
): readonly { readonly key?: string | number; readonly bindings: JsonObject }[] {
  if (body.for_each === undefined && body.count === undefined) return [{ bindings: {} }];
  const { budget } = environment.evaluator;
  const isCounted = body.for_each === undefined;
  const source = isCounted ? body.count : body.for_each;
  const repeat = budget.read(evaluate(source, environment));
  const entries = isCollection(repeat) ? Object.entries(repeat) : [];
  const count = isCounted ? Number(repeat) : entries.length;
  const isUsable = isCounted
    ? !isCollection(repeat) && /^\d+(?:e\+\d+)?$/.test(String(repeat))
    : isCollection(repeat);
  if (!isUsable) {
    const value = quote(isUnresolved(repeat) ? repeat : source);
    environment.trace.notes.add({
      ...noteAssumed(
        address,
        `The instances of ${address} depend on ${value}, so one instance is assumed.`,
      ),
      ...(type !== tableType && { missing: `the value of ${value} in ${address}` }),
    });
    return [{ key: 0, bindings: isCounted ? { count: { index: 0 } } : {} }];
  }
  budget.spend(count);
  if (isCounted)
    return [...Array(count).keys()].map((key) => ({ key, bindings: { count: { index: key } } }));
  return entries.map(([position, value]) => {
    const key = Array.isArray(repeat) ? String(value) : position;
    return { key, bindings: { each: { key, value } } };
  });
}

function instantiate(block: Block, evaluator: Evaluator): readonly TerraformResource[] {
  const { type, name, address, body } = block;
  const blockEnvironment = createEnvironment(evaluator);
  const instances = listInstances(block, blockEnvironment);
  evaluator.budget.addInstances(instances.length);
  const [, alias] = /^(?:\$\{)?aws\.([\w-]+)/.exec(String(body.provider)) ?? [];
  const provider = evaluator.providers.find((each) => each.alias === alias);
  const region = evaluate(provider?.region, createEnvironment(evaluator));
  const tableReference = String(body.resource_id ?? body.table_name ?? body.global_table_arn);
  const tables = tableReference.match(/\baws_dynamodb_table\.[\w-]+/g) ?? undefined;
  return instances.map(({ key, bindings }) => {
    const environment = createEnvironment(evaluator, bindings);
    const values = evaluator.budget.read(evaluateBody(body, environment));
    const unsetInstances = listUnsetVariables(blockEnvironment.trace);
    const unset = {
      key: [...unsetInstances, ...environment.unset.key],
      capacity: [...unsetInstances, ...environment.unset.capacity],
    };
    const notes = [...blockEnvironment.trace.notes, ...environment.trace.notes];
    return { type, name, address, key, values, notes, unset, alias, region, tables };
  });
}

/** The instances of Terraform modules, and the state of their evaluation. */

import type { JsonObject } from "../parsing.ts";
import type { HclContext } from "./hcl/hcl-expression.ts";
import type { Note } from "./notes.ts";
import type { Secrets } from "./secrets.ts";
import { type Block, type LocalModule, resolveLocalSource } from "./terraform-files.ts";
import { formatAddress } from "./terraform-resource.ts";

/** The state that all modules of a configuration share. */
interface EvaluationContext extends Pick<HclContext, "budget" | "parse"> {
  readonly secrets: Secrets;
  readonly workspace: string | undefined;
  /** The `module` blocks above the root module that call it. Their arguments are not evaluated. */
  readonly callers: readonly Block[];
  loadModule(path: string): LocalModule | undefined;
}

/** The notes and input variables that the evaluation of a value has collected. */
export interface Trace {
  readonly notes: Set<Note>;
  /** Whether each variable has a value other than null and "". */
  readonly variables: Map<string, boolean>;
}

/** One instance of a block, with the values of `count` or `each` in it. */
export interface Instance {
  readonly key?: string | number;
  readonly bindings: JsonObject;
  /** True if the source does not determine the block's instances. */
  readonly isAssumed?: true;
}

export interface ModuleCall extends Instance {
  readonly caller: ModuleInstance;
  readonly block: Block;
  /** The trace of the block's `count` or `for_each`. */
  readonly trace: Trace;
}

export interface ModuleInstance {
  readonly context: EvaluationContext;
  readonly source: LocalModule;
  /** The directory, relative to the root module. */
  readonly path: string;
  /** The start of its resources' addresses, such as 'module.shop["eu"].'. Empty for the root module. */
  readonly prefix: string;
  /** The calls that lead from the root module to this one. */
  readonly calls: readonly ModuleCall[];
  readonly call?: ModuleCall;
  /** The references that have been evaluated. An entry is undefined during its evaluation. */
  readonly results: Map<string, { readonly value: unknown; readonly trace: Trace } | undefined>;
}

/** A module, with the values of `count`, `each` and iterators in the current block. */
export interface Environment {
  readonly module: ModuleInstance;
  readonly bindings: JsonObject;
  readonly trace: Trace;
  readonly unset: Readonly<Record<"key" | "capacity", string[]>>;
}

export const createEnvironment = (
  module: ModuleInstance,
  bindings: JsonObject = {},
): Environment => ({
  module,
  bindings,
  trace: { notes: new Set(), variables: new Map() },
  unset: { key: [], capacity: [] },
});

export function mergeTrace({ module, trace }: Environment, { notes, variables }: Trace): void {
  module.context.budget.spend(notes.size + variables.size);
  for (const note of notes) trace.notes.add(note);
  for (const [variable, isSet] of variables) trace.variables.set(variable, isSet);
}

export const listUnsetVariables = ({ variables }: Trace): readonly string[] =>
  [...variables].flatMap(([variable, isSet]) => (isSet ? [] : [variable]));

/** Returns undefined for a remote module, and for a directory that cannot be read. */
export function findLocalModule(caller: ModuleInstance, { body }: Block) {
  const path = resolveLocalSource(caller.path, body.source);
  const source = path === undefined ? undefined : caller.context.loadModule(path);
  return source && { source, path: path! };
}

/** Symbolic links can form a cycle in which no path repeats. */
const maxModuleDepth = 20;
const stepsPerInstance = 50;

export function createChildModule(
  call: ModuleCall,
  local: Pick<ModuleInstance, "source" | "path">,
): ModuleInstance {
  const { caller, block, key } = call;
  const { context } = caller;
  const address = formatAddress({ address: caller.prefix + block.address, key });
  const calls = [...caller.calls, call];
  if (calls.some((each) => each.caller.path === local.path))
    context.budget.reject(`${address} is circular: the module in ${local.path} calls itself`);
  if (calls.length > maxModuleDepth)
    throw context.budget.createLimitError(
      `its modules are nested more than ${maxModuleDepth} levels deep`,
    );
  context.budget.spend(stepsPerInstance);
  return {
    context,
    prefix: `${context.budget.read(address)}.`,
    calls,
    call,
    results: new Map(),
    ...local,
  };
}

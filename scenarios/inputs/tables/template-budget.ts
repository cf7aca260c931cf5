/**
 * Bounds the parsing and evaluation of a table file. The limits count work and not time, so a file
 * is accepted or rejected on every machine alike.
 */

import { countText } from "../../../sim/parts/text/number-text.ts";
import { InputError } from "../parsing.ts";

const limits = {
  /** Characters in a file of any format. */
  file: 50_000_000,
  /** Nested lists and objects in a parsed file. */
  nesting: 200,
  /** Elements in one list of a table or related resource. */
  list: 1_000,
  /** Characters in the HCL files of the module. */
  source: 2_000_000,
  /** Characters and elements in one value. */
  size: 1_000_000,
  /** Nested expressions and references. */
  depth: 400,
  steps: 1_000_000,
  instances: 2_000,
};

/** An operator or function takes one step for this many characters and elements in its arguments. */
const sizePerStep = 20;

export interface TemplateBudget {
  addSource(text: string): void;
  addInstances(count: number): void;
  spend(steps: number): void;
  check(limit: keyof typeof limits, amount: number): void;
  createLimitError(cause: string): InputError;
  /** Checks the nesting of a parsed file. */
  checkDocument(document: unknown): void;
  /** Checks the size and the lists of a resource before it is converted, and returns it. */
  readResource<Value>(resource: Value): Value;
  /** Counts the steps that it takes to read the whole value, and returns the value. */
  read<Value>(value: Value): Value;
  /** Runs one step of the evaluation, and checks the size of its result. */
  step<Value>(evaluate: () => Value): Value;
  /** Reports another reason why the file cannot be evaluated. */
  reject(cause: string): never;
  /** Names what `evaluate` evaluates, for errors. */
  within<Value>(name: string, evaluate: () => Value): Value;
}

/**
 * Each method throws an InputError if a limit is exceeded.
 *
 * @param alternative a command whose output describes the same table
 */
export function createBudget(
  from: string,
  alternative = "aws dynamodb describe-table",
): TemplateBudget {
  const used = { source: 0, steps: 0, depth: 0, instances: 0 };
  // Values share their parts, so a value can be exponentially larger than the memory that it uses.
  const sizes = new WeakMap<object, number>();
  let subject = "the file";

  function check(limit: keyof typeof limits, amount: number): void {
    if (amount <= limits[limit]) return;
    const max = countText(limits[limit]);
    const cause = {
      file: `it has more than ${max} characters`,
      nesting: `its lists and objects are nested more than ${max} levels deep`,
      list: `${subject} has a list of more than ${max} elements`,
      source: `the module's HCL files have more than ${max} characters`,
      size: `${subject} has a value with more than ${max} characters and elements`,
      depth: `${subject} is nested in more than ${max} expressions and references`,
      steps: `the evaluation takes more than ${max} steps, and stopped in ${subject}`,
      instances: `it has more than ${max} DynamoDB and auto scaling resources`,
    }[limit];
    throw createLimitError(cause);
  }

  const createLimitError = (cause: string) =>
    new InputError(
      `cannot evaluate ${from}: ${cause}; pass the output of \`${alternative}\` instead`,
    );

  function add(limit: keyof typeof used, amount: number): void {
    used[limit] += amount;
    check(limit, used[limit]);
  }

  function measure(value: unknown): number {
    if (typeof value === "string") return 1 + value.length;
    if (typeof value !== "object" || value === null) return 1;
    let size = sizes.get(value);
    if (size !== undefined) return size;
    add("depth", 1);
    const parts = Array.isArray(value) ? value : Object.entries(value).flat();
    size = parts.reduce((sum: number, part) => sum + measure(part), 1);
    sizes.set(value, size!);
    used.depth -= 1;
    return size!;
  }

  function checkNesting(value: unknown, depth: number, hasShortLists: boolean): void {
    if (typeof value !== "object" || value === null) return;
    check("nesting", depth);
    if (hasShortLists && Array.isArray(value)) check("list", value.length);
    for (const part of Object.values(value)) checkNesting(part, depth + 1, hasShortLists);
  }

  return {
    addSource: (text) => add("source", text.length),
    addInstances: (count) => add("instances", count),
    spend: (steps) => add("steps", steps),
    check,
    createLimitError,
    checkDocument: (document) => checkNesting(document, 1, false),
    readResource(resource) {
      check("size", measure(resource));
      add("steps", measure(resource) / sizePerStep);
      checkNesting(resource, 1, true);
      return resource;
    },
    read(value) {
      add("steps", measure(value) / sizePerStep);
      return value;
    },
    step(evaluate) {
      add("steps", 1);
      add("depth", 1);
      const value = evaluate();
      used.depth -= 1;
      check("size", measure(value));
      return value;
    },
    reject(cause) {
      throw new InputError(`cannot evaluate ${from}: ${cause}`);
    },
    within(name, evaluate) {
      const outer = subject;
      subject = name;
      const value = evaluate();
      subject = outer;
      return value;
    },
  };
}

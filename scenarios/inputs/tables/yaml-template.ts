/** Parses a table file in YAML within the limits of a budget. */

import type { Node, Pair } from "yaml";
import { parseYaml, type Yaml, YamlLimitError } from "../yaml-reader.ts";
import type { TemplateBudget } from "./template-budget.ts";

/** PyYAML accepts a quoted value that continues at its key's indentation, so templates have them. */
const indentationHint =
  "; if a value continues on the next line, indent that line more than its key";

/**
 * Parses YAML and expands CloudFormation's short-form tags. Returns an InputError if it exceeds a
 * limit, and another Error if it is invalid.
 */
export function tryParseYaml(text: string, yaml: Yaml, budget: TemplateBudget): unknown {
  try {
    const { document, problem, locate, toData } = parseYaml(text, yaml, {
      mayRepeat: (path) => isUnread(path, yaml),
    });
    if (problem !== undefined) {
      const { line, col } = locate(problem.offset);
      const hint = problem.code === "MISSING_CHAR" ? indentationHint : "";
      return new Error(`${problem.message} at line ${line}, column ${col}${hint}`);
    }
    yaml.visit(document, { Node: (_, node) => expandShortTag(node, yaml) });
    return toData();
  } catch (error) {
    if (!(error instanceof YamlLimitError)) return new Error((error as Error).message);
    return budget.createLimitError(error.message);
  }
}

/** Tables, their auto scaling, and whatever can read their streams. */
const readTypes =
  /^AWS::(?:DynamoDB|ApplicationAutoScaling|Kinesis\w*|Pipes|OSIS|CloudFormation)::|::(?:SimpleTable|Application|EventSourceMapping|Alias|Version|TaskDefinition|MODULE)$|^Custom::/;

const readFunctionProperties = [
  "Events",
  "FunctionName",
  "ReservedConcurrentExecutions",
  "Timeout",
];

/** PyYAML takes the last of two equal keys, so deployed templates have them. */
function isUnread(path: readonly Pair[], yaml: Yaml): boolean {
  const keys = path.map(({ key }) => String(key));
  const at = keys[0] === "resources" ? 1 : 0;
  const [section, , , property] = keys.slice(at);
  const resource = path[at + 1]?.value;
  const type = yaml.isMap(resource) ? resource.get("Type") : undefined;
  if (section !== "Resources" || property === undefined || typeof type !== "string") return false;
  const isReadProperty = type.endsWith("::Function") && readFunctionProperties.includes(property);
  return !isReadProperty && !readTypes.test(type);
}

/** `!Ref Name` is short for `{ Ref: Name }`, and `!If [...]` is short for `{ "Fn::If": [...] }`. */
function expandShortTag(node: Node, yaml: Yaml) {
  const tag = yaml.isAlias(node) ? undefined : node.tag;
  const [, name] = /^!(\w+)$/.exec(tag ?? "") ?? [];
  if (name === undefined || yaml.isAlias(node)) return undefined;
  delete node.tag;
  const map = new yaml.YAMLMap();
  const isShort = name === "Ref" || name === "Condition";
  map.add(new yaml.Pair(new yaml.Scalar(isShort ? name : `Fn::${name}`), node));
  return map;
}

/** Parses a table file in YAML within the limits of a budget. */

import type { Node } from "yaml";
import { InputError } from "../parsing.ts";
import { quote } from "./table-resource.ts";
import type { TemplateBudget } from "./template-budget.ts";

export type Yaml = typeof import("yaml");

/** PyYAML accepts a quoted value that continues at its key's indentation, so templates have them. */
const indentationHint =
  "; if a value continues on the next line, indent that line more than its key";

/**
 * Parses YAML and expands CloudFormation's short-form tags. Returns an InputError if it exceeds a
 * limit, and another Error if it is invalid.
 */
export function tryParseYaml(text: string, yaml: Yaml, budget: TemplateBudget): unknown {
  try {
    budget.check("yaml", text.length);
    // The nesting is measured first, because the stack that the library needs depends on it.
    const parser = new yaml.Parser();
    for (const lexeme of new yaml.Lexer().lex(text)) {
      Array.from(parser.next(lexeme));
      budget.check("nesting", parser.stack.length);
    }
    // The library's own checks of keys and aliases take quadratic time.
    const lineCounter = new yaml.LineCounter();
    const options = { logLevel: "silent", merge: true, uniqueKeys: false, lineCounter } as const;
    const document = yaml.parseDocument(text, options);
    const [error] = document.errors;
    if (error !== undefined) {
      const hint = error.code === "MISSING_CHAR" ? indentationHint : "";
      return new Error(error.message.replace(/:?\n.*/s, "") + hint);
    }
    checkNodes(document.contents, yaml, budget, (offset) => lineCounter.linePos(offset).line);
    yaml.visit(document, { Node: (_, node) => expandShortTag(node, yaml) });
    return document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    return error instanceof InputError ? error : new Error((error as Error).message);
  }
}

/** Rejects repeated keys, and aliases that expand beyond the limits. */
function checkNodes(
  root: unknown,
  yaml: Yaml,
  budget: TemplateBudget,
  toLine: (offset: number) => number,
): void {
  const anchors = new Map<string, { size: number; depth: number }>();
  let aliases = 0;
  function measure(node: unknown): { size: number; depth: number } {
    if (yaml.isAlias(node)) {
      budget.check("aliases", ++aliases);
      return anchors.get(node.source) ?? { size: 1, depth: 0 };
    }
    // An alias inside its own anchor expands without end.
    const extent = { size: 1, depth: Number.POSITIVE_INFINITY };
    if (yaml.isNode(node) && node.anchor) {
      budget.check("aliases", ++aliases);
      anchors.set(node.anchor, extent);
    }
    const keys = new Set<unknown>();
    let [size, depth] = [yaml.isScalar(node) ? 1 + String(node.value).length : 1, 0];
    for (const item of yaml.isCollection(node) ? node.items : []) {
      if (yaml.isMap(node) && yaml.isPair(item) && yaml.isScalar(item.key)) {
        const { value, range } = item.key;
        if (keys.has(value))
          throw new Error(`line ${toLine(range![0])} repeats the key ${quote(value)}`);
        keys.add(value);
      }
      for (const child of (yaml.isPair(item) ? [item.key, item.value] : [item]).map(measure))
        [size, depth] = [size + child.size, Math.max(depth, 1 + child.depth)];
    }
    budget.check("nesting", depth);
    budget.check("yaml", size);
    return Object.assign(extent, { size, depth });
  }
  measure(root);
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

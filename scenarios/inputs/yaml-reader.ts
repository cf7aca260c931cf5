/** Parses the YAML of any input file, in bounded time and memory. */

import type { Document, DocumentOptions, Pair, ParseOptions, SchemaOptions, YAMLError } from "yaml";
import { countText } from "../../sim/parts/text/number-text.ts";

/** Callers pass the library, so that a command without a YAML file need not load it. */
export type Yaml = typeof import("yaml");

const limits = { characters: 2_000_000, aliases: 5_000, nesting: 200 };

export class YamlLimitError extends RangeError {
  readonly limit: keyof typeof limits;

  constructor(limit: keyof typeof limits, maxAmount = limits[limit]) {
    const max = countText(maxAmount);
    super(
      {
        characters: `as YAML with its aliases expanded, it has more than ${max} characters`,
        aliases: `it has more than ${max} YAML anchors and aliases`,
        nesting: `its lists and objects are nested more than ${max} levels deep`,
      }[limit],
    );
    this.limit = limit;
  }
}

function check(limit: keyof typeof limits, amount: number, max = limits[limit]): void {
  if (amount > max) throw new YamlLimitError(limit, max);
}

interface YamlProblem {
  readonly code: YAMLError["code"];
  readonly message: string;
  readonly offset: number;
}

export interface ParsedYaml {
  readonly document: Document;
  /** The first syntax error, repeated key or alias without an anchor. */
  readonly problem: YamlProblem | undefined;
  /**
   * Finds the likely cause of a problem that the library's message does not identify: a line that
   * was copied along from a web page. A valid file can have such a line inside a string.
   */
  findStrayLine(): Omit<YamlProblem, "code"> | undefined;
  locate(offset: number): { readonly line: number; readonly col: number };
  /** @throws YamlLimitError if the aliases expand beyond the limits */
  toData(): unknown;
}

interface YamlOptions extends ParseOptions, DocumentOptions, SchemaOptions {
  readonly maxCharacters?: number;
  /** Whether a repeated key is accepted, given the entries from the root down to that key. */
  readonly mayRepeat?: (path: readonly Pair[]) => boolean;
}

/** @throws YamlLimitError if the text is too long or too deeply nested */
export function parseYaml(
  text: string,
  yaml: Yaml,
  { maxCharacters, mayRepeat, ...options }: YamlOptions = {},
): ParsedYaml {
  check("characters", text.length, maxCharacters);
  // The nesting is measured first, because the stack that the library needs depends on it.
  const parser = new yaml.Parser();
  for (const lexeme of new yaml.Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    check("nesting", parser.stack.length);
  }
  // The library's own checks of keys and aliases take quadratic time.
  const lineCounter = new yaml.LineCounter();
  const document = yaml.parseDocument(text, {
    logLevel: "silent",
    merge: true,
    prettyErrors: false,
    uniqueKeys: false,
    lineCounter,
    ...options,
  });
  const [error] = document.errors;
  const { problem, extent } = inspectNodes(document.contents, yaml, mayRepeat);
  return {
    document,
    problem: error ? { code: error.code, message: error.message, offset: error.pos[0] } : problem,
    findStrayLine() {
      const match = /^[ \t]*(```|\/\/|\/\*)/m.exec(text);
      if (match === null) return undefined;
      const what = match[1] === "```" ? "a Markdown code fence" : "a JavaScript comment";
      return { message: `this line is ${what}: remove it`, offset: match.index };
    },
    locate: (offset) => lineCounter.linePos(offset),
    toData() {
      check("aliases", extent.aliases);
      check("nesting", extent.depth);
      check("characters", extent.size, maxCharacters);
      return document.toJS({ maxAliasCount: -1 });
    },
  };
}

/** Measures the document as if its aliases were expanded. */
function inspectNodes(root: unknown, yaml: Yaml, mayRepeat: YamlOptions["mayRepeat"]) {
  const path: Pair[] = [];
  const anchors = new Map<string, { size: number; depth: number }>();
  let aliases = 0;
  let problem: YamlProblem | undefined;
  function measure(node: unknown): { size: number; depth: number } {
    if (yaml.isAlias(node)) {
      aliases += 1;
      const message = `the alias *${node.source} has no anchor before it`;
      if (!anchors.has(node.source))
        problem ??= { code: "BAD_ALIAS", message, offset: node.range![0] };
      return anchors.get(node.source) ?? { size: 1, depth: 0 };
    }
    // An alias inside its own anchor expands without end.
    const extent = { size: 1, depth: Number.POSITIVE_INFINITY };
    if (yaml.isNode(node) && node.anchor) {
      aliases += 1;
      anchors.set(node.anchor, extent);
    }
    const keys = new Set<unknown>();
    let [size, depth] = [yaml.isScalar(node) ? 1 + String(node.value).length : 1, 0];
    for (const item of yaml.isCollection(node) ? node.items : []) {
      if (yaml.isPair(item)) path.push(item);
      if (yaml.isMap(node) && yaml.isPair(item) && yaml.isScalar(item.key)) {
        const { value, range } = item.key;
        if (keys.has(value) && !mayRepeat?.(path))
          problem ??= {
            code: "DUPLICATE_KEY",
            message: `the key ${JSON.stringify(value)} appears twice`,
            offset: range![0],
          };
        keys.add(value);
      }
      for (const child of (yaml.isPair(item) ? [item.key, item.value] : [item]).map(measure))
        [size, depth] = [size + child.size, Math.max(depth, 1 + child.depth)];
      if (yaml.isPair(item)) path.pop();
    }
    return Object.assign(extent, { size, depth });
  }
  const extent = { ...measure(root), aliases };
  return { problem, extent };
}

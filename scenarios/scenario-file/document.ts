/** Parses YAML or JSON, and finds the line and column of any value in it. */

import * as yaml from "yaml";
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, visit } from "yaml";
import { type ParsedYaml, parseYaml, YamlLimitError } from "../inputs/yaml-reader.ts";
import { limits } from "./limits.ts";
import { describeMissingSpace, PositionError } from "./position-error.ts";

/** The keys and list indexes that lead from the top of the file to a value. */
export type Path = readonly (string | number)[];

export interface ParsedDocument {
  readonly data: unknown;
  /** In code, a number may come from `seconds()`, so no duration may be a plain number. */
  readonly isFromCode?: true;
  /** Returns "FILE:LINE:COLUMN" for the value at this path, or for its key. */
  locate(path: Path, part: "key" | "value"): string;
  /** True for the value of an option that replaces the file's. See `applyOptionEdits`. */
  isOverride?(path: Path): boolean;
  /** Returns the flag that gave the value at this path. */
  findFlag?(path: Path): string | undefined;
  /** The document without the options that switch its table to on-demand mode. */
  readonly beforeSwitch?: ParsedDocument;
}

/** @throws PositionError for a syntax error or an exceeded limit */
export function parseScenarioDocument(content: string, file: string): ParsedDocument {
  if (content.length > limits.characters) {
    throw new PositionError(
      `${file}:1:1`,
      `the file is too large for a scenario: expected at most ${limits.characters / 1_024} KB`,
    );
  }
  // Text that was copied from a web page may have no-break spaces.
  const text = content
    .replace(/^\uFEFF/, "")
    .replace(/\r\n?/g, "\n")
    .replaceAll("\u00a0", " ");
  let parsed: ParsedYaml;
  try {
    parsed = parseYaml(text, yaml, { logLevel: "warn", schema: "core", stringKeys: true });
  } catch (error) {
    throw new PositionError(`${file}:1:1`, describeLimit(error));
  }
  const { document } = parsed;
  const formatOffset = (offset: number): string => {
    const { line, col } = parsed.locate(offset);
    return `${file}:${Math.max(line, 1)}:${Math.max(col, 1)}`;
  };
  const [warning] = document.warnings;
  const problem =
    parsed.problem ?? (warning && { ...warning, message: warning.message, offset: warning.pos[0] });
  const typo = (problem && parsed.findStrayLine()) ?? findMissingSpace(document, text);
  if (typo) throw new PositionError(formatOffset(typo.offset), typo.message);
  if (problem !== undefined) {
    const language = /\.json$/i.test(file) ? "JSON" : "YAML";
    const cause = syntaxHints[problem.code] ?? problem.message;
    throw new PositionError(formatOffset(problem.offset), `invalid ${language}: ${cause}`);
  }

  try {
    const data = parsed.toData();
    checkSize(data, 0, { values: 0 });
    return { data, locate: (path, part) => formatOffset(findOffset(document, path, part)) };
  } catch (error) {
    throw new PositionError(formatOffset(findFirstAlias(document)), describeLimit(error));
  }
}

/** Finds a key that has swallowed its value. A valid key can have a colon too, as in "w:1: …". */
function findMissingSpace(document: Document, text: string) {
  let found: { readonly offset: number; readonly message: string } | undefined;
  visit(document, {
    Pair(_, { key, value }, ancestors) {
      if (!isScalar(key) || key.type !== "PLAIN") return;
      const [offset, end] = key.range!;
      const source = text.slice(offset, end);
      const parent = ancestors.at(-1);
      const joinsLines = source.includes("\n") && isMap(parent) && !parent.flow;
      const hasValue = value !== null && !joinsLines && !/:[[{]/.test(source);
      const message = hasValue ? undefined : describeMissingSpace(source);
      if (message !== undefined) found ??= { offset, message };
    },
  });
  return found;
}

function findFirstAlias(document: Document): number {
  let offset: number | undefined;
  visit(document, { Alias: (_, alias) => void (offset ??= getOffset(alias)) });
  return offset ?? 0;
}

/** A scenario's own limits are lower than those of YAML files in general. */
function describeLimit(error: unknown): string {
  if (!(error instanceof YamlLimitError)) return (error as Error).message;
  return { characters: tooManyValues, nesting: tooDeep, aliases: error.message }[error.limit];
}

/** Returns the text offset of the value at `path`, or of its nearest ancestor that exists. */
function findOffset(document: Document, path: Path, part: "key" | "value"): number {
  let node: unknown = document.contents;
  let offset = getOffset(node) ?? 0;
  for (const [index, step] of path.entries()) {
    if (isAlias(node)) node = node.resolve(document);
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => isScalar(key) && key.value === step);
      if (pair === undefined) break;
      node = pair.value;
      // A nested block starts on the next line, so its key is the better place to point at.
      const useKey = (part === "key" && index === path.length - 1) || !isScalar(node);
      offset = getOffset(useKey ? pair.key : node) ?? offset;
    } else if (isSeq(node)) {
      node = node.items[Number(step)];
      offset = getOffset(node) ?? offset;
    } else break;
  }
  return offset;
}

const getOffset = (node: unknown): number | undefined =>
  isNode(node) ? node.range?.[0] : undefined;

const syntaxHints: Readonly<Record<string, string>> = {
  DUPLICATE_KEY: "this key appears twice: expected each key only once",
  MULTIPLE_DOCS: "a second document starts here: expected one scenario in each file",
  NON_STRING_KEY: "expected a name as the key",
  TAB_AS_INDENT: "this line is indented with a tab: expected spaces",
};

const tooManyValues = `the file is too large with its aliases expanded: expected at most ${limits.values} values`;
const tooDeep = `values are nested too deeply: expected at most ${limits.depth} levels`;

/** Limits the number and depth of values. */
function checkSize(value: unknown, depth: number, seen: { values: number }): void {
  seen.values += 1;
  if (seen.values > limits.values) throw new RangeError(tooManyValues);
  if (depth > limits.depth) throw new RangeError(tooDeep);
  if (typeof value !== "object" || value === null) return;
  for (const child of Object.values(value)) checkSize(child, depth + 1, seen);
}

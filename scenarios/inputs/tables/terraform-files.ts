/** Parses the files of a Terraform module, and of the local modules that it calls. */

import { asObject, InputError, type JsonObject, tryParseJson } from "../parsing.ts";
import { createUnreadSource } from "./event-sources/event-source.ts";
import type { HclParser } from "./hcl/hcl-expression.ts";
import { describeUnreadScaling, describeUnreadStructure } from "./missing-values.ts";
import { type Impact, type Note, noImpact, warnIgnored } from "./notes.ts";
import type { EventSource } from "./table-resource.ts";
import type { TemplateBudget } from "./template-budget.ts";
import {
  asBlocks,
  isStreamType,
  listSection,
  relevantTypes,
  selectArguments,
} from "./terraform-resource.ts";

/** The texts of a directory's files, by file name. */
export type ModuleTexts = Readonly<Record<string, string>>;

/** A `resource` or `module` block before evaluation. */
export interface Block {
  readonly file: string;
  readonly type: string;
  readonly name: string;
  /** The address within the module, such as "aws_dynamodb_table.orders" or "module.shop". */
  readonly address: string;
  readonly body: JsonObject;
}

export interface ParsedModule {
  /** The unevaluated definitions by reference, such as "var.name", "local.name" or "output.name". */
  readonly definitions: ReadonlyMap<string, unknown>;
  /** The calls of other modules and the resources that can affect a table, by address. */
  readonly blocks: ReadonlyMap<string, Block>;
  readonly providers: readonly JsonObject[];
  /** The `.tfvars` files, in the order in which Terraform loads them. */
  readonly assignments: readonly (readonly [file: string, values: JsonObject])[];
}

export interface LocalModule {
  /** False if only the module's outputs can affect a table. */
  readonly hasBlocks: boolean;
  /** True if it may have a function or a Kinesis resource. */
  readonly hasStreamBlocks?: boolean;
  /** A configuration can have many unrelated modules, so each is parsed on first use. */
  parse(): ParsedModule;
}

const blockPattern =
  /\baws_(?:dynamodb|appautoscaling|lambda_event_source|pipes|osis)_|^[ \t]*module\b|"module"\s*:/m;

export function createModuleLoader(
  hcl: HclParser,
  budget: TemplateBudget,
  readLocalModule?: (path: string) => ModuleTexts | undefined,
) {
  /** The notes about files with invalid syntax. */
  const notes: Note[] = [];
  /** Those of the files that may define a reader of a stream. */
  const unreadSources: EventSource[] = [];
  const modules = new Map<string, LocalModule | undefined>();
  const texts: string[] = [];
  let totalLength = 0;

  function addText(text: string): void {
    texts.push(text);
    totalLength += text.length;
    budget.check("file", totalLength);
  }

  /** Returns an Error for invalid syntax. */
  function parseFile(name: string, text: string): JsonObject | Error {
    addText(text);
    const json = tryParseJson(text);
    budget.checkDocument(json);
    if (json !== undefined) return asObject(json);
    budget.addSource(text);
    try {
      return asObject(hcl.parseFile(name, text));
    } catch (error) {
      if (error instanceof InputError)
        throw new InputError(`cannot read ${name}: ${error.message}`);
      const causes = (error as Error).message.replace(/^parse config: \[(.*)\]$/s, "$1");
      // The later errors usually follow from the first.
      const [cause] = causes.split(` ${name}:`);
      return new InputError(`cannot parse ${name} as Terraform source code: ${cause}`);
    }
  }

  const parseFiles = (files: ModuleTexts, prefix = ""): readonly NamedFile[] =>
    Object.entries(files)
      .sort(byPrecedence)
      .flatMap(([name, text]) => {
        const file = parseFile(prefix + name, text);
        if (!(file instanceof Error)) return [[name, file] as const];
        notes.push(describeInvalidFile(name, prefix + name, text));
        if (/event_source_mapping|aws_pipes_pipe|stream_arn/.test(text))
          unreadSources.push(createUnreadSource(prefix + name, "its syntax is invalid"));
        return [];
      });

  function readModule(path: string): LocalModule | undefined {
    // Terraform loads the `.tfvars` files of the root module only.
    const entries = Object.entries(readLocalModule?.(path) ?? {}).filter(
      ([name]) => !isValuesFile(name),
    );
    if (entries.length === 0) return undefined;
    for (const [, text] of entries) addText(text);
    let parsed: ParsedModule | undefined;
    return {
      hasBlocks: entries.some(([, text]) => blockPattern.test(text)),
      hasStreamBlocks: entries.some(([, text]) => /"aws_(?:lambda|kinesis)_/.test(text)),
      parse() {
        parsed ??= indexModule(parseFiles(Object.fromEntries(entries), `${path}/`));
        return parsed;
      },
    };
  }

  /** Returns undefined if the directory cannot be read. */
  function loadModule(path: string): LocalModule | undefined {
    if (!modules.has(path)) modules.set(path, readModule(path));
    return modules.get(path);
  }

  /**
   * Finds the calls of the root module in the directories above it. Its own directory has no known
   * name, so it is recognized by the given file.
   */
  const findCallers = (fileName: string, text: string): readonly Block[] =>
    ["..", "../..", "../../.."].flatMap((path) => {
      const isOwn = (source: unknown): boolean => {
        const target = resolveLocalSource(path, source);
        return target !== undefined && readLocalModule?.(target)?.[fileName] === text;
      };
      return Object.entries(readLocalModule?.(path) ?? {})
        .filter(([, each]) => each.match(/(?<=\bsource"?\s*[=:]\s*")\.[^"]*/g)?.some(isOwn))
        .flatMap(([name, each]) => {
          const file = parseFile(`${path}/${name}`, each);
          return file instanceof Error ? [] : listBlocks([`${path}/${name}`, file]);
        })
        .filter(({ type, body }) => type === "module" && isOwn(body.source));
    });

  /** True if any file that was read contains the text. */
  const mentions = (part: string): boolean => texts.some((text) => text.includes(part));

  return { notes, unreadSources, parseFile, parseFiles, loadModule, findCallers, mentions };
}

type NamedFile = readonly [name: string, content: JsonObject];

export const isValuesFile = (name: string): boolean => name.includes(".tfvars");

export function indexModule(all: readonly NamedFile[]): ParsedModule {
  const sources = all.filter(([name]) => !isValuesFile(name));
  const named = sources.filter(([name]) => !isOverrideFile(name));
  const files = named.map(([, file]) => file);
  const overrides = sources.filter(([name]) => isOverrideFile(name)).sort(byPrecedence);
  applyOverrides(
    files,
    overrides.map(([, file]) => file),
  );
  const sections = Object.entries({ local: "locals", var: "variable", output: "output" });
  return {
    definitions: indexByFirst(
      sections.flatMap(([root, section]) =>
        listSection(files, section).map(([name, value]) => [`${root}.${name}`, value] as const),
      ),
    ),
    blocks: indexByFirst(named.flatMap(listBlocks).map((block) => [block.address, block] as const)),
    providers: listSection(files, "provider").flatMap(([name, each]) =>
      name === "aws" ? asBlocks(each) : [],
    ),
    assignments: all.filter(([name]) => isValuesFile(name)),
  };
}

/** The first definition of a name wins. */
function indexByFirst<Value>(entries: readonly (readonly [string, Value])[]) {
  const index = new Map<string, Value>();
  for (const [name, value] of entries) if (!index.has(name)) index.set(name, value);
  return index;
}

const listBlocks = ([file, content]: NamedFile): readonly Block[] =>
  [
    ...listSection([content], "resource").filter(
      ([type]) => relevantTypes.test(type) || isStreamType(type),
    ),
    ...asBlocks(content.module).map((named) => ["module", named] as const),
  ].flatMap(([type, named]) =>
    Object.entries(asObject(named)).flatMap(([name, bodies]) =>
      asBlocks(bodies).map((body) => ({
        file,
        type,
        name,
        address: `${type}.${name}`,
        body: selectArguments(type, body),
      })),
    ),
  );

export const isOverrideFile = (name: string): boolean =>
  /(?:^|_)override\.tf(?:\.json)?$/.test(name);

/** Lists the blocks that can define a table, each with the address that identifies it. */
const listOverridableBlocks = (file: JsonObject): readonly (readonly [string, JsonObject])[] =>
  [
    ...listSection([file], "resource").flatMap(([type, named]) =>
      Object.entries(asObject(named)).map(([name, bodies]) => [`${type}.${name}`, bodies] as const),
    ),
    ...["variable", "module", "output", "provider"].flatMap((section) =>
      listSection([file], section).map(([name, bodies]) => [`${section}.${name}`, bodies] as const),
    ),
  ].flatMap(([address, bodies]) =>
    asBlocks(bodies).map((body) => {
      const alias = address.startsWith("provider.") ? `.${body.alias}` : "";
      return [address + alias, body] as const;
    }),
  );

/**
 * Changes the blocks of `files` in place, by the rules in "Override Files" of Terraform's manual.
 * Later overrides take precedence.
 */
function applyOverrides(files: readonly JsonObject[], overrides: readonly JsonObject[]) {
  const blocks = new Map(files.flatMap(listOverridableBlocks));
  for (const [address, body] of overrides.flatMap(listOverridableBlocks)) {
    const original = blocks.get(address);
    if (original !== undefined) mergeBody(original, body);
  }
  const values = new Map(listSection(overrides, "locals"));
  for (const locals of files.flatMap((file) => asBlocks(file.locals))) {
    for (const name of Object.keys(locals))
      if (values.has(name)) Reflect.set(locals, name, values.get(name));
  }
}

/** A nested block replaces all blocks of its type, whether they are dynamic or not. */
function mergeBody(original: JsonObject, override: JsonObject): void {
  const generators = listSection([override], "dynamic");
  const replaced = new Set([...Object.keys(override), ...generators.map(([name]) => name)]);
  const kept = listSection([original], "dynamic").filter(([name]) => !replaced.has(name));
  for (const name of replaced) Reflect.deleteProperty(original, name);
  const dynamic = [...kept, ...generators].map(([name, blocks]) => ({ [name]: blocks }));
  Object.assign(original, override, { dynamic });
}

function describeInvalidFile(name: string, path: string, text: string): Note {
  const warn = (impact: Impact) =>
    warnIgnored(path, `Ignored ${path}: it is not valid Terraform source code.`, impact);
  if (isValuesFile(name) || isOverrideFile(name) || /"aws_dynamodb_(?:global|table_r)/.test(text))
    return warn(describeUnreadStructure(`the content of ${path} (correct its syntax)`));
  const mayScale =
    text.includes("aws_appautoscaling_") ||
    (/^[ \t]*module\b/m.test(text) && /dynamo|scal/i.test(text));
  return warn(mayScale ? describeUnreadScaling(path) : noImpact);
}

/** Terraform loads terraform.tfvars first and then the other files in alphabetical order. */
function byPrecedence(
  [left]: readonly [string, unknown],
  [right]: readonly [string, unknown],
): number {
  const key = (name: string) => (name.startsWith("terraform.tfvars") ? ` ${name}` : name);
  return key(left) < key(right) ? -1 : 1;
}

/** Returns the directory of a local `source`, relative to the root module, and otherwise undefined. */
export function resolveLocalSource(callerPath: string, source: unknown): string | undefined {
  if (typeof source !== "string" || !/^\.\.?(?:[/\\]|$)/.test(source) || source.includes("${"))
    return undefined;
  const parts: string[] = [];
  for (const part of `${callerPath}/${source}`.split(/[/\\]/)) {
    if (part === ".." && (parts.at(-1) ?? "..") !== "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return parts.join("/") || ".";
}

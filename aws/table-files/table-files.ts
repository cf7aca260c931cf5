/** Reads table definitions from files, for the `--table` flag and the `tables` option. */

import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { InputError, isObject, rethrowIfMisencoded } from "../../scenarios/inputs/parsing.ts";
import { decodeText } from "../files/text-decoding.ts";
import { type ParseTableOptions, parseTables } from "./table-definition.ts";

/**
 * A `CreateTable` input, or the path of a file that defines tables, such as a CloudFormation
 * template or Terraform source code. "FILE#NAME" selects one of its tables.
 */
export type TableSource = object | string;

/**
 * Replaces each path in the `tables` option with the tables of its file.
 *
 * @throws RangeError if the option or a file is invalid
 */
export function loadTables(sources: readonly TableSource[]): readonly object[] {
  if (!Array.isArray(sources)) throw new RangeError(`tables: expected a list of ${sourceForms}`);
  return sources.flatMap((source: unknown, index) => {
    if (isObject(source)) return [source];
    if (typeof source !== "string") {
      throw new RangeError(`tables[${index}] is ${String(source)}: expected ${sourceForms}`);
    }
    try {
      return parseTableFile(source, ".", readTableFile, parseTables).map(({ request }) => request);
    } catch (error) {
      throw error instanceof InputError ? new RangeError(error.message) : error;
    }
  });
}

const sourceForms = "CreateTable inputs or paths of template files";

function readTableFile(path: string): string {
  try {
    return [...decodeText([readFileSync(path)])].join("").replace(/\r\n?/g, "\n");
  } catch (error) {
    throw new InputError(`cannot read the table file ${path}: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

/**
 * @param reference "FILE" or "FILE#NAME", relative to `directory`
 * @param read receives paths that are also relative to `directory`
 */
export function parseTableFile<Parsed>(
  reference: string,
  directory: string,
  read: (path: string) => string,
  parse: (text: string, options: ParseTableOptions) => Parsed,
): Parsed {
  const [from, name] = splitReference(reference, read);
  const readDirectory = (path: string, isWanted: (file: string) => boolean) =>
    Object.fromEntries(
      readdirSync(resolve(directory, dirname(from), path), { withFileTypes: true })
        .filter((file) => !file.isDirectory() && isModuleFile(file.name) && isWanted(file.name))
        .map(({ name }) => [name, read(join(dirname(from), path, name))]),
    );
  const readModuleFiles = () =>
    isSourceFile(from) ? readDirectory(".", (file) => file !== basename(from)) : {};
  const readLocalModule = (path: string) => {
    try {
      return readDirectory(path, isSourceFile);
    } catch (error) {
      rethrowIfMisencoded(error);
      return undefined; // The module is reported like a remote one.
    }
  };
  const readIncludedFile = (path: string) => read(join(dirname(from), path));
  const readVariableFiles = () => {
    const paths = isSourceFile(from) ? listVariableFiles(resolve(directory, dirname(from))) : [];
    return Object.fromEntries(
      paths.flatMap((path) => {
        try {
          return [[path, readIncludedFile(path)]];
        } catch {
          return []; // An empty or encrypted file must not make the table fail.
        }
      }),
    );
  };
  const listFiles = () => {
    try {
      return readdirSync(resolve(directory, dirname(from)), { withFileTypes: true }).flatMap(
        (file) => (file.isDirectory() ? [] : file.name),
      );
    } catch {
      return [".env"]; // A directory that cannot be listed may have one.
    }
  };
  return parse(read(from), {
    from,
    name,
    readModuleFiles,
    readLocalModule,
    readVariableFiles,
    readIncludedFile,
    listFiles,
  });
}

/** Limits the time that the search for other variable files takes in a large repository. */
const maxSearchedDirectories = 500;

/** Lists the `.tfvars` files in and below a module's directory that need `-var-file`. */
function listVariableFiles(root: string): readonly string[] {
  const paths: string[] = [];
  const prefixes = [""];
  for (const prefix of prefixes) {
    const entries = listVisibleEntries(join(root, prefix));
    // A directory with source code is another module, which has its own variables.
    if (prefix && entries.some(({ name }) => isSourceFile(name))) continue;
    for (const entry of entries) {
      const path = prefix + entry.name;
      if (entry.isDirectory()) {
        if (prefixes.length < maxSearchedDirectories) prefixes.push(`${path}/`);
      } else if (/\.tfvars(?:\.json)?$/.test(path) && (prefix || !isModuleFile(path)))
        paths.push(path);
    }
  }
  return paths.sort();
}

function listVisibleEntries(directory: string) {
  try {
    return readdirSync(directory, { withFileTypes: true }).filter(
      ({ name }) => !/^\.|^node_modules$/.test(name),
    );
  } catch {
    return [];
  }
}

/** A "#" starts the table's name, unless it is part of the name of a file that exists. */
function splitReference(
  reference: string,
  read: (path: string) => string,
): readonly [file: string, table?: string] {
  const [, file, table] = /^(.*)#([^#/\\]+)$/s.exec(reference) ?? [];
  if (file === undefined) return [reference];
  try {
    read(reference);
    return [reference];
  } catch {
    return [file, table!];
  }
}

/** True if Terraform loads a file with this name automatically. */
export const isModuleFile = (name: string): boolean =>
  /^[^.].*\.tf(?:\.json)?$|(?:^terraform|\.auto)\.tfvars(?:\.json)?$/.test(name);

const isSourceFile = (name: string): boolean => /\.tf(?:\.json)?$/.test(name);

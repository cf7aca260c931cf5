import { resolve } from "node:path";
import {
  type ParseTableOptions,
  parseMaskedTable,
  parseMaskedTables,
  parseTable,
  parseTables,
  type TableDefinition,
} from "../../aws/table-files/table-definition.ts";
import { parseTableFile } from "../../aws/table-files/table-files.ts";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import { InputError, type JsonObject } from "../../scenarios/inputs/parsing.ts";
import { expected } from "../../scenarios/inputs/tables/find-tables.ts";
import {
  type ParameterValues,
  UnknownParameterError,
} from "../../scenarios/inputs/tables/parameters.ts";
import { maskedTexts, type Secrets } from "../../scenarios/inputs/tables/secrets.ts";
import { readText } from "../files/text-file.ts";
import { describeSystemError, UsageError, withUsageErrors } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";
import { readParsedTable, type UserTable } from "./stored-table.ts";
import { parseUserTable, reduceParameters } from "./used-parameters.ts";

/**
 * Reads the table that a file defines. If it defines several, "FILE#NAME" selects one.
 *
 * @throws UsageError that names the type of an unusable file and what was expected
 */
export const readUserTable = (
  io: Io,
  tableFlag: string,
  flags: FlagOptions,
  needsRealNames: boolean,
): UserTable =>
  parseFile(io.directory, tableFlag, (text, file) =>
    parseUserTable(text, { ...file, ...flags }, needsRealNames),
  );

export const readTable = (io: Io, tableFlag: string): DescribedTable =>
  readTableFrom(io.directory, tableFlag);

type FlagOptions = Pick<ParseTableOptions, "parameters" | "load">;

/** @param onRead receives the absolute path and the text of each file that defines the table */
export const readTableFrom = (
  directory: string,
  reference: string,
  onRead?: OnRead,
): DescribedTable =>
  parseFile(
    directory,
    reference,
    (text, file) => readParsedTable(text, reference) ?? parseTable(text, file).described,
    onRead,
  );

/**
 * Reads a scenario file's table with those parameters that its file declares, because the others
 * may belong to another table file.
 */
export const readParameterizedTable = (
  directory: string,
  reference: string,
  given: ParameterValues,
) =>
  parseFile(directory, reference, (text, file) => {
    /** The error message for each name that the file does not declare. */
    const unknown = new Map<string, string>();
    const parsed = readParsedTable(text, reference);
    if (parsed !== undefined) return { described: parsed, unknown };
    function parse(values: ParameterValues, secrets?: Secrets): TableDefinition {
      const parameters = Object.fromEntries(
        Object.entries(values).filter(([name]) => !unknown.has(name)),
      );
      try {
        return parseMaskedTable(text, { ...file, parameters }, secrets);
      } catch (error) {
        if (!(error instanceof UnknownParameterError) || values !== given) throw error;
        unknown.set(error.parameter, error.message);
        return parse(values, secrets);
      }
    }
    const secrets: Secrets = new Set();
    try {
      const definition = parse(given, secrets);
      const source = {
        definitions: [definition],
        secrets,
        parse: (values: ParameterValues) => [parse(values)],
      };
      return { described: definition.described, unknown, source };
    } catch (error) {
      // A misspelled name may be the reason why a value is missing.
      if (error instanceof InputError)
        throw new InputError([error.message, ...unknown.values()].join("; "));
      throw error;
    }
  });

type OnRead = (path: string, text: string) => void;

/**
 * Reads every table that a file defines, in the API's format, and prints what was ignored or
 * assumed. "FILE#NAME" selects only one.
 */
export function readTableShapes(
  io: Io,
  tableFlag: string,
  flags?: FlagOptions,
): readonly JsonObject[] {
  const parse = (text: string, file: ParseTableOptions) => parseTables(text, { ...file, ...flags });
  return parseFile(io.directory, tableFlag, parse).map(({ request, described }) => {
    for (const { kind, text } of described.noteDetails ?? []) {
      if (kind === "not-billed") continue; // A server computes no bill.
      io.err.write(`quorate: note: table ${printable(`${described.name}: ${text}`)}\n`);
    }
    maskedTexts.set(request, maskedTexts.get(described) ?? []);
    return request;
  });
}

/** Returns the values that a printed command needs to serve the same tables, without secrets. */
export function reduceShapeParameters(
  { directory }: Io,
  tableFlags: readonly string[],
  given: ParameterValues,
): ParameterValues {
  const files = tableFlags.map((tableFlag) =>
    parseFile(directory, tableFlag, (text, file) => {
      const secrets: Secrets = new Set();
      return {
        definitions: parseMaskedTables(text, { ...file, parameters: given }, secrets),
        secrets,
        parse: (parameters: ParameterValues) => parseMaskedTables(text, { ...file, parameters }),
      };
    }),
  );
  return reduceParameters(given, files, "served");
}

function parseFile<Parsed>(
  directory: string,
  reference: string,
  parse: (text: string, options: ParseTableOptions) => Parsed,
  onRead?: OnRead,
): Parsed {
  const read = (path: string): string => {
    const text = readTableFile(directory, path);
    onRead?.(resolve(directory, path), text);
    return text;
  };
  return withUsageErrors(() => parseTableFile(reference, directory, read, parse));
}

function readTableFile(directory: string, from: string): string {
  try {
    return readText(resolve(directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the table file ${from || '""'}: ${describeSystemError(error)}; expected ${expected}`,
      { cause: error },
    );
  }
}

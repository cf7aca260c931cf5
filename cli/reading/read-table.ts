import { resolve } from "node:path";
import { type ParseTableOptions, parseTable, parseTables } from "../../aws/table-definition.ts";
import { parseTableFile } from "../../aws/table-files.ts";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import type { JsonObject } from "../../scenarios/inputs/parsing.ts";
import { expected } from "../../scenarios/inputs/tables/find-tables.ts";
import type { Io } from "../io.ts";
import { printable } from "../terminal/printable.ts";
import { describeSystemError, UsageError, withUsageErrors } from "../usage-error.ts";
import { readText } from "./text-file.ts";

/**
 * Reads the table that a file defines. If it defines several, "FILE#NAME" selects one.
 *
 * @throws UsageError that names the type of an unusable file and what was expected
 */
export function readTable(io: Io, tableFlag: string): DescribedTable {
  return parseFile(io, tableFlag, parseTable).described;
}

/**
 * Reads every table that a file defines, in the API's format, and prints what was ignored or
 * assumed. "FILE#NAME" selects only one.
 */
export function readTableShapes(io: Io, tableFlag: string): readonly JsonObject[] {
  return parseFile(io, tableFlag, parseTables).map(({ request, described }) => {
    for (const note of described.notes ?? []) {
      if (note.includes("in the bill")) continue; // A server computes no bill.
      // A note ends with the flags of `run` and `plan` that override it, which do not apply here.
      const text = note.replace(/ \(--[^()]*\)\.$/, ".");
      io.err.write(`quorate: note: table ${printable(`${request.TableName}: ${text}`)}\n`);
    }
    return request;
  });
}

function parseFile<Parsed>(
  io: Io,
  tableFlag: string,
  parse: (text: string, options: ParseTableOptions) => Parsed,
): Parsed {
  const read = (path: string): string => readTableFile(io, path);
  return withUsageErrors(() => parseTableFile(tableFlag, io.directory, read, parse));
}

function readTableFile(io: Io, from: string): string {
  try {
    return readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the table file ${from || '""'}: ${describeSystemError(error)}; expected ${expected}`,
    );
  }
}

import { resolve } from "node:path";
import { type ParseTableOptions, parseTable, parseTables } from "../../aws/table-definition.ts";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import type { Part } from "../../scenarios/inputs/parsing.ts";
import { expected } from "../../scenarios/inputs/tables/find-tables.ts";
import type { Io } from "../io.ts";
import { systemReason, UsageError, withUsageErrors } from "../usage-error.ts";
import { readText } from "./text-file.ts";

/**
 * The table that a file describes; of several, the one behind "#".
 *
 * @throws UsageError that names the kind of a file that cannot be used, and what would do
 */
export function readTable(io: Io, given: string): DescribedTable {
  return parseFile(io, given, parseTable).described;
}

/** Every table that a file describes, in the shape of the API; or the one behind "#". */
export function readTableShapes(io: Io, given: string): readonly Part[] {
  return parseFile(io, given, parseTables).map(({ request }) => request);
}

function parseFile<Parsed>(
  io: Io,
  given: string,
  parse: (text: string, options: ParseTableOptions) => Parsed,
): Parsed {
  const [, from = given, name] = /^(.*)#([^#/\\]+)$/s.exec(given) ?? [];
  return withUsageErrors(() => parse(textOf(io, from), { from, name }));
}

function textOf(io: Io, from: string): string {
  try {
    return readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the table ${from || '""'}: ${systemReason(error)}; expected ${expected}`,
    );
  }
}

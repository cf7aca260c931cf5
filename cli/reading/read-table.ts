import { readdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { type ParseTableOptions, parseTable, parseTables } from "../../aws/table-definition.ts";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import type { JsonObject } from "../../scenarios/inputs/parsing.ts";
import { expected } from "../../scenarios/inputs/tables/find-tables.ts";
import type { Io } from "../io.ts";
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

/** Reads every table that a file defines, in the API's format. "FILE#NAME" selects only one. */
export function readTableShapes(io: Io, tableFlag: string): readonly JsonObject[] {
  return parseFile(io, tableFlag, parseTables).map(({ request }) => request);
}

function parseFile<Parsed>(
  io: Io,
  tableFlag: string,
  parse: (text: string, options: ParseTableOptions) => Parsed,
): Parsed {
  const [, from = tableFlag, name] = /^(.*)#([^#/\\]+)$/s.exec(tableFlag) ?? [];
  const readModuleFiles = () => readTerraformModule(io, from);
  return withUsageErrors(() => parse(readTableFile(io, from), { from, name, readModuleFiles }));
}

/** Reads the other files that Terraform would load from the directory of a `.tf` file. */
function readTerraformModule(io: Io, from: string): Readonly<Record<string, string>> {
  if (!/\.tf(?:\.json)?$/.test(from)) return {};
  const isLoaded = /^[^.].*\.tf(?:\.json)?$|(?:^terraform|\.auto)\.tfvars(?:\.json)?$/;
  return Object.fromEntries(
    readdirSync(dirname(resolve(io.directory, from)), { withFileTypes: true })
      .filter(
        (file) => !file.isDirectory() && isLoaded.test(file.name) && file.name !== basename(from),
      )
      .map(({ name }) => [name, readTableFile(io, join(dirname(from), name))]),
  );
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

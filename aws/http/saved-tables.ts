/**
 * Persists tables across server restarts. Each table has one file, with its description on the
 * first line and one item on each following line.
 */

import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ApiResponse } from "../operations/call.ts";
import type { OwnedFiles } from "./owned-files.ts";

type Call = (operation: string, input: unknown) => Promise<ApiResponse>;
type JsonObject = Readonly<Record<string, unknown>>;

const fileExtension = ".jsonl";

export interface SavedTable {
  /** The table in `DescribeTable` format. */
  readonly table: JsonObject;
  readonly items: readonly unknown[];
}

/**
 * Loads the saved tables. A missing folder is created and has no tables.
 *
 * @throws RangeError if a file is invalid
 */
export async function loadSavedTables(
  files: OwnedFiles,
  warn?: (message: string) => void,
): Promise<readonly SavedTable[]> {
  const { folder } = files;
  await mkdir(folder, { recursive: true });
  const names = (await readdir(folder)).filter((name) => name.endsWith(fileExtension));
  const saved: SavedTable[] = [];
  for (const name of names.sort()) {
    const text = await readFile(join(folder, name), "utf8");
    const [table, ...items] = text
      .trimEnd()
      .split("\n")
      .map((line, index) => parseLine(line, `${name}:${index + 1}`));
    if (typeof table?.TableName !== "string") {
      throw new RangeError(
        `${name}:1 is not a table description: repair the file or move it out of ${folder}`,
      );
    }
    const expectedName = `${table.TableName}${fileExtension}`;
    // Take ownership only of a file that is named after its table. The server never saves a table
    // under another name, so any other file is the user's copy.
    if (name === expectedName) files.adopt(name, text);
    if (name === expectedName || !names.includes(expectedName)) saved.push({ table, items });
    else warn?.(`${name} was not loaded, because ${expectedName} contains the same table`);
  }
  return saved;
}

function parseLine(line: string, where: string): JsonObject {
  try {
    return JSON.parse(line) as JsonObject;
  } catch {
    throw new RangeError(
      `${where} is not valid JSON: expected a table or an item; repair the file or move it out of the folder`,
    );
  }
}

/** Writes the saved items back. The tables must already exist. */
export async function restoreItems(saved: readonly SavedTable[], call: Call): Promise<void> {
  for (const { table, items } of saved) {
    for (const Item of items)
      await callWithRetries(call, "PutItem", { TableName: table.TableName, Item });
  }
}

/** Saves all tables and removes the files of deleted tables. */
export async function saveTables(files: OwnedFiles, call: Call): Promise<void> {
  const saved = new Set<string>();
  const conflicts: string[] = [];
  for (const TableName of await listTableNames(call)) {
    const { Table } = await callWithRetries(call, "DescribeTable", { TableName });
    const { TableStatus } = Table as JsonObject;
    if (TableStatus === "DELETING") continue;
    const lines = [JSON.stringify(Table)];
    // A table that is being created has no items and cannot be scanned.
    for (let from: unknown; TableStatus !== "CREATING"; ) {
      const page = {
        TableName,
        ConsistentRead: true,
        ...(from ? { ExclusiveStartKey: from } : {}),
      };
      const { Items, LastEvaluatedKey } = await callWithRetries(call, "Scan", page);
      for (const item of Items as readonly object[]) lines.push(JSON.stringify(item));
      from = LastEvaluatedKey;
      if (from === undefined) break;
    }
    const name = `${TableName}${fileExtension}`;
    saved.add(name);
    if (!(await files.write(name, `${lines.join("\n")}\n`))) conflicts.push(name);
  }
  await files.deleteAllExcept(saved);
  if (conflicts.length === 0) return;
  throw new RangeError(
    `cannot save ${conflicts.join(", ")}: another program created or changed a file of that name; move it out of ${files.folder}`,
  );
}

async function listTableNames(call: Call): Promise<readonly string[]> {
  const names: string[] = [];
  for (let from: unknown; ; ) {
    const input = from === undefined ? {} : { ExclusiveStartTableName: from };
    const { TableNames, LastEvaluatedTableName } = await callWithRetries(call, "ListTables", input);
    names.push(...(TableNames as readonly string[]));
    from = LastEvaluatedTableName;
    if (from === undefined) return names;
  }
}

/** Calls an operation, and retries after throttling or a timeout. */
async function callWithRetries(call: Call, operation: string, input: object): Promise<JsonObject> {
  for (let attempt = 1; ; attempt += 1) {
    const { status, body } = await call(operation, input);
    if (status === 200) return body as JsonObject;
    if (attempt === 100) throw new Error(`${operation}: ${JSON.stringify(body)}`);
  }
}

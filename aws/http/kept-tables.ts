/** Tables that outlive the server: a file for each, with the table in its first line and an item in each other. */

import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Answer } from "../operations/call.ts";
import type { OwnedFiles } from "./owned-files.ts";

type Call = (operation: string, input: unknown) => Promise<Answer>;
type Part = Readonly<Record<string, unknown>>;

const ending = ".jsonl";

export interface Kept {
  /** As `DescribeTable` tells it. */
  readonly table: Part;
  readonly items: readonly unknown[];
}

/** Throws a RangeError for a file that is damaged; a folder that does not exist has no tables. */
export async function readKept(
  files: OwnedFiles,
  warn?: (message: string) => void,
): Promise<readonly Kept[]> {
  const { folder } = files;
  await mkdir(folder, { recursive: true });
  const names = (await readdir(folder)).filter((name) => name.endsWith(ending));
  const kept: Kept[] = [];
  for (const name of names.sort()) {
    const text = await readFile(join(folder, name), "utf8");
    const [table, ...items] = text
      .trimEnd()
      .split("\n")
      .map((line, index) => parsed(line, `${name}:${index + 1}`));
    if (typeof table?.TableName !== "string") {
      throw new RangeError(
        `${name}:1 is not a table description: repair the file or move it out of ${folder}`,
      );
    }
    const ownName = `${table.TableName}${ending}`;
    // A server never saves a table under another name, so such a file is the user's copy.
    if (name === ownName) files.adopt(name, text);
    if (name === ownName || !names.includes(ownName)) kept.push({ table, items });
    else warn?.(`${name} was not loaded, because ${ownName} contains the same table`);
  }
  return kept;
}

function parsed(line: string, where: string): Part {
  try {
    return JSON.parse(line) as Part;
  } catch {
    throw new RangeError(
      `${where} is damaged: expected a table or an item as JSON; repair the file or move it out of the folder`,
    );
  }
}

/** Puts back what was kept; the tables are there. */
export async function putBack(kept: readonly Kept[], call: Call): Promise<void> {
  for (const { table, items } of kept) {
    for (const Item of items) await told(call, "PutItem", { TableName: table.TableName, Item });
  }
}

/** Saves all tables and removes the files of deleted tables. */
export async function keepTables(files: OwnedFiles, call: Call): Promise<void> {
  const kept = new Set<string>();
  const conflicts: string[] = [];
  for (const TableName of await namesOf(call)) {
    const { Table } = await told(call, "DescribeTable", { TableName });
    const { TableStatus } = Table as Part;
    if (TableStatus === "DELETING") continue;
    const lines = [JSON.stringify(Table)];
    // One that is being created has no items yet, and cannot be asked for them.
    for (let from: unknown; TableStatus !== "CREATING"; ) {
      const page = {
        TableName,
        ConsistentRead: true,
        ...(from ? { ExclusiveStartKey: from } : {}),
      };
      const { Items, LastEvaluatedKey } = await told(call, "Scan", page);
      for (const item of Items as readonly object[]) lines.push(JSON.stringify(item));
      from = LastEvaluatedKey;
      if (from === undefined) break;
    }
    const name = `${TableName}${ending}`;
    kept.add(name);
    if (!(await files.write(name, `${lines.join("\n")}\n`))) conflicts.push(name);
  }
  await files.deleteAllExcept(kept);
  if (conflicts.length === 0) return;
  throw new RangeError(
    `cannot save ${conflicts.join(", ")}: another program created or changed a file of that name; move it out of ${files.folder}`,
  );
}

async function namesOf(call: Call): Promise<readonly string[]> {
  const names: string[] = [];
  for (let from: unknown; ; ) {
    const input = from === undefined ? {} : { ExclusiveStartTableName: from };
    const { TableNames, LastEvaluatedTableName } = await told(call, "ListTables", input);
    names.push(...(TableNames as readonly string[]));
    from = LastEvaluatedTableName;
    if (from === undefined) return names;
  }
}

/** Tries again what was throttled or not answered. */
async function told(call: Call, operation: string, input: object): Promise<Part> {
  for (let attempt = 1; ; attempt += 1) {
    const { status, body } = await call(operation, input);
    if (status === 200) return body as Part;
    if (attempt === 100) throw new Error(`${operation}: ${JSON.stringify(body)}`);
  }
}

/**
 * Imports table files: `.jsonl` files with a table description on the first line and one item on
 * each following line. Release 0.1.0 saved tables in this format. A file is imported once and is
 * never changed or deleted.
 */

import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Line, readLines } from "../../../aws/storage/read-lines.ts";
import type { SavedState } from "../../../aws/storage/saved-state.ts";
import { describeReadFailure, openTableStore } from "../../../aws/storage/table-store.ts";
import {
  asObject,
  isObject,
  type JsonObject,
  tryParseJson,
} from "../../../scenarios/inputs/parsing.ts";
import type { AttributeValue, Document } from "../../../sim/systems/dynamodb/documents/document.ts";
import { readValue } from "../../../sim/systems/dynamodb/documents/read-value.ts";
import { convertDescription } from "./described-table.ts";

type Warn = (message: string) => void;

const extension = ".jsonl";

/**
 * Adds the tables of the files that have not been imported yet to the data file, all in one atomic
 * write. The caller must have locked the folder.
 *
 * @throws RangeError with the file and line, if a file is invalid
 */
export async function importTableFiles(
  folder: string,
  startTime: number,
  warn: Warn = () => {},
): Promise<void> {
  try {
    const names = readdirSync(folder).filter((name) => isTableFile(join(folder, name)));
    if (names.length === 0) return;
    const store = openTableStore(folder, warn);
    const imported = await loadTables(folder, names.sort(), store.state, startTime, warn);
    if (imported.length === 0) return;
    store.saveSnapshot();
    warn(`imported ${imported.join(", ")}; changes are now saved only in ${store.file.path}`);
  } catch (error) {
    throw describeReadFailure(folder, error);
  }
}

/** The folder can be a project's own, with unrelated logs of any size. */
function isTableFile(path: string): boolean {
  if (!path.endsWith(extension) || !statSync(path, { throwIfNoEntry: false })?.isFile())
    return false;
  const file = openSync(path, "r");
  try {
    const start = Buffer.alloc(1 << 16);
    return start.subarray(0, readSync(file, start)).includes('"TableName"');
  } finally {
    closeSync(file);
  }
}

/** Returns the names of the files that were loaded. */
async function loadTables(
  folder: string,
  names: readonly string[],
  state: SavedState,
  startTime: number,
  warn: Warn,
): Promise<readonly string[]> {
  const imported: string[] = [];
  for (const name of names) {
    const path = join(folder, name);
    const content = readFileSync(path);
    const hash = createHash("sha256").update(content).digest("hex");
    if (state.imported.get(name) === hash) continue;
    const [first, ...items] = readLines(content);
    let line = first;
    try {
      const description = first && parseObject(first, "a table description");
      const table = description?.TableName;
      if (description === undefined || typeof table !== "string") {
        throw new RangeError("expected a table description with a TableName");
      }
      // The file that is named after the table takes precedence over copies of it.
      const ownName = `${table}${extension}`;
      if (state.tables.has(table) || (name !== ownName && names.includes(ownName))) {
        warn(`${name} was not loaded, because the folder already has the table ${table}`);
        continue;
      }
      state.setTable(await convertDescription(description, startTime));
      for (line of items) state.loadItem(table, readItem(parseObject(line, "an item")));
    } catch (error) {
      const reason = (error as Error).message;
      throw new RangeError(
        `${path}:${line?.number ?? 1}: ${reason}; repair the file or move it out of the folder`,
      );
    }
    state.imported.set(name, hash);
    imported.push(name);
  }
  return imported;
}

function parseObject({ text, isUtf8 }: Line, expected: string): JsonObject {
  if (!isUtf8) throw new RangeError("expected text in UTF-8");
  const json = tryParseJson(text);
  if (isObject(json) && !Array.isArray(json)) return json;
  throw new RangeError(`expected ${expected} as a JSON object on one line`);
}

const readItem = (json: JsonObject): Document =>
  Object.fromEntries(
    Object.entries(json).map(([name, value]) => {
      try {
        return [name, readAttribute(value)];
      } catch (error) {
        throw new RangeError(
          `expected a value such as {"S": "text"} for the attribute ${name} (${(error as Error).message})`,
        );
      }
    }),
  );

/** Unlike `readValue`, accepts any attribute name, as earlier releases did. */
function readAttribute(json: unknown): AttributeValue {
  const fields = asObject(json);
  const { M: map, L: list } = Object.keys(fields).length === 1 ? fields : asObject(undefined);
  if (Array.isArray(list)) return { L: list.map(readAttribute) };
  if (!isObject(map) || Array.isArray(map)) return readValue(json);
  const entries = Object.entries(map).map(([name, value]) => [name, readAttribute(value)]);
  return { M: Object.fromEntries(entries) };
}

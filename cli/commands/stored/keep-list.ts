import { existsSync } from "node:fs";
import { join } from "node:path";
import { storedPage, storedPageSign } from "../../../reports/stored/stored-page.ts";
import type { StoredEntry } from "../../../reports/stored/stored-view.ts";
import type { Io } from "../../io.ts";
import { shown, writingInto } from "../../run-store/store.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { UsageError } from "../../usage-error.ts";
import { storedEntries } from "./entries.ts";
import { textOf } from "./folders.ts";

const listFile = "index.html";

/**
 * Writes `index.html` into the folder, and says what it lists.
 *
 * @throws UsageError where somebody else's is there, or nothing to list
 */
export function writeList(io: Io, folder: string): readonly StoredEntry[] {
  const path = join(folder, listFile);
  if (existsSync(path) && !isOurs(path)) {
    throw new UsageError(
      `${shown(io, path)} is no list of stored runs: expected a folder without an ${listFile}`,
    );
  }
  const entries = storedEntries(folder);
  if (entries.length === 0) {
    throw new UsageError(
      `nothing is stored in ${shown(io, folder)}: expected a folder that \`quorate run\` or \`quorate sweep\` wrote into`,
    );
  }
  const page = storedPage({ name: shown(io, folder), entries });
  writingInto(io, folder, () => replaceFile(path, [page]));
  return entries;
}

/** Adds what has just been stored, where somebody has asked for a list of the store. */
export function renewList(io: Io): void {
  const store = join(io.directory, "store");
  if (!isOurs(join(store, listFile))) return;
  try {
    writeList(io, store);
  } catch (error) {
    // What was run is kept, and the next run may list it.
    if (!(error instanceof UsageError)) throw error;
  }
}

const isOurs = (path: string): boolean => textOf(path)?.includes(storedPageSign) === true;

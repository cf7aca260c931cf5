import { existsSync } from "node:fs";
import { join } from "node:path";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { renderStoredPage, storedPageMarker } from "../../../reports/stored/stored-page.ts";
import type { StoredEntry } from "../../../reports/stored/stored-view.ts";
import { tryReadFile } from "../../files/folders.ts";
import { UsageError } from "../../process/usage-error.ts";
import { canReplace, isEmptyFile, replaceOutputFile } from "../../run-store/existing-files.ts";
import { appendPageHash } from "../../run-store/output-record.ts";
import { displayPath, withFolderWriteError } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { listStoredEntries } from "./entries.ts";

const listFile = "index.html";

/**
 * Writes `index.html` into the folder and returns the entries that it lists.
 *
 * @throws UsageError if the folder has an `index.html` that Quorate did not write, or has nothing
 * to list
 */
export function writeStoreIndex(io: Io, folder: string): readonly StoredEntry[] {
  const path = join(folder, listFile);
  const isFree = !existsSync(path) || (isEmptyFile(path) && canReplace(io, path));
  if (!isFree && !isGeneratedIndex(path)) {
    throw new UsageError(
      `cannot overwrite ${displayPath(io, path)}, because Quorate did not write it: expected a folder without an ${listFile}`,
    );
  }
  const entries = listStoredEntries(folder);
  if (entries.length === 0) {
    throw new UsageError(
      `no stored runs in ${displayPath(io, folder)}: expected an output folder of \`quorate run\` or \`quorate sweep\``,
    );
  }
  const page = renderStoredPage(
    shortenPaths({ name: displayPath(io, folder), entries }, io.directory, [
      folder,
      ...entries.flatMap(({ paths = [] }) => paths),
    ]),
  );
  withFolderWriteError(io, folder, () => replaceOutputFile(io, path, [appendPageHash(page)]));
  return entries;
}

/** Updates the store's list page with newly stored results, if the user has created that page. */
export function updateStoreIndex(io: Io): void {
  const store = join(io.directory, "store");
  if (!isGeneratedIndex(join(store, listFile))) return;
  try {
    writeStoreIndex(io, store);
  } catch (error) {
    // Ignore a usage error. The run is already stored, and a later update can still list it.
    if (!(error instanceof UsageError)) throw error;
  }
}

const isGeneratedIndex = (path: string): boolean =>
  tryReadFile(path)?.includes(storedPageMarker) === true;

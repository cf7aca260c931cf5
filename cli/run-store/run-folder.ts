/** The folder of one run or comparison. */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { relativeUrl, tryReadFile } from "../files/folders.ts";
import { completionMarker, isOverviewPage } from "../formats/output-markers.ts";
import type { Io } from "../terminal/io.ts";
import { canReplace, writeNote } from "./existing-files.ts";
import { commitFiles, rejectFilesInTheWay, type StagedFolder } from "./output-folder.ts";
import { findOwners, isInside, listHashes, type OutputOwner } from "./output-record.ts";
import { chooseFolder, displayPath } from "./store.ts";

export const reportFileNames: readonly string[] = ["report.html", "results.json", completionMarker];

const eventFileNames = ["history.jsonl", "history.txt", "trace.jsonl", "trace.bin"];

export const listRunFileNames = ({ reportOnly }: { readonly reportOnly?: boolean }) =>
  reportOnly ? reportFileNames : [...reportFileNames, ...eventFileNames];

/**
 * Like `chooseFolder`, for a command that will write the named files.
 *
 * @throws UsageError if one of them would replace a file of the user
 */
export function chooseRunFolder(
  io: Io,
  kind: OutputOwner["kind"],
  scenario: string,
  out: string | undefined,
  names: readonly string[],
): string {
  const root = chooseFolder(io, scenario, out);
  const paths = names.map((name) => join(root, name));
  rejectFilesInTheWay(io, { kind, root }, paths);
  return root;
}

/** Commits a run or comparison, and reports the files that now describe an earlier one. */
export function commitRunFolder(
  io: Io,
  owner: OutputOwner,
  staged: StagedFolder,
  out: string | undefined,
): void {
  const { folder } = staged;
  const isReplacement = existsSync(join(folder, "report.html"));
  commitFiles(io, owner, staged, {
    replaces: (path) => isInside(folder, path),
    isExclusive: out === undefined,
  });
  if (!isReplacement) return;
  const kept = eventFileNames.filter((name) => {
    const path = join(folder, name);
    return isFromAnotherRun(path) && canReplace(io, path);
  });
  if (kept.length > 0)
    writeNote(io, `${displayPath(io, folder)} still has ${joinWithAnd(kept)} of an earlier run`);
  // An overview replaces its own page later.
  if (owner.root === folder) noteOutdatedOverview(io, dirname(folder), [folder]);
}

/** Reports an overview in `root` that links to runs in the given folders, which were replaced. */
export function noteOutdatedOverview(io: Io, root: string, replaced: readonly string[]): void {
  const page = join(root, "overview.html");
  if (!isOverviewPage(page)) return;
  const text = tryReadFile(page) ?? "";
  const linked = replaced
    .filter((folder) => text.includes(`href="${relativeUrl(root, join(folder, "report.html"))}`))
    .map((folder) => displayPath(io, folder));
  if (linked.length === 0) return;
  const runs = `${linked.length === 1 ? "run" : "runs"} in ${joinWithAnd(linked)}`;
  writeNote(io, `${displayPath(io, page)} links to the replaced ${runs}, so it is out of date`);
}

/** True if the file exists, but the record shows that the folder's run did not write it. */
export function isFromAnotherRun(path: string): boolean {
  if (!existsSync(path)) return false;
  const [owner] = findOwners(join(dirname(path), completionMarker));
  return owner !== undefined && listHashes([owner], path).length === 0;
}

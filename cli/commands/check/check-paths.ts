import { basename, dirname } from "node:path";
import {
  checkDbcop,
  checkEtcd,
  checkQuorateHistory,
  checkText,
  type HistoryCheckOptions,
  type HistoryCheckResult,
} from "../../../properties/checks/history-files/check-text.ts";
import { readEtcdReport } from "../../../properties/checks/history-files/etcd-operations.ts";
import { detectHistoryFormat } from "../../../properties/checks/history-files/format-detection.ts";
import type { EtcdFile } from "../../../properties/checks/history-files/objects/etcd-stores.ts";
import { heldByReader, scratchFile } from "../../files/scratch-file.ts";
import { UsageError } from "../../process/usage-error.ts";
import { displayPath } from "../../run-store/store.ts";
import { createCaseReader } from "../../run-store/stored-cases.ts";
import type { Io } from "../../terminal/io.ts";
import { findHistoryPaths, readAnyHistory, withErrorLocation } from "./history-file.ts";

/** The result for one file, or for one case in a file. */
export interface CheckedFile extends HistoryCheckResult {
  /** The path as it is shown to the user. */
  readonly file: string;
}

export interface RejectedFile {
  /** The path as the user specified it. */
  readonly file: string;
  readonly error: string;
}

export type PathCheckResult = readonly CheckedFile[] | RejectedFile;

export const isRejectedFile = (found: PathCheckResult): found is RejectedFile => "error" in found;

/**
 * Checks the histories at the given paths in order. etcd reports come last, because all files of a
 * report are checked together.
 */
export function* checkPaths(
  io: Io,
  paths: readonly string[],
  options: HistoryCheckOptions,
): Generator<PathCheckResult> {
  const etcdFilesByFolder = new Map<string, EtcdFile[]>();
  for (const inputPath of paths) {
    for (const path of findHistoryPaths(io, inputPath)) {
      yield* catchUsageError(inputPath, function* () {
        const { name, text } = readAnyHistory(io, path);
        if (text instanceof Uint8Array) {
          yield runCheck(name, options, () => [checkDbcop(text, options)]);
        } else if (typeof text !== "string") {
          yield runCheck(name, options, () => checkChunks(path, text, options));
        } else if (
          withErrorLocation(name, () => options.format ?? detectHistoryFormat(text)) === "etcd"
        ) {
          const file = { name, ...withErrorLocation(name, () => readEtcdReport(text)) };
          etcdFilesByFolder.set(findReportFolder(path), [
            ...(etcdFilesByFolder.get(findReportFolder(path)) ?? []),
            file,
          ]);
        } else yield runCheck(name, options, () => checkText(text, options));
      });
    }
  }
  for (const [folder, files] of etcdFilesByFolder) {
    const name = files.length === 1 ? files[0]!.name : displayPath(io, folder) || ".";
    yield* catchUsageError(name, function* () {
      yield runCheck(name, options, () => [checkEtcd(files, options)]);
    });
  }
}

/** Checks a Quorate history of any length without loading it all into memory. */
function checkChunks(
  path: string,
  text: Iterable<string>,
  options: HistoryCheckOptions,
): ReturnType<typeof checkText> {
  if ((options.format ?? "quorate") !== "quorate") return checkText([...text].join(""), options);
  const scratch = scratchFile(heldByReader);
  try {
    const readCase = createCaseReader(path);
    return checkQuorateHistory(text, options, scratch).map((each) => ({
      ...each,
      case: each.case && readCase(each.case),
    }));
  } finally {
    scratch.close();
  }
}

/** Returns the folder of a file's etcd report, which has one subfolder per client. */
function findReportFolder(path: string): string {
  const folder = dirname(path);
  return /^client-\d+$/.test(basename(folder)) ? dirname(folder) : folder;
}

function* catchUsageError(
  file: string,
  work: () => Generator<PathCheckResult>,
): Generator<PathCheckResult> {
  try {
    yield* work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    yield { file, error: error.message };
  }
}

function runCheck(
  name: string,
  { level }: HistoryCheckOptions,
  check: () => ReturnType<typeof checkText>,
): readonly CheckedFile[] {
  const results = withErrorLocation(name, check);
  const nonTransactional = results.find(({ outcome }) => !("level" in outcome));
  if (level !== undefined && nonTransactional !== undefined) {
    throw new UsageError(
      `--level ${level} does not apply to ${name}, which is a ${nonTransactional.model} history: expected a history of transactions`,
    );
  }
  return results.map((each) => ({ file: name, ...each }));
}

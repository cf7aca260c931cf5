import { existsSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { isDbcop } from "../../../properties/checks/history-files/dbcop-binary.ts";
import { FormatError } from "../../../properties/checks/history-files/format-error.ts";
import { isLineDelimitedQuorateHistory } from "../../../properties/checks/history-files/quorate-history.ts";
import { listFolder } from "../../files/temp-paths.ts";
import { readInDetectedMode } from "../../files/text-file.ts";
import { readMarker } from "../../formats/output-markers.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { formatStoredReplay } from "../../run-store/replay-command.ts";
import { isFromAnotherRun } from "../../run-store/run-folder.ts";
import { displayPath, isFolder, isReplayable } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";

export interface HistoryFile<Content = string> {
  /** The path as it is shown to the user. */
  readonly name: string;
  readonly path: string;
  readonly text: Content;
}

/** The whole text, or its chunks. */
type HistoryText = string | Iterable<string>;

/**
 * Reads a history file, or the `history.jsonl` in a run's folder.
 *
 * @throws UsageError if the file cannot be read
 */
export const readHistoryFile = (io: Io, inputPath: string): HistoryFile<HistoryText> =>
  readWithUsageErrors(
    io,
    findHistoryPaths(io, inputPath)[0]!,
    (path) =>
      readInDetectedMode(path, {
        shouldReadInChunks: isLineDelimitedQuorateHistory,
      }) as HistoryText,
  );

/**
 * Reads a path returned by `findHistoryPaths`. A binary history is returned as bytes and a Quorate
 * history as chunks.
 *
 * @throws UsageError if the file cannot be read
 */
export const readAnyHistory = (
  io: Io,
  path: string,
): HistoryFile<string | Uint8Array | Iterable<string>> =>
  readWithUsageErrors(io, path, () =>
    readInDetectedMode(path, {
      isBinary: isDbcop,
      shouldReadInChunks: isLineDelimitedQuorateHistory,
    }),
  );

function readWithUsageErrors<Content extends string | Uint8Array | Iterable<string>>(
  io: Io,
  path: string,
  read: (path: string) => Content,
): HistoryFile<Content> {
  const name = displayPath(io, path);
  if (basename(path) === historyNames[0] && !existsSync(path) && isReplayable(dirname(path))) {
    throw new UsageError(
      `${name} does not exist, as after a run with --report-only: write it with \`${formatWriteCommand(io, dirname(path))}\``,
    );
  }
  const toReadError = (error: unknown): UsageError =>
    new UsageError(
      `cannot read ${name}: ${describeSystemError(error)}; expected a history file or the folder of a run`,
    );
  // Chunks are read lazily, so errors during iteration must also be converted to a UsageError.
  const withConvertedErrors = function* (chunks: Iterable<string>): Generator<string> {
    try {
      yield* chunks;
    } catch (error) {
      throw toReadError(error);
    }
  };
  try {
    const text = read(path);
    const isInMemory = typeof text === "string" || text instanceof Uint8Array;
    return {
      name,
      path,
      text: isInMemory ? text : (withConvertedErrors(text as Iterable<string>) as never),
    };
  } catch (error) {
    throw toReadError(error);
  }
}

function formatWriteCommand(io: Io, folder: string): string {
  const scenario = String(readMarker(folder)?.scenario);
  return `${formatStoredReplay(displayPath(io, folder), { scenario })} --write-files`;
}

/** History file names to look for in a folder: Quorate's, then Jepsen's three equivalent files. */
const historyNames = ["history.jsonl", "history.edn", "history.txt", "jepsen.log"];

/**
 * Resolves a path to history files: the file itself, the history in a run's folder, or the files of
 * all clients in an etcd report.
 */
export function findHistoryPaths(io: Io, inputPath: string): readonly string[] {
  const absolutePath = resolve(io.directory, inputPath);
  if (!isFolder(absolutePath)) return [absolutePath];
  const found = historyNames
    .map((name) => join(absolutePath, name))
    .find((path) => existsSync(path));
  if (found !== undefined && isFromAnotherRun(found)) {
    const other = isReplayable(absolutePath)
      ? `, or write the run's history with \`${formatWriteCommand(io, absolutePath)}\``
      : "";
    throw new UsageError(
      `${displayPath(io, found)} does not belong to the latest result in its folder: specify the file itself${other}`,
    );
  }
  if (found !== undefined) return [found];
  const clients = listFolder(absolutePath)
    .filter((name) => /^client-\d+$/.test(name))
    .flatMap((name) =>
      ["operations.json", "watch.json"].map((file) => join(absolutePath, name, file)),
    )
    .filter((path) => existsSync(path));
  return clients.length > 0 ? clients : [join(absolutePath, historyNames[0]!)];
}

/** Runs `work` and converts a FormatError into a UsageError of the form "FILE, line 7: …". */
export function withErrorLocation<Result>(file: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new UsageError(`${file}, line ${error.line}: ${error.message}`);
  }
}

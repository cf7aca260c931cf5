import { existsSync, readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { isDbcop } from "../../../properties/stored/dbcop-binary.ts";
import { FormatError } from "../../../properties/stored/format-error.ts";
import { isOwnByLine } from "../../../properties/stored/own-history.ts";
import type { Io } from "../../io.ts";
import { readAsSuits } from "../../reading/text-file.ts";
import { shown } from "../../run-store/store.ts";
import { systemReason, UsageError } from "../../usage-error.ts";

/** A file with a history in it. */
export interface HistoryFile<Content = string> {
  /** As the user would type it. */
  readonly name: string;
  /** The whole path. */
  readonly path: string;
  readonly text: Content;
}

/** Reads a history, or of a run's folder its `history.jsonl`. @throws UsageError if it cannot */
export const readHistoryFile = (io: Io, given: string): HistoryFile<string | Iterable<string>> =>
  read(io, historyPaths(io, given)[0]!, (path) => {
    return readAsSuits(path, { isForPieces: isOwnByLine }) as string | Iterable<string>;
  });

/** Reads one of `historyPaths`; what is binary is bytes, ours is in pieces. @throws UsageError if it cannot */
export const readAnyHistory = (
  io: Io,
  path: string,
): HistoryFile<string | Uint8Array | Iterable<string>> =>
  read(io, path, () => {
    const onRemark = (sentence: string): void => io.err.write(`${shown(io, path)}: ${sentence}\n`);
    return readAsSuits(path, { isBinary: isDbcop, isForPieces: isOwnByLine }, { onRemark });
  });

function read<Content extends string | Uint8Array | Iterable<string>>(
  io: Io,
  path: string,
  read: (path: string) => Content,
): HistoryFile<Content> {
  const name = shown(io, path);
  const refusal = (error: unknown): UsageError =>
    new UsageError(
      `cannot read ${name}: ${systemReason(error)}; expected a history, or the folder of a run`,
    );
  const guarded = function* (pieces: Iterable<string>): Generator<string> {
    const texts = pieces[Symbol.iterator]();
    for (;;) {
      let next: IteratorResult<string>;
      try {
        next = texts.next();
      } catch (error) {
        throw refusal(error);
      }
      if (next.done) return;
      yield next.value;
    }
  };
  try {
    const text = read(path);
    const isWhole = typeof text === "string" || text instanceof Uint8Array;
    return { name, path, text: isWhole ? text : (guarded(text as Iterable<string>) as never) };
  } catch (error) {
    throw refusal(error);
  }
}

/** What folders keep their history in: ours, and those of Jepsen, which say the same three times. */
const historyNames = ["history.jsonl", "history.edn", "history.txt", "jepsen.log"];

/** The files meant: of a run's folder its history, of a report of etcd those of all clients. */
export function historyPaths(io: Io, given: string): readonly string[] {
  const whole = resolve(io.directory, given);
  if (!existsSync(whole) || !statSync(whole).isDirectory()) return [whole];
  const found = historyNames.map((name) => join(whole, name)).find((path) => existsSync(path));
  if (found !== undefined) return [found];
  const clients = namesIn(whole)
    .filter((name) => /^client-\d+$/.test(name))
    .flatMap((name) => ["operations.json", "watch.json"].map((file) => join(whole, name, file)))
    .filter((path) => existsSync(path));
  return clients.length > 0 ? clients : [join(whole, historyNames[0]!)];
}

/** Of a folder that cannot be read none: its history cannot be either, and that says why. */
function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** Does it; a FormatError becomes the sentence "FILE, line 7: …". @throws UsageError */
export function sayingWhere<Result>(file: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new UsageError(`${file}, line ${error.line}: ${error.message}`);
  }
}

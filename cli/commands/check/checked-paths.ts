import { basename, dirname } from "node:path";
import {
  type Asked,
  checkDbcop,
  checkEtcd,
  checkOwn,
  checkText,
} from "../../../properties/stored/check-text.ts";
import { readEtcdReport } from "../../../properties/stored/etcd-operations.ts";
import type { EtcdFile } from "../../../properties/stored/objects/etcd-stores.ts";
import { recognised } from "../../../properties/stored/recognised.ts";
import type { Io } from "../../io.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { shown } from "../../run-store/store.ts";
import { UsageError } from "../../usage-error.ts";
import type { CheckedFile } from "./checked-file.ts";
import { historyPaths, readAnyHistory, sayingWhere } from "./history-file.ts";

/** A file that could not be judged, and why. */
export interface Refused {
  /** As the user gave it. */
  readonly file: string;
  readonly error: string;
}

export type Found = readonly CheckedFile[] | Refused;

export const isRefused = (found: Found): found is Refused => "error" in found;

/** Judges what lies at the paths given, one after another; reports of etcd last, each as a whole. */
export function* checkedPaths(io: Io, given: readonly string[], asked: Asked): Generator<Found> {
  const reports = new Map<string, EtcdFile[]>();
  for (const each of given) {
    for (const path of historyPaths(io, each)) {
      yield* orRefused(each, function* () {
        const { name, text } = readAnyHistory(io, path);
        if (text instanceof Uint8Array) {
          yield judged(name, asked, () => [checkDbcop(text, asked)]);
        } else if (typeof text !== "string") {
          yield judged(name, asked, () => checkPieces(text, asked));
        } else if (sayingWhere(name, () => asked.format ?? recognised(text)) === "etcd") {
          const file = { name, ...sayingWhere(name, () => readEtcdReport(text)) };
          reports.set(reportOf(path), [...(reports.get(reportOf(path)) ?? []), file]);
        } else yield judged(name, asked, () => checkText(text, asked));
      });
    }
  }
  for (const [folder, files] of reports) {
    const name = files.length === 1 ? files[0]!.name : shown(io, folder) || ".";
    yield* orRefused(name, function* () {
      yield judged(name, asked, () => [checkEtcd(files, asked)]);
    });
  }
}

/** One of our own histories, of any length. */
function checkPieces(text: Iterable<string>, asked: Asked): ReturnType<typeof checkText> {
  if ((asked.format ?? "quorate") !== "quorate") return checkText([...text].join(""), asked);
  const scratch = scratchFile();
  try {
    return checkOwn(text, asked, scratch);
  } finally {
    scratch.close();
  }
}

/** The folder of a report has one for each client. */
function reportOf(path: string): string {
  const folder = dirname(path);
  return /^client-\d+$/.test(basename(folder)) ? dirname(folder) : folder;
}

function* orRefused(file: string, work: () => Generator<Found>): Generator<Found> {
  try {
    yield* work();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    yield { file, error: error.message };
  }
}

function judged(
  name: string,
  { level }: Asked,
  check: () => ReturnType<typeof checkText>,
): readonly CheckedFile[] {
  const found = sayingWhere(name, check);
  const other = found.find(({ outcome }) => !("level" in outcome));
  if (level !== undefined && other !== undefined) {
    throw new UsageError(
      `--level ${level} says nothing of ${name}, a ${other.model}: expected transactions`,
    );
  }
  return found.map((each) => ({ file: name, ...each }));
}

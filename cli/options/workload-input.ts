import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { readLogText } from "../../scenarios/inputs/request-log/read-log.ts";
import type { ColumnTaken, RecordedLog } from "../../sim/client/request-log/recorded-log.ts";
import { presets } from "../../sim/client/workload/presets.ts";
import { recorded, type Workload } from "../../sim/client/workload/workload.ts";
import { didYouMean } from "../../sim/parts/nearest.ts";
import type { Io } from "../io.ts";
import { type FileKind, kindOf } from "../reading/file-kind.ts";
import { metricsAsLog } from "../reading/metrics/metrics-as-log.ts";
import { looksLikeMetrics, readMetrics } from "../reading/metrics/metrics-file.ts";
import { readAsSuits } from "../reading/text-file.ts";
import type { WorkloadSource } from "../run-store/run-file.ts";
import { scratchFile } from "../run-store/scratch-file.ts";
import { systemReason, UsageError } from "../usage-error.ts";
import { flagOf, type LoadTexts, readTold } from "./workload/told-load.ts";

/** The load that was asked for in place of the scenario's own. */
export interface WorkloadInput {
  readonly source: WorkloadSource;
  readonly workload: Workload;
  /** The log it was read from; absent for a preset. */
  readonly log?: RecordedLog;
}

/** What became of a log's lines, for `--json`. */
export interface WorkloadReading {
  readonly lines: number;
  readonly good: number;
  readonly rejected: number;
  /** The first of them, in the order of the log. */
  readonly rejectedLines: readonly { readonly line: number; readonly why: string }[];
  /** Which of its names were taken for what. */
  readonly columns: readonly ColumnTaken[];
  /** What else was taken for granted. */
  readonly remarks: readonly string[];
}

const presetPrefix = "preset:";

/** Beyond it a run takes days. */
const mostScale = 1_000;

/**
 * A workload that comes with quorate ("preset:ycsb-a"), or a request log in a file.
 *
 * @throws UsageError for a preset that does not exist, or a file without requests
 */
export function chooseWorkload(
  io: Io,
  from: string,
  scale: number,
  told: LoadTexts = {},
): WorkloadInput {
  if (!from.startsWith(presetPrefix)) return readWorkload(io, from, scale, told);
  refuseTold(told, `${from} has keys and sizes of its own`);
  const name = from.slice(presetPrefix.length);
  if (scale > mostScale) {
    throw new UsageError(
      `--scale is "${scale}": expected at most ${mostScale} for a preset, which has thousands of requests a second`,
    );
  }
  const chosen = presets.find((preset) => preset.name === name);
  if (chosen !== undefined)
    return { source: { from, scale }, workload: chosen.workload({ scale }) };
  const names = presets.map((preset) => preset.name);
  throw new UsageError(`unknown workload preset "${name}"${didYouMean(name, names)}`);
}

function readWorkload(io: Io, from: string, scale: number, told: LoadTexts): WorkloadInput {
  const hash = createHash("sha256");
  const { log, kind } = readLog(io, from, told, (bytes) => hash.update(bytes));
  if (log.times.length === 0) {
    if (kind !== undefined) throw new UsageError(`${from} is ${kind.is}: expected ${kind.instead}`);
    const [first] = log.rejected;
    const nothing = log.columns?.length ? "there is nothing below the header" : "the file is empty";
    const reason = first === undefined ? nothing : `in line ${first.line}, ${first.why}`;
    throw new UsageError(`no line of ${from} is a request: ${reason}`);
  }
  refuseEndless(log, from, scale);
  const source = { from, sha256: hash.digest("hex"), scale };
  return { source, workload: recorded({ log, scale, reads: "eventual" }), log };
}

const mostDays = 31;

/** Idle time costs time, too: a year takes more than an hour. */
function refuseEndless({ times }: RecordedLog, from: string, scale: number): void {
  const days = (times.at(-1) ?? 0) / scale / 86_400_000_000;
  if (days <= mostDays) return;
  throw new UsageError(
    `${from} goes on for ${Math.ceil(days)} days: expected at most ${mostDays}; --scale makes it shorter`,
  );
}

/** Undefined for a preset, which has no lines. */
export const readingOf = ({ log }: WorkloadInput): WorkloadReading | undefined =>
  log && {
    lines: log.times.length + log.rejectedCount,
    good: log.times.length,
    rejected: log.rejectedCount,
    rejectedLines: log.rejected.map(({ line, why }) => ({ line, why })),
    columns: log.columns ?? [],
    remarks: log.remarks ?? [],
  };

/** Only what metrics leave open can be told beside a file. */
function refuseTold(told: LoadTexts, why: string): void {
  const [name] = Object.keys(readTold(told).load);
  if (name === undefined) return;
  throw new UsageError(`${flagOf(name)} goes with CloudWatch metrics, and ${why}`);
}

interface ReadLog {
  readonly log: RecordedLog;
  /** What else the file looks like. */
  readonly kind: FileKind | undefined;
}

function readLog(
  io: Io,
  from: string,
  told: LoadTexts,
  onBytes: (bytes: Uint8Array) => void,
): ReadLog {
  const remarks: string[] = [];
  const onRemark = (sentence: string): number => remarks.push(sentence);
  let kind: FileKind | undefined;
  try {
    const text = readAsSuits(
      resolve(io.directory, from),
      { isForPieces: (beginning) => !looksLikeMetrics(beginning) },
      { onBytes, onRemark },
    );
    let pieces = typeof text === "string" ? [text] : (text as Iterable<string>);
    if (typeof text === "string" && looksLikeMetrics(text)) {
      const metrics = metricsAsLog(readMetrics(text), readTold(told).load);
      remarks.push(metrics.remark);
      pieces = metrics.pieces;
    } else refuseTold(told, `${from} has keys and sizes of its own`);
    const log = readLogText(
      seen(pieces, (beginning) => {
        const found = kindOf(beginning);
        // A log that is damaged has sentences of its own.
        if (found?.flag !== "--workload") kind = found;
      }),
      { scratch: scratchFile() },
    );
    return { log: { ...log, remarks: [...remarks, ...(log.remarks ?? [])] }, kind };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    if (error instanceof RangeError && kind !== undefined) {
      throw new UsageError(`${from} is ${kind.is}: expected ${kind.instead}`);
    }
    // A RangeError is the reader's own sentence about the header.
    if (error instanceof RangeError || (error instanceof Error && "code" in error)) {
      throw new UsageError(`cannot read the workload ${from}: ${systemReason(error)}`);
    }
    throw error;
  }
}

/** The same pieces; the first is shown on its way. */
function* seen(pieces: Iterable<string>, show: (beginning: string) => void): Generator<string> {
  let isFirst = true;
  for (const piece of pieces) {
    if (isFirst) show(piece);
    isFirst = false;
    yield piece;
  }
}

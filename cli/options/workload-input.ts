import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { detectFileKind, type FileKind } from "../../scenarios/inputs/file-kind.ts";
import { metricsAsLog } from "../../scenarios/inputs/metrics/metrics-as-log.ts";
import { looksLikeMetrics, readMetrics } from "../../scenarios/inputs/metrics/metrics-file.ts";
import { readLogText } from "../../scenarios/inputs/request-log/read-log.ts";
import {
  parseWorkloadFlags,
  toFlagName,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { ColumnMapping, RecordedLog } from "../../sim/client/request-log/recorded-log.ts";
import { presets } from "../../sim/client/workload/presets.ts";
import { recorded, type Workload } from "../../sim/client/workload/workload.ts";
import { didYouMean } from "../../sim/parts/nearest.ts";
import type { Io } from "../io.ts";
import { readInDetectedMode } from "../reading/text-file.ts";
import type { WorkloadSource } from "../run-store/run-file.ts";
import { scratchFile } from "../run-store/scratch-file.ts";
import { describeSystemError, UsageError, withUsageErrors } from "../usage-error.ts";

/** A workload from `--workload`, which replaces the scenario's own. */
export interface WorkloadInput {
  readonly source: WorkloadSource;
  readonly workload: Workload;
  /** The request log that it was read from. Absent for a preset. */
  readonly log?: RecordedLog;
}

/** Statistics from parsing a request log, for `--json`. */
export interface LogParseStats {
  readonly lines: number;
  /** The number of lines that were parsed as requests. */
  readonly good: number;
  readonly rejected: number;
  /** The first few rejected lines, in log order. */
  readonly rejectedLines: readonly { readonly line: number; readonly why: string }[];
  /** How the log's columns were interpreted. */
  readonly columns: readonly ColumnMapping[];
  /** Other assumptions that were made while reading the log. */
  readonly remarks: readonly string[];
}

const presetPrefix = "preset:";

/** With a larger scale, a run would take days. */
const maxScale = 1_000;

/**
 * Loads a built-in workload, such as "preset:ycsb-a", or a request log file.
 *
 * @throws UsageError for an unknown preset or a file without requests
 */
export function chooseWorkload(
  io: Io,
  from: string,
  scale: number,
  flags: WorkloadFlagValues = {},
): WorkloadInput {
  if (!from.startsWith(presetPrefix)) return readWorkload(io, from, scale, flags);
  rejectWorkloadFlags(flags, `${from} defines its own keys and item sizes`);
  const name = from.slice(presetPrefix.length);
  if (scale > maxScale) {
    throw new UsageError(
      `--scale ${scale} is too large: expected at most ${maxScale} for a preset, which already sends thousands of requests per second`,
    );
  }
  const chosen = presets.find((preset) => preset.name === name);
  if (chosen !== undefined)
    return { source: { from, scale }, workload: chosen.workload({ scale }) };
  const names = presets.map((preset) => preset.name);
  throw new UsageError(`unknown workload preset "${name}"${didYouMean(name, names)}`);
}

function readWorkload(
  io: Io,
  from: string,
  scale: number,
  flags: WorkloadFlagValues,
): WorkloadInput {
  const hash = createHash("sha256");
  const { log, kind } = readLog(io, from, flags, (bytes) => hash.update(bytes));
  if (log.times.length === 0) {
    if (kind !== undefined) throw new UsageError(`${from} is ${kind.is}: expected ${kind.instead}`);
    const [firstRejectedLine] = log.rejected;
    const emptyReason = log.columns?.length
      ? "the file contains only a header"
      : "the file is empty";
    const reason =
      firstRejectedLine === undefined
        ? emptyReason
        : `in line ${firstRejectedLine.line}, ${firstRejectedLine.why}`;
    throw new UsageError(`${from} contains no valid requests: ${reason}`);
  }
  rejectLongLog(log, from, scale);
  const source = { from, sha256: hash.digest("hex"), scale };
  return { source, workload: recorded({ log, scale, reads: "eventual" }), log };
}

const maxDays = 31;

/**
 * Rejects a log that spans more than `maxDays` after scaling. Even idle time is slow to simulate: a
 * year takes more than an hour.
 */
function rejectLongLog({ times }: RecordedLog, from: string, scale: number): void {
  const days = (times.at(-1) ?? 0) / scale / 86_400_000_000;
  if (days <= maxDays) return;
  throw new UsageError(
    `${from} spans ${Math.ceil(days)} days: expected at most ${maxDays}; use --scale to replay it faster`,
  );
}

/** Returns undefined for a preset, which has no log to parse. */
export const getLogParseStats = ({ log }: WorkloadInput): LogParseStats | undefined =>
  log && {
    lines: log.times.length + log.rejectedCount,
    good: log.times.length,
    rejected: log.rejectedCount,
    rejectedLines: log.rejected.map(({ line, why }) => ({ line, why })),
    columns: log.columns ?? [],
    remarks: log.remarks ?? [],
  };

/**
 * Throws a UsageError if any workload flag was given. With `--workload`, these flags are allowed
 * only for CloudWatch metrics, which lack keys and item sizes.
 */
function rejectWorkloadFlags(flags: WorkloadFlagValues, why: string): void {
  const [name] = Object.keys(withUsageErrors(() => parseWorkloadFlags(flags)).load);
  if (name === undefined) return;
  throw new UsageError(
    `${toFlagName(name)} can be combined with --workload only for CloudWatch metrics; ${why}`,
  );
}

interface ParsedLog {
  readonly log: RecordedLog;
  /**
   * The detected file type, if the file looks like something other than a log. `is` describes the
   * file, and `instead` describes what was expected.
   */
  readonly kind: FileKind | undefined;
}

function readLog(
  io: Io,
  from: string,
  flags: WorkloadFlagValues,
  onBytes: (bytes: Uint8Array) => void,
): ParsedLog {
  const remarks: string[] = [];
  const onRemark = (sentence: string): number => remarks.push(sentence);
  let kind: FileKind | undefined;
  try {
    const text = readInDetectedMode(
      resolve(io.directory, from),
      { isForPieces: (beginning) => !looksLikeMetrics(beginning) },
      { onBytes, onRemark },
    );
    let pieces = typeof text === "string" ? [text] : (text as Iterable<string>);
    if (typeof text === "string" && looksLikeMetrics(text)) {
      const metrics = metricsAsLog(
        readMetrics(text),
        withUsageErrors(() => parseWorkloadFlags(flags)).load,
      );
      remarks.push(metrics.remark);
      pieces = metrics.pieces;
    } else rejectWorkloadFlags(flags, `${from} defines its own keys and item sizes`);
    const log = readLogText(
      peekFirstChunk(pieces, (beginning) => {
        const detectedKind = detectFileKind(beginning);
        // The detected type is kept only for files that `--workload` does not accept. The log
        // reader reports its own errors for the other files.
        if (detectedKind?.flag !== "--workload") kind = detectedKind;
      }),
      { scratch: scratchFile() },
    );
    return { log: { ...log, remarks: [...remarks, ...(log.remarks ?? [])] }, kind };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    if (error instanceof RangeError && kind !== undefined) {
      throw new UsageError(`${from} is ${kind.is}: expected ${kind.instead}`);
    }
    // A RangeError is the log reader's description of an invalid header.
    if (error instanceof RangeError || (error instanceof Error && "code" in error)) {
      throw new UsageError(`cannot read the workload ${from}: ${describeSystemError(error)}`);
    }
    throw error;
  }
}

/** Yields the chunks unchanged, and passes the first one to `inspect`. */
function* peekFirstChunk(
  pieces: Iterable<string>,
  inspect: (beginning: string) => void,
): Generator<string> {
  let isFirst = true;
  for (const piece of pieces) {
    if (isFirst) inspect(piece);
    isFirst = false;
    yield piece;
  }
}

import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { getCapacityModel, isUserTable } from "../../scenarios/engine/case-demand.ts";
import { averageItemBytes, type DescribedTable } from "../../scenarios/engine/described-table.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { detectFileKind, type FileKind } from "../../scenarios/inputs/file-kind.ts";
import { inferItemSize, metricsAsLog } from "../../scenarios/inputs/metrics/metrics-as-log.ts";
import {
  looksLikeMetrics,
  type Metrics,
  readMetrics,
} from "../../scenarios/inputs/metrics/metrics-file.ts";
import type { MetricsTable } from "../../scenarios/inputs/metrics/select-series.ts";
import { readLogText } from "../../scenarios/inputs/request-log/read-log.ts";
import { maskedTexts } from "../../scenarios/inputs/tables/secrets.ts";
import {
  parseWorkloadFlags,
  toFlagName,
  type WorkloadFlagValues,
} from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { ColumnMapping, RecordedLog } from "../../sim/client/request-log/recorded-log.ts";
import { presets } from "../../sim/client/workload/presets.ts";
import { recorded, type Workload } from "../../sim/client/workload/workload.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { bytesText, countText } from "../../sim/parts/text/number-text.ts";
import { heldByReader, scratchFile } from "../files/scratch-file.ts";
import { locateSecrets, readSecrets, type SecretPositions } from "../files/secret-positions.ts";
import { readInDetectedMode } from "../files/text-file.ts";
import type { WorkloadSource } from "../formats/run-types.ts";
import { describeSystemError, UsageError, withUsageErrors } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";

/** A workload from `--workload`, which replaces the scenario's own. */
export interface WorkloadInput {
  readonly source: WorkloadSource;
  readonly workload: Workload;
  /** The request log that it was read from. Absent for a preset. */
  readonly log?: RecordedLog;
  /** The CloudWatch metrics from which the log was generated, if any. */
  readonly sourceMetrics?: Metrics;
}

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

/** If CloudWatch metrics exceed either threshold, a note suggests `quorate plan`. */
const slowRunRequests = 500_000;
const slowRunMicros = 86_400_000_000;

/** With a larger scale, a run would take days. */
const maxScale = 1_000;

/** CloudWatch metrics from `--workload`, not converted to requests. */
export interface MetricsInput {
  readonly source: WorkloadSource;
  readonly metrics: Metrics;
}

export interface WorkloadFileOptions {
  readonly scale?: number;
  readonly flags?: WorkloadFlagValues | undefined;
  /** The table from `--table`, whose name and key schema select the data to read. */
  readonly table?: Partial<DescribedTable> | undefined;
  /** Without `table`, the names in its own tables select the series of metrics. */
  readonly scenario?: Scenario | undefined;
  /** Those of the stored run that `table` is from. */
  readonly secretPositions?: SecretPositions | undefined;
}

/**
 * Loads the value of `--workload` for the event simulation, which needs individual requests.
 *
 * @throws UsageError for an unknown preset or a file without requests
 */
export function chooseWorkload(io: Io, from: string, options: WorkloadFileOptions): WorkloadInput {
  const { scale = 1, flags = {}, table = {} } = options;
  const input = readWorkloadFile(io, from, options);
  if (!("metrics" in input)) return input;
  const { metrics, source } = input;
  const log = withFileErrors(from, () => {
    const mean = averageItemBytes(table);
    const inferred = mean && inferItemSize(metrics, mean);
    const { keys, itemBytes = inferred, ...unused } = parseLoad(flags);
    const { pieces, remark, length, requests } = metricsAsLog(metrics, { keys, itemBytes });
    rejectLongLog(length, from, scale);
    if (requests > slowRunRequests || length / scale > slowRunMicros) {
      io.err.write(
        `quorate: simulating the ${countText(requests)} requests of ${from} can take minutes or hours; \`quorate plan\` takes the same options and answers in seconds\n`,
      );
    }
    const converted = readLogText(pieces, { scratch: scratchFile(heldByReader), length });
    if (converted.times.length === 0) throw new RangeError("its metrics imply no requests");
    const ignored = Object.keys(unused).map(toFlagName).join(", ");
    const flagRemarks =
      ignored === "" ? [] : [`ignored ${ignored}: the metrics define the requests`];
    return { ...converted, remarks: [...(metrics.remarks ?? []), remark, ...flagRemarks] };
  });
  return { ...toWorkloadInput(log, source), sourceMetrics: metrics };
}

/**
 * Loads a built-in workload such as "preset:ycsb-a", a request log, or CloudWatch metrics.
 *
 * @throws UsageError for an unknown preset or a file that cannot be read
 */
export function readWorkloadFile(
  io: Io,
  from: string,
  options: WorkloadFileOptions = {},
): WorkloadInput | MetricsInput {
  const { scale = 1, flags = {}, table = {}, secretPositions } = options;
  if (from.startsWith(presetPrefix)) return choosePreset(from, scale, flags);
  if (flags.length !== undefined) {
    throw new UsageError(
      `--duration can be combined with --workload only for a preset; ${from} has its own length`,
    );
  }
  const hash = createHash("sha256");
  const path = resolve(io.directory, from);
  if (secretPositions)
    withFileErrors(from, () => maskedTexts.set(table, readSecrets(path, secretPositions)));
  const { positions, watch } = locateSecrets(maskedTexts.get(table) ?? []);
  const content = withFileErrors(from, () =>
    readContent(io, from, options, (bytes) => hash.update(bytes), watch),
  );
  const source = {
    from,
    sha256: hash.digest("hex"),
    scale,
    ...(positions.length > 0 && { secretPositions: positions }),
  };
  return "times" in content ? toWorkloadInput(content, source) : { source, metrics: content };
}

function choosePreset(
  from: string,
  scale: number,
  { length: _, ...flags }: WorkloadFlagValues,
): WorkloadInput {
  rejectWorkloadFlags(
    flags,
    `${from} defines its own keys and item sizes. To choose them, replace it with flags, such as --keys scrambled-zipf:0.99:1e6 for YCSB`,
  );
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

export function toWorkloadInput(log: RecordedLog, source: WorkloadSource): WorkloadInput {
  const { from, scale } = source;
  if (log.times.length === 0) {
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
  rejectLongLog(log.times.at(-1) ?? 0, from, scale);
  return { source, workload: recorded({ log, scale, reads: "eventual" }), log };
}

const maxDays = 31;

/**
 * Rejects a log that spans more than `maxDays` after scaling. Even idle time is slow to simulate: a
 * year takes more than an hour.
 */
function rejectLongLog(length: number, from: string, scale: number): void {
  const days = length / scale / 86_400_000_000;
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
    rejectedLines: log.rejected.map(({ line, why: reason }) => ({ line, why: reason })),
    columns: log.columns ?? [],
    remarks: log.remarks ?? [],
  };

/**
 * Throws a UsageError if any workload flag was given. With `--workload`, these flags are allowed
 * only for CloudWatch metrics, which lack keys and item sizes.
 */
function rejectWorkloadFlags(flags: WorkloadFlagValues, reason: string): void {
  const [name] = Object.keys(parseLoad(flags));
  if (name === undefined) return;
  throw new UsageError(
    `${toFlagName(name)} can be combined with --workload only for CloudWatch metrics; ${reason}`,
  );
}

const parseLoad = (flags: WorkloadFlagValues) =>
  withUsageErrors(() => parseWorkloadFlags(flags)).load;

function readContent(
  io: Io,
  from: string,
  { flags = {}, table, scenario }: WorkloadFileOptions,
  onBytes: (bytes: Uint8Array) => void,
  watchText: (text: Generator<string>) => Generator<string>,
): RecordedLog | Metrics {
  const text = readInDetectedMode(
    resolve(io.directory, from),
    { shouldReadInChunks: (beginning) => !looksLikeMetrics(beginning) },
    { onBytes },
    watchText,
  );
  if (typeof text === "string" && text !== "") {
    return readMetrics(text, table ?? (scenario && listTableNames(scenario)));
  }
  const { itemBytes: _, ...otherFlags } = flags;
  rejectWorkloadFlags(otherFlags, `${from} defines its own requests`);
  const givenBytes = parseLoad(flags).itemBytes;
  const itemBytes = givenBytes ?? averageItemBytes(table ?? {});
  let kind: FileKind | undefined;
  const rejectWrongFileKind = (): void => {
    // The log reader reports its own errors for the types of file that `--workload` accepts.
    if (kind === undefined || kind.flag === "--workload") return;
    throw new UsageError(`${from} is ${kind.is}: expected ${kind.instead}`);
  };
  const pieces = peekFirstChunk(
    typeof text === "string" ? [text] : (text as Iterable<string>),
    (beginning) => {
      kind = detectFileKind(beginning);
    },
  );
  try {
    const log = readLogText(pieces, { scratch: scratchFile(heldByReader), table, itemBytes });
    if (log.times.length === 0) rejectWrongFileKind();
    const remarks = [...(log.remarks ?? [])];
    if (!log.columns?.some(({ column }) => column === "bytes" || column === "valueBytes")) {
      remarks.push(describeAssumedSize(itemBytes, givenBytes !== undefined));
    } else if (givenBytes !== undefined && !log.bytes.some((bytes) => bytes === givenBytes)) {
      throw new UsageError(`--item-bytes has no effect: ${from} defines its own item sizes`);
    }
    return { ...log, remarks };
  } catch (error) {
    if (error instanceof RangeError) rejectWrongFileKind();
    throw error;
  }
}

/** Returns the names of a scenario file's table, and of the indexes that it has in any case. */
function listTableNames({ cases }: Scenario): MetricsTable | undefined {
  const tables = cases.flatMap(({ table }) =>
    isUserTable(table) && !getCapacityModel(table)!.isHeadline ? table! : [],
  );
  if (tables.length === 0) return undefined;
  const indexes = tables.flatMap((table) => table.indexes);
  const byName = new Map(indexes.map(({ name, kind }) => [name, { name, kind }]));
  return { name: tables[0]!.name, indexes: [...byName.values()] };
}

function describeAssumedSize(bytes: number | undefined, isGiven: boolean): string {
  const size = bytes === undefined ? "the size of its key" : bytesText(bytes);
  const origin = bytes === undefined ? "" : ", the table's mean";
  return `the log has no sizes, so each item is ${size}${isGiven ? "" : `${origin}; set it with --item-bytes`}`;
}

/** Reports a reader's RangeError, or an error of the file system, as a UsageError. */
function withFileErrors<Result>(from: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) throw error;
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

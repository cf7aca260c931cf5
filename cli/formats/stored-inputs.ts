/**
 * The inputs in a run file or a shrunk scenario. Tables and request logs are stored as parsed,
 * because the rest of a template or of a CloudTrail event may hold secrets.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as v from "valibot";
import type { NeededFile } from "../../properties/results/run-inputs.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { resolveScenario, type Scenario } from "../../scenarios/engine/scenario.ts";
import type { RecordedLog } from "../../sim/client/request-log/recorded-log.ts";
import { filePath, isCodeFile } from "../catalog/user-scenario/path.ts";
import { listSourceFiles } from "../catalog/user-scenario/source-files.ts";
import { between, count, listOf, objectSchema, oneOfThese, text } from "../files/file-schemas.ts";
import { type FileTable, type UserTable, userTableSchema } from "../tables/stored-table.ts";

export interface StoredInputs {
  /** The content of a YAML or JSON scenario. */
  readonly text?: string;
  /** The tables that `text` refers to. */
  readonly tables?: readonly UserTable[];
  /** The hash of a scenario in code. See `hashCode`. */
  readonly codeSha256?: string;
  /** The requests of `--workload`, unless there are too many. */
  readonly log?: v.InferOutput<typeof logSchema>;
  /** What a generator drew, for readers. A replay draws again from the seed. */
  readonly drawn?: unknown;
}

const maxStoredRequests = 5_000;
const amount = between(0, Number.MAX_SAFE_INTEGER);
const writes = ["put", "put-if-absent", "put-if-exists", "put-if-unchanged", "delete"] as const;

const logSchema = v.pipe(
  objectSchema({
    format: oneOfThese(["twitter", "csv", "jsonl", "json"]),
    times: listOf(amount),
    length: v.exactOptional(amount),
    operations: listOf(oneOfThese(["get", ...writes, "increment", "decrement"])),
    keys: listOf(count),
    sorts: v.exactOptional(listOf(text)),
    bytes: listOf(amount),
    clients: listOf(v.number("a number")),
    consistencies: v.exactOptional(listOf(v.nullable(oneOfThese(["strong", "eventual"])))),
    keyNames: listOf(text),
  }),
  v.check(
    ({ times, operations, keys, bytes, keyNames }) =>
      [operations, keys, bytes].every(({ length }) => length === times.length) &&
      keys.every((key) => key < keyNames.length),
    "a log with an operation, a key and a size for each time",
  ),
);

export const storedInputsSchema = objectSchema({
  text: v.exactOptional(text),
  tables: v.exactOptional(listOf(userTableSchema)),
  codeSha256: v.exactOptional(text),
  log: v.exactOptional(logSchema),
  drawn: v.exactOptional(v.unknown()),
});

export const getFileInputs = ({ file }: Scenario): StoredInputs | undefined =>
  file?.content && { text: file.content.text, tables: file.content.tables };

export function collectInputs(
  directory: string,
  scenario: Scenario,
  run: Parameters<typeof resolveScenario>[1] & Pick<RunResult, "cases"> & { scenario?: string },
  log: RecordedLog | undefined,
): StoredInputs {
  // The run of a shrunk file is named after that file, and not after its code.
  const path = filePath(run.scenario ?? scenario.name);
  const isSmall = log !== undefined && log.times.length <= maxStoredRequests;
  const parsed = isSmall ? v.safeParse(logSchema, JSON.parse(JSON.stringify(log))) : undefined;
  const inputs = {
    ...getFileInputs(scenario),
    ...(isCodeFile(path) && { codeSha256: hashCode(resolve(directory, path)) }),
    ...(parsed?.success && { log: parsed.output }),
  };
  if (scenario.generate === undefined) return inputs;
  const { topology, workload, tenants, client, duration } = resolveScenario(scenario, run);
  const cases = run.cases.map(({ settings, faults }) => ({
    settings: settings.flatMap(({ name, value, isDefault }) =>
      isDefault ? [] : `${name}=${value}`,
    ),
    faults,
  }));
  return { ...inputs, drawn: { topology, workload, tenants, client, duration, cases } };
}

export const restoreLog = ({
  consistencies,
  ...log
}: NonNullable<StoredInputs["log"]>): RecordedLog => ({
  ...log,
  ...(consistencies && { consistencies: consistencies.map((each) => each ?? undefined) }),
  rejected: [],
  rejectedCount: 0,
});

/** Hashes a file and its relative imports. Line endings do not count, because Git may change them. */
export function hashCode(file: string): string {
  const texts = listSourceFiles(file).map((each) => readFileSync(each, "utf8"));
  return createHash("sha256").update(texts.join("\0").replaceAll("\r\n", "\n")).digest("hex");
}

export function listNeededFiles(
  scenario: string,
  { codeSha256, log }: StoredInputs,
  workload: { readonly from: string; readonly sha256?: string } | undefined,
): readonly NeededFile[] {
  const needed: NeededFile[] = [];
  if (codeSha256) needed.push({ flag: "--scenario", name: filePath(scenario), sha256: codeSha256 });
  if (workload?.sha256 && log === undefined)
    needed.push({ flag: "--workload", name: workload.from, sha256: workload.sha256 });
  return needed;
}

type FileSources = {
  readonly [Name in "table" | "workload" | "schedule" | "shrunk"]?: { readonly from: string };
} & { readonly scenario?: string; readonly fileTables?: readonly FileTable[] };

/** Lists the paths of a run's inputs as they were typed, for `shortenPaths`. */
export const listInputPaths = (
  { name, file }: Pick<Scenario, "name" | "file">,
  { scenario: source = name, table, workload, schedule, shrunk, fileTables = [] }: FileSources,
): readonly (string | undefined)[] => [
  ...new Set([name, source].map(filePath)),
  ...fileTables.map(({ scenario }) => scenario),
  ...[table, workload, schedule, shrunk, ...fileTables, ...(file?.content?.tables ?? [])].map(
    (each) => each?.from,
  ),
];

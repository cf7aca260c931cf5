/** Parses and checks a history file. An error about the whole file is reported at line 1. */

import { isPaged, isStrong, type Operation } from "../../../sim/client/history.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { splitHistoryByItem } from "../../history-analysis/by-item.ts";
import { observesState } from "../../history-analysis/observed-writes.ts";
import { checkRegisters } from "../transactions/registers.ts";
import type { RegisterHistory } from "../transactions/transaction-history.ts";
import { readAwditText } from "./awdit-text.ts";
import { readDataEvents } from "./data-events.ts";
import { readDbcop } from "./dbcop-binary.ts";
import { readEtcdReport } from "./etcd-operations.ts";
import {
  checkEvents,
  emptyHistoryVerdict,
  knossosDialect,
  nothingCompletedVerdict,
  oldJepsenLogDialect,
} from "./event-checker.ts";
import { detectHistoryFormat, type HistoryFormat } from "./format-detection.ts";
import { FormatError } from "./format-error.ts";
import { isOldLog, readJepsenLog } from "./jepsen-log.ts";
import type { ModelName } from "./model-detection.ts";
import type { ObjectHistory } from "./object-history.ts";
import {
  checkObjectHistories,
  checkObjectHistory,
  type ObjectVerdict,
  requireObservation,
} from "./object-verdict.ts";
import { buildEtcdHistory, describeMissingWriters, type EtcdFile } from "./objects/etcd-stores.ts";
import { buildItemHistory } from "./objects/items.ts";
import { readPlumeText } from "./plume-text.ts";
import { readQuorateHistory } from "./quorate-history.ts";
import {
  type ReportedIsolationLevel,
  type TransactionVerdict,
  toTransactionVerdict,
} from "./transaction-verdict.ts";

/** The options that the user specified. Undefined options are detected from the file. */
export interface HistoryCheckOptions {
  readonly model?: ModelName | undefined;
  readonly format?: HistoryFormat | undefined;
  readonly level?: ReportedIsolationLevel | undefined;
}

/** The result of checking a file, or one case in it. */
export interface HistoryCheckResult {
  /** The case of the run, for Quorate's own histories. */
  readonly case: string | undefined;
  readonly format: HistoryFormat;
  readonly model: ModelName;
  readonly outcome: ObjectVerdict | TransactionVerdict;
}

/**
 * Checks the text of a history file in any supported format.
 *
 * @throws FormatError with the line that cannot be parsed and what was expected there
 */
export function checkText(
  text: string,
  options: HistoryCheckOptions,
): readonly HistoryCheckResult[] {
  const format = options.format ?? detectHistoryFormat(text);
  switch (format) {
    case "quorate":
      return checkQuorateHistory(text, options);
    case "plume":
      return [checkUntimed(readPlumeText(text), format, options)];
    case "awdit":
      return [checkUntimed(readAwditText(text), format, options)];
    case "jepsen-log": {
      const dialect = isOldLog(text) ? oldJepsenLogDialect : knossosDialect;
      return [{ case: undefined, format, ...checkEvents(readJepsenLog(text), dialect, options) }];
    }
    case "etcd":
      return [checkEtcd([{ name: "", ...readEtcdReport(text) }], options)];
    case "dbcop":
      throw new FormatError(1, "the dbcop format is binary, but this file is text");
    case "edn":
    case "json":
      return [
        { case: undefined, format, ...checkEvents(readDataEvents(text), knossosDialect, options) },
      ];
  }
}

/**
 * Checks a history in dbcop's binary format.
 *
 * @throws FormatError if the history is truncated
 */
export const checkDbcop = (bytes: Uint8Array, options: HistoryCheckOptions): HistoryCheckResult =>
  checkUntimed(readDbcop(bytes), "dbcop", options);

/** Checks one etcd store. Each file holds the operations or watch events of one client. */
export function checkEtcd(
  files: readonly EtcdFile[],
  { model }: HistoryCheckOptions,
): HistoryCheckResult {
  requireModel(model, ["etcd"], "etcd");
  const missingWritersMessage = describeMissingWriters(files);
  const history = buildEtcdHistory(files);
  const hasResponses = history.parts.some(({ returned }) => returned.some(Number.isFinite));
  const outcome =
    missingWritersMessage !== undefined
      ? { ...emptyHistoryVerdict, sentence: missingWritersMessage }
      : hasResponses
        ? checkObjectHistory(history)
        : nothingCompletedVerdict;
  return { case: undefined, format: "etcd", model: "etcd", outcome };
}

/**
 * Checks a Quorate history, one group of items at a time if it does not fit in memory.
 * @throws FormatError as `checkText` does
 */
export function checkQuorateHistory(
  text: string | Iterable<string>,
  { model }: HistoryCheckOptions,
  scratch?: Scratch,
): readonly HistoryCheckResult[] {
  const format = "quorate";
  requireModel(model, ["kv"], format);
  const cases = readQuorateHistory(text, scratch);
  if (cases.length === 0)
    return [{ case: undefined, format, model: "kv", outcome: emptyHistoryVerdict }];
  return cases.map(({ name, operations }) => {
    let isEmpty = true;
    let hasObservedState = false;
    const generateItemHistories = function* (): Generator<ObjectHistory<Operation>> {
      for (const part of splitHistoryByItem({ operations })) {
        const history = buildItemHistory(part.operations);
        if (history.parts.length > 0) isEmpty = false;
        hasObservedState ||= history.parts.some(({ calls }) => calls.some(observesState));
        yield history;
      }
    };
    const hasOutcomes = operations.some(({ outcome, condition }) => {
      return outcome === "ok" || (outcome === "fail" && condition !== undefined);
    });
    const verdict = checkObjectHistories(generateItemHistories());
    const outcome = isEmpty
      ? emptyHistoryVerdict
      : hasOutcomes
        ? requireObservation(verdict, hasObservedState)
        : nothingCompletedVerdict;
    return { case: name, format, model: "kv", outcome: noteUncheckedReads(outcome, operations) };
  });
}

function noteUncheckedReads(
  result: ObjectVerdict,
  operations: readonly Operation[],
): ObjectVerdict {
  let uncheckedReads = 0;
  for (const each of operations)
    if (each.outcome === "ok" && (isPaged(each) || (each.kind === "get" && !isStrong(each))))
      uncheckedReads += 1;
  if (uncheckedReads === 0) return result;
  const subject = result.verdict === "holds" ? "writes and strong reads are " : "";
  const sentence = `${subject}${result.sentence}; ${counted(uncheckedReads, "read")} not checked (eventual reads, queries and scans)`;
  return { ...result, sentence, uncheckedReads };
}

/**
 * Checks a transaction history that has no times. A read of an unwritten value counts as a
 * violation, as it does in the tools that produce such histories.
 */
function checkUntimed(
  history: RegisterHistory,
  format: HistoryFormat,
  { model, level }: HistoryCheckOptions,
): HistoryCheckResult {
  requireModel(model, ["transactions", "rw-register"], format);
  const report = checkRegisters(history, { unwritten: "violation", level });
  const outcomes = history.transactions.map(({ status }) => status);
  const hasReads = history.transactions.some(
    ({ status, operations }) => status === "ok" && operations.some(({ kind }) => kind === "read"),
  );
  const outcome = toTransactionVerdict(report, { outcomes, hasReads, hasTimes: false }, level);
  return { case: undefined, format, model: "transactions", outcome };
}

function requireModel(
  model: ModelName | undefined,
  supported: readonly ModelName[],
  format: HistoryFormat,
): void {
  if (model === undefined || supported.includes(model)) return;
  throw new FormatError(
    1,
    `the ${format} format does not support the model ${model}: expected ${supported[0]}`,
  );
}

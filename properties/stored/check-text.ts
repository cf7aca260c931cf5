/**
 * Checks a stored history, ours or that of another tool: from what is in a file to verdicts.
 */

import type { Operation } from "../../sim/client/history.ts";
import type { Scratch } from "../../sim/kernel/scratch.ts";
import { partsByItem } from "../histories/by-item.ts";
import { observesState } from "../histories/linearizable.ts";
import { checkRegisters } from "../transactions/registers.ts";
import type { RegisterHistory } from "../transactions/transaction-history.ts";
import { readAwditText } from "./awdit-text.ts";
import { checkEvents, knossos, nothing, nothingDone, printed } from "./checked-calls.ts";
import type { ModelName } from "./chosen-model.ts";
import { readDataEvents } from "./data-events.ts";
import { readDbcop } from "./dbcop-binary.ts";
import { readEtcdReport } from "./etcd-operations.ts";
import { FormatError } from "./format-error.ts";
import { isOldLog, readJepsenLog } from "./jepsen-log.ts";
import {
  judgedObject,
  judgedObjects,
  type ObjectVerdict,
  requireObservation,
} from "./judged-object.ts";
import { judgedTransactions, type Level, type TransactionVerdict } from "./judged-transactions.ts";
import type { ObjectHistory } from "./object-history.ts";
import { type EtcdFile, etcdStoreOf, missingWriters } from "./objects/etcd-stores.ts";
import { itemsOf } from "./objects/items.ts";
import { readOwnHistory } from "./own-history.ts";
import { readPlumeText } from "./plume-text.ts";
import { type Format, recognised } from "./recognised.ts";

/** What the user has said of a file; what is undefined is found out. */
export interface Asked {
  readonly model?: ModelName | undefined;
  readonly format?: Format | undefined;
  /** Transactions: what must hold. */
  readonly level?: Level | undefined;
}

/** What became of a file, or of one case in it. */
export interface Checked {
  /** Our own histories: which case of the run. */
  readonly case: string | undefined;
  readonly format: Format;
  readonly model: ModelName;
  readonly outcome: ObjectVerdict | TransactionVerdict;
}

/** @throws FormatError naming the line that cannot be read, and what was expected there */
export function checkText(text: string, asked: Asked): readonly Checked[] {
  const format = asked.format ?? recognised(text);
  switch (format) {
    case "quorate":
      return checkOwn(text, asked);
    case "plume":
      return [checkUntimed(readPlumeText(text), format, asked)];
    case "awdit":
      return [checkUntimed(readAwditText(text), format, asked)];
    case "jepsen-log": {
      const dialect = isOldLog(text) ? printed : knossos;
      return [{ case: undefined, format, ...checkEvents(readJepsenLog(text), dialect, asked) }];
    }
    case "etcd":
      return [checkEtcd([{ name: "", ...readEtcdReport(text) }], asked)];
    case "dbcop":
      throw new FormatError(1, "a history of dbcop is binary, and this is text");
    case "edn":
    case "json":
      return [{ case: undefined, format, ...checkEvents(readDataEvents(text), knossos, asked) }];
  }
}

/** @throws FormatError where the history ends too early */
export const checkDbcop = (bytes: Uint8Array, asked: Asked): Checked =>
  checkUntimed(readDbcop(bytes), "dbcop", asked);

/** One store, of which each file tells what one client did or saw. */
export function checkEtcd(files: readonly EtcdFile[], { model }: Asked): Checked {
  mustBe(model, ["etcd"], "etcd");
  const missing = missingWriters(files);
  const history = etcdStoreOf(files);
  const isHeard = history.parts.some(({ returned }) => returned.some(Number.isFinite));
  const outcome =
    missing !== undefined
      ? { ...nothing, sentence: missing }
      : isHeard
        ? judgedObject(history)
        : nothingDone;
  return { case: undefined, format: "etcd", model: "etcd", outcome };
}

/** One of ours, item by item where it is too long for memory. @throws FormatError as `checkText` does */
export function checkOwn(
  text: string | Iterable<string>,
  { model }: Asked,
  scratch?: Scratch,
): readonly Checked[] {
  const format = "quorate";
  mustBe(model, ["kv"], format);
  const cases = readOwnHistory(text, scratch);
  if (cases.length === 0) return [{ case: undefined, format, model: "kv", outcome: nothing }];
  return cases.map(({ name, operations }) => {
    let isEmpty = true;
    let isObserved = false;
    const items = function* (): Generator<ObjectHistory<Operation>> {
      for (const part of partsByItem({ operations })) {
        const history = itemsOf(part.operations);
        if (history.parts.length > 0) isEmpty = false;
        isObserved ||= history.parts.some(({ calls }) => calls.some(observesState));
        yield history;
      }
    };
    const isTold = operations.some(({ outcome, condition }) => {
      return outcome === "ok" || (outcome === "fail" && condition !== undefined);
    });
    const judged = judgedObjects(items());
    const outcome = isEmpty
      ? nothing
      : isTold
        ? requireObservation(judged, isObserved)
        : nothingDone;
    return { case: name, format, model: "kv", outcome };
  });
}

/** Histories without times come from tools to which a value out of nowhere is a mistake. */
function checkUntimed(history: RegisterHistory, format: Format, { model, level }: Asked): Checked {
  mustBe(model, ["transactions", "rw-register"], format);
  const report = checkRegisters(history, { unwritten: "violation", level });
  const outcomes = history.transactions.map(({ status }) => status);
  const hasReads = history.transactions.some(
    ({ status, operations }) => status === "ok" && operations.some(({ kind }) => kind === "read"),
  );
  const outcome = judgedTransactions(report, { outcomes, hasReads, hasTimes: false }, level);
  return { case: undefined, format, model: "transactions", outcome };
}

function mustBe(model: ModelName | undefined, can: readonly ModelName[], format: Format): void {
  if (model === undefined || can.includes(model)) return;
  throw new FormatError(
    1,
    `a file of the format ${format} cannot be a ${model}: expected ${can[0]}`,
  );
}

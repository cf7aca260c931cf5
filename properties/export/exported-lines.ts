import { isPaged, isWeak, type Operation } from "../../sim/client/history.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { splitHistoryByItem } from "../history-analysis/by-item.ts";
import {
  mergeTokenAttempts,
  splitTransactions,
} from "../history-analysis/single-item-operations.ts";
import type { ExportedOperation, ExportFormat } from "./export-format.ts";
import { historyEvents } from "./history-events.ts";

/** A history converted to another format, with the items that were omitted. */
export interface ExportedHistory {
  readonly lines: Iterable<string>;
  /** The number of exported operations. */
  readonly told: number;
  /** The items that the format cannot express, with the reason for each. */
  readonly leftOut: ReadonlyMap<string, string>;
}

/**
 * The source of one exported operation: a whole request, or the part of a transaction that affects
 * one item.
 */
interface ExportUnit {
  /** The operation that supplies the times and the outcome. */
  readonly source: Operation;
  /** One operation per item. */
  readonly parts: readonly Operation[];
}

/**
 * Exports the writes and the strong reads. Eventually consistent reads are omitted because they
 * guarantee nothing that a checker could verify, and paginated reads have no equivalent. Operations
 * are converted lazily, so only those in flight are held in memory.
 */
export function exportHistory(
  operations: readonly Operation[],
  format: ExportFormat,
): ExportedHistory {
  const exportable = operations.filter((each) => !isWeak(each) && !isPaged(each));
  const leftOut = new Map<string, string>();
  for (const part of splitHistoryByItem({ operations: exportable })) {
    const singleItem = splitTransactions(mergeTokenAttempts(part.operations));
    for (const [key, itemOperations] of groupBy(singleItem, (each) => each.key)) {
      const reason = format.whyNot(itemOperations);
      if (reason !== undefined) leftOut.set(key, reason);
    }
  }
  const requests = mergeTokenAttempts(exportable);
  const units = () => convertUnits(requests, format, leftOut);
  let [exportedCount, end] = [0, 0];
  for (const { source } of units()) {
    exportedCount += 1;
    end = Math.max(end, source.completed ?? source.invoked);
  }
  return {
    lines: formatLines(units(), end, format),
    told: exportedCount,
    leftOut: sortByFirstAppearance(exportable, leftOut),
  };
}

interface ConvertedUnit extends Pick<ExportUnit, "source"> {
  readonly exported: ExportedOperation;
}

function* convertUnits(
  requests: readonly Operation[],
  format: ExportFormat,
  leftOut: ReadonlyMap<string, string>,
): Generator<ConvertedUnit, void> {
  for (const request of requests) {
    for (const { source, parts } of splitIntoUnits(request, format.joinsItems)) {
      const converted = parts
        .filter(({ key }) => !leftOut.has(key))
        .flatMap((part) => format.tell(part) ?? []);
      if (converted.length > 0) yield { source, exported: joinOperations(converted) };
    }
  }
}

function splitIntoUnits(source: Operation, areJoined: boolean): readonly ExportUnit[] {
  const parts = splitTransactions([source]);
  return areJoined ? [{ source, parts }] : parts.map((part) => ({ source: part, parts: [part] }));
}

/** Orders the omitted items by their first appearance in the history. */
function sortByFirstAppearance(
  operations: readonly Operation[],
  leftOut: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  if (leftOut.size < 2) return leftOut;
  const inOrder = new Map<string, string>();
  for (const { key, parts = [{ key }] } of operations) {
    for (const part of parts) {
      const reason = leftOut.get(part.key);
      if (reason !== undefined) inOrder.set(part.key, reason);
    }
  }
  return inOrder;
}

const joinOperations = (converted: readonly ExportedOperation[]): ExportedOperation => ({
  f: converted[0]!.f,
  asked: converted.map(({ asked: argument }) => argument).join(" "),
  answered: converted.map(({ answered: result }) => result).join(" "),
});

function* formatLines(
  units: Iterable<ConvertedUnit>,
  end: number,
  format: ExportFormat,
): Generator<string> {
  const converted = new Map<number, ExportedOperation>();
  const operations = (function* (): Generator<Operation> {
    let lastPartId = 0;
    for (const { source, exported } of units) {
      // The parts of a transaction share one request ID. A part that is exported separately needs a
      // unique ID, so it gets a negative one if the shared ID is in use.
      const isIdUnused = !converted.has(source.request);
      const operation = isIdUnused ? source : { ...source, request: --lastPartId as RequestId };
      converted.set(operation.request, exported);
      yield operation;
    }
  })();
  // Lines for operations without a response. If the format requires a response to every operation
  // (`answersAll`), they are written at the end.
  const deferredLines: string[] = [];
  let index = 0;
  for (const { type, time, process, operation: started } of historyEvents(operations, end)) {
    const { request, key } = started;
    const { f, asked: argument, answered: result } = converted.get(request)!;
    if (type !== "invoke") converted.delete(request);
    const value = type === "ok" ? result : argument;
    if (type === "info" && format.answersAll) {
      deferredLines.push(
        `${format.line({ index, time: end, process, type: "ok", key, f, value })}\n`,
      );
      continue;
    }
    yield `${format.line({ index, time, process, type, key, f, value })}\n`;
    index += 1;
  }
  yield* deferredLines;
}

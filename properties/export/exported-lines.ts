import { isPaged, isWeak, type Operation } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/client/operation.ts";
import { partsByItem } from "../histories/by-item.ts";
import { requestsOf, singly } from "../histories/singly.ts";
import type { ExportFormat, Told } from "./export-format.ts";
import { historyEntries } from "./history-lines.ts";

/** A history in another format, and what is not in it. */
export interface Exported {
  readonly lines: Iterable<string>;
  /** How many operations are in it. */
  readonly told: number;
  /** Items that the format has no words for, and why. */
  readonly leftOut: ReadonlyMap<string, string>;
}

/** What is told as one operation: a request, or what a transaction did to one item. */
interface Unit {
  readonly whole: Operation;
  /** Item by item. */
  readonly parts: readonly Operation[];
}

/**
 * Writes down the writes and the strong reads: eventual ones promise nothing that a checker could
 * hold against them, and pages have no counterpart. What is told is found anew as it is written, so
 * that only what is under way is in memory.
 */
export function exported(operations: readonly Operation[], format: ExportFormat): Exported {
  const judged = operations.filter((each) => !isWeak(each) && !isPaged(each));
  const leftOut = new Map<string, string>();
  for (const part of partsByItem({ operations: judged })) {
    for (const [key, ofItem] of byItem(singly(requestsOf(part.operations)))) {
      const why = format.whyNot(ofItem);
      if (why !== undefined) leftOut.set(key, why);
    }
  }
  const requests = requestsOf(judged);
  const units = () => toldUnits(requests, format, leftOut);
  let [told, end] = [0, 0];
  for (const { whole } of units()) {
    told += 1;
    end = Math.max(end, whole.completed ?? whole.invoked);
  }
  return { lines: linesOf(units(), end, format), told, leftOut: inOrderOf(judged, leftOut) };
}

interface ToldUnit extends Pick<Unit, "whole"> {
  readonly told: Told;
}

function* toldUnits(
  requests: readonly Operation[],
  format: ExportFormat,
  leftOut: ReadonlyMap<string, string>,
): Generator<ToldUnit, void> {
  for (const request of requests) {
    for (const { whole, parts } of unitsOf(request, format.joinsItems)) {
      const words = parts
        .filter(({ key }) => !leftOut.has(key))
        .flatMap((part) => format.tell(part) ?? []);
      if (words.length > 0) yield { whole, told: joined(words) };
    }
  }
}

function unitsOf(whole: Operation, areJoined: boolean): readonly Unit[] {
  const parts = singly([whole]);
  return areJoined ? [{ whole, parts }] : parts.map((part) => ({ whole: part, parts: [part] }));
}

/** Whose item is met first stands first. */
function inOrderOf(
  operations: readonly Operation[],
  leftOut: ReadonlyMap<string, string>,
): ReadonlyMap<string, string> {
  if (leftOut.size < 2) return leftOut;
  const inOrder = new Map<string, string>();
  for (const { key, parts = [{ key }] } of operations) {
    for (const part of parts) {
      const why = leftOut.get(part.key);
      if (why !== undefined) inOrder.set(part.key, why);
    }
  }
  return inOrder;
}

const joined = (words: readonly Told[]): Told => ({
  f: words[0]!.f,
  asked: words.map(({ asked }) => asked).join(" "),
  answered: words.map(({ answered }) => answered).join(" "),
});

function byItem(operations: readonly Operation[]): ReadonlyMap<string, readonly Operation[]> {
  const items = new Map<string, Operation[]>();
  for (const operation of operations) {
    const list = items.get(operation.key);
    if (list === undefined) items.set(operation.key, [operation]);
    else list.push(operation);
  }
  return items;
}

function* linesOf(units: Iterable<ToldUnit>, end: number, format: ExportFormat): Generator<string> {
  /** Of what is under way, by request. */
  const words = new Map<number, Told>();
  const operations = (function* (): Generator<Operation> {
    let parts = 0;
    for (const { whole, told } of units) {
      // The parts of a transaction have one number; here they may be operations of their own.
      const isNamed = !words.has(whole.request);
      const own = isNamed ? whole : { ...whole, request: (parts -= 1) as RequestId };
      words.set(own.request, told);
      yield own;
    }
  })();
  const open: string[] = [];
  let index = 0;
  for (const { type, request, key, time, process } of historyEntries("", operations, end)) {
    const { f, asked, answered } = words.get(request)!;
    if (type !== "invoke") words.delete(request);
    const value = type === "ok" ? answered : asked;
    if (type === "info" && format.answersAll) {
      open.push(`${format.line({ index, time: end, process, type: "ok", key, f, value })}\n`);
      continue;
    }
    yield `${format.line({ index, time, process, type, key, f, value })}\n`;
    index += 1;
  }
  yield* open;
}

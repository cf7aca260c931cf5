/**
 * Capacity units as the published rules give them, from the sizes that a history speaks of, so that what
 * a system counts is held against something else.
 */

import {
  type History,
  isPaged,
  type Operation,
  type PartOperation,
} from "../../sim/client/history.ts";
import { readUnits, writeUnits } from "../rules/capacity-units.ts";
import { mayLeave, type Possible, possibleWrites, writesByItem } from "./possible-writes.ts";
import { requestsOf } from "./singly.ts";

/**
 * For each operation that is charged, in their order, the units that it may have consumed on the table
 * alone, the smallest first: one where the sizes are certain, none where nothing can be said.
 */
export const expectedUnits = (history: History): Map<Operation, readonly number[]> =>
  new Map(eachExpected(history));

/** The same one by one, for whoever does not keep them. */
export function* eachExpected({
  operations,
}: History): Generator<[operation: Operation, units: readonly number[]], void> {
  // A transaction that is replayed with its token does not write again.
  const single = requestsOf(operations).flatMap((each) =>
    each.parts === undefined ? each : writesOf(each),
  );
  const items = new Map(
    [...writesByItem(single)].map(([key, writes]) => [key, knownOf(writes)] as const),
  );
  const of = (operation: Operation) => unitsOf(operation, items.get(operation.key) ?? nothingKnown);
  for (const operation of operations) {
    if (!isCharged(operation)) continue;
    const isTransaction = operation.parts !== undefined;
    yield [operation, isTransaction ? ofTransaction(operation, of) : of(operation)];
  }
}

/**
 * Nothing is where the system counts no units. A failed condition is charged, alone or in a transaction. One that is told again that it was
 * cancelled may not be, and where others were in the way their number is not known.
 */
function isCharged({ outcome, error, units, reasons = [], attempt }: Operation): boolean {
  if (units === undefined) return false;
  if (outcome === "ok" || error === "condition-failed") return true;
  return (
    error === "transaction-canceled" &&
    attempt === 0 &&
    reasons.every((reason) => reason === "None" || reason === "ConditionalCheckFailed")
  );
}

/** Twice what its actions would cost by themselves; nothing is said unless all of them are certain. */
function ofTransaction(
  transaction: Operation,
  of: (operation: Operation) => readonly number[],
): readonly number[] {
  let units = 0;
  for (const part of partsAsOperations(transaction)) {
    const possible = of(part);
    if (possible.length !== 1) return [];
    // Told again, it costs reads: the steps of 4 KB are those of 1 KB, four at a time.
    units += 2 * (transaction.replayed === true ? Math.ceil(possible[0]! / 4) : possible[0]!);
  }
  return [units];
}

/** What a history says of one item. */
interface Known {
  readonly writes: readonly Operation[];
  /** Sizes that it ever may have had, 0 for none; undefined: of some write it is not known. */
  readonly sizes: readonly (number | undefined)[];
  /** The writes by the value that they leave; under `anyNumber` sums nobody knows. */
  readonly makers: ReadonlyMap<unknown, readonly Operation[]>;
}

const nothingKnown: Known = { writes: [], sizes: [0], makers: new Map() };

function knownOf(writes: readonly Operation[]): Known {
  const makers = new Map<unknown, Operation[]>();
  for (const write of writes) {
    if (write.outcome === "fail" || write.kind === "delete") continue;
    const value = write.kind === "put" ? write.argument : sumOf(write);
    const list = makers.get(value);
    if (list === undefined) makers.set(value, [write]);
    else list.push(write);
  }
  return { writes, sizes: [...new Set([0, ...writes.map(sizeAfter)])], makers };
}

const sumOf = ({ outcome, result }: Operation): unknown => (outcome === "ok" ? result : anyNumber);

function unitsOf(operation: Operation, known: Known): readonly number[] {
  if (isPaged(operation)) return ofPage(operation);
  return operation.kind === "get" ? ofGet(operation, known) : ofWrite(operation, known);
}

const anyNumber = Symbol("any number");

/** By the size of the value read: that of whichever write made it. */
function ofGet({ result, consistency }: Operation, { makers }: Known): readonly number[] {
  if (result === undefined) return [readUnits(0, consistency ?? "strong")];
  const found = [
    ...(makers.get(result) ?? []),
    ...(typeof result === "number" ? (makers.get(anyNumber) ?? []) : []),
  ];
  if (found.some(({ bytes }) => bytes === undefined)) return [];
  return distinct(found.map(({ bytes }) => readUnits(bytes ?? 0, consistency ?? "strong")));
}

/** Writes of one item that are compared with one another; of more, any may have been the last. */
const mostCompared = 2_000;

/** By the larger of what was there and what is left, or would have been by a put that was refused. */
function ofWrite(write: Operation, { writes, sizes }: Known): readonly number[] {
  const leavesNothing = write.error === "condition-failed" && write.kind !== "put";
  const after = leavesNothing ? 0 : sizeAfter(write);
  if (after === undefined || sizes.includes(undefined)) return [];
  const given = (some: readonly (number | undefined)[]) =>
    distinct(some.map((size) => writeUnits(size ?? 0, after)));
  const whatever = given(sizes);
  // What a transaction found that is told again is long gone.
  const isOld = write.replayed === true || writes.length > mostCompared;
  if (whatever.length === 1 || isOld) return whatever;
  const others = writes.filter(({ request }) => request !== write.request);
  const { invoked, completed = invoked } = write;
  return given(beforeWrite(write, possibleWrites(others, invoked, completed)));
}

/** Sizes that the write may have found; a condition narrows them down. */
function beforeWrite(
  { condition: demanded, outcome }: Operation,
  { writes, untouched }: Possible,
): readonly (number | undefined)[] {
  const condition = outcome === "ok" ? demanded : undefined;
  const sizes = (some: readonly Operation[]) => some.map(sizeAfter);
  switch (condition?.kind) {
    case "absent":
      return [0];
    case "equals":
      return sizes(writes.filter((write) => mayLeave(write, condition.value)));
    case "exists":
    case "below":
    case "at-least":
      return sizes(writes.filter(({ kind }) => kind !== "delete"));
    case undefined:
      // A write without a condition whose outcome is unknown may also have found what was there before it.
      return untouched || writes.length === 0 ? [0, ...sizes(writes)] : sizes(writes);
  }
}

const sizeAfter = ({ kind, bytes }: Operation): number | undefined =>
  kind === "delete" ? 0 : bytes;

/** Queries alone: what a scan is charged for the partitions that it touches is not published. */
function ofPage({ kind, page, consistency }: Operation): readonly number[] {
  if (kind !== "query" || page === undefined) return [];
  const bytes = page.read?.bytes ?? page.items.reduce((sum, item) => sum + item.bytes, 0);
  return [readUnits(bytes, consistency ?? "strong")];
}

const distinct = (units: readonly number[]): readonly number[] =>
  [...new Set(units)].sort((one, other) => one - other);

/**
 * What a transaction does with each item, as if it had been asked for by itself at the same time. A
 * condition check is a delete: both look at what is there, and leave nothing of their own.
 */
export const partsAsOperations = (transaction: Operation): readonly Operation[] =>
  (transaction.parts ?? []).map((part) => ({ ...transaction, ...part, kind: kindOf(part) }));

/** Those that may have written something. */
export const writesOf = (transaction: Operation): readonly Operation[] =>
  partsAsOperations(transaction).filter(
    (_, index) => transaction.parts?.[index]?.kind !== "condition-check",
  );

const kindOf = ({ kind }: PartOperation): Operation["kind"] =>
  kind === "condition-check" ? "delete" : kind;

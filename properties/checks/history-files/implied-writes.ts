import type {
  Key,
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "../transactions/transaction-history.ts";
import { formatEdn } from "./datum.ts";

/**
 * The reads and writes of one item, used to explain values that no transaction in the file wrote.
 */
interface ItemAccesses {
  readonly written: Set<WrittenValue>;
  /** The time at which the first write was acknowledged. */
  firstWritten: number;
  /** Maps each value read to the start time of the first read that returned it. */
  readonly read: Map<WrittenValue, number>;
  isFoundEmpty: boolean;
}

/**
 * Adds what the file omits: the initial values of items, and a writer for each other value of an
 * item that the file never writes. Any other unwritten value is ignored, as in Elle.
 */
export function addImpliedWrites(
  transactions: readonly Transaction<RegisterOperation>[],
): RegisterHistory {
  const before = new Map<Key, WrittenValue>();
  const impliedWriters: Transaction<RegisterOperation>[] = [];
  for (const [key, item] of indexItems(transactions)) {
    const unwrittenValues = [...item.read.keys()].filter((value) => !item.written.has(value));
    const initialValue = item.isFoundEmpty ? undefined : inferInitialValue(item, unwrittenValues);
    if (initialValue !== undefined) before.set(key, initialValue);
    if (item.written.size > 0) continue;
    for (const value of unwrittenValues)
      if (value !== initialValue) impliedWriters.push(createImpliedWriter(key, value));
  }
  return { transactions: [...impliedWriters, ...transactions], before };
}

/**
 * Infers the initial value: 0, which registers start with, or else the only value that was read
 * before any write was acknowledged.
 */
function inferInitialValue(
  { read, firstWritten }: ItemAccesses,
  unwrittenValues: readonly WrittenValue[],
): WrittenValue | undefined {
  if (unwrittenValues.includes(0)) return 0;
  const early = unwrittenValues.filter((value) => read.get(value)! <= firstWritten);
  return early.length === 1 ? early[0] : undefined;
}

function indexItems(
  transactions: readonly Transaction<RegisterOperation>[],
): Map<Key, ItemAccesses> {
  const items = new Map<Key, ItemAccesses>();
  for (const { operations, status, invoked, completed } of transactions) {
    for (const { kind, key, value } of operations) {
      let item = items.get(key);
      if (item === undefined) {
        item = { written: new Set(), firstWritten: Infinity, read: new Map(), isFoundEmpty: false };
        items.set(key, item);
      }
      if (kind === "write") {
        item.written.add(value!);
        if (status === "ok") item.firstWritten = Math.min(item.firstWritten, completed);
      } else if (value === null) item.isFoundEmpty = true;
      else if (value !== undefined && !(item.read.get(value)! <= invoked)) {
        item.read.set(value, invoked);
      }
    }
  }
  return items;
}

/** Creates a writer whose start and end times are unknown. */
const createImpliedWriter = (key: Key, value: WrittenValue): Transaction<RegisterOperation> => ({
  name: `the unknown writer of ${key} = ${value}`,
  process: `the unknown writer of ${formatEdn(key)} = ${formatEdn(value)}`,
  invoked: -1,
  completed: Number.POSITIVE_INFINITY,
  status: "ok",
  operations: [{ kind: "write", key, value }],
});

import { type Dependencies, process, realtime, through } from "./graph/dependency-graph.ts";
import type { Key, Transaction } from "./transaction-history.ts";

/**
 * Adds edges for the order of transactions within each process. A transaction with an unknown
 * outcome may take effect at any later time, so it has a predecessor but no successor.
 */
export function addProcessOrder(
  graph: Dependencies,
  transactions: readonly Transaction<unknown>[],
): void {
  const last = new Map<Key, number>();
  transactions.forEach((transaction, index) => {
    if (transaction.status === "fail") return;
    const before = last.get(transaction.process);
    if (before !== undefined && !overlaps(transactions[before]!, transaction)) {
      graph.add(before, index, process);
    }
    if (transaction.status === "ok") last.set(transaction.process, index);
  });
}

/**
 * True if two transactions of one client were in flight at the same time, in which case they are
 * unordered.
 */
export const overlaps = (first: Transaction<unknown>, second: Transaction<unknown>): boolean =>
  first.completed !== Number.POSITIVE_INFINITY && first.completed > second.invoked;

/**
 * Orders each transaction after all transactions that completed before it started. An edge per pair
 * would be quadratic, so the edges go through a chain of auxiliary nodes called relays. A new relay
 * is added whenever a start follows one or more completions.
 */
export function addRealtimeOrder(
  graph: Dependencies,
  transactions: readonly Transaction<unknown>[],
): void {
  const byStart = sortByTime(transactions, (transaction) =>
    transaction.status === "fail" ? Number.POSITIVE_INFINITY : transaction.invoked,
  );
  const byCompletion = sortByTime(transactions, (transaction) =>
    transaction.status === "ok" ? transaction.completed : Number.POSITIVE_INFINITY,
  );
  let latestRelay: number | undefined;
  let next = 0;
  for (const index of byStart) {
    const { invoked } = transactions[index]!;
    const first = next;
    while (next < byCompletion.length && transactions[byCompletion[next]!]!.completed < invoked)
      next += 1;
    if (next > first) {
      const relay = graph.relay();
      if (latestRelay !== undefined) graph.add(latestRelay, relay, through);
      for (const before of byCompletion.subarray(first, next)) {
        graph.add(before, relay, realtime);
      }
      latestRelay = relay;
    }
    if (latestRelay !== undefined) graph.add(latestRelay, index, through);
  }
}

function sortByTime(
  transactions: readonly Transaction<unknown>[],
  getTime: (transaction: Transaction<unknown>) => number,
): Int32Array {
  const times = new Float64Array(transactions.length);
  const indices = new Int32Array(transactions.length);
  let count = 0;
  let isSorted = true;
  transactions.forEach((transaction, index) => {
    const time = getTime(transaction);
    if (time === Number.POSITIVE_INFINITY) return;
    times[index] = time;
    if (count > 0 && times[indices[count - 1]!]! > time) isSorted = false;
    indices[count] = index;
    count += 1;
  });
  const timed = indices.subarray(0, count);
  return isSorted ? timed : sortIndices(timed, times);
}

/**
 * Sorts the indexes by time. Each integer time and its index are packed into one number, because a
 * numeric sort is several times faster than a comparator. Times that cannot be packed fall back to
 * a comparator.
 */
function sortIndices(indices: Int32Array, times: Float64Array): Int32Array {
  const size = times.length;
  const packed = new Float64Array(indices.length);
  for (let position = 0; position < indices.length; position += 1) {
    const time = times[indices[position]!]!;
    packed[position] = time * size + indices[position]!;
    if (!Number.isInteger(time) || time < 0 || !Number.isSafeInteger((time + 1) * size)) {
      return indices.sort((one, two) => times[one]! - times[two]! || one - two);
    }
  }
  packed.sort(); // A typed array sorts numerically.
  const order = new Int32Array(packed.length);
  for (let position = 0; position < order.length; position += 1) {
    order[position] = packed[position]! - Math.floor(packed[position]! / size) * size;
  }
  return order;
}

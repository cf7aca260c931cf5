import { type TransactionModel, transactionModels } from "./transaction-history.ts";

/** A small history of committed transactions. Transactions and keys are numbers. */
export interface SmallHistory {
  /** Each transaction's reads in order. `from` is the writer, or -1 for the initial value. */
  readonly reads: readonly (readonly { readonly key: number; readonly from: number }[])[];
  readonly writes: readonly (readonly number[])[];
  /** True if `one` precedes `two` in the same process. */
  isBefore(one: number, two: number): boolean;
  /** True if `one` ended before `two` began. */
  hadEnded(one: number, two: number): boolean;
  /** True if `one`'s version of the key is known to precede `two`'s. */
  isOlder(key: number, one: number, two: number): boolean;
}

interface ModelConstraints {
  /** True if the commit order must respect the order of transactions within each process. */
  readonly sessions: boolean;
  /** True if a transaction that ended before another began must commit first. */
  readonly realtime: boolean;
  /** True if `other` must be visible to the reader's read at the given index. */
  isSeen(other: number, reader: number, readIndex: number, order: CommitOrder): boolean;
}

/** Maps a transaction to its position in a commit order. The initial state is at -1. */
type CommitOrder = (transaction: number) => number;

/**
 * Returns the models that hold, by brute force, as a reference for testing the fast checkers. It is
 * practical for up to about six transactions. It tries every commit order against the axiom of
 * Biswas and Enea (OOPSLA 2019, figure 2 and section 2.2): if a transaction is visible to a read
 * and writes its key, it must commit before the transaction that the read observed.
 *
 * If `sessions` is set, every model requires session order. If `monotonic` is set, read committed
 * makes the writers of earlier reads visible.
 */
export function findModelsByBruteForce(
  history: SmallHistory,
  { sessions, monotonic }: { readonly sessions: boolean; readonly monotonic: boolean },
): ReadonlySet<TransactionModel> {
  const isDirectlyVisible = (other: number, reader: number): boolean =>
    history.reads[reader]!.some(({ from }) => from === other) ||
    (sessions && history.isBefore(other, reader));
  const constraints: Readonly<
    Record<Exclude<TransactionModel, "read-uncommitted">, ModelConstraints>
  > = {
    "read-committed": {
      sessions,
      realtime: false,
      isSeen: (other, reader, readIndex) =>
        monotonic && history.reads[reader]!.slice(0, readIndex).some(({ from }) => from === other),
    },
    "read-atomic": { sessions, realtime: false, isSeen: isDirectlyVisible },
    causal: {
      sessions,
      realtime: false,
      isSeen: (other, reader) => isCausallyBefore(history, other, reader, isDirectlyVisible),
    },
    "snapshot-isolation": {
      sessions,
      realtime: false,
      isSeen: (other, reader, _, order) =>
        isInSnapshot(history, other, reader, order, isDirectlyVisible),
    },
    serializable: { sessions, realtime: false, isSeen: comesBefore },
    "strong-session-serializable": { sessions: true, realtime: false, isSeen: comesBefore },
    "strict-serializable": { sessions: true, realtime: true, isSeen: comesBefore },
  };
  const orders = listOrders(history.reads.length);
  const holds = (model: TransactionModel): boolean =>
    model !== "read-uncommitted" &&
    orders.some((order) => isLegal(history, order, constraints[model]));
  return new Set(transactionModels.filter(holds));
}

const comesBefore = (other: number, reader: number, _: number, order: CommitOrder): boolean =>
  order(other) < order(reader);

/**
 * True if the commit order respects all required precedences, and no read misses a visible write
 * that committed after the write that it observed.
 */
function isLegal(
  history: SmallHistory,
  order: CommitOrder,
  constraints: ModelConstraints,
): boolean {
  const all = [...history.reads.keys()];
  const mustPrecede = (one: number, two: number): boolean =>
    history.reads[two]!.some(({ from }) => from === one) ||
    (constraints.sessions && history.isBefore(one, two)) ||
    (constraints.realtime && history.hadEnded(one, two)) ||
    history.writes[one]!.some((key) => history.isOlder(key, one, two));
  if (all.some((one) => all.some((two) => order(one) > order(two) && mustPrecede(one, two)))) {
    return false;
  }
  return all.every((reader) =>
    history.reads[reader]!.every(({ key, from }, readIndex) =>
      all.every(
        (other) =>
          other === from ||
          other === reader ||
          order(other) < order(from) ||
          !history.writes[other]!.includes(key) ||
          !constraints.isSeen(other, reader, readIndex, order),
      ),
    ),
  );
}

function isCausallyBefore(
  history: SmallHistory,
  one: number,
  two: number,
  isDirectlyVisible: (other: number, reader: number) => boolean,
): boolean {
  const causalPast = [two];
  for (const reader of causalPast) {
    for (const other of history.reads.keys()) {
      if (isDirectlyVisible(other, reader) && !causalPast.includes(other)) causalPast.push(other);
    }
  }
  return one !== two && causalPast.includes(one);
}

/**
 * The prefix and conflict axioms: a snapshot contains everything up to a transaction that the
 * reader observed, or up to an earlier transaction that wrote one of the same keys.
 */
function isInSnapshot(
  history: SmallHistory,
  one: number,
  reader: number,
  order: CommitOrder,
  isDirectlyVisible: (other: number, reader: number) => boolean,
): boolean {
  const writes = history.writes[reader]!;
  return [...history.reads.keys()].some(
    (last) =>
      last !== reader &&
      order(one) <= order(last) &&
      (isDirectlyVisible(last, reader) ||
        (order(last) < order(reader) && history.writes[last]!.some((key) => writes.includes(key)))),
  );
}

const orderCache = new Map<number, readonly CommitOrder[]>();

function listOrders(count: number): readonly CommitOrder[] {
  const cached = orderCache.get(count);
  if (cached !== undefined) return cached;
  const orders = listPermutations([...Array(count).keys()]).map((sequence): CommitOrder => {
    const positions = sequence.map((_, transaction) => sequence.indexOf(transaction));
    return (transaction) => positions[transaction] ?? -1;
  });
  orderCache.set(count, orders);
  return orders;
}

function listPermutations(remaining: readonly number[]): number[][] {
  if (remaining.length === 0) return [[]];
  return remaining.flatMap((first) =>
    listPermutations(remaining.filter((each) => each !== first)).map((rest) => [first, ...rest]),
  );
}

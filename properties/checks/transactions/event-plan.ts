import { Dependencies, process, wr } from "./graph/dependency-graph.ts";
import { addRealtimeOrder } from "./order-edges.ts";
import type { RegisterIndex } from "./register-index.ts";

/** The pseudo-event that wrote all initial values. */
export const initialStateEvent = -1;

/** An event that takes effect atomically. */
interface PlannedEvent {
  readonly transaction: number;
  /** The event's reads. `from` is the event that wrote the value, or `initialStateEvent`. */
  readonly reads: readonly { readonly key: number; readonly from: number }[];
  /** The numbers of the keys that the event writes. */
  readonly writes: readonly number[];
  /**
   * Keys that no other transaction may write or reserve between this event and its transaction's
   * commit.
   */
  readonly reserves: readonly number[];
}

/**
 * Events that must be put in a total order. The order is valid if, for every read, the event in its
 * `from` field is the latest earlier writer of the key.
 */
export interface EventPlan {
  readonly events: readonly PlannedEvent[];
  /** True if each event's writes were reserved by an earlier event. */
  readonly isSnapshot: boolean;
  /**
   * The ordering constraints. Nodes from `events.length` onward are relays: auxiliary nodes that
   * stand in for many pairwise edges.
   */
  readonly graph: Dependencies;
}

/**
 * Builds the plan for serializability, with one event per transaction. If `strict` is set, the
 * order must also respect real time.
 */
export function buildSerialPlan(index: RegisterIndex, strict: boolean): EventPlan {
  const { transactions, sessions } = index;
  const graph = new Dependencies(transactions.length);
  sessions.before.forEach((before, transaction) => {
    if (before >= 0) graph.add(before, transaction, process);
  });
  const events = transactions.map((_, transaction) => {
    const reads = listReads(index, transaction, (writer) => writer);
    for (const { key, from } of reads) if (from >= 0) graph.add(from, transaction, wr, key);
    return { transaction, reads, writes: listWrites(index, transaction), reserves: [] };
  });
  if (strict) addRealtimeOrder(graph, transactions);
  return { events, isSnapshot: false, graph };
}

/**
 * Builds the plan for snapshot isolation. Transaction t reads at event 2t and writes at event 2t +
 * 1, and no other transaction writes the same keys in between (Biswas and Enea, OOPSLA 2019,
 * section 4.3).
 */
export function buildSnapshotPlan(index: RegisterIndex): EventPlan {
  const { transactions, sessions } = index;
  const graph = new Dependencies(2 * transactions.length);
  const events = transactions.flatMap((_, transaction): PlannedEvent[] => {
    const start = 2 * transaction;
    graph.add(start, start + 1, process);
    const before = sessions.before[transaction]!;
    if (before >= 0) graph.add(2 * before + 1, start, process);
    const reads = listReads(index, transaction, (writer) => 2 * writer + 1);
    for (const { key, from } of reads) if (from >= 0) graph.add(from, start, wr, key);
    const writes = listWrites(index, transaction);
    return [
      { transaction, reads, writes: [], reserves: writes },
      { transaction, reads: [], writes, reserves: [] },
    ];
  });
  return { events, isSnapshot: true, graph };
}

function listReads(
  { reads, transactions }: RegisterIndex,
  reader: number,
  toEvent: (writer: number) => number,
): { key: number; from: number }[] {
  const rows: { key: number; from: number }[] = [];
  for (let row = reads.start[reader]!; row < reads.start[reader + 1]!; row += 1) {
    const writer = reads.from[row]!;
    const from = writer === transactions.length ? initialStateEvent : toEvent(writer);
    rows.push({ key: reads.key[row]!, from });
  }
  return rows;
}

const listWrites = ({ writes }: RegisterIndex, transaction: number): number[] => [
  ...writes.key.subarray(writes.start[transaction]!, writes.start[transaction + 1]!),
];

import type { RegisterIndex } from "./register-index.ts";
import { type AddPrecedence, listSessionMembers } from "./visible-writers.ts";

/** More vector clock entries than this would take over a gigabyte. */
const maxClockEntries = 268_435_456;

export const hasRoomForClocks = ({ transactions, sessions }: RegisterIndex): boolean =>
  transactions.length * sessions.count <= maxClockEntries;

/**
 * Adds the commit order constraints of causal consistency. A transaction is visible to a reader if
 * it precedes the reader through session order and reads-from. A visible writer of a key must
 * commit before the transaction from which the reader read that key.
 *
 * Vector clocks with one entry per session track visibility, and only each session's last writer of
 * a key matters (AWDIT, PLDI 2025, section 4). `order` must list each transaction after all the
 * transactions that it read from.
 */
export function addCausalWriters(
  index: RegisterIndex,
  order: Iterable<number>,
  addPrecedence: AddPrecedence,
): void {
  const clocks = new VectorClocks(index);
  const writers = new WritersByKey(index);
  const { reads, transactions } = index;
  for (const reader of order) {
    if (index.sessions.isIncluded[reader] !== 1) continue;
    clocks.set(reader);
    // Each row of `reads` is one read. A writer of `transactions.length` is the initial state.
    for (let row = reads.start[reader]!; row < reads.start[reader + 1]!; row += 1) {
      const readFrom = reads.from[row]!;
      writers.forEachLast(reads.key[row]!, clocks, reader, (writer) => {
        if (writer === readFrom) return;
        // Skip a constraint that the causal order already implies.
        if (readFrom < transactions.length && clocks.isBefore(writer, readFrom)) return;
        addPrecedence(writer, readFrom, reader, reads.key[row]!);
      });
    }
  }
}

/** For each transaction and session, how many of the session's transactions causally precede it. */
class VectorClocks {
  private readonly index: RegisterIndex;
  private readonly entries: Int32Array;
  readonly sessionPosition: Int32Array;

  constructor(index: RegisterIndex) {
    this.index = index;
    const { transactions, sessions } = index;
    this.entries = new Int32Array(transactions.length * sessions.count);
    this.sessionPosition = new Int32Array(transactions.length);
    for (const members of listSessionMembers(sessions)) {
      members.forEach((member, sessionPosition) => {
        this.sessionPosition[member] = sessionPosition;
      });
    }
  }

  set(transaction: number): void {
    const { reads, sessions, transactions } = this.index;
    const predecessor = sessions.before[transaction]!;
    if (predecessor >= 0) this.join(transaction, predecessor);
    for (let row = reads.start[transaction]!; row < reads.start[transaction + 1]!; row += 1) {
      const from = reads.from[row]!;
      if (from < transactions.length && !this.isBefore(from, transaction)) {
        this.join(transaction, from);
      }
    }
  }

  /** Merges the clock of `other`, and `other` itself, into the transaction's clock. */
  private join(transaction: number, other: number): void {
    const { of: sessionByTransaction, count } = this.index.sessions;
    const { entries } = this;
    const [targetOffset, sourceOffset] = [transaction * count, other * count];
    for (let session = 0; session < count; session += 1) {
      if (entries[sourceOffset + session]! > entries[targetOffset + session]!) {
        entries[targetOffset + session] = entries[sourceOffset + session]!;
      }
    }
    const entryIndex = targetOffset + sessionByTransaction[other]!;
    if (this.sessionPosition[other]! >= entries[entryIndex]!)
      entries[entryIndex] = this.sessionPosition[other]! + 1;
  }

  isBefore(transaction: number, other: number): boolean {
    return (
      this.countVisible(other, this.index.sessions.of[transaction]!) >
      this.sessionPosition[transaction]!
    );
  }

  /** Returns how many of the session's transactions causally precede the transaction. */
  countVisible(transaction: number, session: number): number {
    return this.entries[transaction * this.index.sessions.count + session]!;
  }
}

/** The writers of each key, grouped by session and in session order. */
class WritersByKey {
  private readonly sessions: RegisterIndex["sessions"];
  /**
   * The index of each key's first group, followed by the total number of groups. A group is one
   * session's writers of one key.
   */
  private readonly firstGroupByKey: Int32Array;
  /** The index in `writers` at which each group starts, followed by the length of `writers`. */
  private readonly groupStarts: number[] = [];
  private readonly writers: Int32Array;

  constructor({ sessions, writes, keys }: RegisterIndex) {
    this.sessions = sessions;
    // A counting sort by key, which keeps the writers in session order.
    const keyStarts = new Int32Array(keys.length + 1);
    for (const key of writes.key) keyStarts[key + 1]! += 1;
    for (let key = 0; key < keys.length; key += 1) keyStarts[key + 1]! += keyStarts[key]!;
    const nextSlots = keyStarts.slice();
    this.writers = new Int32Array(writes.key.length);
    for (const members of listSessionMembers(sessions)) {
      for (const member of members) {
        for (let row = writes.start[member]!; row < writes.start[member + 1]!; row += 1) {
          this.writers[nextSlots[writes.key[row]!]!++] = member;
        }
      }
    }
    this.firstGroupByKey = new Int32Array(keys.length + 1);
    for (let key = 0; key < keys.length; key += 1)
      this.addGroups(key, keyStarts[key]!, keyStarts[key + 1]!);
    this.groupStarts.push(this.writers.length);
  }

  private addGroups(key: number, first: number, end: number): void {
    const { of: sessionByTransaction } = this.sessions;
    for (let row = first; row < end; row += 1) {
      const isSameSession =
        row > first &&
        sessionByTransaction[this.writers[row]!] === sessionByTransaction[this.writers[row - 1]!];
      if (!isSameSession) this.groupStarts.push(row);
    }
    this.firstGroupByKey[key + 1] = this.groupStarts.length;
  }

  /** Visits each session's last writer of the key that causally precedes `reader`. */
  forEachLast(
    key: number,
    clocks: VectorClocks,
    reader: number,
    visit: (writer: number) => void,
  ): void {
    for (
      let group = this.firstGroupByKey[key]!;
      group < this.firstGroupByKey[key + 1]!;
      group += 1
    ) {
      const first = this.groupStarts[group]!;
      const visibleCount = clocks.countVisible(reader, this.sessions.of[this.writers[first]!]!);
      if (visibleCount === 0) continue;
      let [low, high] = [first, this.groupStarts[group + 1]!];
      while (low < high) {
        const middle = (low + high) >>> 1;
        if (clocks.sessionPosition[this.writers[middle]!]! < visibleCount) low = middle + 1;
        else high = middle;
      }
      if (low > first) visit(this.writers[low - 1]!);
    }
  }
}

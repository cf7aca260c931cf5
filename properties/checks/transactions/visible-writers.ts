import { type RegisterIndex, writesTo } from "./register-index.ts";

/**
 * Records that `earlier` precedes `later`, because `reader` observed `earlier`, which writes the
 * key, but read the key from `later`.
 */
export type AddPrecedence = (earlier: number, later: number, reader: number, key: number) => void;

/**
 * Adds the commit order constraints of read committed or read atomic (Biswas and Enea, OOPSLA
 * 2019). Under read committed, the transactions that a reader has already read from are visible to
 * it. Under read atomic, all transactions that it reads from are visible, and so is its session's
 * last writer of the key. The smaller of the read and write sets is scanned, as in AWDIT (Møldrup
 * and Pavlogiannis, PLDI 2025).
 */
export function addVisibleWriters(
  index: RegisterIndex,
  level: "read-committed" | "read-atomic",
  addPrecedence: AddPrecedence,
): void {
  const visible = new VisibleWriters(index, level === "read-committed", addPrecedence);
  for (let reader = 0; reader < index.transactions.length; reader += 1) visible.visit(reader);
  if (level === "read-atomic") addSessionWriters(index, addPrecedence);
}

/**
 * Adds the constraints for one reader at a time. Reads and writes are stored as rows of parallel
 * arrays: the rows of transaction t run from `start[t]` up to `start[t + 1]`. A read's `from` is
 * its writer, or the number of transactions for an initial value.
 */
class VisibleWriters {
  private readonly index: RegisterIndex;
  /** If true, a writer is visible only from the first read of one of its values onward. */
  private readonly isReadCommitted: boolean;
  private readonly addPrecedence: AddPrecedence;
  /** For each writer, the current reader's first row that reads from it. */
  private readonly firstRowByWriter: Int32Array;
  /** Together, these link the current reader's rows of each key, from last to first. */
  private readonly lastRowByKey: Int32Array;
  private readonly previousRowOfKey: Int32Array;

  constructor(index: RegisterIndex, isReadCommitted: boolean, addPrecedence: AddPrecedence) {
    this.index = index;
    this.isReadCommitted = isReadCommitted;
    this.addPrecedence = addPrecedence;
    this.firstRowByWriter = new Int32Array(index.transactions.length + 1).fill(-1);
    this.lastRowByKey = new Int32Array(index.keys.length).fill(-1);
    this.previousRowOfKey = new Int32Array(index.reads.key.length);
  }

  visit(reader: number): void {
    const { start, key, from } = this.index.reads;
    const [firstRow, endRow] = [start[reader]!, start[reader + 1]!];
    const { writes, transactions } = this.index;
    for (let row = firstRow; row < endRow; row += 1) {
      this.previousRowOfKey[row] = this.lastRowByKey[key[row]!]!;
      this.lastRowByKey[key[row]!] = row;
      if (this.firstRowByWriter[from[row]!]! < firstRow) this.firstRowByWriter[from[row]!] = row;
    }
    for (let row = firstRow; row < endRow; row += 1) {
      const writer = from[row]!;
      if (this.firstRowByWriter[writer] !== row || writer === transactions.length) continue;
      const writeCount = writes.start[writer + 1]! - writes.start[writer]!;
      if (writeCount < endRow - firstRow) this.scanWriterKeys(reader, writer, firstRow, row);
      else this.scanReaderKeys(reader, writer, firstRow, endRow, row);
    }
  }

  /** Finds the reader's reads of keys that the writer wrote, by scanning the writer's writes. */
  private scanWriterKeys(
    reader: number,
    writer: number,
    firstRow: number,
    firstRowFromWriter: number,
  ): void {
    const { start, key } = this.index.writes;
    for (let write = start[writer]!; write < start[writer + 1]!; write += 1) {
      let row = this.lastRowByKey[key[write]!]!;
      for (; row >= firstRow; row = this.previousRowOfKey[row]!)
        this.addOrdering(reader, writer, row, firstRowFromWriter);
    }
  }

  /** Finds the same reads by scanning the reader's rows. */
  private scanReaderKeys(
    reader: number,
    writer: number,
    firstRow: number,
    endRow: number,
    firstRowFromWriter: number,
  ): void {
    const { writes, reads } = this.index;
    for (let row = firstRow; row < endRow; row += 1) {
      if (writesTo(writes, writer, reads.key[row]!))
        this.addOrdering(reader, writer, row, firstRowFromWriter);
    }
  }

  /** Orders the visible writer before the transaction that this row read from. */
  private addOrdering(
    reader: number,
    writer: number,
    row: number,
    firstRowFromWriter: number,
  ): void {
    const { from, key } = this.index.reads;
    if (from[row] === writer || (this.isReadCommitted && row < firstRowFromWriter)) return;
    this.addPrecedence(writer, from[row]!, reader, key[row]!);
  }
}

function addSessionWriters(
  { sessions, reads, writes, keys }: RegisterIndex,
  addPrecedence: AddPrecedence,
) {
  const lastWriterByKey = new Int32Array(keys.length).fill(-1);
  for (const members of listSessionMembers(sessions)) {
    for (const member of members) {
      for (let row = reads.start[member]!; row < reads.start[member + 1]!; row += 1) {
        const [key, from] = [reads.key[row]!, reads.from[row]!];
        const writer = lastWriterByKey[key]!;
        if (writer < 0 || writer === from || sessions.of[writer] !== sessions.of[member]) continue;
        addPrecedence(writer, from, member, key);
      }
      for (let row = writes.start[member]!; row < writes.start[member + 1]!; row += 1) {
        lastWriterByKey[writes.key[row]!] = member;
      }
    }
  }
}

export function listSessionMembers({
  of: sessionByTransaction,
  count,
}: RegisterIndex["sessions"]): number[][] {
  const members = Array.from({ length: count }, (): number[] => []);
  sessionByTransaction.forEach((session, transaction) => {
    if (session >= 0) members[session]!.push(transaction);
  });
  return members;
}

import type { Anomalies } from "./anomalies.ts";
import { createTransactionNamer, describeTransactionOperation } from "./explanations.ts";
import type {
  Key,
  RegisterHistory,
  RegisterOperation,
  Transaction,
  TransactionModel,
  WrittenValue,
} from "./transaction-history.ts";
import { severalWrites, type ValueIndex } from "./value-index.ts";

/**
 * Each transaction's reads of other transactions' writes, in read order. Each read is one row of
 * the parallel arrays `key` and `from`.
 */
export interface RegisterReads {
  /** The first row of each transaction, followed by the total number of rows. */
  readonly start: Int32Array;
  readonly key: Int32Array;
  /** The writing transaction, or the number of transactions for an initial value. */
  readonly from: Int32Array;
  /** True if a read was omitted because it matched several writes. */
  readonly isAmbiguous: boolean;
}

export interface RegisterOptions {
  /**
   * How to treat a read of a value that no transaction wrote. `allowed` (the default, as in Elle)
   * ignores it, because the value may come from outside the history. `violation` reports it as a
   * thin-air read.
   */
  readonly unwritten?: "allowed" | "violation";
}

/**
 * Finds the writer of each read and reports the anomalies of individual reads (Biswas and Enea
 * 2019, section 2).
 */
export function resolveRegisterReads(
  history: RegisterHistory,
  values: ValueIndex,
  options: RegisterOptions,
  anomalies: Anomalies,
): RegisterReads {
  const { transactions } = history;
  const resolver = new ReadResolver(history, values, options, anomalies);
  const start = new Int32Array(transactions.length + 1);
  transactions.forEach(({ status, operations }, transaction) => {
    if (status === "ok") resolver.resolve(transaction, operations);
    start[transaction + 1] = resolver.key.length;
  });
  return {
    start,
    key: Int32Array.from(resolver.key),
    from: Int32Array.from(resolver.from),
    isAmbiguous: resolver.isAmbiguous,
  };
}

class ReadResolver {
  readonly key: number[] = [];
  readonly from: number[] = [];
  isAmbiguous = false;
  private readonly transactions: readonly Transaction<RegisterOperation>[];
  private readonly initialValues: ReadonlyMap<Key, WrittenValue> | undefined;
  private readonly values: ValueIndex;
  private readonly forbidsUnwritten: boolean;
  private readonly anomalies: Anomalies;
  /** For each key, the number of the last operation that wrote it, or -1. */
  private readonly lastWrite: Int32Array;
  /** For each key, the last row that read it from another transaction, or -1. */
  private readonly lastRow: Int32Array;

  constructor(
    { transactions, before }: RegisterHistory,
    values: ValueIndex,
    { unwritten }: RegisterOptions,
    anomalies: Anomalies,
  ) {
    this.transactions = transactions;
    this.initialValues = before;
    this.values = values;
    this.forbidsUnwritten = unwritten === "violation";
    this.anomalies = anomalies;
    this.lastWrite = new Int32Array(values.keys.length).fill(-1);
    this.lastRow = new Int32Array(values.keys.length).fill(-1);
  }

  resolve(transaction: number, operations: readonly RegisterOperation[]): void {
    const firstOperation = this.values.start[transaction]!;
    const firstRow = this.key.length;
    for (let position = 0; position < operations.length; position += 1) {
      const operation = operations[position]!;
      const key = this.values.keyOf[firstOperation + position]!;
      if (operation.kind === "write") this.lastWrite[key] = firstOperation + position;
      else if (operation.value === undefined) continue;
      else if (this.lastWrite[key]! >= firstOperation) {
        const ownWrite = operations[this.lastWrite[key]! - firstOperation]!;
        if (ownWrite.value !== operation.value)
          this.reportMissedOwnWrite(transaction, ownWrite, operation);
      } else {
        const from = this.findWriter(transaction, key, operation);
        if (from !== undefined) this.addRow(transaction, key, from, firstRow, operation);
      }
    }
  }

  /**
   * Records a read, unless the transaction has already read the key from the same writer. A
   * repeated read from a different writer is an anomaly.
   */
  private addRow(
    transaction: number,
    key: number,
    from: number,
    firstRow: number,
    operation: RegisterOperation,
  ): void {
    const row = this.lastRow[key]!;
    if (row >= firstRow) {
      if (this.from[row] === from) return;
      const description = `${this.getName(transaction)} ${describeTransactionOperation(operation)} after it had read a different value`;
      this.anomalies.addDirect("internal", "read-atomic", [transaction], `${description}.`);
    }
    this.lastRow[key] = this.key.length;
    this.key.push(key);
    this.from.push(from);
  }

  /**
   * Returns the transaction that wrote the value of a read, and reports anomalies such as G1a
   * (aborted read) and G1b (intermediate read). Returns undefined if the writer is unknown, failed
   * or is the reader itself.
   */
  private findWriter(reader: number, key: number, read: RegisterOperation): number | undefined {
    const write = this.values.writes[key]!.get(read.value!);
    const isInitial = read.value === null || this.initialValues?.get(read.key) === read.value;
    if (isInitial && write === undefined) return this.transactions.length;
    if (write === severalWrites) {
      this.isAmbiguous = true;
      return undefined;
    }
    if (write === undefined) {
      const rulesOut = this.forbidsUnwritten ? "read-committed" : undefined;
      return this.reportAnomaly(
        "unwritten-read",
        rulesOut,
        reader,
        read,
        "but no transaction wrote that value",
      );
    }
    const writer = this.values.transactionOf[write]!;
    if (writer === reader) {
      const description = "before it wrote that value itself";
      return this.reportAnomaly("internal", "read-committed", reader, read, description);
    }
    if (this.transactions[writer]!.status === "fail") {
      const description = `but ${this.getName(writer)}, which wrote that value, failed`;
      return this.reportAnomaly("G1a", "read-committed", reader, read, description, writer);
    }
    if (this.values.isIntermediate[write] === 1) {
      const description = `but ${this.getName(writer)}, which wrote that value, overwrote it before committing`;
      this.reportAnomaly("G1b", "read-committed", reader, read, description, writer);
    }
    return writer;
  }

  private reportMissedOwnWrite(
    reader: number,
    ownWrite: RegisterOperation,
    read: RegisterOperation,
  ): void {
    this.reportAnomaly(
      "internal",
      "read-committed",
      reader,
      read,
      `after it ${describeTransactionOperation(ownWrite)}`,
    );
  }

  private reportAnomaly(
    name: "internal" | "unwritten-read" | "G1a" | "G1b",
    rulesOut: TransactionModel | undefined,
    reader: number,
    read: RegisterOperation,
    description: string,
    ...others: number[]
  ): undefined {
    const proof = `${this.getName(reader)} ${describeTransactionOperation(read)}, ${description}.`;
    this.anomalies.addDirect(name, rulesOut, [reader, ...others], proof);
  }

  private getName(transaction: number): string {
    return createTransactionNamer(this.transactions)(transaction);
  }
}

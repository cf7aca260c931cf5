import type {
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "../transactions/transaction-history.ts";
import { FormatError } from "./format-error.ts";

/**
 * The length in bytes of the header, which has five 8-byte counts and the 8-byte length of a
 * comment. The comment and the test date follow the header.
 */
const headerLength = 48;
const maxCommentLength = 1_000n;

/** True if the bytes start a dbcop history. PolySI's examples use the same format. */
export function isDbcop(bytes: Uint8Array): boolean {
  if (bytes.length < headerLength) return false;
  const commentLength = toDataView(bytes).getBigUint64(headerLength - 8, true);
  if (commentLength > maxCommentLength) return false;
  // The date follows the comment and its own 8-byte length.
  const date = headerLength + Number(commentLength) + 8;
  return /^\d{4}-\d\d-\d\dT/.test(String.fromCharCode(...bytes.subarray(date, date + 11)));
}

const toDataView = ({ buffer, byteOffset, byteLength }: Uint8Array): DataView =>
  new DataView(buffer, byteOffset, byteLength);

/**
 * Parses dbcop's binary format (little-endian Rust bincode), which has sessions of transactions and
 * no times. A read of 0 that no transaction wrote observes the initial value.
 * @throws FormatError if the file is truncated
 */
export function readDbcop(bytes: Uint8Array): RegisterHistory {
  const reader = new BincodeReader(bytes);
  // Skip the five counts and the three length-prefixed strings at the start of the file.
  for (let count = 0; count < 5; count += 1) reader.readLength();
  for (let text = 0; text < 3; text += 1) reader.skip(reader.readLength());
  const transactions: Transaction<RegisterOperation>[] = [];
  const sessions = reader.readLength();
  for (let session = 0; session < sessions; session += 1) {
    const count = reader.readLength();
    for (let index = 0; index < count; index += 1) {
      const operations = readOperations(reader);
      const status = reader.readBoolean() ? "ok" : "fail";
      const name = `transaction ${index + 1} of session ${session + 1}`;
      const times = { invoked: transactions.length, completed: Infinity };
      transactions.push({ name, process: session, ...times, status, operations });
    }
  }
  return { transactions, before: createInitialZeroes(transactions) };
}

function readOperations(reader: BincodeReader): readonly RegisterOperation[] {
  const operations: RegisterOperation[] = [];
  const count = reader.readLength();
  for (let index = 0; index < count; index += 1) {
    const kind = reader.readBoolean() ? "write" : "read";
    const key = reader.readInteger();
    const value = reader.readInteger();
    const hasSucceeded = reader.readBoolean();
    if (kind === "write") operations.push({ kind, key, value });
    else operations.push({ kind, key, value: hasSucceeded ? value : undefined });
  }
  return operations;
}

const createInitialZeroes = (transactions: readonly Transaction<RegisterOperation>[]) =>
  new Map(transactions.flatMap(({ operations }) => operations.map(({ key }) => [key, 0] as const)));

class BincodeReader {
  private readonly view: DataView;
  private offset = 0;

  constructor(bytes: Uint8Array) {
    this.view = toDataView(bytes);
  }

  /** Reads an integer. Values beyond 2^53 are returned as strings. */
  readInteger(): WrittenValue {
    const at = this.advance(8);
    const high = this.view.getUint32(at + 4, true);
    // A high word below 2^21 means that the value is below 2^53.
    if (high < 0x20_0000) return high * 0x1_0000_0000 + this.view.getUint32(at, true);
    return String(this.view.getBigUint64(at, true));
  }

  /** Reads a length or a count. Returns Infinity for a value beyond 2^53. */
  readLength(): number {
    const value = this.readInteger();
    return typeof value === "number" ? value : Infinity;
  }

  readBoolean(): boolean {
    return this.view.getUint8(this.advance(1)) === 1;
  }

  skip(length: number): void {
    this.advance(length);
  }

  private advance(length: number): number {
    const at = this.offset;
    this.offset += length;
    if (this.offset <= this.view.byteLength) return at;
    throw new FormatError(1, "the binary history ends in the middle of a transaction");
  }
}

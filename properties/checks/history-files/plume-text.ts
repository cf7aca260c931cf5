import type {
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "../transactions/transaction-history.ts";
import { parseExactInteger } from "./datum.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";

/** Matches `r(key,value,session,transaction)` or `w(key,value,session,transaction)`. */
export const plumeLine =
  /^\s*([rw])\(\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(-?\d+)\s*\)\s*$/;

/** The transaction number that Plume, PolySI and IsoVista use for an aborted transaction. */
const abortedTransaction = -1;

type LineFields = readonly [WrittenValue, WrittenValue, WrittenValue, WrittenValue];

interface DraftTransaction {
  readonly name: string;
  readonly session: WrittenValue;
  readonly status: Transaction["status"];
  readonly operations: {
    readonly isRead: boolean;
    readonly key: WrittenValue;
    readonly value: WrittenValue;
  }[];
}

/**
 * Parses the text format of Plume, PolySI and IsoVista. It has one operation per line, session
 * order is file order, and there are no times. A read of 0 that no transaction wrote observes the
 * initial value.
 * @throws FormatError with the first line that is not an operation
 */
export function readPlumeText(text: string): RegisterHistory {
  const drafts = new Map<string, DraftTransaction>();
  const written = new Set<string>();
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const match = plumeLine.exec(line);
    if (match === null) {
      throw new FormatError(
        index + 1,
        `found ${quoteExcerpt(line)}, expected r(KEY,VALUE,SESSION,TRANSACTION)`,
      );
    }
    const [key, value, session, transaction] = match
      .slice(2)
      .map(parseExactInteger) as unknown as LineFields;
    const isRead = match[1] === "r";
    if (!isRead) written.add(`${key} ${value}`);
    const id =
      transaction === abortedTransaction
        ? `${session} undone ${index}`
        : `${session} ${transaction}`;
    const draft = drafts.get(id) ?? {
      name: `line ${index + 1}`,
      session,
      status: transaction === abortedTransaction ? "fail" : "ok",
      operations: [],
    };
    drafts.set(id, draft);
    draft.operations.push({ isRead, key, value });
  }
  return {
    transactions: [...drafts.values()].map((draft, position) =>
      toTransaction(draft, position, written),
    ),
  };
}

function toTransaction(
  { name, session, status, operations }: DraftTransaction,
  position: number,
  written: ReadonlySet<string>,
): Transaction<RegisterOperation> {
  return {
    name,
    process: session,
    invoked: position,
    completed: Infinity,
    status,
    operations: operations.map(({ isRead, key, value }) => {
      if (!isRead) return { kind: "write", key, value };
      const isInitial = value === 0 && !written.has(`${key} 0`);
      return { kind: "read", key, value: isInitial ? null : value };
    }),
  };
}

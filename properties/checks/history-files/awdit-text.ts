import type {
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "../transactions/transaction-history.ts";
import { parseExactInteger } from "./datum.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";

export const awditLine = /^\s*(?:([rw])\s+(-?\d+)\s+(-?\d+)|(-{3,})|(={3,}))\s*$/;

/**
 * Parses the text format of AWDIT's tests. Each line is `r KEY VALUE` or `w KEY VALUE`. A line of
 * dashes ends a transaction, and a line of equals signs ends a session. The format has no times.
 * @throws FormatError with the first line that cannot be parsed
 */
export function readAwditText(text: string): RegisterHistory {
  const transactions: Transaction<RegisterOperation>[] = [];
  let session = 0;
  let operations: RegisterOperation[] = [];
  let name = "";
  const endTransaction = (): void => {
    if (operations.length === 0) return;
    const position = transactions.length;
    transactions.push({
      name,
      process: session,
      invoked: position,
      completed: Infinity,
      status: "ok",
      operations,
    });
    operations = [];
  };
  for (const [index, line] of text.split("\n").entries()) {
    if (line.trim() === "") continue;
    const match = awditLine.exec(line);
    if (match === null) {
      throw new FormatError(
        index + 1,
        `found ${quoteExcerpt(line)}, expected r KEY VALUE, w KEY VALUE, ----- or =====`,
      );
    }
    const [, kind, key, value, , sessionEnds] = match;
    if (operations.length === 0) name = `line ${index + 1}`;
    if (kind !== undefined)
      operations.push(createOperation(kind, parseExactInteger(key!), parseExactInteger(value!)));
    else endTransaction();
    if (sessionEnds !== undefined) session += 1;
  }
  endTransaction();
  return { transactions };
}

const createOperation = (
  kind: string,
  key: WrittenValue,
  value: WrittenValue,
): RegisterOperation => ({
  kind: kind === "r" ? "read" : "write",
  key,
  value,
});

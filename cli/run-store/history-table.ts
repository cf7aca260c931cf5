import { historyEntries } from "../../properties/export/history-lines.ts";
import { countOf } from "../../properties/number-text.ts";
import type { Operation } from "../../sim/client/history.ts";
import { printable } from "../terminal/printable.ts";

/** Formats `history.txt`, a human-readable table of the history under the name of its case. */
export function* historyTable(
  caseName: string,
  operations: readonly Operation[],
  end: number,
): Generator<string> {
  yield `# ${printable(caseName)}: time in s, client, type, operation, key, value, request\n`;
  let width = 0;
  for (const { process } of operations) width = Math.max(width, process.length);
  for (const entry of historyEntries(caseName, operations, end)) {
    // `f` is Jepsen's name for the kind of operation.
    const { time, type, client, f, key, value, request, error, consistency, page, throttle } =
      entry;
    const columns = [
      (time / 1_000_000).toFixed(6).padStart(12),
      client.padEnd(width),
      type.padEnd(6),
      f.padEnd(6),
      printable(key),
      page === undefined ? (value === null ? "nil" : JSON.stringify(value)) : formatPage(page),
      `r${request}`,
      ...(consistency === undefined ? [] : [consistency]),
      ...(error === undefined ? [] : [error]),
      ...(throttle === undefined ? [] : [throttle.reason, printable(throttle.resource)]),
    ];
    yield `${columns.join("  ")}\n`;
  }
}

/** Formats the number of items in a page, with "+" if more pages follow. */
const formatPage = ({ items, last }: NonNullable<Operation["page"]>): string =>
  `${countOf(items.length, "item")}${last === undefined ? "" : "+"}`;

import { getEventValue, historyEvents } from "../../properties/export/history-events.ts";
import { memoizeText } from "../../properties/export/memoize-text.ts";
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
  const formatClient = memoizeText((name) => name.padEnd(width + 2));
  const formatWord = memoizeText((word) => `${word.padEnd(6)}  `);
  const formatName = memoizeText(printable);
  for (const event of historyEvents(operations, end)) {
    const { time, type, operation } = event;
    const { process, kind, key, request } = operation;
    const page = type === "invoke" ? undefined : operation.page;
    const value = page === undefined ? formatValue(getEventValue(event)) : formatPage(page);
    const notes = type === "invoke" ? toColumn(operation.consistency) : formatFailure(operation);
    yield `${formatSeconds(time)}  ${formatClient(process)}${formatWord(type)}${formatWord(kind)}${formatName(key)}  ${value}  r${request}${notes}\n`;
  }
}

/** Formats a time in microseconds. It avoids `toFixed`, which is slow. */
function formatSeconds(time: number): string {
  if (!Number.isInteger(time) || time < 0) return (time / 1_000_000).toFixed(6).padStart(12);
  const fraction = time % 1_000_000;
  return `${`${(time - fraction) / 1_000_000}`.padStart(5)}.${`${fraction}`.padStart(6, "0")}`;
}

const formatValue = (value: string | number | null): string =>
  value === null ? "nil" : Number.isFinite(value) ? `${value}` : JSON.stringify(value);

const formatFailure = ({ outcome, error, throttle }: Operation): string =>
  (outcome === "ok" ? "" : toColumn(error)) +
  (throttle === undefined ? "" : `  ${throttle.reason}  ${printable(throttle.resource)}`);

const toColumn = (text: string | undefined): string => (text === undefined ? "" : `  ${text}`);

/** Formats the number of items in a page, with "+" if more pages follow. */
const formatPage = ({ items, last }: NonNullable<Operation["page"]>): string =>
  `${countOf(items.length, "item")}${last === undefined ? "" : "+"}`;

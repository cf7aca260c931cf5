import { getEventValue, historyEvents } from "../../properties/export/history-events.ts";
import { encodeText, TextWriter } from "../../properties/export/text-writer.ts";
import type { Operation } from "../../sim/client/history.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { printable } from "../terminal/printable.ts";

const valuePrefix = encodeText("  ");
const requestPrefix = encodeText("  r");

/** Formats `history.txt`, a human-readable table of the history under the name of its case. */
export function* historyTable(
  caseName: string,
  operations: readonly Operation[],
  end: number,
): Generator<Uint8Array> {
  const writer = new TextWriter();
  writer.text(
    `# ${printable(caseName)}: time in s, client, type, operation, key, value, request\n`,
  );
  let width = 0;
  for (const { process } of operations) width = Math.max(width, process.length);
  for (const event of historyEvents(operations, end)) {
    const { type, operation } = event;
    const value = getEventValue(event);
    writeSeconds(writer, event.time);
    writeColumn(writer, operation.process, width);
    writeColumn(writer, type, 6);
    writeColumn(writer, operation.kind, 6);
    writeColumn(writer, /[^ -~]/.test(operation.key) ? printable(operation.key) : operation.key);
    if (type !== "invoke" && operation.page) writeColumn(writer, formatPage(operation.page));
    else if (value === null) writeColumn(writer, "nil");
    else writer.field(valuePrefix, value);
    writer.field(requestPrefix, operation.request);
    if (type === "invoke") writeColumn(writer, operation.consistency);
    else writeFailure(writer, operation);
    writer.text("\n");
    if (writer.isFull) yield writer.take();
  }
  yield writer.take();
}

/** Writes whole microseconds as seconds in 12 columns. It avoids `toFixed`, which is slow. */
function writeSeconds(writer: TextWriter, time: number): void {
  const fraction = Math.round(time) % 1_000_000;
  const seconds = (Math.round(time) - fraction) / 1_000_000;
  for (let limit = 10_000; limit > 1 && seconds < limit; limit /= 10) writer.text(" ");
  writer.json(seconds);
  writer.text(".");
  for (let limit = 100_000; limit > 1 && fraction < limit; limit /= 10) writer.text("0");
  writer.json(fraction);
}

function writeFailure(writer: TextWriter, { outcome, error, throttle }: Operation): void {
  if (outcome !== "ok") writeColumn(writer, error);
  if (throttle === undefined) return;
  writeColumn(writer, throttle.reason);
  writeColumn(writer, printable(throttle.resource));
}

function writeColumn(writer: TextWriter, text: string | undefined, width = 0): void {
  if (text === undefined) return;
  writer.text("  ");
  writer.text(text, width);
}

/** Formats the number of items in a page, with "+" if more pages follow. */
const formatPage = ({ items, last }: NonNullable<Operation["page"]>): string =>
  `${countOf(items.length, "item")}${last === undefined ? "" : "+"}`;

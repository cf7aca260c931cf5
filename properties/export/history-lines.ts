/**
 * Formats `history.jsonl` in Jepsen's style: an `invoke` entry for every attempt and an `ok`, `fail`
 * or `info` entry for its outcome, in time order.
 */

import type { Operation } from "../../sim/client/history.ts";
import { getEventValue, historyEvents } from "./history-events.ts";
import { decodeLines, TextWriter } from "./text-writer.ts";

/**
 * Yields the file in chunks, with one JSON document per line.
 *
 * @param operations in invocation order
 * @param end the time in microseconds at which operations without a response are recorded as `info`
 */
export function* encodeHistory(
  caseName: string,
  operations: Iterable<Operation>,
  end: number,
): Generator<Uint8Array> {
  const writer = new TextWriter();
  let index = 0;
  for (const event of historyEvents(operations, end)) {
    const { operation } = event;
    writer.field('{"case":', caseName);
    writer.field(',"index":', index++);
    writer.field(',"time":', event.time);
    writer.field(',"type":', event.type);
    writer.field(',"process":', event.process);
    writer.field(',"client":', operation.process);
    // `f` is Jepsen's name for the kind of operation.
    writer.field(',"f":', operation.kind);
    writer.field(',"key":', operation.key);
    writer.field(',"value":', getEventValue(event));
    writer.field(',"request":', operation.request);
    if (event.type === "invoke") writeRequest(writer, operation);
    else writeResponse(writer, operation);
    writer.text("}\n");
    if (writer.isFull) yield writer.take();
  }
  yield writer.take();
}

/** Yields the file line by line. */
export const historyLines = (...args: Parameters<typeof encodeHistory>): Generator<string> =>
  decodeLines(encodeHistory(...args));

function writeRequest(writer: TextWriter, operation: Operation): void {
  writer.field(',"consistency":', operation.consistency);
  writer.field(',"promised":', operation.promised);
  writer.field(',"condition":', operation.condition);
  writer.field(',"attempt":', operation.attempt);
  writer.field(',"retryOf":', operation.retryOf);
  writer.field(',"phase":', operation.phase);
  writer.field(',"tenant":', operation.tenant);
  writer.field(',"item":', operation.item);
  writer.field(',"range":', operation.range);
  writer.field(',"parts":', operation.parts);
  writer.field(',"token":', operation.token);
}

function writeResponse(writer: TextWriter, operation: Operation): void {
  writer.field(',"siblings":', operation.siblings);
  if (operation.outcome === "ok") {
    writer.field(',"version":', operation.version);
    writer.field(',"units":', operation.units);
  } else writer.field(',"error":', operation.error);
  writer.field(',"page":', operation.page);
  writer.field(',"throttle":', operation.throttle);
  writer.field(',"parts":', operation.parts);
  writer.field(',"reasons":', operation.reasons);
}

/**
 * Formats `history.jsonl` in Jepsen's style: an `invoke` entry for every attempt and an `ok`, `fail`
 * or `info` entry for its outcome, in the order in which they happened.
 */

import type { Operation } from "../../sim/client/history.ts";
import { getEventValue, historyEvents } from "./history-events.ts";
import { decodeLines, encodeFieldNames, encodeText, TextWriter } from "./text-writer.ts";

const fields = encodeFieldNames([
  "index",
  "time",
  "type",
  "process",
  "client",
  "f",
  "key",
  "value",
  "request",
  "consistency",
  "promised",
  "condition",
  "attempt",
  "retryOf",
  "readsBack",
  "phase",
  "tenant",
  "item",
  "range",
  "parts",
  "token",
  "siblings",
  "version",
  "units",
  "error",
  "neededHealing",
  "disposition",
  "page",
  "throttle",
  "reasons",
]);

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
  const lineStart = encodeText(`{"case":${JSON.stringify(caseName)}`);
  let index = 0;
  for (const event of historyEvents(operations, end)) {
    const { operation } = event;
    writer.encoded(lineStart);
    writer.field(fields.index, index++);
    writer.field(fields.time, event.time);
    writer.field(fields.type, event.type);
    writer.field(fields.process, event.process);
    writer.field(fields.client, operation.process);
    // `f` is Jepsen's name for the kind of operation.
    writer.field(fields.f, operation.kind);
    writer.field(fields.key, operation.key);
    writer.field(fields.value, getEventValue(event));
    writer.field(fields.request, operation.request);
    if (event.type === "invoke") writeRequest(writer, operation);
    else writeResponse(writer, operation);
    writer.text("}\n");
    if (writer.isFull) yield writer.take();
  }
  yield writer.take();
}

export const historyLines = (...args: Parameters<typeof encodeHistory>): Generator<string> =>
  decodeLines(encodeHistory(...args));

function writeRequest(writer: TextWriter, operation: Operation): void {
  writer.field(fields.consistency, operation.consistency);
  writer.field(fields.promised, operation.promised);
  writer.field(fields.condition, operation.condition);
  writer.field(fields.attempt, operation.attempt);
  writer.field(fields.retryOf, operation.retryOf);
  writer.field(fields.readsBack, operation.readsBack);
  writer.field(fields.phase, operation.phase);
  writer.field(fields.tenant, operation.tenant);
  writer.field(fields.item, operation.item);
  writer.field(fields.range, operation.range);
  writer.field(fields.parts, operation.parts);
  writer.field(fields.token, operation.token);
}

function writeResponse(writer: TextWriter, operation: Operation): void {
  writer.field(fields.siblings, operation.siblings);
  writer.field(fields.neededHealing, operation.neededHealing);
  writer.field(fields.disposition, operation.disposition);
  if (operation.outcome === "ok") {
    writer.field(fields.version, operation.version);
    writer.field(fields.units, operation.units);
  } else writer.field(fields.error, operation.error);
  writer.field(fields.page, operation.page);
  writer.field(fields.throttle, operation.throttle);
  writer.field(fields.parts, operation.parts);
  writer.field(fields.reasons, operation.reasons);
}

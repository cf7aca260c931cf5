/**
 * Formats `history.jsonl` in Jepsen's style: an `invoke` entry for every attempt and an `ok`, `fail`
 * or `info` entry for its outcome, in time order. The lines are concatenated from their fields,
 * because `JSON.stringify` is several times slower on objects with many absent fields.
 */

import type { Operation } from "../../sim/client/history.ts";
import { getEventValue, historyEvents } from "./history-events.ts";
import { memoizeText } from "./memoize-text.ts";

/**
 * Yields one JSON document per line. `f` is Jepsen's name for the kind of operation.
 *
 * @param operations in invocation order
 * @param end the time in microseconds at which operations without a response are recorded as `info`
 */
export function* historyLines(
  caseName: string,
  operations: Iterable<Operation>,
  end: number,
): Generator<string> {
  const start = `{"case":${JSON.stringify(caseName)},"index":`;
  const formatClient = memoizeText((name) => `,"client":${JSON.stringify(name)},"f":"`);
  const formatKey = memoizeText((key) => `","key":${JSON.stringify(key)},"value":`);
  const formatLevel = memoizeText((level) => field("consistency", level));
  let index = 0;
  for (const event of historyEvents(operations, end)) {
    const { time, type, process, operation } = event;
    const { kind, key, request, consistency } = operation;
    const details =
      type === "invoke"
        ? (consistency === undefined ? "" : formatLevel(consistency)) + formatRequest(operation)
        : formatResponse(operation);
    yield `${start}${index++},"time":${time},"type":"${type}","process":${process}${formatClient(operation.process)}${kind}${formatKey(key)}${toJson(getEventValue(event))},"request":${request}${details}}\n`;
  }
}

const formatRequest = (operation: Operation): string =>
  field("promised", operation.promised) +
  field("condition", operation.condition) +
  field("attempt", operation.attempt) +
  field("retryOf", operation.retryOf) +
  field("phase", operation.phase) +
  field("tenant", operation.tenant) +
  field("item", operation.item) +
  field("range", operation.range) +
  field("parts", operation.parts) +
  field("token", operation.token);

const formatResponse = (operation: Operation): string =>
  field("siblings", operation.siblings) +
  (operation.outcome === "ok"
    ? field("version", operation.version) + field("units", operation.units)
    : field("error", operation.error)) +
  field("page", operation.page) +
  field("throttle", operation.throttle) +
  field("parts", operation.parts) +
  field("reasons", operation.reasons);

const field = (name: string, value: unknown): string =>
  value === undefined ? "" : `,"${name}":${toJson(value)}`;

const toJson = (value: unknown): string =>
  value === null || Number.isFinite(value) ? `${value}` : JSON.stringify(value);

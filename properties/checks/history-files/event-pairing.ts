/**
 * Pairs the invocation and response events of a history into calls. As in Jepsen, `f` is the
 * operation name, and "info" means that the outcome is unknown.
 */

import { isList } from "./datum.ts";
import { FormatError } from "./format-error.ts";
import type { StoredCall, StoredEvent } from "./stored-call.ts";

/** An invocation that awaits its response. Event indexes serve as times. */
interface OpenCall {
  readonly event: StoredEvent;
  readonly eventIndex: number;
  readonly callIndex: number;
}

/**
 * Converts each response to a call, for files without invocations such as the examples in Elle's
 * documentation. The start times are unknown, so each call takes the position of its response.
 */
export const callsFromResponses = (events: readonly StoredEvent[]): readonly StoredCall[] =>
  events
    // An informational event, such as the start of a fault, has no list of operations.
    .filter(({ type, value }) => type !== "info" || isList(value))
    .map((event, callIndex) =>
      createCall({ event, eventIndex: callIndex, callIndex }, event, callIndex),
    );

/**
 * Pairs each invocation with its response, in order of invocation. A process has at most one open
 * operation. If processes are unnamed, a response belongs to the oldest open operation of its kind.
 * An operation without a response is treated as `info`.
 */
export function pairEvents(events: readonly StoredEvent[]): readonly StoredCall[] {
  const calls: (StoredCall | undefined)[] = [];
  const open = new Map<string, OpenCall>();
  for (const [eventIndex, event] of events.entries()) {
    if (event.type === "invoke") {
      const id = event.process ?? `${event.f} in line ${event.line}`;
      const stillOpen = open.get(id);
      if (stillOpen !== undefined) throw createOverlapError(event, stillOpen.event);
      open.set(id, { event, eventIndex, callIndex: calls.length });
      calls.push(undefined);
      continue;
    }
    const id = event.process ?? findOldestOpen(open, event);
    const invocation = id === undefined ? undefined : open.get(id);
    if (invocation === undefined) {
      // An `info` event without an invocation describes the environment, not the object.
      if (event.type === "info") continue;
      throw createUnmatchedResponseError(event);
    }
    if (invocation.event.f !== event.f) throw createMismatchError(event, invocation.event);
    open.delete(id!);
    calls[invocation.callIndex] = createCall(invocation, event, eventIndex);
  }
  for (const invocation of open.values())
    calls[invocation.callIndex] = createCall(invocation, invocation.event, Infinity);
  return calls.filter((call) => call !== undefined);
}

const findOldestOpen = (
  open: ReadonlyMap<string, OpenCall>,
  { f: operationName }: StoredEvent,
): string | undefined =>
  [...open].find(([, { event }]) => event.process === undefined && event.f === operationName)?.[0];

function createCall(
  { event, eventIndex }: OpenCall,
  response: StoredEvent,
  returned: number,
): StoredCall {
  const outcome = response.type === "invoke" ? "info" : response.type;
  return {
    process: event.process,
    f: event.f,
    key: event.key,
    asked: event.value,
    answer: outcome === "info" ? event.value : response.value,
    outcome,
    invoked: eventIndex,
    returned: outcome === "info" ? Infinity : returned,
    line: event.line,
    lastLine: response.line,
  };
}

const describeProcess = ({ process }: StoredEvent): string =>
  process === undefined ? "an unnamed process" : `process ${process}`;

const createOverlapError = (event: StoredEvent, before: StoredEvent): FormatError =>
  new FormatError(
    event.line,
    `${describeProcess(event)} invokes "${event.f}" while its "${before.f}" from line ${before.line} is still open`,
  );

const createUnmatchedResponseError = (event: StoredEvent): FormatError =>
  new FormatError(
    event.line,
    `${describeProcess(event)} has a response to "${event.f}" but no open operation`,
  );

const createMismatchError = (event: StoredEvent, before: StoredEvent): FormatError =>
  new FormatError(
    event.line,
    `${describeProcess(event)} has a response to "${event.f}", expected a response to "${before.f}" from line ${before.line}`,
  );

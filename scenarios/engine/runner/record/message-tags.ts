/** Adds what the trace lacks about a message: its request, and the fault that affected it. */

import type { Completed } from "../../../../sim/client/facts.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Scratch } from "../../../../sim/kernel/scratch.ts";

interface TaggedMessage {
  /** An ID, or a forwarded request. */
  readonly request?: number | { readonly request?: number };
  readonly response?: { readonly request?: number };
  readonly transaction?: unknown;
}

export type MessageTags = ReturnType<typeof tagMessages>;

const chunkLength = 65_536;

/** A message that arrives sooner than this, in µs, is not shown as delayed. */
const minFaultDelay = 20_000;

/** Records each message's request ID and the index of its fault in `faults`. Either can be -1. */
export function tagMessages(scratch?: Scratch) {
  const [requests, holds] = [createEventColumn(scratch), createEventColumn(scratch)];
  const faults: Fault[] = [];
  /** In the order of the trace. */
  const dropped = { times: [] as number[], requests: [] as number[], faults: [] as number[] };
  /** Each statement of an interactive transaction has its own ID, which the history lacks. */
  const transactions = new Map<number, number>();
  const retriesDenied: number[] = [];
  let lastCompleted = -1;
  const observer: Observer = {
    onNote(_from, fact) {
      if (fact.kind === "completed") lastCompleted = (fact as Completed).request;
      else if (fact.kind === "retry-denied") retriesDenied.push(lastCompleted);
    },
    onFault: (fault, phase) => void (phase === "begin" && faults.push(fault)),
    onMessage({ message, event, from, fault, sentAt, now }) {
      const { response, request = response, transaction } = message as TaggedMessage;
      const carried = typeof request === "object" ? request?.request : request;
      let id = typeof carried === "number" ? carried : -1;
      if (typeof transaction === "number" && from.startsWith("client"))
        transactions.set(id, transaction);
      if (transactions.size > 0) id = transactions.get(id) ?? id;
      const faultIndex = fault ? faults.lastIndexOf(fault) : -1;
      if (event === undefined) {
        dropped.times.push(now);
        dropped.requests.push(id);
        dropped.faults.push(faultIndex);
        return;
      }
      if (id >= 0) requests.write(event, id);
      if (fault && now - sentAt >= minFaultDelay) holds.write(event, faultIndex);
    },
  };
  return { observer, faults, dropped, retriesDenied, read: requests.read, readFault: holds.read };
}

/** Stores a number for each event, by default -1. A long run spills the numbers to `scratch`. */
function createEventColumn(scratch: Scratch | undefined) {
  /** A spilled chunk is replaced by its offset in `scratch`. */
  const chunks: (Int32Array | number | undefined)[] = [];
  let last = new Int32Array(0);
  let fetched: { readonly offset: number; readonly ids: Int32Array } | undefined;
  function write(event: number, value: number): void {
    if (event >= chunks.length * chunkLength) {
      if (scratch !== undefined && chunks.length * chunkLength > scratch.held)
        chunks[chunks.length - 1] = scratch.append(new Uint8Array(last.buffer));
      else last = new Int32Array(chunkLength);
      chunks[Math.floor(event / chunkLength)] = last.fill(-1);
    }
    last[event % chunkLength] = value;
  }
  function read(event: number): number {
    const chunk = chunks[Math.floor(event / chunkLength)];
    if (typeof chunk !== "number") return chunk?.[event % chunkLength] ?? -1;
    if (fetched?.offset !== chunk) {
      fetched = { offset: chunk, ids: fetched?.ids ?? new Int32Array(chunkLength) };
      scratch!.read(chunk, new Uint8Array(fetched.ids.buffer));
    }
    return fetched.ids[event % chunkLength]!;
  }
  return { read, write };
}

/** Adds what the trace lacks about a message: its request, and the fault that affected it. */

import type { FaultBand } from "../../../../properties/result.ts";
import type { Completed } from "../../../../sim/client/facts.ts";
import type { Endpoint, Fault } from "../../../../sim/kernel/fault.ts";
import type { Observer, World } from "../../../../sim/kernel/observer.ts";
import { createStreams } from "../../../../sim/kernel/random/random.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Scratch } from "../../../../sim/kernel/scratch.ts";
import { type SimTime, us } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";

interface TaggedMessage {
  /** An ID, or a forwarded request. */
  readonly request?: number | { readonly request?: number };
  readonly response?: { readonly request?: number };
  readonly transaction?: unknown;
}

export type MessageTags = ReturnType<typeof tagMessages>;

const chunkLength = 65_536;

/** Records the request ID that each message carries, or -1. A long run spills the IDs to `scratch`. */
export function tagMessages(scratch?: Scratch) {
  /** A spilled chunk is replaced by its offset in `scratch`. */
  const chunks: (Int32Array | number | undefined)[] = [];
  let last = new Int32Array(0);
  let fetched: { readonly offset: number; readonly ids: Int32Array } | undefined;
  /** In the order of the trace. */
  const dropped: number[] = [];
  /** Each statement of an interactive transaction has its own ID, which the history lacks. */
  const transactions = new Map<number, number>();
  const retriesDenied: number[] = [];
  let lastCompleted = -1;
  const observer: Observer = {
    onNote(_from, fact) {
      if (fact.kind === "completed") lastCompleted = (fact as Completed).request;
      else if (fact.kind === "retry-denied") retriesDenied.push(lastCompleted);
    },
    onMessage({ message, event, from }) {
      const { response, request = response, transaction } = message as TaggedMessage;
      const carried = typeof request === "object" ? request?.request : request;
      let id = typeof carried === "number" ? carried : -1;
      if (typeof transaction === "number" && from.startsWith("client"))
        transactions.set(id, transaction);
      if (transactions.size > 0) id = transactions.get(id) ?? id;
      if (event === undefined) dropped.push(id);
      else if (id >= 0) {
        if (event >= chunks.length * chunkLength) startChunk(Math.floor(event / chunkLength));
        last[event % chunkLength] = id;
      }
    },
  };
  function startChunk(index: number): void {
    if (scratch !== undefined && chunks.length * chunkLength > scratch.held)
      chunks[chunks.length - 1] = scratch.append(new Uint8Array(last.buffer));
    else last = new Int32Array(chunkLength);
    chunks[index] = last.fill(-1);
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
  return { observer, dropped, retriesDenied, read };
}

export type FaultFinder = (
  from: string,
  to: string,
  kind: string,
  sentAt: number,
  at: number,
) => number;

/** A fault that affects only some packets fails one of these trials, and is not blamed. */
const trials = 16;

/** Finds the band of the fault that blocked a message's link or stopped its receiver, or -1. */
export function createFaultFinder(
  { faults, placements, deployment }: Assembled,
  bands: readonly FaultBand[],
  world: World,
): FaultFinder {
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const places = new Map<string, Endpoint>(
    placements.map(({ address, machine }) => [address, { machine, zone: zones.get(machine)! }]),
  );
  const random = createStreams(0)("fault attribution");
  function blocks(fault: Fault, from: Endpoint, to: Endpoint, kind: string, now: number): boolean {
    for (let trial = 0; trial < trials; trial++) {
      const verdict = { drop: false, delay: us(0), copies: 0, unordered: false };
      fault.filter?.(from, to, verdict, random, now as SimTime, kind);
      if (!verdict.drop && verdict.delay === 0) return false;
    }
    return true;
  }
  const candidates = faults.flatMap((fault) => {
    const similar = bands.filter(({ name, from }) => name === fault.name && from === fault.from);
    const band = similar.find(({ about }) => about === fault.about) ?? similar[0];
    return band === undefined ? [] : [{ fault, band }];
  });
  return (sender, receiver, kind, sentAt, at) => {
    const [from, to] = [sender, receiver].map((id) => places.get(id) ?? world.at(id as Address));
    const found = candidates.find(({ fault, band }) => {
      if (!from || !to || at < band.from || sentAt >= band.until) return false;
      if (band.family === "kill" || band.family === "pause")
        return fault.machines.includes(to.machine) || fault.zones.includes(to.zone);
      return sentAt >= band.from && blocks(fault, from, to, kind, sentAt);
    });
    return found === undefined ? -1 : bands.indexOf(found.band);
  };
}

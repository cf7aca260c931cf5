/**
 * Computes the causal past of a request: what its client had written and read, and transitively
 * what the writers of those values had seen. It uses vector clocks (Fidge 1988, Mattern 1989). A
 * client can have several requests in flight, so its operations cannot be numbered in order. The
 * clocks therefore hold times instead of counters: "everything that client 3 had seen at 2.1 s".
 */

import { getEnd, getStart } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import { countBefore } from "../../sim/parts/collections/count-before.ts";
import { defineView, groupWritesByItem } from "./history-index.ts";
import {
  findVersionBefore,
  type ObservedVersion,
  recordObservedVersion,
} from "./known-versions.ts";

/**
 * For each client, the time up to which its observations are in the causal past. Negative infinity
 * means that none are.
 */
type VectorClock = readonly number[];

interface ClockReading {
  readonly at: number;
  readonly clock: VectorClock;
}

export interface CausalPast {
  /**
   * Records that a completed operation showed its client a version. Call it in order of completion.
   */
  learn(operation: Operation, item: string, version: number): void;
  /** The newest version of an item in the operation's causal past. */
  newest(operation: Operation, item: string): ObservedVersion | undefined;
}

/** The maximum number of clock entries to keep, about 80 MB. */
const maxClockEntries = 10_000_000;

/** All operations are processed together, so their number is limited by memory. */
const maxOperations = 1 << 18;

/**
 * Returns undefined if the clocks for this many clients and operations would not fit in memory.
 *
 * @param writers the write that created each version, by item and version
 * @param items the only items that `newest` will be called for; defaults to all
 */
export function createCausalPast(
  operations: readonly Operation[],
  writers: WritesByVersion,
  items?: ReadonlySet<string>,
): CausalPast | undefined {
  if (!canTrackCausality(operations)) return undefined;
  const clients = countClients(operations);
  const emptyClock: VectorClock = Array.from({ length: clients }, () => Number.NEGATIVE_INFINITY);
  const learned = new Map<string, Map<number, ObservedVersion[]>>();
  const clocks = new Map<number, ClockReading[]>();
  const clockAt = (client: number, instant: number): VectorClock => {
    const readings = clocks.get(client);
    return readings?.[countBefore(readings, instant) - 1]?.clock ?? emptyClock;
  };
  return {
    learn(operation, item, version) {
      const { client } = operation;
      if (items?.has(item) !== false) {
        let known = learned.get(item);
        if (known === undefined) learned.set(item, (known = new Map()));
        recordObservedVersion(known, client, version, operation);
      }
      const writer = writers.get(item)?.get(version);
      // Skip unknown writers, the client's own writes and TTL deletes. DynamoDB makes a TTL delete
      // itself, so it has a negative client number and no causal past.
      if (writer === undefined || writer.client === client || writer.client < 0) return;
      const before = clockAt(client, Number.POSITIVE_INFINITY);
      if (before[writer.client]! >= getStart(writer)) return;
      const clock = mergeClocks(before, clockAt(writer.client, getStart(writer)), writer);
      const readings = clocks.get(client) ?? [];
      clocks.set(client, readings);
      readings.push({ at: getEnd(operation), clock });
    },
    newest(operation, item) {
      const { client } = operation;
      const start = getStart(operation);
      const clock = clockAt(client, start);
      let newest: ObservedVersion | undefined;
      for (const [other, known] of learned.get(item) ?? []) {
        const found = findVersionBefore(known, other === client ? start : clock[other]!);
        if (found !== undefined && found.version > (newest?.version ?? 0)) newest = found;
      }
      return newest;
    },
  };
}

type WritesByVersion = ReadonlyMap<string, ReadonlyMap<number, Operation>>;

/** Indexes writes by item and version, including writes that were never acknowledged. */
export const indexWritesByVersion = defineView((operations): WritesByVersion => {
  const writers = new Map<string, Map<number, Operation>>();
  for (const [item, writes] of groupWritesByItem(operations)) {
    const byVersion = new Map<number, Operation>();
    for (const write of writes) {
      const position = write.position ?? write.version ?? 0;
      if (position > 0) byVersion.set(position, write);
    }
    writers.set(item, byVersion);
  }
  return writers;
});

/** Merges a clock with everything that a write's client had seen when it sent the write. */
function mergeClocks(
  readerClock: VectorClock,
  writerClock: VectorClock,
  write: Operation,
): VectorClock {
  // A plain array is much cheaper to allocate than a typed array.
  const merged = readerClock.map((until, other) => Math.max(until, writerClock[other]!));
  merged[write.client] = getStart(write);
  return merged;
}

const countClients = (operations: readonly Operation[]): number =>
  operations.reduce((max, { client }) => Math.max(max, client + 1), 0);

/** False if there are too many clients and operations to track causality. */
export const canTrackCausality = (operations: readonly Operation[]): boolean =>
  operations.length <= maxOperations &&
  countClients(operations) * operations.length <= maxClockEntries;

/** Checksums for comparing replicas and archives (ATC '22, §5.2, §5.3). */

import type { OrderedMap } from "../../../../parts/collections/ordered-map.ts";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { Value } from "../../../../parts/requests/condition.ts";
import type { Item, LogRecord } from "../../messages/records.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { buggy, isLeading, type ReplicaState } from "../state.ts";

/** The 32-bit FNV prime. */
const prime = 0x01000193;

/** FNV-1a over 32 bits (two UTF-16 code units) at a time, with the length mixed in at the end. */
function hashText(text: string, seed: number): number {
  const { length } = text;
  let hash = seed;
  for (let at = 1; at < length; at += 2) {
    hash = Math.imul(hash ^ (text.charCodeAt(at - 1) | (text.charCodeAt(at) << 16)), prime);
  }
  if (length % 2 === 1) hash = Math.imul(hash ^ text.charCodeAt(length - 1), prime);
  return Math.imul(hash ^ (hash >>> 15) ^ length, prime);
}

/** Hashes an integer of up to 53 bits. */
const hashNumber = (count: number, seed: number): number =>
  Math.imul(Math.imul(seed ^ count, prime) ^ Math.floor(count / 0x1_0000_0000), prime);

/** Varies the seed by type, so that a number and a string with the same digits hash differently. */
const hashValue = (value: Value | undefined, seed: number): number =>
  Number.isSafeInteger(value)
    ? hashNumber(value as number, seed ^ 1)
    : hashText(String(value), seed ^ (typeof value === "string" ? 2 : 3));

/** Returns a checksum of all items that does not depend on their order. */
export function checksumItems(items: OrderedMap<Item>): number {
  let sum = 0;
  for (const bucket of items.buckets) {
    for (const [key, { value, lsn }] of bucket) {
      sum ^= hashNumber(lsn, hashValue(value, hashText(key, prime)));
    }
  }
  return sum >>> 0;
}

/**
 * Returns a checksum of the records' contents in order, ignoring their ballots. For a group
 * command, its kind is hashed instead of a value.
 */
export function checksumLogRecords(records: readonly LogRecord[]): number {
  let hash = prime;
  for (const { lsn, key, value, request, order } of records) {
    hash = hashText(key, hashNumber(lsn, hash));
    hash = order === undefined ? hashValue(value, hash) : hashText(order.kind, hash);
    hash = hashNumber(request, hash);
  }
  return hash >>> 0;
}

export function applyScrubRecord(state: ReplicaState, lsn: Lsn, effects: ReplicaEffects): void {
  const { maintenance, leader, self } = state;
  if (maintenance === undefined || state.setup.kind === "log") return;
  const sum = checksumItems(state.items);
  if (state.role === "leader") {
    maintenance.scrub = { lsn, sums: new Map([[self, sum]]) };
  } else if (leader !== undefined && leader !== self) {
    effects.send(leader, { kind: "scrubbed", lsn, sum });
  }
}

/** The injected bug that scrubbing must find: one follower misapplies one write in a hundred. */
export function corruptIfBuggy(state: ReplicaState, value: Value | undefined, lsn: Lsn) {
  if (value === undefined || lsn % 100 !== 99 || isLeading(state)) return value;
  const isAffected =
    state.members.indexOf(state.self) === Math.floor(lsn / 100) % state.members.length;
  return isAffected && buggy(state, "follower-applies-wrong-value") ? "wrong" : value;
}

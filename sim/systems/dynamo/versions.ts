/**
 * The versions of one key: which versions supersede which, and the context that clients receive.
 */

import { fnv1a, fnvMix } from "../../kernel/fnv.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import {
  type ClockEntry,
  descends,
  getNodeCount,
  internNodeName,
  mergeClocks,
  type VectorClock,
} from "../../parts/replication/vector-clock.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { Config } from "./settings.ts";

/**
 * The result of one write. It is uniquely identified by its coordinator (`node`) and that
 * coordinator's counter.
 */
export interface Version {
  readonly node: string;
  readonly count: number;
  /** The vector clock, which covers this version and its ancestors. */
  readonly clock: VectorClock;
  /** Undefined for a delete. */
  readonly value: Value | undefined;
  readonly bytes: number;
  /** The coordinator's local time of the write. */
  readonly at: LocalTime;
}

/** Sibling versions, sorted by version ID. */
export type Versions = readonly Version[];

export const formatVersionId = ({ node, count }: Pick<Version, "node" | "count">): string =>
  `${node}:${count}`;

export const sumVersionBytes = (versions: Versions): number =>
  versions.reduce((sum, { bytes }) => sum + bytes, 0);

export const areSameVersions = (one: Versions, other: Versions): boolean =>
  one.length === other.length &&
  one.every(({ node, count }, index) => {
    const { node: otherNode, count: otherCount } = other[index]!;
    return node === otherNode && count === otherCount;
  });

/**
 * Removes the versions that are superseded by a descendant or, with last-writer-wins, by a later
 * write.
 */
export function reconcileVersions(versions: Versions, config: Config): Versions {
  if (versions.length < 2) return versions;
  const { conflictResolution, bugs } = config;
  if (conflictResolution === "last-writer-wins" || bugs.includes("latest-sibling-kept")) {
    return [versions.reduce((last, each) => (isLater(each, last) ? each : last))];
  }
  const keepsAncestors = bugs.includes("ancestors-kept");
  const survivors: Version[] = [];
  for (let index = 0; index < versions.length; index += 1) {
    if (!isReplaced(versions, index, keepsAncestors)) survivors.push(versions[index]!);
  }
  return survivors.length < 2 ? survivors : survivors.sort(compareVersionIds);
}

/** True if exactly the versions that have a descendant are removed. */
const reconcilesByClock = ({ conflictResolution, bugs }: Config): boolean =>
  conflictResolution !== "last-writer-wins" &&
  !bugs.includes("latest-sibling-kept") &&
  !bugs.includes("ancestors-kept");

/** Merges two sets of versions. Returns `existing` itself if `others` adds nothing. */
export function mergeVersions(existing: Versions, others: Versions, config: Config): Versions {
  if (existing === others || others.length === 0) return existing;
  if (!reconcilesByClock(config)) return reconcileVersions([...existing, ...others], config);
  if (existing.length === 0) return others;
  // Merge the two sorted lists. Within each list no version supersedes another, so each version is
  // checked only against the other list.
  const merged: Version[] = [];
  let incomingIndex = 0;
  for (const version of existing) {
    while (
      incomingIndex < others.length &&
      compareVersionIds(others[incomingIndex]!, version) < 0
    ) {
      addIncoming(merged, others[incomingIndex++]!, existing);
    }
    if (!isCovered(version, others, false)) merged.push(version);
  }
  while (incomingIndex < others.length) addIncoming(merged, others[incomingIndex++]!, existing);
  return areSameVersions(merged, existing) ? existing : merged;
}

/** Returns true if merging `others` would change `existing`. */
export function addsNewVersions(existing: Versions, others: Versions, config: Config): boolean {
  if (!reconcilesByClock(config)) {
    return !areSameVersions(existing, mergeVersions(existing, others, config));
  }
  for (const version of others) if (!isCovered(version, existing, true)) return true;
  for (const version of existing) if (isCovered(version, others, false)) return true;
  return false;
}

function addIncoming(merged: Version[], version: Version, existing: Versions): void {
  if (!isCovered(version, existing, true)) merged.push(version);
}

/**
 * Returns true if one of `candidates` descends from this version. If `countsSelf` is set, the
 * version itself also counts.
 */
function isCovered(
  { node, count, clock }: Version,
  candidates: Versions,
  countsSelf: boolean,
): boolean {
  for (const other of candidates) {
    // Fast path for the common case: `other` has not seen the write that created this version.
    if (getNodeCount(other.clock, node) < count) continue;
    if (other.count === count && other.node === node) {
      if (countsSelf) return true;
    } else if (descends(other.clock, clock)) return true;
  }
  return false;
}

const isLater = (one: Version, other: Version): boolean =>
  one.at > other.at || (one.at === other.at && compareVersionIds(one, other) > 0);

/** Returns true if the version has a descendant in the list or duplicates an earlier element. */
function isReplaced(versions: Versions, index: number, keepsAncestors: boolean): boolean {
  const version = versions[index]!;
  for (let otherIndex = 0; otherIndex < versions.length; otherIndex += 1) {
    if (otherIndex === index) continue;
    const other = versions[otherIndex]!;
    if (other.count === version.count && other.node === version.node) {
      if (otherIndex < index) return true;
    } else if (!keepsAncestors && descends(other.clock, version.clock)) return true;
  }
  return false;
}

const compareVersionIds = (one: Version, other: Version): number =>
  one.node === other.node ? one.count - other.count : one.node < other.node ? -1 : 1;

/**
 * Hashes the versions of a key, with the same result on every node. Returns 0 if there are none.
 */
export function hashVersions(key: string, versions: Versions): number {
  if (versions.length === 0) return 0;
  let hash = fnv1a(key);
  for (const { node, count } of versions) hash = fnvMix(fnv1a(node, hash), count);
  return hash;
}

/** The context that a client passes back with its next write of the key. */
export interface Context {
  readonly clock: VectorClock;
  /**
   * The node that responded first to the read, which is the preferred coordinator for the next
   * write (SOSP '07, §5).
   */
  readonly fastest: Address | undefined;
}

/**
 * Serializes a context: the fastest node, such as "m1", then one line per clock entry, such as "7
 * 2500 m1". The name comes last because it can contain spaces.
 */
export function formatContext(versions: Versions, fastest?: Address): string {
  const clock =
    versions.length === 1
      ? versions[0]!.clock
      : mergeClocks(versions.map((version) => version.clock));
  // `join` creates a flat string. `+=` would create a rope that retains its parts, and clients keep
  // many contexts.
  const parts: (string | number)[] = [fastest ?? ""];
  for (const { node, count, at } of clock) parts.push("\n", count, " ", at, " ", node);
  return parts.join("");
}

export function parseContext(text: string | undefined): Context {
  if (text === undefined) return { clock: [], fastest: undefined };
  const clock: ClockEntry[] = [];
  let end = lineEnd(text, 0);
  const fastest = end === 0 ? undefined : (text.slice(0, end) as Address);
  while (end < text.length) {
    const countStart = end + 1;
    const timeStart = text.indexOf(" ", countStart) + 1;
    const nodeStart = text.indexOf(" ", timeStart) + 1;
    end = lineEnd(text, nodeStart);
    const count = Number(text.slice(countStart, timeStart));
    const node = internNodeName(text.slice(nodeStart, end));
    clock.push({ node, count, at: Number(text.slice(timeStart, nodeStart)) });
  }
  return { clock, fastest };
}

export const parseFastestNode = (text: string): string => text.slice(0, lineEnd(text, 0));

function lineEnd(text: string, from: number): number {
  const end = text.indexOf("\n", from);
  return end === -1 ? text.length : end;
}

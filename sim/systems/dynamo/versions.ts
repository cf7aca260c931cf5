/** Versions of one key: which one replaces which, and what clients are told of them. */

import { fnv1a, fnvMix } from "../../kernel/fnv.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Value } from "../../parts/condition.ts";
import {
  type ClockEntry,
  clockName,
  countOf,
  descends,
  merged,
  type VectorClock,
} from "../../parts/vector-clock.ts";
import type { Config } from "./settings.ts";

/** What one write left. Its coordinator and that one's count name it: no two versions share both. */
export interface Version {
  readonly node: string;
  readonly count: number;
  /** All that this version descends from, itself included. */
  readonly clock: VectorClock;
  /** Undefined: the key is deleted. */
  readonly value: Value | undefined;
  readonly bytes: number;
  /** When it was written, by its coordinator's clock. */
  readonly at: LocalTime;
}

/** Versions side by side, in the order of their names. */
export type Versions = readonly Version[];

export const nameOf = ({ node, count }: Pick<Version, "node" | "count">): string =>
  `${node}:${count}`;

export const isSame = (one: Versions, other: Versions): boolean =>
  one.length === other.length &&
  one.every(({ node, count }, index) => {
    const { node: otherNode, count: otherCount } = other[index]!;
    return node === otherNode && count === otherCount;
  });

/** Those that no other one replaces: what descends from a version, or what was written later. */
export function reconciled(versions: Versions, config: Config): Versions {
  if (versions.length < 2) return versions;
  const { reconciliation, bugs } = config;
  if (reconciliation === "last-writer-wins" || bugs.includes("latest-sibling-kept")) {
    return [versions.reduce((last, each) => (isLater(each, last) ? each : last))];
  }
  const keepsAll = bugs.includes("ancestors-kept");
  const left: Version[] = [];
  for (let index = 0; index < versions.length; index += 1) {
    if (!isReplaced(versions, index, keepsAll)) left.push(versions[index]!);
  }
  return left.length < 2 ? left : left.sort(byName);
}

/** What two machines have of a key, together: the same object as `some`, if `others` add nothing. */
export function together(some: Versions, others: Versions, config: Config): Versions {
  if (some === others || others.length === 0) return some;
  const { reconciliation, bugs } = config;
  if (reconciliation === "last-writer-wins" || bugs.length > 0) {
    return reconciled([...some, ...others], config);
  }
  // Within each of them nothing replaces anything.
  const all: Version[] = [];
  let added = 0;
  for (const version of some) {
    while (added < others.length && byName(others[added]!, version) < 0) {
      addTo(all, others[added++]!, some, true);
    }
    addTo(all, version, others, false);
  }
  while (added < others.length) addTo(all, others[added++]!, some, true);
  return isSame(all, some) ? some : all;
}

/** Whether `others` change anything for a machine that has `some`. */
export function isNews(some: Versions, others: Versions, config: Config): boolean {
  if (config.reconciliation === "last-writer-wins" || config.bugs.length > 0) {
    return !isSame(some, together(some, others, config));
  }
  for (const version of others) if (!isCovered(version, some, true)) return true;
  for (const version of some) if (isCovered(version, others, false)) return true;
  return false;
}

function addTo(all: Version[], version: Version, others: Versions, same: boolean): void {
  if (!isCovered(version, others, same)) all.push(version);
}

/** Whether one of `by` descends from the version; with `same`, also whether the version itself is among them. */
function isCovered({ node, count, clock }: Version, by: Versions, same: boolean): boolean {
  for (const other of by) {
    // Quick, and true of most: it has not seen the write that made the version.
    if (countOf(other.clock, node) < count) continue;
    if (other.count === count && other.node === node) {
      if (same) return true;
    } else if (descends(other.clock, clock)) return true;
  }
  return false;
}

const isLater = (one: Version, other: Version): boolean =>
  one.at > other.at || (one.at === other.at && byName(one, other) > 0);

/** By one that descends from it, or is the same and comes before it. */
function isReplaced(versions: Versions, index: number, keepsAll: boolean): boolean {
  const version = versions[index]!;
  for (let place = 0; place < versions.length; place += 1) {
    if (place === index) continue;
    const other = versions[place]!;
    if (other.count === version.count && other.node === version.node) {
      if (place < index) return true;
    } else if (!keepsAll && descends(other.clock, version.clock)) return true;
  }
  return false;
}

const byName = (one: Version, other: Version): number =>
  one.node === other.node ? one.count - other.count : one.node < other.node ? -1 : 1;

/** One number for the versions of a key, the same wherever they are; 0 for none. */
export function hashOf(key: string, versions: Versions): number {
  if (versions.length === 0) return 0;
  let hash = fnv1a(key);
  for (const { node, count } of versions) hash = fnvMix(fnv1a(node, hash), count);
  return hash;
}

/** What a client gives back with its next write of the key. */
export interface Context {
  readonly clock: VectorClock;
  /** Who answered a read first: the best coordinator for the write behind it (SOSP '07, §5). */
  readonly fastest: Address | undefined;
}

/** "m1", and a line for each entry of the clock: "7 2500 m1". The name comes last: it may have spaces. */
export function contextText(versions: Versions, fastest?: Address): string {
  const clock =
    versions.length === 1 ? versions[0]!.clock : merged(versions.map((version) => version.clock));
  // Joined, it is one text; with `+=` it would go on to hold its parts, and clients keep many.
  const parts: (string | number)[] = [fastest ?? ""];
  for (const { node, count, at } of clock) parts.push("\n", count, " ", at, " ", node);
  return parts.join("");
}

export function contextOf(text: string | undefined): Context {
  if (text === undefined) return { clock: [], fastest: undefined };
  const clock: ClockEntry[] = [];
  let end = lineEnd(text, 0);
  const fastest = end === 0 ? undefined : (text.slice(0, end) as Address);
  while (end < text.length) {
    const first = end + 1;
    const second = text.indexOf(" ", first) + 1;
    const third = text.indexOf(" ", second) + 1;
    end = lineEnd(text, third);
    const count = Number(text.slice(first, second));
    const node = clockName(text.slice(third, end));
    clock.push({ node, count, at: Number(text.slice(second, third)) });
  }
  return { clock, fastest };
}

/** Only that part of a context. */
export const fastestOf = (text: string): string => text.slice(0, lineEnd(text, 0));

function lineEnd(text: string, from: number): number {
  const end = text.indexOf("\n", from);
  return end === -1 ? text.length : end;
}

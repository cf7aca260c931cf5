/**
 * The four session guarantees (Terry et al., PDIS 1994) and causal consistency. Each compares the
 * item versions that a client sees with those it wrote and read earlier, ordered by client time.
 */

import { getStart } from "../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { splitHistoryByItem } from "./by-item.ts";
import {
  type CausalPast,
  canTrackCausality,
  createCausalPast,
  indexWritesByVersion,
} from "./causal-past.ts";
import { hasSucceeded, listByCompletion } from "./history-index.ts";
import {
  findVersionBefore,
  type ObservedVersion,
  recordObservedVersion,
} from "./known-versions.ts";
import { hasPosition } from "./positions.ts";
import { getReadType, listReturnedItems, type ReadType, readTypes } from "./read-results.ts";

export type SessionGuarantee =
  "read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads" | "causal";

/** An operation whose item version is older than one that its client had already seen. */
export interface SessionViolation {
  readonly guarantee: SessionGuarantee;
  /**
   * The type of the read, or for writes-follow-reads, of the earlier read. Undefined for monotonic
   * writes.
   */
  readonly type: ReadType | undefined;
  readonly operation: Operation;
  readonly item: string;
  readonly version: number;
  /** The newer version that the client had seen. `by` is the operation that saw it. */
  readonly known: number;
  readonly by: Operation;
}

export interface SessionReads {
  /** The number of items read, by type of read. */
  readonly seen: Readonly<Record<ReadType, number>>;
  /**
   * The number of writes whose client had already read the item, by type of read, or had already
   * written it.
   */
  readonly followed: Readonly<Record<ReadType | "write", number>>;
  readonly found: readonly SessionViolation[];
  /** The number of responses that have no version and so cannot be checked. */
  readonly unplaced: number;
  /** Whether causality was checked. It is skipped if there are too many clients and operations. */
  readonly isCausalKnown: boolean;
}

/** The versions that one client has written, and has read with each type of read, by item. */
type Session = Readonly<Record<ReadType | "write", Map<string, ObservedVersion[]>>>;

/** The versions that each client has observed so far. */
interface SessionState extends Omit<SessionReads, "isCausalKnown" | "unplaced"> {
  readonly seen: Record<ReadType, number>;
  readonly followed: Record<ReadType | "write", number>;
  readonly found: SessionViolation[];
  readonly sessions: Map<number, Session>;
  /** The newest version that any client has observed, by item. */
  readonly newest: Map<string, number>;
  /**
   * What each client has learned, directly or through other clients. Undefined if causality is not
   * tracked.
   */
  readonly causalPast: CausalPast | undefined;
  /** The earliest invocation time among the remaining operations. */
  earliestRemaining: number;
}

/**
 * Finds violations of the session guarantees. An operation is compared only with those that
 * completed before it began, and for monotonic reads only with reads of the same type. Causal
 * consistency also counts what the client learned through other clients. An item missing from an
 * index page is not checked, because its index key may have changed.
 */
export function checkSessionGuarantees(operations: readonly Operation[]): SessionReads {
  const byCompletion = listByCompletion(operations);
  return replaySessions(
    byCompletion,
    createCausalPast(byCompletion, indexWritesByVersion(operations)),
  );
}

export interface SessionCounts extends Pick<SessionReads, "seen" | "unplaced" | "isCausalKnown"> {
  count(type: ReadType | undefined, guarantee: SessionGuarantee): number;
}

/**
 * Works for a history of any length. If it is too long to track causality, each item is checked
 * separately.
 */
export function countSessionReads(operations: readonly Operation[]): SessionCounts {
  const isCausalKnown = canTrackCausality(operations.filter(hasSucceeded));
  const seen = { strong: 0, eventual: 0, index: 0 };
  const counts = new Map<string, number>();
  let unplaced = 0;
  const add = (reads: SessionReads): void => {
    unplaced += reads.unplaced;
    for (const type of readTypes) seen[type] += reads.seen[type];
    for (const { type, guarantee } of reads.found) {
      const name = `${type} ${guarantee}`;
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  };
  for (const part of isCausalKnown ? [{ operations }] : splitHistoryByItem({ operations })) {
    const byCompletion = listByCompletion(part.operations);
    const suspectItems = findItemsSeenOutOfOrder(byCompletion);
    const causalPast =
      isCausalKnown && suspectItems.size > 0
        ? createCausalPast(byCompletion, indexWritesByVersion(operations), suspectItems)
        : undefined;
    add(replaySessions(byCompletion, causalPast, suspectItems));
  }
  const count: SessionCounts["count"] = (type, guarantee) =>
    counts.get(`${type} ${guarantee}`) ?? 0;
  return { seen, unplaced, isCausalKnown, count };
}

/** @param suspectItems the only items to check; `followed` then counts only those */
function replaySessions(
  byCompletion: readonly Operation[],
  causalPast: CausalPast | undefined,
  suspectItems?: ReadonlySet<string>,
): SessionReads {
  const state: SessionState = {
    seen: { strong: 0, eventual: 0, index: 0 },
    followed: { strong: 0, eventual: 0, index: 0, write: 0 },
    found: [],
    sessions: new Map(),
    newest: new Map(),
    causalPast,
    earliestRemaining: Number.NEGATIVE_INFINITY,
  };
  const earliest = computeEarliestInvocations(byCompletion);
  let index = 0;
  for (const operation of byCompletion) {
    state.earliestRemaining = earliest[index++]!;
    const type = getReadType(operation);
    if (type !== undefined) {
      for (const { item, version } of listReturnedItems(operation)) {
        state.seen[type] += 1;
        if (suspectItems?.has(item) !== false) onRead(state, type, { operation, item, version });
        causalPast?.learn(operation, item, version);
      }
    } else if (isWrite(operation)) {
      const { key: item, version = 0 } = operation;
      if (version <= 0) continue;
      if (suspectItems?.has(item) !== false) onWrite(state, { operation, item, version });
      causalPast?.learn(operation, item, version);
    }
  }
  const { seen, followed, found } = state;
  const unplaced = byCompletion.filter(lacksPosition).length;
  return { seen, followed, found, unplaced, isCausalKnown: causalPast !== undefined };
}

/** For each index, the earliest invocation time of the operations from that index on. */
function computeEarliestInvocations(byCompletion: readonly Operation[]): Float64Array {
  const earliest = new Float64Array(byCompletion.length);
  let min = Number.POSITIVE_INFINITY;
  for (let index = byCompletion.length - 1; index >= 0; index -= 1) {
    min = Math.min(min, getStart(byCompletion[index]!));
    earliest[index] = min;
  }
  return earliest;
}

const lacksPosition = (operation: Operation): boolean =>
  (operation.kind === "get" || isWrite(operation)) && !hasPosition(operation);

type ItemObservation = Pick<SessionViolation, "operation" | "item" | "version">;

function getSession({ sessions }: SessionState, client: number): Session {
  let session = sessions.get(client);
  if (session === undefined) {
    session = { write: new Map(), strong: new Map(), eventual: new Map(), index: new Map() };
    sessions.set(client, session);
  }
  return session;
}

/** Returns the newest version of the item, including this one. */
function updateNewest(newest: Map<string, number>, item: string, version: number): number {
  const known = newest.get(item);
  if (known !== undefined && known >= version) return known;
  newest.set(item, version);
  return version;
}

function onRead(state: SessionState, type: ReadType, observation: ItemObservation): void {
  const { causalPast } = state;
  const { operation, item, version } = observation;
  const start = getStart(operation);
  const session = getSession(state, operation.client);
  // Only a version older than one that some client has seen can violate a guarantee.
  if (version < updateNewest(state.newest, item, version)) {
    reportIfOlder(
      state,
      "read-your-writes",
      type,
      observation,
      findVersionBefore(session.write.get(item), start),
    );
    reportIfOlder(
      state,
      "monotonic-reads",
      type,
      observation,
      findVersionBefore(session[type].get(item), start),
    );
    reportIfOlder(state, "causal", type, observation, causalPast?.newest(operation, item));
  }
  recordObservedVersion(session[type], item, version, operation, state.earliestRemaining);
}

function onWrite(state: SessionState, write: ItemObservation): void {
  const { followed } = state;
  const { operation, item, version } = write;
  const start = getStart(operation);
  const session = getSession(state, operation.client);
  updateNewest(state.newest, item, version);
  const before = findVersionBefore(session.write.get(item), start);
  if (before !== undefined) followed.write += 1;
  reportIfOlder(state, "monotonic-writes", undefined, write, before);
  for (const type of readTypes) {
    const seen = findVersionBefore(session[type].get(item), start);
    if (seen !== undefined) followed[type] += 1;
    reportIfOlder(state, "writes-follow-reads", type, write, seen);
  }
  recordObservedVersion(session.write, item, version, operation, state.earliestRemaining);
}

/** @param known the newest version that the client had already seen */
function reportIfOlder(
  { found }: SessionState,
  guarantee: SessionGuarantee,
  type: ReadType | undefined,
  observation: ItemObservation,
  known: ObservedVersion | undefined,
): void {
  if (known === undefined || known.version <= observation.version) return;
  found.push({ guarantee, type, ...observation, known: known.version, by: known.by });
}

/**
 * Finds the items for which a response had an older version than an earlier response. Only these
 * can violate a guarantee.
 */
function findItemsSeenOutOfOrder(byCompletion: readonly Operation[]): ReadonlySet<string> {
  const newest = new Map<string, number>();
  const items = new Set<string>();
  const observe = (item: string, version: number): void => {
    if (version < updateNewest(newest, item, version)) items.add(item);
  };
  for (const operation of byCompletion) {
    if (getReadType(operation) !== undefined) {
      for (const { item, version } of listReturnedItems(operation)) observe(item, version);
    } else if (isWrite(operation)) observe(operation.key, operation.version ?? 0);
  }
  return items;
}

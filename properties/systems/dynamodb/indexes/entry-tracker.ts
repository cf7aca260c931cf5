/**
 * Tracks the GSI updates that committed table writes require, and which of them the GSIs have
 * applied. It uses only the records that replicas commit, never their propagation queues.
 *
 * An entry's `place` is its location in the index, `projected` is its projected value, and `source` is
 * the log position of the table write that caused it.
 */

import type { SimTime } from "../../../../sim/kernel/time.ts";
import { listEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseEntryKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { preloadLsn } from "../../../../sim/systems/dynamodb/deployment/preloaded-items.ts";
import type { Item, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import {
  type IndexSpec,
  indexTable,
  isGlobal,
  isIndexTable,
} from "../../../../sim/systems/dynamodb/tables.ts";
import {
  isItemRecord,
  type LogCursors,
  readNewlyCommitted,
} from "../recorders/committed-records.ts";
import { claimInitialItems } from "../recorders/initial-items.ts";
import { computeExpectedEntry, type ExpectedEntry, formatEntryLocation } from "./expected-entry.ts";

/** An index update that a committed write requires and that the index has not yet applied. */
interface PendingUpdate {
  readonly source: number;
  /** The commit time of the table write. */
  readonly at: SimTime;
  /** The queue that holds the update, as "<partition> <index>". */
  readonly queue: string;
  readonly isTtlDelete: boolean;
}

/** An entry that an index has committed. */
export interface IndexStep {
  readonly index: string;
  readonly place: string;
  readonly source: number | undefined;
  /** Undefined if the index removed the entry. */
  readonly value: Value | undefined;
  /** The commit times of the table writes that this entry propagates. */
  readonly since: readonly SimTime[];
}

export interface EntryTracker {
  /** Call after every step of a replica. */
  after(state: Readonly<ReplicaState>, now: SimTime): readonly IndexStep[];
  /** The number of pending entries in each queue, keyed by "<partition> <index>". */
  readonly waiting: ReadonlyMap<string, number>;
  listPending(): readonly PendingUpdate[];
  /**
   * The value that the table write at the entry's source position requires, or undefined if no such
   * write is known.
   */
  getExpected(step: IndexStep): { readonly projected: Value | undefined } | undefined;
}

const noSteps: readonly IndexStep[] = [];

interface TrackerState {
  readonly cursors: LogCursors;
  /** The entry that each item should have, keyed by "<index> <item key>". */
  readonly currentEntries: Map<string, ExpectedEntry>;
  /** The preloaded items of each index. Few are written, so their entries are computed only then. */
  readonly unwrittenItems: Map<string, Map<string, Item>>;
  /** Keyed by "<index> <place>". */
  readonly pending: Map<string, PendingUpdate[]>;
  readonly queueLengths: Map<string, number>;
  /** Keyed by "<index> <place> <source>". Undefined means that the write removes the entry. */
  readonly expectedValues: Map<string, Value | undefined>;
  /** The last write of each item, by table. Kept only if indexes can be created during the run. */
  readonly lastWrites: Map<string, Map<string, LogRecord>>;
  readonly knownQueues: Set<string>;
  readonly preloadedPartitions: Set<string>;
  readonly onLength: ((queue: string, entries: number) => void) | undefined;
}

/** @param onLength called whenever the length of a queue changes */
export function trackEntries(onLength?: TrackerState["onLength"]): EntryTracker {
  const tracker: TrackerState = {
    cursors: new Map(),
    currentEntries: new Map(),
    unwrittenItems: new Map(),
    pending: new Map(),
    queueLengths: new Map(),
    expectedValues: new Map(),
    lastWrites: new Map(),
    knownQueues: new Set(),
    preloadedPartitions: new Set(),
    onLength,
  };
  const { queueLengths, pending, expectedValues } = tracker;
  return {
    waiting: queueLengths,
    listPending: () => [...pending.values()].flat(),
    getExpected({ index, place, source }) {
      const name = `${index} ${place} ${source}`;
      return expectedValues.has(name) ? { projected: expectedValues.get(name) } : undefined;
    },
    after: (state, now) => readCommits(tracker, state, now),
  };
}

function readCommits(tracker: TrackerState, state: Readonly<ReplicaState>, now: SimTime) {
  const { table = "", derived, helpers, born: firstLsn } = state.setup;
  const isIndex = isIndexTable(table);
  const canGainIndexes = !isIndex && helpers !== undefined;
  if (!isIndex && derived?.table.indexes === undefined && !canGainIndexes) return noSteps;
  if (!isIndex && firstLsn === preloadLsn) registerInitialEntries(tracker, state);
  const records = readNewlyCommitted(tracker.cursors, state);
  if (records.length === 0) return noSteps;
  const indexes = derived?.table.indexes?.filter(isGlobal) ?? [];
  if (canGainIndexes) for (const index of indexes) registerIndex(tracker, state, index);
  const steps: IndexStep[] = [];
  for (const record of records) {
    if (!isItemRecord(record)) continue;
    if (isIndex) steps.push(applyIndexRecord(tracker, table, record));
    for (const index of indexes) applyTableRecord(tracker, state, index, record, now);
    if (!canGainIndexes) continue;
    if (!tracker.lastWrites.has(table)) tracker.lastWrites.set(table, new Map());
    tracker.lastWrites.get(table)!.set(record.key, record);
  }
  return steps;
}

/** Records the updates of one index that a table write requires. */
function applyTableRecord(
  tracker: TrackerState,
  state: Readonly<ReplicaState>,
  index: IndexSpec,
  record: LogRecord,
  now: SimTime,
): void {
  const { currentEntries, expectedValues } = tracker;
  const { partition = "", table = "" } = state.setup;
  const name = indexTable(table, index.name);
  const item = `${name} ${record.key}`;
  const unwritten = tracker.unwrittenItems.get(name);
  const preloaded = unwritten?.get(record.key);
  const initial = preloaded && computeExpectedEntry(index, record.key, preloaded);
  if (initial !== undefined && !currentEntries.has(item)) currentEntries.set(item, initial);
  unwritten?.delete(record.key);
  const before = currentEntries.get(item);
  const after = computeExpectedEntry(index, record.key, record);
  // A backfill scan may attribute even an unchanged entry to this write.
  if (after !== undefined)
    expectedValues.set(`${name} ${after.place} ${record.lsn}`, after.projected);
  if (before?.place === after?.place && before?.content === after?.content) return;
  if (after === undefined) currentEntries.delete(item);
  else currentEntries.set(item, after);
  const isRemoved = before !== undefined && before.place !== after?.place;
  if (isRemoved) expectedValues.set(`${name} ${before.place} ${record.lsn}`, undefined);
  if (!isIndexActiveAt(state, index, name, record.lsn)) return;
  const isTtlDelete = record.byService !== undefined;
  const update = { source: record.lsn, at: now, isTtlDelete, queue: `${partition} ${name}` };
  if (isRemoved) addPendingUpdate(tracker, `${name} ${before.place}`, update);
  if (after !== undefined) addPendingUpdate(tracker, `${name} ${after.place}`, update);
}

function addPendingUpdate(tracker: TrackerState, entry: string, update: PendingUpdate): void {
  const updates = tracker.pending.get(entry);
  if (updates === undefined) tracker.pending.set(entry, [update]);
  else updates.push(update);
  changeQueueLength(tracker, update.queue, 1);
}

function changeQueueLength({ queueLengths, onLength }: TrackerState, queue: string, by: 1 | -1) {
  const entries = (queueLengths.get(queue) ?? 0) + by;
  queueLengths.set(queue, entries);
  onLength?.(queue, entries);
}

/** A committed entry completes the pending updates of its own table write and of earlier ones. */
function applyIndexRecord(tracker: TrackerState, index: string, record: LogRecord): IndexStep {
  const { partition, sort, of: baseKey } = parseEntryKey(record.key);
  const place = formatEntryLocation(partition, sort, baseKey);
  const source = record.extras?.source;
  const updates = tracker.pending.get(`${index} ${place}`) ?? [];
  const completed = updates.filter((update) => source !== undefined && update.source <= source);
  if (completed.length > 0) {
    const remaining = updates.filter((update) => !completed.includes(update));
    tracker.pending.set(`${index} ${place}`, remaining);
    for (const { queue } of completed) changeQueueLength(tracker, queue, -1);
  }
  return { index, place, source, value: record.value, since: completed.map(({ at }) => at) };
}

/** When an index is added to a table, its backfill may create entries for the existing items. */
function registerIndex(tracker: TrackerState, { setup }: Readonly<ReplicaState>, index: IndexSpec) {
  const { partition = "", table = "" } = setup;
  const name = indexTable(table, index.name);
  if (tracker.knownQueues.has(`${partition} ${name}`)) return;
  tracker.knownQueues.add(`${partition} ${name}`);
  for (const record of tracker.lastWrites.get(table)?.values() ?? []) {
    const entry = computeExpectedEntry(index, record.key, record);
    if (entry === undefined) continue;
    tracker.currentEntries.set(`${name} ${record.key}`, entry);
    // The latest record may come from a transaction that prepared the item without changing it.
    // `made` is then the position of the write that set the value.
    const source = record.extras?.made ?? record.lsn;
    tracker.expectedValues.set(`${name} ${entry.place} ${source}`, entry.projected);
  }
}

/** Preloaded items already have their entries. */
function registerInitialEntries(tracker: TrackerState, state: Readonly<ReplicaState>): void {
  const { table = "", derived } = state.setup;
  if (!claimInitialItems(tracker.preloadedPartitions, state)) return;
  for (const index of derived?.table.indexes?.filter(isGlobal) ?? []) {
    const name = indexTable(table, index.name);
    const unwritten = tracker.unwrittenItems.get(name) ?? new Map<string, Item>();
    tracker.unwrittenItems.set(name, unwritten);
    for (const [key, item] of listEntries(state.items)) {
      if (item.lsn > preloadLsn) continue;
      unwritten.set(key, item);
      // An index that is added during the run gets the entry from its backfill.
      const entry = index.from !== undefined && computeExpectedEntry(index, key, item);
      if (entry) tracker.expectedValues.set(`${name} ${entry.place} ${item.lsn}`, entry.projected);
    }
  }
}

/**
 * Whether the write at `lsn` is propagated to the index: it must follow the index's creation, and
 * the index must not be deleted. The replica's `consumerPositions` map records both events as log positions.
 */
export function isIndexActiveAt(
  { consumerPositions }: Readonly<ReplicaState>,
  index: IndexSpec,
  name: string,
  lsn: number,
): boolean {
  if (consumerPositions?.has(`${name} deleted`)) return false;
  if (index.from === undefined) return true;
  const since = consumerPositions?.get(`${name} begun`);
  return since !== undefined && lsn > since;
}

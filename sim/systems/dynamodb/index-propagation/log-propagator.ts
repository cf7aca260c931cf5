/**
 * The log propagator for GSIs (AWS re:Invent 2018, DAT321; developer guide, GSI). A partition's
 * leader reads its log and sends the index changes of each committed write through the routers to
 * the index's partitions, with a limited number in flight. Changes to one item are sent in order.
 * Changes to different items can be reordered.
 *
 * The log is the only backlog, so it is not truncated beyond what every index has received. Each
 * index's progress is logged periodically. A new leader may resend changes, which is harmless
 * because every entry carries the position of its source write.
 *
 * A change that waited for an earlier change to the same item is sent with no further delay, so a
 * frequently written item lags only by the time its changes take to send.
 *
 * When a write changes an index key, the removal of the old entry and the write of the new one are
 * sent concurrently. A reader may briefly see the item twice or not at all. Public sources give no
 * more detail.
 *
 * Each GSI has a queue in `propagating.feeds`. The log is counted into its `backlog` up to position
 * `counted` and read for sending up to `walked`. `open` maps a position to its count of unconfirmed
 * entries, and `items` maps an item to the positions of its changes that wait for an earlier one.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { type Lsn, recordAt } from "../../../parts/replication/replicated-log.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { changesItem, type LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { recordConsumerProgress } from "../replication-group/consumer-progress.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import { advanceIndexCreation, continueBackfill } from "./backfill.ts";
import { advanceIndexDeletion } from "./deletion.ts";
import {
  buildIndexEntryKey,
  computeEntryChange,
  countEntryWrites,
  type EntryChange,
  projectAttributes,
  projectIndexEntry,
} from "./entries.ts";
import { handleIndexWriteResponse, queueIndexWrite } from "./entry-sender.ts";
import { listKeyAttributes } from "./index-keys.ts";
import { isPropagatedAt } from "./index-lifecycle.ts";
import type { IndexQueue, PendingIndexWrite } from "./index-queues.ts";
import { createPropagatorState, getConfirmedLsn } from "./propagation.ts";

/** Leader only: adds newly committed writes to each backlog and fills the send window. */
export function propagateToIndexes(
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { derived: derivedData } = state.setup;
  if (derivedData === undefined || derivedData.table.indexes === undefined) return;
  state.propagating ??= createPropagatorState(state, derivedData);
  for (const [queueIndex, queue] of state.propagating.feeds.entries()) {
    if (advanceIndexDeletion(state, queueIndex, queue, at, effects)) continue;
    countNewEntries(state, queue);
    fillWindow(state, queueIndex, queue, at, effects);
    advanceIndexCreation(state, queueIndex, queue, at, effects);
  }
}

/** Adds the index entries of newly committed records to the backlog, except for TTL deletions. */
function countNewEntries(state: ReplicaState, queue: IndexQueue): void {
  for (; queue.counted < getPropagationEnd(state); queue.counted = (queue.counted + 1) as Lsn) {
    const record = recordAt(state.log, queue.counted + 1);
    const isTtlDelete = record?.byService !== undefined;
    if (record !== undefined && !isTtlDelete)
      queue.backlog += countEntryWrites(computeRecordChange(state, queue, record));
  }
}

const getPropagationEnd = (state: ReplicaState): Lsn =>
  buggy(state, "index-shows-uncommitted") ? state.log.last : state.committed;

const noChange: EntryChange = { before: undefined, after: undefined, change: "none" };

/**
 * Returns the index change for a record. Records from before the index was created yield no change,
 * because the backfill covers them.
 */
function computeRecordChange(
  state: ReplicaState,
  queue: IndexQueue,
  record: LogRecord,
): EntryChange {
  const { key, lsn, before } = record;
  if (!changesItem(record) || !isPropagatedAt(state, queue.index, queue.name, lsn)) return noChange;
  const change = computeEntryChange(queue.index, key, before, record);
  if (!buggy(state, "sparse-items-in-the-index")) return change;
  return applySparseIndexBug(queue, record, change);
}

/** Injected bug: treats a missing key attribute as an empty string. */
function applySparseIndexBug(
  { index }: IndexQueue,
  record: LogRecord,
  change: EntryChange,
): EntryChange {
  if (change.after !== undefined || record.value === undefined) return change;
  const { sort, ...indexWithoutSortKey } = index;
  const emptyKeyAttributes = Object.fromEntries(
    listKeyAttributes(index.key).map((name) => [name, ""]),
  );
  const attributes = { ...record.extras?.attributes, ...emptyKeyAttributes };
  const after = projectIndexEntry(indexWithoutSortKey, record.key, {
    ...record,
    extras: { attributes },
  });
  return { ...change, after, change: change.before === undefined ? "none" : "key" };
}

/** Starts propagating further records while fewer than `gsiMaxInFlightWrites` are in flight (`open`). */
function fillWindow(
  state: ReplicaState,
  queueIndex: number,
  queue: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { gsiMaxInFlightWrites } = state.setup.config;
  while (queue.walked < getPropagationEnd(state) && queue.open.size < gsiMaxInFlightWrites) {
    queue.walked = (queue.walked + 1) as Lsn;
    const record = recordAt(state.log, queue.walked);
    if (record === undefined) continue;
    const change = computeRecordChange(state, queue, record);
    const entryCount = countEntryWrites(change);
    if (entryCount === 0) continue;
    queue.open.set(record.lsn, entryCount);
    const waiting = queue.items.get(record.key);
    if (waiting !== undefined) waiting.push(record.lsn);
    else {
      queue.items.set(record.key, []);
      sendChange(state, queueIndex, queue, record, change, false, at, effects);
    }
  }
  const progress = buggy(state, "index-followed-when-sent") ? queue.walked : getConfirmedLsn(queue);
  recordConsumerProgress(state, queue.name, progress, at, effects);
}

function sendChange(
  state: ReplicaState,
  queueIndex: number,
  queue: IndexQueue,
  record: LogRecord,
  { before, after, change }: EntryChange,
  hasWaited: boolean,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { key: item, lsn: source, byService: expired } = record;
  const baseEntry = {
    feed: queueIndex,
    source,
    item,
    scanned: false,
    request: undefined,
    rejections: 0,
  };
  const sharedFields = expired === undefined ? baseEntry : { expired, ...baseEntry };
  const entries: PendingIndexWrite[] = [];
  if (before !== undefined && (after === undefined || change === "key")) {
    const keepsOldEntry = buggy(state, "old-entry-stays") && after !== undefined;
    const key = buildIndexEntryKey(queue.index, before, item);
    if (!keepsOldEntry) entries.push({ key, value: undefined, bytes: 0, ...sharedFields });
    else confirmEntry(queue, source);
  }
  if (after !== undefined) {
    const { value, bytes } = after;
    entries.push({
      key: buildIndexEntryKey(queue.index, after, item),
      value,
      bytes,
      ...sharedFields,
      ...projectAttributes(queue.index, record),
    });
  }
  for (const entry of entries) queueIndexWrite(state, entry, hasWaited, effects, at);
}

/** Counts an entry of the write at `source` as confirmed. The backlog omits TTL deletions. */
function confirmEntry(queue: IndexQueue, source: Lsn, isTtlDelete = false): void {
  if (!isTtlDelete) queue.backlog -= 1;
  queue.open.set(source, (queue.open.get(source) ?? 1) - 1);
}

/** Once the index has confirmed a write, sends the next change to the same item. */
export function onIndexResponse(
  state: ReplicaState,
  response: Response,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const confirmed = handleIndexWriteResponse(state, response, effects);
  const queue = confirmed && state.propagating?.feeds[confirmed.feed];
  if (confirmed === undefined || queue === undefined) return;
  const { feed: queueIndex, source, item, scanned, expired } = confirmed;
  if (scanned) return continueBackfill(state, queueIndex, queue, at, effects);
  confirmEntry(queue, source, expired);
  if ((queue.open.get(source) ?? 0) > 0) return;
  queue.open.delete(source);
  if (queue.backlog === 0) queue.throttle = undefined;
  const nextLsn = queue.items.get(item)?.shift();
  if (nextLsn === undefined) queue.items.delete(item);
  const nextRecord = nextLsn === undefined ? undefined : recordAt(state.log, nextLsn);
  if (nextRecord !== undefined) {
    const change = computeRecordChange(state, queue, nextRecord);
    sendChange(state, queueIndex, queue, nextRecord, change, true, at, effects);
  }
  fillWindow(state, queueIndex, queue, at, effects);
}

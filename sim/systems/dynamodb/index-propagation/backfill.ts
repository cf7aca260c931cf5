/**
 * Backfill of a GSI that is created on a table in use (developer guide, managing GSIs). Each
 * partition logs the start of the creation, so every leader agrees on its position. Later writes
 * are propagated from the log, and earlier items are found by a scan. Each entry carries the
 * position of its source write, so neither path can overwrite a newer entry from the other. A new
 * leader restarts the scan from the beginning.
 *
 * The start and the end of the backfill are logged as markers, which are named log positions.
 * Committed markers are in `state.consumerPositions`, and those that this leader has logged are in
 * `propagating.ordered`. A scan's `underWay` counts the entries that the index has yet to confirm.
 */

import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { keepOrder, visitBetween } from "../../../parts/collections/ordered-map.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Item } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { logGroupCommand } from "../replication-group/group-commands.ts";
import { buggy, nextLsn, type ReplicaState } from "../replication-group/state.ts";
import { getValueLsn } from "../replication-group/transactions/write-timestamps.ts";
import { reportBackfill } from "./activation.ts";
import { computeStoredBackfillTime } from "./backfill-time.ts";
import { buildIndexEntryKey, projectAttributes, projectIndexEntry } from "./entries.ts";
import { queueIndexWrite } from "./entry-sender.ts";
import { formatBegunMarker, formatScannedMarker } from "./index-lifecycle.ts";
import type { IndexQueue } from "./index-queues.ts";

/** Leader only: logs the start marker when it is due, and scans once it is committed. */
export function advanceIndexCreation(
  state: ReplicaState,
  queueIndex: number,
  queue: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { index, name } = queue;
  const { from: createdAt } = index;
  if (createdAt === undefined) return;
  if (state.consumerPositions?.has(formatScannedMarker(name)))
    return reportBackfill(state, queue, effects);
  if (state.consumerPositions?.has(formatBegunMarker(name))) {
    if (queue.scan?.waitsUntil !== undefined) return finishBackfill(state, queue, at, effects);
    if (queue.scan !== undefined) return;
    keepOrder(state.items);
    const storedDataTime = computeStoredBackfillTime(
      state.setup.derived!.table,
      index,
      state.setup.config,
    );
    if (storedDataTime > 0) queue.storedDataTime = storedDataTime;
    queue.scan = { next: state.range.from, underWay: 0, ended: false };
    return sendBackfillEntries(state, queueIndex, queue, at, effects);
  }
  // The creation time counts from the start of the run, which is also when clocks start.
  if (createdAt > at) return setCreationTimer(state, at, effects, createdAt);
  logMarkerOnce(state, formatBegunMarker(name), at, effects);
}

/** All new GSIs share one timer, which is set for the next start or end of a backfill. */
function setCreationTimer(
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
  due = Infinity,
): void {
  const times = state.propagating!.feeds.map(
    ({ index, scan }) => scan?.waitsUntil ?? index.from ?? at,
  );
  const wait = (Math.min(due, ...times.filter((time) => time > at)) - at) as Duration;
  effects.setTimer("index-creation", wait, wait);
}

/** Logs the current position under `name`, unless this leader has already done so. */
export function logMarkerOnce(
  state: ReplicaState,
  name: string,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (state.propagating === undefined || state.propagating.ordered.has(name)) return;
  state.propagating.ordered.add(name);
  logGroupCommand(state, { kind: "followed", upTo: [[name, nextLsn(state)]] }, at, effects);
}

/** Continues the scan after the index has confirmed one backfilled entry. */
export function continueBackfill(
  state: ReplicaState,
  queueIndex: number,
  queue: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (queue.scan === undefined) return;
  queue.scan.underWay -= 1;
  sendBackfillEntries(state, queueIndex, queue, at, effects);
}

/**
 * Sends more items to the index, keeping at most `backfillConcurrency` entries unconfirmed. Logs the end
 * marker once all items are sent and confirmed.
 */
function sendBackfillEntries(
  state: ReplicaState,
  queueIndex: number,
  queue: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { scan: progress } = queue;
  if (progress === undefined) return;
  const { backfillConcurrency } = state.setup.config;
  if (!progress.ended && progress.underWay < backfillConcurrency) {
    progress.ended = true;
    const itemsToSend: (readonly [string, Item])[] = [];
    visitBetween(state.items, progress.next, state.range.to, (key, item) => {
      if (itemsToSend.length + progress.underWay >= backfillConcurrency) {
        progress.next = key;
        progress.ended = false;
        return false;
      }
      if (projectIndexEntry(queue.index, key, item) !== undefined) itemsToSend.push([key, item]);
      return true;
    });
    for (const [key, item] of itemsToSend)
      sendItem(state, queueIndex, queue, key, item, at, effects);
    progress.underWay += itemsToSend.length;
  }
  if (!progress.ended || progress.underWay > 0) return;
  if (queue.storedDataTime) progress.waitsUntil = queue.index.from! + queue.storedDataTime;
  finishBackfill(state, queue, at, effects);
}

function finishBackfill(
  state: ReplicaState,
  queue: IndexQueue,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (at < (queue.scan!.waitsUntil ?? at)) return setCreationTimer(state, at, effects);
  delete queue.scan!.waitsUntil;
  effects.mark("index-partition-scanned");
  logMarkerOnce(state, formatScannedMarker(queue.name), at, effects);
}

function sendItem(
  state: ReplicaState,
  queueIndex: number,
  { index }: IndexQueue,
  item: string,
  image: Item,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const entry = projectIndexEntry(index, item, image);
  if (entry === undefined) return;
  const hasWrongSource = buggy(state, "backfill-forgets-what-it-had");
  const source = hasWrongSource ? (Number.MAX_SAFE_INTEGER as Lsn) : getValueLsn(image);
  const { value, bytes } = entry;
  const key = buildIndexEntryKey(index, entry, item);
  const initialFields = { scanned: true, request: undefined, rejections: 0 };
  const write = {
    feed: queueIndex,
    source,
    item,
    key,
    value,
    bytes,
    ...initialFields,
    ...projectAttributes(index, image),
  };
  const skipsDelay = true;
  queueIndexWrite(state, write, skipsDelay, effects, at);
}

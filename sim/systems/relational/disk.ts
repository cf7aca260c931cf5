/**
 * Writes the write-ahead log (WAL) to disk. With group commit, one write covers all commits since
 * the previous write. `disk.submitted` is the last position submitted to the disk.
 */

import { ms } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replication/replicated-log.ts";
import { publishChanges } from "./database.ts";
import { createIndexes, updateIndexEntries } from "./indexes.ts";
import {
  addRecord,
  computeWalBytes,
  encodeWalPosition,
  hasWalPosition,
  truncateWalAfter,
  type WalRecord,
} from "./log.ts";
import type { DiskRecord, ServerEffects } from "./messages.ts";
import { installRowVersion } from "./rows.ts";
import { cancelScans } from "./scans.ts";
import { buggy, type ServerState, storeSyncKey } from "./state.ts";

export function flushWal({ disk, wal, setup }: ServerState, effects: ServerEffects): void {
  if (disk.isBusy || disk.submitted >= wal.log.last) return;
  const upTo = setup.config.groupCommit ? wal.log.last : disk.submitted + 1;
  const records = recordsBetween(wal.log, disk.submitted + 1, upTo);
  disk.submitted = upTo;
  disk.isBusy = true;
  effects.persist({ kind: "records", records }, computeWalBytes(records));
}

/**
 * The log size that a primary publishes, like Patroni's `pg_current_wal_flush_lsn()`. If it included
 * unflushed records, a crash could leave even the primary too far behind to take the lock again.
 */
export const computeFlushedBytes = ({ disk, wal }: ServerState): number =>
  wal.bytes - computeWalBytes(recordsBetween(wal.log, disk.flushed + 1, wal.log.last));

/** wal_writer_delay: the flush interval for commits that do not wait for the disk. */
const writerDelay = ms(200);

export function scheduleWalFlush(state: ServerState, effects: ServerEffects): void {
  if (state.isWritingSoon) return;
  state.isWritingSoon = true;
  effects.setTimer("write-log", writerDelay, writerDelay);
}

/**
 * Advances the flushed position after a disk write completes, unless a rewind has discarded the
 * written records in the meantime.
 */
export function noteFlushed(state: ServerState, records: readonly WalRecord[]): void {
  const { disk, wal } = state;
  disk.isBusy = false;
  const last = records.at(-1)!;
  if (hasWalPosition(wal, last)) disk.flushed = Math.max(disk.flushed, last.lsn);
}

/** Discards the log after this position. */
export function rewindWal(state: ServerState, after: number, effects: ServerEffects): void {
  const { disk, wal } = state;
  const lost = truncateWalAfter(wal, after);
  disk.submitted = Math.min(disk.submitted, after);
  disk.flushed = Math.min(disk.flushed, after);
  // The server restarts from the remaining log, which cancels its scans.
  if (state.applied > after) cancelScans(state, Number.POSITIVE_INFINITY, effects);
  if (state.applied > after && !buggy(state, "rows-outlive-a-rewind")) rebuildRows(state, after);
  effects.mark("rewound");
  effects.persist({ kind: "rewound", after, lost });
}

export function rebuildRows(state: ServerState, upTo: number): void {
  const { database, setup } = state;
  database.rows = new Map();
  database.indexes = createIndexes(setup.indexes);
  for (const row of state.isWitness ? [] : (setup.initialRows ?? [])) {
    updateIndexEntries(database.indexes, database.rows, row);
    // Position 1 precedes the first timeline, and every snapshot sees commit 0.
    installRowVersion(database.rows, row, 1, 0, undefined);
  }
  state.applied = 0;
  applyWal(state, upTo);
}

/** Applies the log up to this position, making it visible to readers. */
export function applyWal(state: ServerState, upTo: number): void {
  const { wal, database } = state;
  const maxChanges = buggy(state, "half-a-commit-is-replayed") ? 1 : Number.POSITIVE_INFINITY;
  for (const record of recordsBetween(wal.log, state.applied + 1, upTo)) {
    database.visibleCommits = publishChanges(
      database,
      record.changes.slice(0, maxChanges),
      encodeWalPosition(record),
    );
  }
  state.applied = Math.max(state.applied, Math.min(upTo, wal.log.last));
}

export function replayDiskRecord(state: ServerState, record: DiskRecord): void {
  const { wal } = state;
  switch (record.kind) {
    case "records":
      for (const each of record.records) {
        // A record at an existing position implies a rewind that was not persisted, so truncate the
        // log first.
        if (each.lsn <= wal.log.last) truncateWalAfter(wal, each.lsn - 1);
        addRecord(wal, each);
      }
      break;
    case "rewound":
      truncateWalAfter(wal, record.after);
      break;
    case "voted":
      state.timeline = Math.max(state.timeline, record.timeline);
      break;
    case "locked":
      state.lock = { ...state.lock, holder: record.for };
      state.timeline = Math.max(state.timeline, record.renew.timeline);
      storeSyncKey(state, record.renew.syncKey);
      break;
    case "data":
      state.hasAllData = record.isWhole;
  }
}

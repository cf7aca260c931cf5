/**
 * The commit log, which holds rows, Paxos state and the batch log. In batch mode, every record is
 * durable once it is written. In periodic mode, a record is only in the page cache until a "synced"
 * record follows it, and a restart discards what was not synced. In group mode, a node holds back
 * its responses until the next sync.
 */

import type { Duration } from "../../kernel/time.ts";
import type { CassandraEffects, CassandraRecord } from "./messages.ts";
import type { Config } from "./settings.ts";
import type { NodeState } from "./state.ts";

/** Hints, streamed rows and ring statuses are stored in their own files. */
const isInCommitLog = ({ kind }: CassandraRecord): boolean =>
  kind === "row" ||
  kind === "promised" ||
  kind === "accepted" ||
  kind === "logged" ||
  kind === "unlogged";

/** Returns the records that a starting node replays. */
export function recoverRecords(
  records: readonly CassandraRecord[],
  { commitlogSync }: Config,
  effects: CassandraEffects,
): readonly CassandraRecord[] {
  if (commitlogSync !== "periodic") return records;
  const recovered: CassandraRecord[] = [];
  let isSynced = false;
  let isBeforeMarker = false;
  let hasUnsyncedTail = false;
  for (const record of records.toReversed()) {
    if (record.kind === "synced" || record.kind === "truncated") {
      isSynced = record.kind === "synced";
      isBeforeMarker = true;
    } else if (isSynced || !isInCommitLog(record)) recovered.push(record);
    else hasUnsyncedTail ||= !isBeforeMarker;
  }
  if (hasUnsyncedTail) {
    effects.mark("unsynced-writes-lost");
    // Without this record, the next sync would appear to cover the discarded ones.
    effects.persist({ kind: "truncated" });
  }
  return recovered.reverse();
}

/** Sets the sync timer. Nodes start at different times, so the first interval is random. */
export function scheduleSync(config: Config, isFirst: boolean, effects: CassandraEffects): void {
  if (config.commitlogSync === "batch") return;
  const { commitlogSync, commitlogSyncPeriod, commitlogSyncGroupWindow } = config;
  const interval = commitlogSync === "periodic" ? commitlogSyncPeriod : commitlogSyncGroupWindow;
  effects.setTimer("sync", isFirst ? (1 as Duration) : interval, interval);
}

export function onSyncTimer(state: NodeState, _at: unknown, effects: CassandraEffects): void {
  if (state.hasUnsynced) effects.persist({ kind: "synced" });
  scheduleSync(state.setup.config, false, effects);
}

/** Notes that a record has been written, and returns the records that may now be acknowledged. */
export function takeAcknowledgeable(
  state: NodeState,
  record: CassandraRecord,
): readonly CassandraRecord[] {
  if (record.kind === "synced") {
    state.hasUnsynced = false;
    return state.awaitingSync.splice(0);
  }
  if (!isInCommitLog(record)) return [record];
  state.hasUnsynced = true;
  if (state.setup.config.commitlogSync !== "group") return [record];
  state.awaitingSync.push(record);
  return [];
}

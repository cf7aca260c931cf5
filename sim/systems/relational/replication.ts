/**
 * Streaming replication. The primary sends the records that it has flushed. A standby writes them,
 * reports its progress and applies them.
 */

import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replication/replicated-log.ts";
import { flushWal, rewindWal } from "./disk.ts";
import {
  addRecord,
  computeWalBytes,
  findLastCommonLsn,
  getTimelineAt,
  hasWalPosition,
  type WalRecord,
} from "./log.ts";
import type { LogMismatch, ServerEffects, StandbyStatus, Stream } from "./messages.ts";
import { getOldestScanLsn } from "./scans.ts";
import { hasDedicatedLock, listOtherServers, type ServerState, type Standby } from "./state.ts";

/** This limit is an assumption. */
const maxRecordsPerMessage = 500;

/**
 * Creates a new primary's view of each standby. Standbys are assumed to have the existing log,
 * which contains no commit from this primary.
 */
export const createStandbyStates = (state: ServerState): Map<Address, Standby> =>
  new Map(
    listOtherServers(state)
      .filter(({ isWitness }) => !isWitness)
      .map(({ address }) => {
        const { last } = state.wal.log;
        const positions = { written: last, flushed: last, applied: last };
        return [
          address,
          { next: last + 1, connection: "opening", hasResponded: true, ...positions },
        ];
      }),
  );

/** Sends newly flushed records to every standby that has been sent all earlier records. */
export function streamFlushedRecords(
  state: ServerState,
  records: readonly WalRecord[],
  effects: ServerEffects,
): void {
  const first = records[0]!.lsn;
  const last = records.at(-1)!.lsn;
  const bytes = computeWalBytes(records);
  let message: Stream | undefined;
  for (const [to, standby] of state.primaryState!.standbys) {
    const { next } = standby;
    if (next < first || next > last || standby.connection === "closed") continue;
    standby.next = last + 1;
    if (next === first) {
      message ??= createStreamMessage(state, first - 1, records);
      effects.send(to, message, bytes);
    } else {
      const unsent = records.slice(next - first);
      effects.send(to, createStreamMessage(state, next - 1, unsent), computeWalBytes(unsent));
    }
  }
}

const createStreamMessage = (
  { wal, timeline }: ServerState,
  lsn: number,
  records: readonly WalRecord[],
): Stream => ({
  kind: "stream",
  timeline,
  after: { timeline: getTimelineAt(wal, lsn), lsn },
  records,
  end: wal.log.last,
});

function sendNext(state: ServerState, to: Address, standby: Standby, effects: ServerEffects): void {
  const { wal, disk } = state;
  const upTo = Math.min(disk.flushed, standby.next + maxRecordsPerMessage - 1);
  const records = recordsBetween(wal.log, standby.next, upTo);
  const message = createStreamMessage(state, standby.next - 1, records);
  standby.next += records.length;
  effects.send(to, message, computeWalBytes(records));
}

export function onStream(
  state: ServerState,
  from: Address,
  { after, records, end }: Stream,
  effects: ServerEffects,
): void {
  const { wal } = state;
  if (state.isRecovering || state.reconnectsTo === from) return;
  if (!hasWalPosition(wal, after)) return requestLog(state, from, effects);
  let hasNewRecords = false;
  for (const record of records) {
    if (hasWalPosition(wal, record)) continue;
    // Discard the local records from this position on. They came from a primary that has since lost
    // its leader lock.
    if (record.lsn <= wal.log.last) rewindWal(state, record.lsn - 1, effects);
    addRecord(wal, record);
    hasNewRecords = true;
  }
  const matchedLsn = Math.max(after.lsn + records.length, state.source?.fits ?? 0);
  state.source = { address: from, fits: matchedLsn, end };
  flushWal(state, effects);
  const isWriteAwaited = records.some(({ level }) => level === "remote_write");
  if (!hasNewRecords || isWriteAwaited) reportStandbyStatus(state, effects);
}

/** Asks the primary to stream from the last record that both logs share. */
export function requestLog(
  { wal, timeline }: ServerState,
  primary: Address,
  effects: ServerEffects,
): void {
  effects.send(primary, { kind: "misfit", timeline, starts: [...wal.starts], last: wal.log.last });
}

/**
 * Reports this standby's progress, limited to the part of its log that is known to match the
 * primary's.
 */
export function reportStandbyStatus(state: ServerState, effects: ServerEffects): void {
  const { timeline, wal, disk, applied, source, setup } = state;
  if (source === undefined) return;
  const { address, fits: matchedLsn, end: primaryEnd } = source;
  const flushed = Math.min(disk.flushed, matchedLsn);
  const status: StandbyStatus = {
    kind: "received",
    timeline,
    written: Math.min(wal.log.last, matchedLsn),
    flushed,
    applied: Math.min(applied, matchedLsn),
  };
  // `needs` tells the primary which row versions to keep. If no scan is running, report the applied
  // position, because a new scan would read there and can start before the primary learns of it.
  const needs = setup.config.standbyFeedback ? (getOldestScanLsn(state) ?? applied) : undefined;
  effects.send(address, needs === undefined ? status : Object.assign(status, { needs }));
  // A standby that lost its data has recovered (`hasAllData`) once it has flushed the primary's log.
  if (state.hasAllData || flushed < primaryEnd) return;
  state.hasAllData = true;
  effects.persist({ kind: "data", isWhole: true });
}

export function onStandbyStatus(
  state: ServerState,
  from: Address,
  { timeline, written, flushed, applied, needs }: StandbyStatus,
  effects: ServerEffects,
): void {
  const standby = state.primaryState?.standbys.get(from);
  if (standby === undefined || timeline !== state.timeline) return;
  standby.connection = "open";
  standby.hasResponded = true;
  standby.written = Math.max(standby.written, written);
  standby.flushed = Math.max(standby.flushed, flushed);
  standby.applied = Math.max(standby.applied, applied);
  if (needs !== standby.needs) standby.needs = needs;
  if (standby.next <= written) standby.next = written + 1;
  const hasNothingInFlight = standby.next === written + 1;
  if (hasNothingInFlight && standby.next <= state.disk.flushed)
    sendNext(state, from, standby, effects);
}

/** Restarts streaming from the last position that both logs share. */
export function onLogMismatch(
  state: ServerState,
  from: Address,
  mismatch: LogMismatch,
  effects: ServerEffects,
): void {
  const standby = state.primaryState?.standbys.get(from);
  if (standby === undefined || mismatch.timeline !== state.timeline) return;
  const common = findLastCommonLsn(state.wal, mismatch);
  standby.connection = "open";
  standby.next = common + 1;
  standby.written = common;
  // Do not raise `flushed` to the common position, because the standby may have those records only
  // in memory.
  standby.flushed = Math.min(standby.flushed, common);
  standby.applied = Math.min(standby.applied, common);
  sendNext(state, from, standby, effects);
}

/**
 * Sends a keepalive to each lagging standby that has been silent since Patroni's previous loop. The
 * response restarts the stream.
 */
export function probeSilentStandbys(
  state: ServerState,
  _at: LocalTime,
  effects: ServerEffects,
): void {
  const { primaryState, disk } = state;
  if (primaryState === undefined) return;
  const awaitedApplyLsn = primaryState.awaitedLsns.get("remote_apply")?.[0] ?? 0;
  for (const [to, standby] of primaryState.standbys) {
    const { connection, flushed, applied, next, hasResponded } = standby;
    const isBehind = connection === "closed" || flushed < disk.flushed || applied < awaitedApplyLsn;
    if (isBehind && !hasResponded) effects.send(to, createStreamMessage(state, next - 1, []));
    standby.hasResponded = false;
  }
}

/**
 * Handles a broken replication connection. The primary stops streaming, and the standby reconnects
 * at most once per `wal_retrieve_retry_interval`.
 */
export function closeStream(
  state: ServerState,
  peer: Address,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { primaryState, source, lock, setup } = state;
  const standby = primaryState?.standbys.get(peer);
  if (standby !== undefined) {
    standby.connection = "closed";
    standby.next = standby.written + 1;
  }
  if (primaryState !== undefined || state.isWitness || peer !== (source?.address ?? lock.holder))
    return;
  const { reconnectInterval } = setup.config;
  const nextAttemptAt = (state.reconnectedAt ?? Number.NEGATIVE_INFINITY) + reconnectInterval;
  const wait = Math.min(reconnectInterval, Math.max(1, nextAttemptAt - at));
  state.reconnectsTo = peer;
  effects.setTimer("reconnect", wait as Duration, wait as Duration);
}

/**
 * A fast shutdown sends the rest of the log before it ends the replication connections. Otherwise
 * every standby would yield to a demoted primary that cannot reach the lock service.
 */
export function closeStreamsWhenFlushed(state: ServerState, effects: ServerEffects): void {
  const { closingStreams, setup, wal, disk } = state;
  if (closingStreams === undefined) return;
  const sendsRest = hasDedicatedLock(setup);
  if (sendsRest && disk.flushed < wal.log.last) return flushWal(state, effects);
  delete state.closingStreams;
  // In a later timeline, the connections may have a new purpose.
  if (closingStreams.timeline !== state.timeline) return;
  for (const [to, standby] of closingStreams.standbys) {
    while (sendsRest && standby.connection !== "closed" && standby.next <= disk.flushed)
      sendNext(state, to, standby, effects);
    effects.disconnect(to);
  }
}

export function reconnect(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const primary = state.source?.address ?? state.lock.holder;
  state.reconnectsTo = undefined;
  if (primary === undefined || primary === state.self || state.isRecovering) return;
  state.reconnectedAt = at;
  requestLog(state, primary, effects);
}

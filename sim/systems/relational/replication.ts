/**
 * Streaming replication. The primary sends the records that it has flushed. A standby writes them,
 * reports its progress and applies them.
 */

import type { Address } from "../../kernel/role.ts";
import { type LocalTime, ms } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replicated-log.ts";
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
import { listOtherServers, type ServerState, type Standby } from "./state.ts";

/** Assumed maximum number of records per message. */
const maxRecordsPerMessage = 500;

/**
 * The retransmission interval, matching TCP's. A standby that stays silent is retried less often.
 */
const resendAfter = ms(200);
const missesBeforeBackoff = 5;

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
        return [address, { next: last + 1, ...positions, checked: last, misses: 0 }];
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
  for (const [to, standby] of state.leading!.standbys) {
    const { next } = standby;
    if (next < first || next > last) continue;
    standby.next = last + 1;
    if (next === first) {
      message ??= createStreamMessage(state, first - 1, records);
      effects.send(to, message, bytes);
    } else {
      const unsent = records.slice(next - first);
      effects.send(to, createStreamMessage(state, next - 1, unsent), computeWalBytes(unsent));
    }
  }
  scheduleResend(state, effects);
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
  if (!hasWalPosition(wal, after)) return requestLog(state, from, effects);
  let isNew = false;
  for (const record of records) {
    if (hasWalPosition(wal, record)) continue;
    // Discard the local records from this position on. They came from a primary that has since lost
    // its leader lock.
    if (record.lsn <= wal.log.last) rewindWal(state, record.lsn - 1, effects);
    addRecord(wal, record);
    isNew = true;
  }
  // `fits` is the position up to which this log is known to match the primary's.
  const fits = Math.max(after.lsn + records.length, state.source?.fits ?? 0);
  state.source = { address: from, fits, end };
  flushWal(state, effects);
  const isAwaited = records.some(({ level }) => level === "remote_write");
  if (!isNew || isAwaited) reportStandbyStatus(state, effects);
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
  const { address, fits, end } = source;
  const flushed = Math.min(disk.flushed, fits);
  const written = Math.min(wal.log.last, fits);
  const appliedLsn = Math.min(applied, fits);
  const received: StandbyStatus = {
    kind: "received",
    timeline,
    written,
    flushed,
    applied: appliedLsn,
  };
  // `needs` tells the primary which row versions to keep. If no scan is running, report the applied
  // position, because a new scan would read there and can start before the primary learns of it.
  const needs = setup.config.standbyFeedback ? (getOldestScanLsn(state) ?? applied) : undefined;
  effects.send(address, needs === undefined ? received : Object.assign(received, { needs }));
  // A standby that lost its data is whole again once it has flushed the primary's entire log.
  if (state.isWhole || flushed < end) return;
  state.isWhole = true;
  effects.persist({ kind: "data", isWhole: true });
}

export function onStandbyStatus(
  state: ServerState,
  from: Address,
  { timeline, written, flushed, applied, needs }: StandbyStatus,
  effects: ServerEffects,
): void {
  const standby = state.leading?.standbys.get(from);
  if (standby === undefined || timeline !== state.timeline) return;
  standby.misses = 0;
  standby.written = Math.max(standby.written, written);
  standby.flushed = Math.max(standby.flushed, flushed);
  standby.applied = Math.max(standby.applied, applied);
  if (needs !== standby.needs) standby.needs = needs;
  if (standby.next <= written) standby.next = written + 1;
  const isIdle = standby.next === written + 1;
  if (isIdle && standby.next <= state.disk.flushed) sendNext(state, from, standby, effects);
}

/** Restarts streaming from the last position that both logs share. */
export function onLogMismatch(
  state: ServerState,
  from: Address,
  mismatch: LogMismatch,
  effects: ServerEffects,
): void {
  const standby = state.leading?.standbys.get(from);
  if (standby === undefined || mismatch.timeline !== state.timeline) return;
  const common = findLastCommonLsn(state.wal, mismatch);
  standby.next = common + 1;
  standby.written = common;
  // Do not raise `flushed` to the common position, because the standby may have those records only
  // in memory.
  standby.flushed = Math.min(standby.flushed, common);
  standby.applied = Math.min(standby.applied, common);
  sendNext(state, from, standby, effects);
  scheduleResend(state, effects);
}

function scheduleResend(state: ServerState, effects: ServerEffects): void {
  if (state.isResending) return;
  state.isResending = true;
  effects.setTimer("resend", resendAfter, resendAfter);
}

/**
 * Resends the records that were in flight at the last check and are still unacknowledged.
 * `standby.checked` is the last position that had been sent at that check.
 */
export function onResend(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  state.isResending = false;
  const { leading, wal } = state;
  if (leading === undefined) return;
  // Also resend while a commit waits to be applied on standbys, because a standby's report that it
  // has applied the commit can be lost too.
  const toApply = leading.committing.find(({ level }) => level === "remote_apply")?.lsn ?? 0;
  let hasUnacknowledged = toApply > 0;
  for (const [to, standby] of leading.standbys) {
    if (standby.flushed < standby.checked || standby.applied < Math.min(toApply, standby.checked)) {
      standby.misses += 1;
      if (standby.misses <= missesBeforeBackoff || standby.misses % missesBeforeBackoff === 0) {
        standby.next = standby.flushed + 1;
        sendNext(state, to, standby, effects);
      }
    }
    standby.checked = standby.next - 1;
    hasUnacknowledged ||= standby.flushed < wal.log.last;
  }
  if (hasUnacknowledged) scheduleResend(state, effects);
}

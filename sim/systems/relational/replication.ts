/** Streaming replication: the primary sends what its own disk has; a standby writes it down, says so and shows it. */

import type { Address } from "../../kernel/role.ts";
import { type LocalTime, ms } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replicated-log.ts";
import { flush, rewind } from "./disk.ts";
import { addRecord, bytesOf, hasPlace, lastCommon, timelineAt, type WalRecord } from "./log.ts";
import type { Misfit, Received, ServerEffects, Stream } from "./messages.ts";
import { neededByScans } from "./scans.ts";
import { others, type ServerState, type Standby } from "./state.ts";

/** Records of one message, at most: an assumption. */
const mostRecords = 500;

/** As long as TCP waits before it sends again; a standby that stays silent is asked less often. */
const resendAfter = ms(200);
const patience = 5;

/** They are taken to have all that was there before: no commit of this primary is among it. */
export const newStandbys = (state: ServerState): Map<Address, Standby> =>
  new Map(
    others(state)
      .filter(({ isWitness }) => !isWitness)
      .map(({ address }) => {
        const { last } = state.wal.log;
        const has = { written: last, flushed: last, applied: last };
        return [address, { next: last + 1, ...has, checked: last, misses: 0 }];
      }),
  );

/** Sends what was just flushed to everybody who has all before it, or has it on its way. */
export function streamNew(
  state: ServerState,
  records: readonly WalRecord[],
  effects: ServerEffects,
): void {
  const first = records[0]!.lsn;
  const last = records.at(-1)!.lsn;
  const bytes = bytesOf(records);
  let message: Stream | undefined;
  for (const [to, standby] of state.leading!.standbys) {
    const { next } = standby;
    if (next < first || next > last) continue;
    standby.next = last + 1;
    if (next === first) {
      message ??= streamBehind(state, first - 1, records);
      effects.send(to, message, bytes);
    } else {
      const rest = records.slice(next - first);
      effects.send(to, streamBehind(state, next - 1, rest), bytesOf(rest));
    }
  }
  watchStandbys(state, effects);
}

const streamBehind = (
  { wal, timeline }: ServerState,
  lsn: number,
  records: readonly WalRecord[],
): Stream => ({
  kind: "stream",
  timeline,
  after: { timeline: timelineAt(wal, lsn), lsn },
  records,
  end: wal.log.last,
});

function sendNext(state: ServerState, to: Address, standby: Standby, effects: ServerEffects): void {
  const { wal, disk } = state;
  const upTo = Math.min(disk.flushed, standby.next + mostRecords - 1);
  const records = recordsBetween(wal.log, standby.next, upTo);
  const message = streamBehind(state, standby.next - 1, records);
  standby.next += records.length;
  effects.send(to, message, bytesOf(records));
}

export function onStream(
  state: ServerState,
  from: Address,
  { after, records, end }: Stream,
  effects: ServerEffects,
): void {
  const { wal } = state;
  if (!hasPlace(wal, after)) return requestLog(state, from, effects);
  let isNew = false;
  for (const record of records) {
    if (hasPlace(wal, record)) continue;
    // What is here instead was written by a primary that has lost its lock.
    if (record.lsn <= wal.log.last) rewind(state, record.lsn - 1, effects);
    addRecord(wal, record);
    isNew = true;
  }
  const fits = Math.max(after.lsn + records.length, state.source?.fits ?? 0);
  state.source = { address: from, fits, end };
  flush(state, effects);
  const isAwaited = records.some(({ level }) => level === "remote_write");
  if (!isNew || isAwaited) report(state, effects);
}

/** Asks the primary to stream from the last record that both logs share. */
export function requestLog(
  { wal, timeline }: ServerState,
  primary: Address,
  effects: ServerEffects,
): void {
  effects.send(primary, { kind: "misfit", timeline, starts: [...wal.starts], last: wal.log.last });
}

/** Tells the primary how far this standby is, as far as it is known to have the same log. */
export function report(state: ServerState, effects: ServerEffects): void {
  const { timeline, wal, disk, applied, source, setup } = state;
  if (source === undefined) return;
  const { address, fits, end } = source;
  const flushed = Math.min(disk.flushed, fits);
  const written = Math.min(wal.log.last, fits);
  const shown = Math.min(applied, fits);
  const received: Received = { kind: "received", timeline, written, flushed, applied: shown };
  // A scan may begin before the primary hears of it: it will see what is shown now.
  const needs = setup.config.standbyFeedback ? (neededByScans(state) ?? applied) : undefined;
  effects.send(address, needs === undefined ? received : { ...received, needs });
  if (state.isWhole || flushed < end) return;
  state.isWhole = true;
  effects.persist({ kind: "data", isWhole: true });
}

export function onReceived(
  state: ServerState,
  from: Address,
  { timeline, written, flushed, applied, needs }: Received,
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

/** Goes back to where both logs are alike. */
export function onMisfit(
  state: ServerState,
  from: Address,
  misfit: Misfit,
  effects: ServerEffects,
): void {
  const standby = state.leading?.standbys.get(from);
  if (standby === undefined || misfit.timeline !== state.timeline) return;
  const common = lastCommon(state.wal, misfit);
  standby.next = common + 1;
  standby.written = common;
  // The standby may have these records only in memory.
  standby.flushed = Math.min(standby.flushed, common);
  standby.applied = Math.min(standby.applied, common);
  sendNext(state, from, standby, effects);
  watchStandbys(state, effects);
}

function watchStandbys(state: ServerState, effects: ServerEffects): void {
  if (state.isResending) return;
  state.isResending = true;
  effects.setTimer("resend", resendAfter, resendAfter);
}

/** What a standby has not said to have, though it was on its way at the last look, is sent again. */
export function onResend(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  state.isResending = false;
  const { leading, wal } = state;
  if (leading === undefined) return;
  // The report that a standby has applied a commit can be lost too.
  const toApply = leading.committing.find(({ level }) => level === "remote_apply")?.lsn ?? 0;
  let isOpen = toApply > 0;
  for (const [to, standby] of leading.standbys) {
    if (standby.flushed < standby.checked || standby.applied < Math.min(toApply, standby.checked)) {
      standby.misses += 1;
      if (standby.misses <= patience || standby.misses % patience === 0) {
        standby.next = standby.flushed + 1;
        sendNext(state, to, standby, effects);
      }
    }
    standby.checked = standby.next - 1;
    isOpen ||= standby.flushed < wal.log.last;
  }
  if (isOpen) watchStandbys(state, effects);
}

/**
 * A secondary tails the oplog of its sync source, which is the primary or another secondary that is
 * ahead of it.
 */

import type { Address } from "../../kernel/role.ts";
import { type Duration, ms } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import {
  flushJournal,
  getReportedPosition,
  reportsOnlyDurable,
  scheduleJournalFlush,
} from "./journal.ts";
import type { Batch, MongoEffects, Position } from "./messages.ts";
import { addEntry, applyUpTo, hasEntry } from "./oplog.ts";
import { getOpTimeLsn, getOpTimeTerm, type OpTime } from "./optime.ts";
import type { MemberState } from "./state.ts";
import { sendCommitPoint, sendNewEntries } from "./sync-source.ts";
import { notePrimary, noteTerm } from "./terms.ts";

export function startTailing(state: MemberState, source: Address, effects: MongoEffects): void {
  stopTailing(state, effects);
  state.source = source;
  state.isStreamOpen = false;
  state.sourceHeardAt = state.at;
  state.refetchedAt = undefined;
  effects.send(source, { kind: "tail", after: state.last });
}

export function stopTailing(state: MemberState, effects: MongoEffects): void {
  if (state.source !== undefined) effects.send(state.source, { kind: "stop-tailing" });
  state.source = undefined;
}

export function onBatch(
  state: MemberState,
  from: Address,
  batch: Batch,
  effects: MongoEffects,
): void {
  noteTerm(state, batch.term, effects);
  if (from !== state.source) return;
  state.isStreamOpen = true;
  state.sourceHeardAt = state.at;
  state.refetchedAt = undefined;
  notePrimary(state, batch);
  const newEntries = extractNewEntries(state, batch);
  if (newEntries === undefined) return restartTailing(state, from, effects);
  if (newEntries.length === 0) return learnCommitted(state, batch.committed, effects);
  for (const entry of newEntries) addEntry(state, entry);
  if (state.tailers.size > 0) sendNewEntries(state, newEntries, effects);
  if (reportsOnlyDurable(state)) flushJournal(state, effects);
  else {
    scheduleJournalFlush(state, effects);
    reportOplogPosition(state, effects);
  }
  learnCommitted(state, batch.committed, effects);
  scheduleApply(state, effects);
}

/**
 * Returns the entries that extend this member's oplog, or undefined if there is a gap or the
 * histories have diverged.
 */
function extractNewEntries(
  { last }: MemberState,
  { entries, after }: Batch,
): readonly Entry[] | undefined {
  if (entries.length === 0) return after > last ? undefined : entries;
  // The number of entries in the batch whose positions this member already has.
  const overlap = getOpTimeLsn(last) - entries[0]!.lsn + 1;
  if (overlap === 0) return after === last ? entries : undefined;
  if (overlap < 0) return undefined;
  if (overlap > entries.length) return [];
  return entries[overlap - 1]!.term === getOpTimeTerm(last) ? entries.slice(overlap) : undefined;
}

/**
 * Requests the oplog again. This is rate-limited because other batches in flight would show the
 * same gap.
 */
function restartTailing(state: MemberState, source: Address, effects: MongoEffects): void {
  if (state.at - state.lastRefetchAt < retryInterval) return;
  state.lastRefetchAt = state.at;
  effects.mark("oplog-asked-again");
  effects.send(source, { kind: "tail", after: state.last });
}

export const retryInterval = ms(50);

/** Reports this member's oplog position toward the primary. */
export function reportOplogPosition(state: MemberState, effects: MongoEffects): void {
  const { source, self, term } = state;
  if (source === undefined || state.at < (state.blockedReport?.until ?? state.at)) return;
  const position = {
    kind: "position",
    member: self,
    has: getReportedPosition(state),
    applied: state.applied,
    passed: 0,
    ...listLiveMembers(state),
  } as const;
  effects.send(source, term > getOpTimeTerm(position.has) ? { ...position, term } : position);
}

/**
 * A report covers every member that is not stale, and the primary counts each of them as alive
 * (TopologyCoordinator::prepareReplSetUpdatePositionCommand, MemberData). With up to three
 * members, the sender alone gives the primary a majority.
 */
function listLiveMembers({ setup, peers, at }: MemberState): Pick<Position, "live"> | undefined {
  const { members, config } = setup;
  if (members.length <= 3) return undefined;
  const live = [...peers].flatMap(([member, { heardAt }]) =>
    at - heardAt < config.electionTimeout ? member : [],
  );
  return { live };
}

/** Position reports that a silent member has blocked resume when it responds or disconnects. */
export function unblockReports(state: MemberState, member: Address, effects: MongoEffects): void {
  if (state.blockedReport?.to !== member) return;
  state.blockedReport = undefined;
  if (state.role === "secondary") reportOplogPosition(state, effects);
}

/** Advances the majority commit point, if that entry is in this member's oplog. */
export function learnCommitted(state: MemberState, committed: OpTime, effects: MongoEffects): void {
  const isNew = state.isCommitPointUnknown
    ? committed > 0 && committed >= state.committed
    : committed > state.committed;
  if (!isNew || !hasEntry(state, committed)) return;
  state.committed = committed;
  state.isCommitPointUnknown &&= false;
  if (state.tailers.size > 0) sendCommitPoint(state, effects);
}

function scheduleApply(state: MemberState, effects: MongoEffects): void {
  if (state.isApplying) return;
  const { maxApplyDelay } = state.setup.config;
  if (maxApplyDelay === 0) return applyFetchedEntries(state, effects);
  state.isApplying = true;
  effects.setTimer("apply", 1 as Duration, maxApplyDelay);
}

export function applyFetchedEntries(state: MemberState, effects: MongoEffects): void {
  const { log, applied, last } = state;
  let isAwaited = false;
  for (let lsn = getOpTimeLsn(applied) + 1; lsn <= log.last; lsn += 1)
    isAwaited ||= recordAt(log, lsn)!.awaitsApply === true;
  applyUpTo(state, last);
  if (isAwaited && state.role === "secondary") reportOplogPosition(state, effects);
}

/**
 * The primary's commit path: a commit is logged, flushed and replicated, and only then made
 * visible, unlocked and acknowledged. Its commit level (PostgreSQL's `synchronous_commit`) sets how
 * far it must get first.
 */

import type { Address } from "../../kernel/role.ts";
import { countLeading } from "../../parts/collections/binary-search.ts";
import { appendTo } from "../../parts/collections/group-by.ts";
import type { Lsn } from "../../parts/replication/replicated-log.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import type { Response } from "../../parts/requests/operation.ts";
import { recordCommitDecision, recordCommitVisible } from "./conflicts.ts";
import { publishChanges, type Transaction } from "./database.ts";
import { flushWal, scheduleWalFlush } from "./disk.ts";
import { addRecord, encodeWalPosition } from "./log.ts";
import type { ServerEffects } from "./messages.ts";
import { computeCleanupLsn } from "./scans.ts";
import type { CommitLevel } from "./settings.ts";
import { buggy, type PendingCommit, type ServerState, type Standby } from "./state.ts";
import { trackTransactionId } from "./vacuum.ts";

export type CommitResponder = (position: number) => Response;

export interface CommitRequest {
  readonly transaction: Transaction;
  readonly client: Address;
  readonly level: CommitLevel;
  readonly answer: CommitResponder;
}

/**
 * Appends the transaction's commit to the log. At level "off", returns the commit so that it can be
 * acknowledged immediately. At other levels, queues it and returns an empty list.
 */
export function commit(
  state: ServerState,
  { transaction, client, level, answer: createResponse }: CommitRequest,
  effects: ServerEffects,
): readonly PendingCommit[] {
  const { wal, database, primaryState, timeline } = state;
  const lsn = (wal.log.last + 1) as Lsn;
  const response = createResponse(encodeWalPosition({ timeline, lsn }));
  const changes = [...transaction.writes.values()];
  // This commit prunes row versions that a reader before this log position still needs.
  const cleanupLsn = computeCleanupLsn(state, changes);
  const record = { lsn, timeline, changes, request: response.request, level };
  addRecord(wal, cleanupLsn === undefined ? record : { ...record, cleans: cleanupLsn });
  trackTransactionId(state, effects);
  transaction.isCommitting = true;
  recordCommitDecision(database, transaction.id);
  const pendingCommit = {
    lsn,
    level,
    transaction: transaction.id,
    client,
    response,
    isShown: false,
  };
  if (level === "off") {
    scheduleWalFlush(state, effects);
    return [pendingCommit];
  }
  primaryState!.committing.push(pendingCommit);
  appendTo(primaryState!.awaitedLsns, level, lsn);
  flushWal(state, effects);
  return [];
}

/** Removes and returns the commits that have reached their commit level. */
export function takeConfirmed(state: ServerState): readonly PendingCommit[] {
  const { primaryState } = state;
  if (primaryState === undefined || primaryState.committing.length === 0) return noCommits;
  const getLsnForLevel = createConfirmationLookup(state);
  const { committing } = primaryState;
  if (committing[0]!.lsn > getLsnForLevel("local")) return noCommits;
  let confirmed: number[] = [];
  for (const [level, lsns] of primaryState.awaitedLsns) {
    const count = countLeading(lsns, (lsn) => lsn <= getLsnForLevel(level));
    if (count > 0) confirmed = confirmed.concat(lsns.splice(0, count));
  }
  return confirmed
    .sort((one, other) => one - other)
    .map((lsn) => committing.splice(findCommit(committing, lsn), 1)[0]!);
}

const findCommit = (commits: readonly PendingCommit[], lsn: number): number =>
  countLeading(commits, (each) => each.lsn < lsn);

const noCommits: readonly PendingCommit[] = [];

/**
 * With MySQL's AFTER_COMMIT, returns the commits that become visible while they still wait for
 * standbys.
 */
export function takeNewlyVisible({
  primaryState,
  disk,
  setup,
}: ServerState): readonly PendingCommit[] {
  const { engine, semiSyncWaitPoint } = setup.config;
  if (engine !== "mysql" || semiSyncWaitPoint !== "AFTER_COMMIT" || primaryState === undefined)
    return noCommits;
  const { committing } = primaryState;
  const first = countLeading(committing, ({ isShown }) => isShown);
  const newlyVisible = committing.slice(first, findCommit(committing, disk.flushed + 1));
  for (const [offset, each] of newlyVisible.entries())
    committing[first + offset] = { ...each, isShown: true };
  return newlyVisible;
}

/**
 * Lowers a commit's level to "local" after the client cancels its wait. The commit cannot be rolled
 * back, so it now waits only for the local disk.
 */
export function stopWaiting({ primaryState }: ServerState, commit: PendingCommit): void {
  const { committing, awaitedLsns } = primaryState!;
  const { lsn, level } = commit;
  committing[findCommit(committing, lsn)] = { ...commit, level: "local" };
  const lsns = awaitedLsns.get(level)!;
  lsns.splice(lsns.indexOf(lsn), 1);
  awaitedLsns.set(
    "local",
    [...(awaitedLsns.get("local") ?? []), lsn].sort((one, other) => one - other),
  );
}

/** Returns the log position that the required synchronous standbys have reached. */
export function getStandbyQuorumLsn(
  state: ServerState,
  getLsn: (standby: Standby) => number,
): number {
  const { synchronousStandbys, synchronousModeStrict } = state.setup.config;
  const { selection } = state.primaryState!;
  if (selection === undefined) return getConfirmedLsn(state, "any", synchronousStandbys, getLsn);
  // Patroni chooses the standbys and stores them in its /sync key. Nothing is confirmed before its
  // first choice, and during a change both the current and the next standbys must confirm.
  if (selection.current === undefined) return 0;
  // Without a named standby, strict mode sets synchronous_standby_names to "*".
  let lsn = getConfirmedLsn(state, "any", Number(synchronousModeStrict), getLsn);
  for (const syncKey of [selection.current, selection.next?.key]) {
    if (syncKey)
      lsn = Math.min(lsn, getConfirmedLsn(state, syncKey.standbys, syncKey.count, getLsn));
  }
  return lsn;
}

/** Returns the log position that `count` of these standbys have reached. */
export function getConfirmedLsn(
  { primaryState, wal }: ServerState,
  names: readonly Address[] | "any",
  count: number,
  getLsn: (standby: Standby) => number,
): number {
  if (count === 0) return wal.log.last;
  const { standbys } = primaryState!;
  const listed =
    names === "any" ? [...standbys.values()] : names.map((name) => standbys.get(name)!);
  return listed.map(getLsn).sort((one, other) => other - one)[count - 1] ?? 0;
}

/** Returns a function that gives the confirmed log position for each commit level. */
export function createConfirmationLookup(state: ServerState): (level: CommitLevel) => number {
  const { disk, primaryState } = state;
  const flushed = buggy(state, "answer-from-memory") ? state.wal.log.last : disk.flushed;
  const getReplicatedLsn = (getLsn: (standby: Standby) => number): number => {
    const skipsStandbys = primaryState!.semiSync.isOff || buggy(state, "answer-before-the-standby");
    return skipsStandbys ? flushed : Math.min(flushed, getStandbyQuorumLsn(state, getLsn));
  };
  const computeConfirmedLsn = (level: CommitLevel): number => {
    switch (level) {
      case "off":
      case "local":
        return flushed;
      case "remote_write":
        return getReplicatedLsn(({ written }) => written);
      case "on":
        return getReplicatedLsn((standby) => standby.flushed);
      case "remote_apply":
        return getReplicatedLsn(({ applied }) => applied);
    }
  };
  let cachedLevel: CommitLevel = "local";
  let cachedLsn = flushed;
  return (level) => {
    // Cache the result, because most commits have the same level.
    if (level !== cachedLevel) [cachedLevel, cachedLsn] = [level, computeConfirmedLsn(level)];
    return cachedLsn;
  };
}

export function makeCommitVisible(state: ServerState, { lsn, transaction }: PendingCommit): void {
  const { database, wal } = state;
  const record = recordAt(wal.log, lsn)!;
  const target = buggy(state, "indexes-miss-commits") ? { ...database, indexes: [] } : database;
  database.visibleCommits = publishChanges(target, record.changes, encodeWalPosition(record));
  recordCommitVisible(database, transaction);
}

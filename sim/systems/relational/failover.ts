/**
 * Fail-over: the servers keep a lock for the primary, as etcd does for Patroni. While a majority keeps it nobody
 * else can have it. Who wants to be the next primary needs a majority too, and at least as much of the log as
 * each of them.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import { majority } from "../../parts/quorum.ts";
import type { Lsn } from "../../parts/replicated-log.ts";
import { confirmedBy } from "./commits.ts";
import { emptyDatabase } from "./database.ts";
import { apply, flush, rebuild } from "./disk.ts";
import { addRecord, endOf, type Place } from "./log.ts";
import type { Renew, Renewed, RequestVote, ServerEffects, Vote } from "./messages.ts";
import { newStandbys, requestLog } from "./replication.ts";
import { cancelScans } from "./scans.ts";
import { buggy, others, type ServerSetup, type ServerState } from "./state.ts";

/** What clocks may differ by while a lock lasts: an assumption. */
const clockMargin = 0.05;

export function onLoop(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.leading === undefined) standIfFree(state, at, effects);
  else renew(state, at, effects);
  const { renewEvery } = state.setup.config;
  // Who has no lock yet asks sooner: an answer may be lost.
  const every = state.leading?.isOpen === false ? Math.min(renewEvery, soon) : renewEvery;
  effects.setTimer("loop", every as Duration, Math.round(every * 1.1) as Duration);
}

const soon = seconds(1);

function renew(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { timeline, self } = state;
  const { bytes } = state.wal;
  for (const { address } of others(state)) {
    effects.send(address, { kind: "renew", timeline, sentAt: at, bytes });
  }
  keepLock(state, self, bytes, at);
  noteGranted(state, self, at);
}

function keepLock(state: ServerState, holder: Address, bytes: number, at: LocalTime): void {
  state.lock = { holder, until: after(at, state.setup.config.lockLasts), bytes };
}

/** The lock lasts from when the renewal was asked for that a majority has granted. */
function noteGranted(state: ServerState, from: Address, sentAt: LocalTime): void {
  const { leading, setup } = state;
  const { granted } = leading!;
  granted.set(from, Math.max(sentAt, granted.get(from) ?? 0) as LocalTime);
  const { length } = setup.servers;
  const times = [...granted.values()].sort((one, other) => other - one);
  const since = times[majority(length) - 1];
  if (since === undefined) return;
  const { lockLasts } = setup.config;
  leading!.lockedUntil = after(since, Math.floor(lockLasts * (1 - clockMargin)) as Duration);
}

export function onRenew(
  state: ServerState,
  from: Address,
  message: Renew,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { timeline, sentAt, bytes } = message;
  hearOf(state, timeline, effects);
  const { holder, until } = state.lock;
  // What it kept for itself is free once it has stopped.
  const isOwn = holder === state.self && state.leading === undefined;
  const isTaken = holder !== from && !isOwn && at < until;
  if (timeline < state.timeline || isTaken) {
    return effects.send(from, { kind: "renewed", timeline: state.timeline, sentAt: undefined });
  }
  keepLock(state, from, bytes, at);
  // Late votes must not promote a server that has since extended another server's lock.
  state.trial = undefined;
  // An idle primary sends no records, so it would never notice the empty disk.
  if (!state.isWhole && state.source === undefined) requestLog(state, from, effects);
  if (holder === from) {
    // While the holder is not on disk yet, the pending write sends the response.
    if (!state.unstoredLocks) effects.send(from, { kind: "renewed", timeline, sentAt });
    return;
  }
  // It has to remember whose the lock is, or could give it to two.
  state.unstoredLocks = (state.unstoredLocks ?? 0) + 1;
  effects.persist({ kind: "locked", for: from, renew: message });
}

/** Somebody was promoted after whomever this server knew. */
export function hearOf(state: ServerState, timeline: number, effects: ServerEffects): void {
  if (timeline <= state.timeline) return;
  if (state.leading !== undefined) demote(state, effects);
  state.timeline = timeline;
  state.standing = undefined;
  state.source = undefined;
}

export function onRenewed(
  state: ServerState,
  from: Address,
  { sentAt, timeline }: Renewed,
  effects: ServerEffects,
): void {
  hearOf(state, timeline, effects);
  if (state.leading === undefined || sentAt === undefined || timeline !== state.timeline) return;
  noteGranted(state, from, sentAt);
}

/**
 * A standby wants to be the primary once nobody has the lock. It asks first whether it would be elected: who was
 * cut off or down would otherwise come back with a newer timeline, and stop a primary that serves.
 */
export function standIfFree(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { lock, self, isWitness, isWhole, setup, wal } = state;
  // Who comes back with its lock need not wait for it, unless somebody has been promoted since.
  const isStillFirst = lock.holder === self && endOf(wal).timeline === state.timeline;
  if (isWitness || !isWhole || (at < lock.until && !isStillFirst)) return;
  if (lacksTooMuch(state, wal.bytes)) return effects.mark("lags-too-far-behind");
  const place = setup.servers.findIndex(({ address }) => address === self);
  if (setup.servers[place]!.isNeverPromoted) return;
  const { length } = setup.servers;
  // No two servers ever stand for the same timeline.
  let timeline = state.timeline + 1;
  while (timeline % length !== place) timeline += 1;
  state.trial = { timeline, votes: new Set([self]) };
  askForVotes(state, timeline, true, effects);
  standIfElectable(state, effects);
}

/** As far as is known: what the last primary wrote since it renewed its lock is lost all the same. */
const lacksTooMuch = ({ lock, setup }: ServerState, bytes: number): boolean =>
  lock.bytes - bytes > setup.config.maximumLagOnFailover;

function askForVotes(
  state: ServerState,
  timeline: number,
  isTrial: boolean,
  effects: ServerEffects,
): void {
  const { wal } = state;
  const end = endOf(wal);
  for (const { address } of others(state)) {
    const { bytes } = wal;
    effects.send(address, { kind: "request-vote", timeline, end, bytes, isTrial });
  }
}

function standIfElectable(state: ServerState, effects: ServerEffects): void {
  const { trial, self, setup, leading } = state;
  if (trial === undefined || !isElected(setup, trial.votes)) return;
  const { timeline } = trial;
  state.trial = undefined;
  if (leading !== undefined || timeline <= state.timeline) return;
  state.timeline = timeline;
  state.source = undefined;
  state.standing = { timeline, votes: new Set() };
  effects.mark("stands-for-primary");
  effects.persist({ kind: "voted", timeline, for: self });
}

export function onRequestVote(
  state: ServerState,
  from: Address,
  { timeline, end, bytes, isTrial }: RequestVote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { lock, isWitness, isWhole, wal } = state;
  const isFree = at >= lock.until || lock.holder === from;
  const asksForAll = !isWitness && !buggy(state, "votes-for-less-of-the-log");
  const lags = lacksTooMuch(state, bytes);
  if (lags) effects.mark("lags-too-far-behind");
  const hasEnough = !lags && !(asksForAll && isBehind(end, endOf(wal)));
  if (timeline <= state.timeline || !isFree || !isWhole || !hasEnough) {
    return effects.send(from, {
      kind: "vote",
      timeline: state.timeline,
      isGranted: false,
      isTrial,
    });
  }
  if (isTrial) return effects.send(from, { kind: "vote", timeline, isGranted: true, isTrial });
  if (state.leading !== undefined) demote(state, effects);
  state.timeline = timeline;
  state.source = undefined;
  state.standing = undefined;
  effects.persist({ kind: "voted", timeline, for: from });
}

const isBehind = (one: Place, other: Place): boolean =>
  one.timeline < other.timeline || (one.timeline === other.timeline && one.lsn < other.lsn);

/** A vote counts once it cannot be forgotten. */
export function onVoted(
  state: ServerState,
  { timeline, for: candidate }: { readonly timeline: number; readonly for: Address },
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (timeline !== state.timeline) return;
  if (candidate !== state.self) {
    return effects.send(candidate, { kind: "vote", timeline, isGranted: true, isTrial: false });
  }
  askForVotes(state, timeline, false, effects);
  count(state, state.self, at, effects);
}

export function onVote(
  state: ServerState,
  from: Address,
  { timeline, isGranted, isTrial }: Vote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (isGranted && isTrial) {
    if (timeline === state.trial?.timeline) state.trial.votes.add(from);
    return standIfElectable(state, effects);
  }
  if (isGranted && timeline === state.standing?.timeline) return count(state, from, at, effects);
  // A later timeline ends this candidacy: its votes do not count for that timeline.
  if (state.leading === undefined) hearOf(state, timeline, effects);
}

function count(state: ServerState, voter: Address, at: LocalTime, effects: ServerEffects): void {
  const { standing, setup } = state;
  if (standing === undefined) return;
  standing.votes.add(voter);
  if (isElected(setup, standing.votes)) promote(state, at, effects);
}

function isElected({ servers, config }: ServerSetup, votes: ReadonlySet<Address>): boolean {
  if (votes.size < majority(servers.length)) return false;
  if (!config.synchronousMode || config.synchronousStandbys === 0) return true;
  const withData = servers.filter(({ isWitness }) => !isWitness);
  const asked = withData.filter(({ address }) => votes.has(address)).length;
  // Every commit is on so many standbys and its primary: one of these must be among the voters.
  return asked >= Math.max(1, withData.length - config.synchronousStandbys);
}

function promote(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { wal, timeline } = state;
  state.standing = undefined;
  const standbys = newStandbys(state);
  apply(state, wal.log.last);
  const lsn = (wal.log.last + 1) as Lsn;
  state.leading = {
    isOpen: false,
    begins: lsn,
    lockedUntil: at,
    granted: new Map(),
    standbys,
    committing: [],
    semiSync: { isOff: false, awaited: [] },
  };
  addRecord(wal, { lsn, timeline, changes: [], request: undefined, level: "on" });
  effects.mark("promoted");
  flush(state, effects);
  renew(state, at, effects);
}

/** It serves once it has the lock and its first record is where commits have to be. */
export function openIfReady(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { leading, setup } = state;
  if (leading === undefined || leading.isOpen) return;
  if (setup.config.fencing && at >= leading.lockedUntil) return;
  if (leading.begins > confirmedBy(state)("on")) return;
  leading.isOpen = true;
  state.applied = leading.begins;
  effects.mark("primary-serves");
}

/** Whatever was under way is over; of commits nobody knows what becomes. */
export function demote(state: ServerState, effects: ServerEffects): void {
  const { leading, database, disk } = state;
  for (const { client, response } of leading!.committing) {
    effects.send(client, { kind: "failed", request: response.request, reason: "primary-demoted" });
  }
  for (const { waiting } of database.transactions.values()) {
    if (waiting === undefined) continue;
    const { client, request } = waiting.statement;
    effects.send(client, { kind: "rejected", request: request.request, reason: "no-primary" });
  }
  const { locks, tracked, transactions } = emptyDatabase();
  database.transactions = transactions;
  database.locks = locks;
  database.tracked = tracked;
  state.leading = undefined;
  state.source = undefined;
  cancelScans(state, Number.POSITIVE_INFINITY, effects);
  // It had shown commits in another order than the log's.
  rebuild(state, disk.flushed);
  effects.mark("stepped-down");
}

/**
 * A secondary's choice of sync source, the member that it replicates from.
 * The oplog fetcher blocks on the current source, so it changes sources only after that source has
 * responded or the fetch has failed. It retries a failed fetch once (oplog_fetcher.cpp). A silent
 * primary therefore keeps the other secondaries from replicating from its successor for 17 s by
 * default, and no write reaches a majority until then.
 */

import type { Address } from "../../kernel/role.ts";
import { type Duration, seconds } from "../../kernel/time.ts";
import { sendHeartbeat, sendHeartbeats } from "./heartbeats.ts";
import type { MongoEffects } from "./messages.ts";
import { retryInterval, startTailing, stopTailing } from "./oplog-fetcher.ts";
import { isUp, listOtherMembers, type MemberState, markDown } from "./state.ts";

/**
 * Chooses the primary if it responds, otherwise the most advanced member that is ahead of this one.
 * MongoDB also prefers the primary among members with similar ping times.
 */
function chooseSyncSource(state: MemberState): Address | undefined {
  const { primary, self, peers, setup, firstSource } = state;
  const isResponsive = (member: Address): boolean =>
    isUp(state, member) && state.at - peers.get(member)!.heardAt < getMaxSilence(state);
  const uptime = state.at - state.startedAt;
  // By the end of this time, the assigned source has reported a source of its own.
  if (firstSource !== undefined && uptime < getMaxSilence(state))
    return isResponsive(firstSource) ? firstSource : undefined;
  if (primary !== undefined && primary !== self && isResponsive(primary)) return primary;
  // After a start, MongoDB waits for two rounds of heartbeats, a quarter of an interval apart.
  if (!setup.config.chaining || uptime < setup.config.memberHeartbeatInterval / 4) return undefined;
  let bestSource: Address | undefined;
  let newestOpTime = state.last;
  for (const { address, isArbiter } of listOtherMembers(state)) {
    if (isArbiter || !isResponsive(address)) continue;
    const { last, source } = peers.get(address)!;
    if (last > newestOpTime && source !== self) [bestSource, newestOpTime] = [address, last];
  }
  return bestSource;
}

/** For `startsChained`: the first secondary is the source of all the others. */
export function findChainedSource({ setup, self }: MemberState): Address | undefined {
  const source = setup.members.find((each) => !each.isArbiter && each.address !== setup.first);
  return self === setup.first || self === source?.address ? undefined : source?.address;
}

/** The default of maxSyncSourceLagSecs. */
const maxSourceLag = seconds(30);

/**
 * A member stays with a secondary that has a source or newer entries, even if the primary is
 * reachable, unless that secondary lags too far (TopologyCoordinator::shouldChangeSyncSource).
 */
function staysChained(state: MemberState, candidate: Address): boolean {
  const { source, peers, setup, last } = state;
  if (source === undefined || !setup.config.chaining || !isUp(state, source)) return false;
  const peer = peers.get(source)!;
  const isSecondary = peer.has !== undefined;
  const makesProgress = (peer.source !== undefined && !isInSyncCycle(state)) || peer.last > last;
  return isSecondary && makesProgress && peers.get(candidate)!.lastAt - peer.lastAt <= maxSourceLag;
}

/**
 * Whether the sources that heartbeats report lead back to this member. No new entry enters such a
 * cycle. MongoDB prevents it by rejecting a source that is not ahead at the first batch
 * (oplog_fetcher.cpp). This model accepts a source with an equal oplog, so it must leave the cycle.
 */
function isInSyncCycle({ source, peers, setup, self }: MemberState): boolean {
  let member = source;
  for (let length = 2; length <= setup.members.length && member !== undefined; length += 1) {
    member = peers.get(member)?.source;
    if (member === self) return true;
  }
  return false;
}

/** Two heartbeat intervals, plus half an interval for network delay. */
const getMaxSilence = ({ setup }: MemberState): number =>
  2.5 * setup.config.memberHeartbeatInterval;

/** Chooses a sync source if there is none. If there is a better one, probes the current source. */
export function checkSyncSource(state: MemberState, effects: MongoEffects): void {
  if (state.role !== "secondary") return;
  const { source, heartbeats } = state;
  const bestSource = chooseSyncSource(state);
  if (bestSource === undefined || bestSource === source || staysChained(state, bestSource)) return;
  if (source === undefined) startTailing(state, bestSource, effects);
  else if (!heartbeats.has(source)) sendHeartbeat(state, source, effects);
}

/** The source has responded. Switches to a better one, or repeats a request that got no batch. */
export function reviewSyncSource(state: MemberState, effects: MongoEffects): void {
  if (state.role !== "secondary") return;
  const { source, at, sourceHeardAt } = state;
  const bestSource = chooseSyncSource(state);
  if (bestSource === undefined || staysChained(state, bestSource)) return;
  // Only the fetcher's timeout ends an open stream, even if heartbeats get through.
  if (bestSource === source && (state.isStreamOpen || at - sourceHeardAt < getMaxSilence(state)))
    return;
  startTailing(state, bestSource, effects);
}

/** Checks the sync source again shortly, because a new primary may be behind only briefly. */
export const scheduleSyncSourceCheck = (effects: MongoEffects): void =>
  effects.setTimer("follow", retryInterval, retryInterval);

/** Fails a fetch that has timed out, or sets a timer if it would before the next heartbeat round. */
export function checkFetchTimeout(state: MemberState, effects: MongoEffects): void {
  const { role, source, sourceHeardAt, refetchedAt, at } = state;
  if (role !== "secondary" || source === undefined) return;
  const { electionTimeout, oplogTimeoutBuffer, oplogRetryTimeout, memberHeartbeatInterval } =
    state.setup.config;
  // In this model, a keepalive can wait for a heartbeat round, so the timeout must be longer.
  const timeout = Math.max(electionTimeout / 2 + oplogTimeoutBuffer, getMaxSilence(state));
  const deadline =
    refetchedAt === undefined
      ? sourceHeardAt + timeout
      : refetchedAt + oplogRetryTimeout + oplogTimeoutBuffer;
  const wait = Math.ceil(deadline - at) as Duration;
  if (wait >= memberHeartbeatInterval) return;
  if (wait > 0) return effects.setTimer("fetch-timeout", wait, wait);
  // An idle secondary reports its position twice per election timeout (sync_source_feedback.cpp).
  // That report waits on the silent source too, and blocks later reports until it times out.
  const until = sourceHeardAt + electionTimeout / 2 + reportTimeout;
  const isAlreadyBlocked = state.blockedReport !== undefined && at < state.blockedReport.until;
  if (!isAlreadyBlocked) state.blockedReport = { to: source, until };
  onFetchError(state, effects);
}

/** The network timeout of replSetUpdatePosition. Until then, only heartbeats carry the position. */
const reportTimeout = seconds(30);

/** Retries the source once, unless it is down and another member has newer entries. */
export function onFetchError(state: MemberState, effects: MongoEffects): void {
  const source = state.source!;
  const bestSource = chooseSyncSource(state);
  const isAhead = bestSource !== undefined && state.peers.get(bestSource)!.last > state.last;
  if (state.refetchedAt === undefined && (isUp(state, source) || !isAhead)) {
    state.refetchedAt = state.at;
    effects.send(source, { kind: "tail", after: state.last });
    return checkFetchTimeout(state, effects);
  }
  effects.mark("sync-source-lost");
  markDown(state, source);
  stopTailing(state, effects);
  sendHeartbeats(state, effects);
  checkSyncSource(state, effects);
}

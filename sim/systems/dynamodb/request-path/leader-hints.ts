/**
 * The router's best guess of each partition's leader. A hint starts from the route, is corrected by
 * replicas, and is dropped if the replica is unresponsive. The router numbers the messages from
 * storage nodes (`messageCount`), so that it can tell which of them arrived after a hint was set.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import type { Route } from "../messages/routing.ts";
import { pickFraction } from "../random-delays.ts";
import { getHostAddress } from "../tables.ts";
import type { LeaderHint, RouterEffects, RouterState } from "./state.ts";

/**
 * Returns the hint for a route's partition, creating it or updating it to the route's version if
 * needed.
 */
export function getLeaderHint(state: RouterState, route: Route): LeaderHint {
  const { id, version, members, leader } = route;
  const existingHint = state.leaderHints.get(id);
  if (existingHint === undefined) {
    const hint: LeaderHint = {
      leader: leader ?? members[0]!,
      version,
      since: state.messageCount,
      previousLeaderHeardAt: state.started,
    };
    state.leaderHints.set(id, hint);
    return hint;
  }
  if (version > existingHint.version) {
    existingHint.version = version;
    const keepsLeader = leader === undefined && members.includes(existingHint.leader);
    if (!keepsLeader) setLeaderHint(state, existingHint, leader ?? members[0]!);
  }
  return existingHint;
}

export function setLeaderHint(state: RouterState, hint: LeaderHint, leader: Address): void {
  hint.previousLeaderHeardAt = getLeaderLastHeard(state, hint);
  hint.leader = leader;
  hint.since = state.messageCount;
}

/**
 * Returns when the presumed leader's node last responded to anything. A response shows only that
 * the node is alive, not that it can write.
 */
function getLeaderLastHeard(state: RouterState, hint: LeaderHint): LocalTime {
  const { since: messageCountWhenSet, previousLeaderHeardAt } = hint;
  const lastMessage = state.lastHeard.get(getHostAddress(hint.leader));
  const isSinceHintWasSet =
    lastMessage !== undefined && lastMessage.messageNumber > messageCountWhenSet;
  return isSinceHintWasSet ? lastMessage.at : previousLeaderHeardAt;
}

/** Records that a message came from a storage node, which shows that the node is alive. */
export function noteLastHeard(state: RouterState, from: Address, at: LocalTime): void {
  state.messageCount += 1;
  state.lastHeard.set(getHostAddress(from), { at, messageNumber: state.messageCount });
}

export const isSilent = (state: RouterState, hint: LeaderHint, at: LocalTime): boolean =>
  at >= after(getLeaderLastHeard(state, hint), state.setup.config.routerAttemptTimeout);

export function nextMember({ members }: Route, member: Address): Address {
  return members[(members.indexOf(member) + 1) % members.length]!;
}

/**
 * Picks a replica for an eventually consistent read. The leader gets its configured share, and the
 * others split the rest equally.
 */
export function pickReplica(
  state: RouterState,
  { members }: Route,
  { leader }: LeaderHint,
  effects: RouterEffects,
): Address {
  const draw = pickFraction(effects);
  const leaderShare = state.setup.config.eventualReadsAtLeader;
  const followerCount = members.length - 1;
  if (draw < leaderShare || followerCount === 0) return leader;
  const chosen = Math.floor(((draw - leaderShare) / (1 - leaderShare)) * followerCount);
  return members[chosen < members.indexOf(leader) ? chosen : chosen + 1]!;
}
